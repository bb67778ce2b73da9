package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Shrinker;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.history.Anomaly;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.session.simulate.LargeRun;
import dev.glomers.session.simulate.SimulatedTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.text.Notice;
import dev.glomers.sweep.Sweep;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.evidence.CommonAnomalies;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.evidence.StderrExcerpt;
import dev.glomers.workload.set.SetChecker;
import dev.glomers.workload.uniqueids.UniqueIdsChecker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Turns the outcome of a trial into a {@link Finding}, and shrinks the run first if it can. */
record FailureExplainer(Part part, TrialRunner runner, FindingFiles files) {
  /** Shrinking counts its work, so this limit only stops nodes that compute for very long. */
  private static final Duration MAX_SHRINK_TIME = Duration.ofSeconds(10);

  /** Repeating a run of this size takes seconds, so the user learns its anomaly beforehand. */
  private static final long MESSAGES_OF_SLOW_EXPLANATION = 10_000;

  private static final List<AnomalyKind> KINDS_OF_WHOLE_RUNS =
      List.of(
          CommonAnomalies.REJECTED,
          CommonAnomalies.TIMEOUTS,
          CommonAnomalies.BLOCKED,
          CommonAnomalies.STORM,
          SetChecker.SLOW_SPREAD,
          SetChecker.REMOTE_READ,
          UniqueIdsChecker.SMALL_ID_SPACE);

  /** Explains the broken rule or the exceeded limit of a trial, and otherwise its weakness. */
  Finding explain(Outcome outcome, String summary) {
    try {
      FailureReport report =
          isWorthShrinking(outcome) ? shrinkAndExplain(outcome) : explainWholeRun(outcome);
      if (!canCommandShow(outcome)) {
        report = report.withoutCommands();
      }
      Optional<Path> runFiles = Optional.empty();
      if (outcome.realRun().isPresent()) {
        runFiles = Optional.of(files.keepRealRun(part, outcome, report));
      }
      boolean isSavedForTest =
          report.isOfAnotherRun() && runner.runsBeans() && files.areInProject();
      return new Finding(
          summary,
          runner.isSimulated(),
          report,
          crashOf(outcome.run()),
          runFiles,
          isSavedForTest ? Optional.of(files.savedFailureOf(part)) : Optional.empty());
    } catch (IOException | UncheckedIOException | CannotSimulateException e) {
      // The trial has decided the verdict, which a full disk or a smaller run must not take back.
      Tasks.throwIfCanceled();
      if (!(e instanceof CannotSimulateException)) {
        Notice.print(
            "cannot save the failure of %s: %s"
                .formatted(part, ErrorReport.userMessage(e).orElse(e.toString())));
      }
      return new Finding(
          summary,
          runner.isSimulated(),
          explainAsItRan(outcome),
          crashOf(outcome.run()),
          Optional.empty(),
          Optional.empty());
    }
  }

  /**
   * The command {@code simulate} neither shows a storm nor reports a loop. No other command looks
   * at the space of the IDs, or provokes real processes with a lower commit.
   */
  private boolean canCommandShow(Outcome outcome) {
    boolean mayBeProvoked =
        !runner.isSimulated()
            && runner.ladder().isOfficial(outcome.trial())
            && !outcome.hasFailed()
            && outcome.run().gravestAnomaly().kind().equals("commit-went-back");
    return !isOfStormProbe(outcome)
        && !mayBeProvoked
        && outcome.run().anomalies().stream().noneMatch(UniqueIdsChecker.SMALL_ID_SPACE::matches);
  }

  private static boolean isOfStormProbe(Outcome outcome) {
    return StormProbe.endedInStorm(outcome.run())
        || outcome.run().anomalies().stream().anyMatch(CommonAnomalies.BUSY_LOOP::matches);
  }

