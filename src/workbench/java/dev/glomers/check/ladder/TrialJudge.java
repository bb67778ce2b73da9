package dev.glomers.check.ladder;

import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Operation;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.session.nodes.BusyMachine;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.workload.Certainty;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Decides which anomalies of a trial count, and whether the nodes deserve more time to recover. */
final class TrialJudge {
  private static final int OPERATIONS_OF_LARGE_BACKLOG = 1500;

  /** Nodes that can just keep up with the official rate need a third of this for any backlog. */
  private static final double BACKLOG_SECONDS = 60;

  private final Part part;
  private final Ladder ladder;

  TrialJudge(Part part, Ladder ladder) {
    this.part = part;
    this.ladder = ladder;
  }

  /**
   * Returns a trial's run with the anomalies that count on the ladder. An official test also has
   * the weaknesses that {@link OfficialAdvice} finds. Any other run counts for nothing if its only
   * failures are of the kinds that a correct node can have by chance, and neither do Maelstrom's
   * objections to it, because the official test will decide those.
   */
  Run judge(Trial trial, Run run, Transcript transcript) {
    if (ladder.isOfficial(trial)) {
      return OfficialAdvice.addWeaknesses(part, run, transcript);
    }
    Run counted = run.without(CommonAnomalies.REJECTED::matches);
    Run failures = counted.without(Anomaly::isWeakness);
    boolean mayBeChance =
        !failures.valid() && failures.anomalies().stream().allMatch(this::needsManyOperations);
    return mayBeChance ? run.without(anomaly -> true) : counted;
  }

  private boolean needsManyOperations(Anomaly anomaly) {
    return AnomalyKinds.find(ladder.lastOfficialTest().workload(), anomaly.kind())
        .filter(kind -> kind.needsManyOperations(anomaly))
        .isPresent();
  }

  /**
   * Returns a trial with more time for its recovery, if its run may be invalid only because the
   * nodes are slow to work off a large backlog. No rule sets a deadline for that where Maelstrom
   * checks none.
   */
  static Optional<Trial> withTimeForBacklog(Trial trial, Run run) {
    boolean hadBacklog =
        trial.test().nemesis().contains(Fault.PARTITION.id())
            && run.operations() >= OPERATIONS_OF_LARGE_BACKLOG;
    if (run.valid() || !hadBacklog || BusyMachine.hasWrongData(run) || !mayOnlyBeSlow(run)) {
      return Optional.empty();
    }
    return Optional.of(
        trial.withTest(trial.test().but().with(TestOption.RECOVERY, BACKLOG_SECONDS).build()));
  }

  /**
   * Returns a trial without the delays of pipes, if those delays may have made its run invalid.
   * They add up in a request that makes thousands of calls in a row, which faster pipes would let a
   * correct node answer in time.
   */
  Optional<Trial> withoutPipeDelays(Trial trial, Run run, Transcript transcript) {
    int ownJitter = ladder.lastOfficialTest().find(TestOption.JITTER).orElse(0);
    boolean hasPipeDelays =
        (ladder.isOfficial(trial) || trial.kind() == TrialKind.MORE_CLIENTS)
            && trial.test().find(TestOption.JITTER).orElse(0) > ownJitter;
    if (!hasPipeDelays || !BusyMachine.couldCause(run)) {
      return Optional.empty();
    }
    // With more clients, a request can also time out in the backoff that follows its conflicts.
    return trial.kind() == TrialKind.MORE_CLIENTS || hasTimeoutInHeavyTraffic(run, transcript)
        ? Optional.of(trial.withTest(trial.test().but().with(TestOption.JITTER, ownJitter).build()))
        : Optional.empty();
  }

  /** The delays of pipes cannot explain a timeout during which the servers sent few messages. */
  private static boolean hasTimeoutInHeavyTraffic(Run run, Transcript transcript) {
    return !transcript.isComplete()
        || run.history().orElseThrow().operations().stream()
            .filter(operation -> operation.failedWith(ErrorCode.TIMEOUT))
            .anyMatch(operation -> couldDelaysFill(operation, transcript));
  }

  /** Returns whether the longest delays of the servers' messages add up to an operation's time. */
  private static boolean couldDelaysFill(Operation operation, Transcript transcript) {
    long startNanos = operation.invokedAtNanos();
    long endNanos = operation.completedAtNanos();
    long messageCount =
        transcript.messages().stream()
            .filter(message -> message.sentNanos() >= startNanos && message.sentNanos() <= endNanos)
            .filter(RecordedMessage::isBetweenServers)
            .count();
    return TimeUnit.MILLISECONDS.toNanos(messageCount * OfficialRun.PIPE_JITTER_MILLIS)
        >= endNanos - startNanos;
  }

  /** Only final operations set a deadline. A workload without any has just our own probes. */
  private static boolean mayOnlyBeSlow(Run run) {
    return AnomalyKinds.named(run.gravestAnomaly().kind()).certainty() == Certainty.AFTER_RECOVERY
        && run.history().orElseThrow().operations().stream()
            .noneMatch(operation -> operation.isFinal() && operation.isOfMaelstrom());
  }
}
