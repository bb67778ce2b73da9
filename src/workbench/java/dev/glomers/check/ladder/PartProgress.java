package dev.glomers.check.ladder;

import dev.glomers.output.terminal.Progress;
import dev.glomers.session.RunProgress;
import dev.glomers.session.TestPool;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the time that the check of one part still needs, for a bar that spans all its trials.
 *
 * <p>Real processes need the time that their tests plan. Their trials form stages: the trials of a
 * stage run at the same time, and the stages run in turn. A simulation instead needs time for each
 * message, so its speed since the warm-up predicts the rest.
 *
 * <p>This class is thread-safe.
 */
final class PartProgress {
  /** The JVM and the engine start slowly, so the speed of these first seconds predicts nothing. */
  private static final Duration WARM_UP = Duration.ofSeconds(2);

  /** The number of messages that had been simulated at a time. */
  private record Sample(long nanos, long messages) {}

  private record LatestRun(RunProgress progress, Trace trace) {}

  private final boolean isSimulated;
  private final LongSupplier nanoTime;
  private final long startNanos;

  /** The trials that will probably run, or that are running. */
  private final List<Set<Trial>> stages = new ArrayList<>();

  private final Map<Trial, LatestRun> latestRuns = new HashMap<>();
  private final Set<Trial> ended = new HashSet<>();
  private final AtomicLong messageCount = new AtomicLong();
  private double endedOperations;
  private long messagesOfEndedRuns;
  private long searchWork;
  private long searchEndNanos;
  private @Nullable Sample afterWarmUp;
  private String activity = "starting";

  /** The share of the bar that is filled, which a longer estimate never takes back. */
  private double fraction;

  PartProgress(boolean isSimulated, LongSupplier nanoTime) {
    this.isSimulated = isSimulated;
    this.nanoTime = nanoTime;
    startNanos = nanoTime.getAsLong();
    searchEndNanos = startNanos;
    stages.add(new LinkedHashSet<>());
  }

  /** The work that runs the trials of a part. */
  interface Work<T> {
    T run() throws IOException;
  }

  /** Shows the bar under a title for as long as the work lasts. */
  <T> T showDuring(String title, Work<T> work) throws IOException {
    try (Progress bar = Progress.start(title)) {
      bar.follow(this::position);
      return work.run();
    }
  }

  /** Adds the trials of a ladder. A trial that is judged by its latency has a stage to itself. */
  synchronized void expectLadder(Ladder ladder) {
    expect(ladder.small());
    for (Trial trial : ladder.official()) {
      if (ladder.limitsLatency(trial)) {
        expectAfterwards(List.of(trial));
        expectAfterwards(List.of());
      }
    }
    expect(ladder.official());
    expect(ladder.longPartition());
  }

  /** Adds trials to the last stage, unless they are in an earlier one. */
  synchronized void expect(List<Trial> trials) {
    for (Trial trial : trials) {
      if (stages.stream().noneMatch(stage -> stage.contains(trial))) {
        stages.get(stages.size() - 1).add(trial);
      }
    }
  }

  /** Adds a stage that begins once all trials so far have ended. */
  synchronized void expectAfterwards(List<Trial> trials) {
    stages.add(new LinkedHashSet<>());
    expect(trials);
  }

  /** Records that the check waits for a trial, and what its search has left to do. */
  synchronized void await(Trial trial, long searchWork, Duration searchTime) {
    activity = trial.description();
    this.searchWork = searchWork;
    searchEndNanos = nanoTime.getAsLong() + searchTime.toNanos();
  }

  /** Names work that belongs to no trial. The name stays until the check waits for a trial. */
  synchronized void showActivity(String description) {
    activity = description;
  }

  /** Records that a trial needs another run, which has not begun yet. */
  synchronized void repeat(Trial trial) {
    expect(List.of(trial));
    ended.remove(trial);
  }

  /** Records that a run of a trial begins, and returns the trace that must follow the run. */
  synchronized Trace begin(Trial trial) {
    repeat(trial);
    RunProgress run = new RunProgress(trial.test(), isSimulated ? null : nanoTime);
    Trace counter =
        new Trace() {
          @Override
          public void sent(long timeNanos, Packet packet) {
            messageCount.incrementAndGet();
          }
        };
    Trace trace = Trace.all(run, counter);
    latestRuns.put(trial, new LatestRun(run, trace));
    return trace;
  }

  /**
   * Records the end of the run that has a trace. That ends its trial unless a later run has begun.
   */
  synchronized void end(Trial trial, Trace trace) {
    LatestRun latest = latestRuns.get(trial);
    if (latest != null && latest.trace().equals(trace)) {
      latestRuns.remove(trial);
      ended.add(trial);
    }
    endedOperations += trial.plannedOperations();
    messagesOfEndedRuns = messageCount.get();
  }

  synchronized Progress.Position position() {
    long nowNanos = nanoTime.getAsLong();
    double elapsed = (nowNanos - startNanos) / 1e9;
    OptionalDouble estimate =
        isSimulated ? simulatedSecondsLeft(nowNanos) : OptionalDouble.of(realSecondsLeft());
    if (estimate.isEmpty()) {
      return new Progress.Position(activity, OptionalDouble.of(0));
    }
    double ofTrials = estimate.getAsDouble();
    long secondsLeft =
        Math.max(1, Math.round(ofTrials + Math.max(0, searchEndNanos - nowNanos) / 1e9));
    fraction = Math.max(fraction, elapsed / (elapsed + secondsLeft));
    String text = "about %d:%02d left, %s".formatted(secondsLeft / 60, secondsLeft % 60, activity);
    return new Progress.Position(text, OptionalDouble.of(fraction));
  }

  private OptionalDouble simulatedSecondsLeft(long nowNanos) {
    Sample now = new Sample(nowNanos, messageCount.get());
    if (afterWarmUp == null
        && nowNanos - startNanos >= WARM_UP.toNanos()
        && messagesOfEndedRuns > 0) {
      afterWarmUp = now;
    }
    if (afterWarmUp == null || now.messages() == afterWarmUp.messages()) {
      return OptionalDouble.empty();
    }
    double seconds = (now.nanos() - afterWarmUp.nanos()) / 1e9;
    return OptionalDouble.of(seconds * messagesLeft() / (now.messages() - afterWarmUp.messages()));
  }

  private double messagesLeft() {
    double operations = 0;
    for (Set<Trial> stage : stages) {
      for (Trial trial : stage) {
        operations += ended.contains(trial) ? 0 : trial.plannedOperations();
      }
    }
    double ofTrials = operations * messagesOfEndedRuns / Math.max(1, endedOperations);
    long ofPresentRun = messageCount.get() - messagesOfEndedRuns;
    return Math.max(0, ofTrials - ofPresentRun) + searchWork;
  }

  private double realSecondsLeft() {
    double seconds = 0;
    for (Set<Trial> stage : stages) {
      double ofLongestTrial = 0;
      double ofPool = 0;
      for (Trial trial : stage) {
        if (!ended.contains(trial)) {
          LatestRun run = latestRuns.get(trial);
          double left =
              (run != null ? run.progress() : new RunProgress(trial.test(), nanoTime))
                  .secondsLeft();
          ofLongestTrial = Math.max(ofLongestTrial, left);
          ofPool += TestPool.secondsOfCapacity(trial.test(), left);
        }
      }
      seconds += Math.max(ofLongestTrial, ofPool);
    }
    return seconds;
  }
}
