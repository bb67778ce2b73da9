package dev.glomers.session.check.ladder;

import dev.glomers.output.terminal.Progress;
import dev.glomers.session.RunProgress;
import dev.glomers.session.TestPool;
import dev.glomers.session.check.ladder.Trial.Outcome;
import dev.glomers.session.nodes.BusyMachine;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Runs the trials of real processes at the same time, because they mostly wait for the clock.
 *
 * <p>A small or harder trial first has a {@link ShortRun}, which ends a second after its last
 * operation. If that run cannot decide the trial, the trial runs again with its full recovery time,
 * and the user meanwhile sees the short run's anomaly as provisional evidence. No run reads from
 * its nodes during its recovery, so a read can never repair what a later read would have missed.
 *
 * <p>The trials compete for the processors, which a test of Maelstrom has to itself. A trial whose
 * nodes have missed a deadline therefore runs again alone, and that run is the trial's outcome. If
 * the first run had wrong or missing data, it remains among the {@link UnconfirmedRuns}.
 *
 * <p>Only the thread that calls this class's methods changes its state.
 */
final class OverlappingSchedule implements TrialSchedule {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final TrialRunner runner;
  private final ProvisionalEvidence evidence;

  private final Map<Trial, Attempts> attemptsByTrial = new LinkedHashMap<>();
  private TestPool pool = new TestPool();

  OverlappingSchedule(TrialRunner runner, ProvisionalEvidence evidence) {
    this.runner = runner;
    this.evidence = evidence;
  }

  @Override
  public void announce(List<Trial> trials) {
    trials.forEach(trial -> attemptsByTrial.computeIfAbsent(trial, Attempts::new));
  }

  @Override
  public Outcome await(Trial trial, Progress progress) throws IOException {
    Outcome outcome =
        runner.ladder().limitsLatency(trial)
            ? runAlone(trial, progress)
            : runBesideOthers(trial, progress);
    attemptsByTrial.remove(trial); // A long search would otherwise keep every run.
    runner.requireStartedProgram(outcome);
    evidence.resolve(outcome);
    return outcome;
  }

  private Outcome runBesideOthers(Trial trial, Progress progress) throws IOException {
    Attempts attempts = attemptsByTrial.computeIfAbsent(trial, Attempts::new);
    progress.follow(() -> attempts.position.describe().after(trial.description()));
    while (!attempts.awaitDecision()) {
      attemptsByTrial.values().forEach(Attempts::advance);
      if (attempts.fullRun != null) {
        showFirstEvidence();
      }
      if (attempts.finishedShortRun().filter(OverlappingSchedule::hasMissedDeadline).isPresent()) {
        return runAlone(trial, progress); // The full run would probably miss it too.
      }
    }
    Outcome outcome = Tasks.await(attempts.latestRun());
    if (!hasMissedDeadline(outcome)) {
      return outcome;
    }
    showFirstEvidence();
    Outcome alone = runAlone(trial, progress);
    boolean isKeptForReport =
        outcome.run().anomalies().stream().anyMatch(UnconfirmedRuns::isWrongOrMissingData);
    if (outcome.isIncorrect()
        && outcome.run().operations() > 0
        && !alone.hasFailed()
        && !isKeptForReport) {
      Notice.print(
          "%s had the anomaly %s beside other tests, but not alone. Unless the machine was too busy, the node has a rare bug, which --search may find again."
              .formatted(trial.description(), outcome.run().gravestAnomaly().kind()));
    }
    return alone;
  }

  private static boolean hasMissedDeadline(Outcome outcome) {
    return BusyMachine.couldCause(outcome.run());
  }

  /** Stops all unfinished trials, runs one trial, and then starts the stopped trials again. */
  private Outcome runAlone(Trial trial, Progress progress) throws IOException {
    attemptsByTrial.remove(trial);
    attemptsByTrial.values().forEach(Attempts::advance); // A short run may have decided its trial.
    List<Trial> unfinished =
        attemptsByTrial.values().stream()
            .filter(each -> !each.isFinished())
            .map(each -> each.trial)
            .toList();
    unfinished.forEach(attemptsByTrial::remove);
    pool.close();
    pool = new TestPool();

    RunProgress position = new RunProgress(trial.test(), System::nanoTime);
    progress.follow(() -> position.describe().after(trial.description() + ", alone"));
    Outcome outcome = runner.run(trial, position);
    Optional<String> excuse = BusyMachine.blame(outcome.run(), outcome.sweep().limits());
    if (excuse.isPresent()) {
      throw new UserError(excuse.get());
    }
    announce(unfinished);
    return outcome;
  }

  private void showFirstEvidence() {
    attemptsByTrial.values().stream()
        .flatMap(attempts -> attempts.finishedShortRun().stream())
        .filter(Outcome::isIncorrect)
        .findFirst()
        .ifPresent(evidence::showOnce);
  }

  @Override
  public void close() {
    pool.close();
  }

  /** The runs of one trial. At least one of the two exists. */
  private final class Attempts {
    private final Trial trial;
    private final ShortRun watcher = new ShortRun();
    private final @Nullable Future<Outcome> shortRun;
    private @Nullable Future<Outcome> fullRun;

    /** Whether the short run has ended, and has decided the trial. */
    private boolean isDecided;

    /** The progress of the latest run. The thread that draws the progress reads this field. */
    private volatile RunProgress position;

    Attempts(Trial trial) {
      this.trial = trial;
      position = new RunProgress(trial.test(), System::nanoTime);
      if (runner.ladder().isLong(trial)) {
        shortRun = null;
        startFullRun();
      } else {
        Trace ofShortRun = Trace.all(position, watcher);
        shortRun =
            pool.submit(
                trial.test(), listener -> runner.runShort(trial, Trace.all(listener, ofShortRun)));
      }
    }

    private void startFullRun() {
      RunProgress ofFullRun = new RunProgress(trial.test(), System::nanoTime);
      position = ofFullRun;
      fullRun =
          pool.submit(trial.test(), listener -> runner.run(trial, Trace.all(listener, ofFullRun)));
    }

    /** Starts the full run as soon as it is clear that the short run will not do. */
    void advance() {
      if (shortRun == null || isFinished()) {
        return;
      }
      // A run without a verdict would have none the second time either.
      isDecided = shortRun.isDone() && finishedShortRun().map(watcher::decides).orElse(true);
      if (isDecided && fullRun != null) {
        fullRun.cancel(/* mayInterruptIfRunning= */ true);
      } else if (!isDecided && fullRun == null && (shortRun.isDone() || watcher.isOverdue())) {
        startFullRun();
      }
    }

    /** Waits for a moment, and returns whether the {@link #latestRun} has decided the trial. */
    boolean awaitDecision() {
      Tasks.awaitEnd(latestRun(), POLL_INTERVAL);
      advance();
      return isFinished();
    }

    boolean isFinished() {
      return isDecided || (fullRun != null && fullRun.isDone());
    }

    Future<Outcome> latestRun() {
      return Objects.requireNonNull(isDecided || fullRun == null ? shortRun : fullRun);
    }

    Optional<Outcome> finishedShortRun() {
      try {
        return shortRun != null && shortRun.isDone()
            ? Optional.of(Tasks.await(shortRun))
            : Optional.empty();
      } catch (IOException | UserError | CancellationException noVerdict) {
        return Optional.empty(); // The caller of await gets this exception.
      }
    }
  }
}