  private static Optional<StderrExcerpt> crashOf(Run run) {
    return !run.valid()
            && run.gravestAnomaly().evidence() instanceof ProtocolViolation.Exited exited
        ? Optional.of(exited.stderr())
        : Optional.empty();
  }

  /**
   * A real run cannot be repeated exactly. An exceeded limit, and an anomaly that only this command
   * reports, belong to the whole test. Each run of a blocked node would wait for seconds, and so
   * would each run of a loop.
   */
  private boolean isWorthShrinking(Outcome outcome) {
    if (!runner.isSimulated() || outcome.isOnlyOverLimit() || runner.busyLoop().isPresent()) {
      return false;
    }
    Anomaly gravest = outcome.run().gravestAnomaly();
    return KINDS_OF_WHOLE_RUNS.stream().noneMatch(kind -> kind.matches(gravest));
  }

  static FailureReport explainAsItRan(Outcome outcome) {
    Explanation explanation =
        Explainer.explain(runToExplain(outcome), outcome.transcript(), outcome.sweep().limits())
            .orElseThrow();
    return FailureReport.of(outcome.sweep(), explanation.withSourceText(SourceFiles::read));
  }

  private static Run runToExplain(Outcome outcome) {
    return outcome.isOnlyOverLimit() ? outcome.run().without(Anomaly::isWeakness) : outcome.run();
  }

  /** A trial records no source lines of beans, so this method repeats it for the shown messages. */
  private FailureReport explainWholeRun(Outcome outcome) {
    boolean isBlocked =
        outcome.run().anomalies().stream().anyMatch(CommonAnomalies.BLOCKED::matches);
    if (!runner.isSimulated() || isBlocked || isOfStormProbe(outcome)) {
      return explainAsItRan(outcome);
    }
    Simulation simulation = runner.simulationOf(outcome.trial());
    Sweep sweep = outcome.sweep();
    if (runner.busyLoop().isPresent()) {
      // The command that repeats the run needs the jitter that the trial has got.
      sweep = runner.newSweep(simulation.test());
      sweep.add(outcome.run());
    }
    Explanation explanation =
        runner.runsBeans()
            ? new LargeRun(simulation, runToExplain(outcome), outcome.transcript())
                .explain(outcome.sweep().limits())
                .orElseThrow()
                .withSourceText(SourceFiles::read)
            : explainAsItRan(outcome).explanation();
    return FailureReport.of(sweep, explanation);
  }

  private FailureReport shrinkAndExplain(Outcome outcome) throws IOException {
    if (outcome.run().messages() > MESSAGES_OF_SLOW_EXPLANATION) {
      Anomaly anomaly = outcome.run().gravestAnomaly();
      Notice.print(
          "%s: %s has the anomaly %s: %s. The explanation follows."
              .formatted(
                  part,
                  outcome.trial().description(),
                  anomaly.kind(),
                  anomaly.evidence().summary()));
    }
    Simulation simulation = runner.simulationOf(outcome.trial().test());
    SimulatedTest test = new SimulatedTest(outcome.sweep(), seed -> simulation);
    Optional<FailureReport> unrepeatable =
        test.explainIfUnrepeatable(() -> explainAsItRan(outcome).explanation());
    if (unrepeatable.isPresent()) {
      return unrepeatable.get();
    }
    return test.saveAndExplain(
        shrink(simulation, outcome), files.savedFailureOf(part), runner.savedModule());
  }

  private Shrinker.Failure shrink(Simulation simulation, Outcome failure) {
    long deadlineNanos = System.nanoTime() + MAX_SHRINK_TIME.toNanos();
    try (Progress progress = Progress.start(part.name())) {
      progress.show("shrinking the failure");
      return Shrinker.shrinkBriefly(
          simulation,
          Shrinker.Failure.of(simulation.test(), failure.run(), failure.transcript()),
          () -> {
            Tasks.throwIfCanceled();
            return System.nanoTime() - deadlineNanos < 0;
          });
    }
  }
}
