package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.session.TestPool;
import dev.glomers.session.nodes.BusyMachine;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Runs the trials of real processes at the same time, because they mostly wait for the clock.
 *
 * <p>A small or harder trial first has a {@link ShortRun}, which ends a second after its last
 * operation. If that run cannot decide the trial, the trial runs again with its full recovery time,
 * and {@link ProvisionalEvidence} meanwhile tells the user why. No run reads from its nodes during
 * its recovery, so a read can never repair what a later read would have missed.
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
  private final Set<Trial> trialsWithoutShortRun = new HashSet<>();
  private TestPool pool;

  /** Whether the clusters disturb each other, so that only the awaited trial may run. */
  private final boolean isSerial;

  OverlappingSchedule(TrialRunner runner, ProvisionalEvidence evidence, boolean isSerial) {
    this.isSerial = isSerial;
    pool = new TestPool(isSerial);
    this.runner = runner;
    this.evidence = evidence;
  }

  @Override
  public void announce(List<Trial> trials) {
    if (!isSerial) {
      trials.forEach(trial -> attemptsByTrial.computeIfAbsent(trial, Attempts::new));
    }
  }

  @Override
  public void announceFullRuns(List<Trial> trials) {
    trialsWithoutShortRun.addAll(trials);
    announce(trials);
  }

  @Override
  public Outcome await(Trial trial) throws IOException {
    Outcome outcome =
        runner.ladder().limitsLatency(trial) ? runAlone(trial) : runBesideOthers(trial);
    attemptsByTrial.remove(trial); // A long search would otherwise keep every run.
    return outcome;
  }

  private Outcome runBesideOthers(Trial trial) throws IOException {
    Attempts attempts = attemptsByTrial.computeIfAbsent(trial, Attempts::new);
    while (!attempts.awaitDecision()) {
      attemptsByTrial.values().forEach(Attempts::advance);
      if (attempts.fullRun != null) {
        showFirstEvidence();
      }
      if (attempts.finishedShortRun().filter(OverlappingSchedule::hasMissedDeadline).isPresent()) {
        return runAlone(trial); // The full run would probably miss it too.
      }
    }
    Outcome outcome = Tasks.await(attempts.latestRun());
    if (!hasMissedDeadline(outcome)) {
      return outcome;
    }
    showFirstEvidence();
    Outcome alone = runAlone(trial);
    boolean isKeptForReport =
        outcome.run().anomalies().stream().anyMatch(UnconfirmedRuns::isWrongOrMissingData);
    if (outcome.isIncorrect()
        && outcome.run().operations() > 0
        && !alone.hasFailed()
        && !isKeptForReport) {
      Notice.print(
          "%s had the anomaly %s beside other tests, but not alone. If the cause is a rare bug, --search may find it again."
              .formatted(trial.description(), outcome.run().gravestAnomaly().kind()));
    }
    return alone;
  }

  private static boolean hasMissedDeadline(Outcome outcome) {
    return BusyMachine.couldCause(outcome.run());
  }

  /** Stops all unfinished trials, runs one trial, and then starts the stopped trials again. */
  private Outcome runAlone(Trial trial) throws IOException {
    attemptsByTrial.remove(trial);
    attemptsByTrial.values().forEach(Attempts::advance); // A short run may have decided its trial.
    List<Trial> unfinished =
        attemptsByTrial.values().stream()
            .filter(each -> !each.isFinished())
            .map(each -> each.trial)
            .toList();
    unfinished.forEach(attemptsByTrial::remove);
    pool.close();
    pool = new TestPool(isSerial);

    Outcome outcome = runner.run(trial, Trace.NONE);
    Optional<String> excuse = BusyMachine.blame(outcome.run(), outcome.sweep().limits());
    if (excuse.isPresent()) {
      throw new UserError(excuse.get());
    }
    announce(unfinished);
    return outcome;
  }

  private void showFirstEvidence() {
    for (Attempts attempts : attemptsByTrial.values()) {
      attempts
          .finishedShortRun()
          .ifPresent(shortRun -> evidence.showOnce(shortRun, runner.ladder()));
    }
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

    Attempts(Trial trial) {
      this.trial = trial;
      if (runner.ladder().isLong(trial) || trialsWithoutShortRun.contains(trial)) {
        shortRun = null;
        startFullRun();
      } else {
        shortRun =
            pool.submit(
                trial.test(), listener -> runner.runShort(trial, Trace.all(listener, watcher)));
      }
    }

    private void startFullRun() {
      fullRun = pool.submit(trial.test(), listener -> runner.run(trial, listener));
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
