package dev.glomers.check.ladder;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.RecordedRun;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.History;
import dev.glomers.history.Latency;
import dev.glomers.history.Operation;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.part.PartConfig;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.check.Timeouts;
import dev.glomers.workload.set.SetChecker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the weaknesses that only {@code glomers check} reports, in the run of an official test.
 * Maelstrom tolerates them, so they leave a run of {@code simulate} or {@code test} valid.
 */
final class OfficialAdvice {
  /** Maelstrom's figures vary by this share, because a slower machine issues fewer operations. */
  private static final double NARROW_MARGIN = 0.15;

  private OfficialAdvice() {}

  /** Returns a warning if the figures of a passing run are close to their limits. */
  static Optional<String> describeNarrowMargin(Figures measured, Figures limits) {
    List<String> close = new ArrayList<>();
    limits
        .values()
        .forEach(
            (figure, limit) -> {
              if (measured.find(figure).orElse(0.0) >= (1 - NARROW_MARGIN) * limit) {
                close.add(
                    "%s %s, limit %s"
                        .formatted(measured.format(figure), figure, limits.format(figure)));
              }
            });
    return close.isEmpty()
        ? Optional.empty()
        : Optional.of("a run of Maelstrom may use up this margin: " + String.join("; ", close));
  }

  /** Returns a copy of a run, which must have its history, with these weaknesses as anomalies. */
  static Run addWeaknesses(Part part, Run run, Transcript transcript) {
    List<Anomaly> weaknesses = new ArrayList<>();
    Timeouts.toAnomaly(run.figures(), run.history().orElseThrow()).ifPresent(weaknesses::add);
    findSlowSpread(part, run).ifPresent(weaknesses::add);
    if (SetChecker.REMOTE_READ.isPossibleIn(part.tests().get(0))) {
      findRemoteRead(run, transcript).ifPresent(weaknesses::add);
    }
    Run judged = run;
    for (Anomaly weakness : weaknesses) {
      judged = judged.with(weakness);
    }
    return judged;
  }

  private static Optional<Anomaly> findSlowSpread(Part part, Run run) {
    Optional<Duration> advised = part.config(PartConfig.class).check().advisedLatency();
    long slowestNanos = run.latency().map(Latency::maxNanos).orElse(0L);
    if (advised.isEmpty() || slowestNanos <= advised.get().toNanos()) {
      return Optional.empty();
    }
    return run.history().flatMap(History::slowestValue).map(SetChecker.SLOW_SPREAD::toAnomaly);
  }

  /** A request to a store may overlap with some reads by chance, but not with all of them. */
  private static Optional<Anomaly> findRemoteRead(Run run, Transcript transcript) {
    if (transcript.messages().stream().noneMatch(RecordedMessage::isToService)) {
      return Optional.empty();
    }
    List<Call> reads =
        new RecordedRun(run, transcript)
            .calls().stream()
                .filter(call -> call.type().equals("read") && !call.hasFailed())
                .toList();
    if (reads.isEmpty() || !reads.stream().allMatch(read -> asksStoreDuring(read, transcript))) {
      return Optional.empty();
    }
    Operation example = reads.get(reads.size() / 2).request().operation().orElseThrow();
    return Optional.of(SetChecker.REMOTE_READ.toAnomaly(new RemoteReads(reads.size(), example)));
  }

  private static boolean asksStoreDuring(Call read, Transcript transcript) {
    int replyIndex = (int) read.reply().orElseThrow().id();
    return transcript.messages().subList((int) read.request().id(), replyIndex).stream()
        .anyMatch(message -> message.isToService() && message.src().equals(read.node()));
  }

  private record RemoteReads(int count, Operation example) implements Evidence {
    @Override
    public String summary() {
      return "the nodes asked a store during each of their %d reads".formatted(count);
    }

    @Override
    public List<Operation> operations() {
      return List.of(example);
    }
  }
}
