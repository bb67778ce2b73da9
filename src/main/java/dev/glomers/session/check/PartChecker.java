package dev.glomers.session.check;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.session.RunProgress;
import dev.glomers.session.TestPool;
import dev.glomers.session.check.PartResult.Verdict;
import dev.glomers.session.check.Trial.Outcome;
import dev.glomers.session.simulate.SimulatedTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.evidence.CommonAnomalies;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.search.Shrinker;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.TestSpec.Runner;
import dev.glomers.spec.UserProgram;
import dev.glomers.sweep.Sweep;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the {@link Ladder} of one part until a test fails, and explains that failure. */
final class PartChecker {
  /** Shrinking counts its work, so this limit only stops nodes that compute for very long. */
  private static final Duration MAX_SHRINK_TIME = Duration.ofSeconds(10);

  private final TestSpec spec;
  private final Part part;
  private final Nodes nodes;
  private final BooleanSupplier isCanceled;
  private final Consumer<String> warnings;
  private final @Nullable Path failureFile;
  private final Ladder ladder;

  /**
   * Creates a checker.
   *
   * @param spec names the part and its program
   * @param isCanceled is polled often, from several threads. Once it returns true, {@link #check}
   *     throws a {@link CancellationException}.
   * @param warnings receives an early warning that the official test will probably fail
   * @param failureFile the file for a simulated failure, or null for a temporary file
   */
  PartChecker(
      TestSpec spec,
      Part part,
      Nodes nodes,
      BooleanSupplier isCanceled,
      Consumer<String> warnings,
      @Nullable Path failureFile) {
    this.failureFile = failureFile;
    this.warnings = warnings;
    Runner runner = nodes instanceof Nodes.Simulated ? Runner.SIMULATOR : Runner.PROCESSES;
    this.spec = spec.but().runner(runner).build();
    this.part = part;
    this.nodes = nodes;
    this.isCanceled = isCanceled;
    ladder = new Ladder(part);
  }

  PartResult check() throws IOException, InterruptedException, ExecutionException {
    Optional<Outcome> failure = findFirstFailure(ladder.small());
    if (failure.isPresent()) {
      return explain(Verdict.FAILED, Figures.NONE, failure.get());
    }
    List<Outcome> official = new ArrayList<>();
    for (Trial trial : ladder.official()) {
      Outcome outcome = runWithProgress(trial);
      if (!outcome.passed()) {
        Figures figures = outcome.run().valid() ? outcome.run().measured() : Figures.NONE;
        return explain(Verdict.FAILED, figures, outcome);
      }
      official.add(outcome);
    }
    Outcome first = official.get(0);
    Figures figures = first.run().measured();
    return findFirstFailure(ladder.harder(first.transcript(), nodes.canBePreempted()))
        .map(weakness -> explain(Verdict.WEAK, figures, weakness))
        .orElse(PartResult.ofPass(isSimulated(), figures));
  }

  /**
   * Runs trials until one fails. A correct solution may rely on the official number of nodes, so a
   * failure of fewer nodes counts only if the next trial, which has that number, fails too.
   */
  private Optional<Outcome> findFirstFailure(List<Trial> trials)
      throws IOException, InterruptedException, ExecutionException {
    try (TestPool pool = new TestPool();
        Progress progress = Progress.start(part.name())) {
      Map<Trial, Future<Outcome>> started = startIfReal(trials, pool);
      Optional<Outcome> unconfirmed = Optional.empty();
      for (Trial trial : trials) {
        progress.show(trial.description());
        Outcome outcome = finish(trial, started);
        if (outcome.passed()) {
          unconfirmed = Optional.empty();
          if (trial.equals(ladder.brief())) {
            warnIfOverLimits(outcome);
          }
        } else if (ladder.hasFewerNodes(trial)) {
          unconfirmed = Optional.of(outcome);
        } else {
          return Optional.of(unconfirmed.orElse(outcome));
        }
      }
      return Optional.empty();
    }
  }

  /** Real processes mostly wait for the clock, so their trials run at the same time. */
  private Map<Trial, Future<Outcome>> startIfReal(List<Trial> trials, TestPool pool) {
    Map<Trial, Future<Outcome>> started = new HashMap<>();
    if (!isSimulated()) {
      for (Trial trial : trials) {
        started.put(trial, pool.submit(trial.test(), () -> run(trial, Trace.NONE)));
      }
    }
    return started;
  }

  /**
   * Returns the outcome of a trial. A cluster may miss the deadline for {@code init} only because
   * the nodes of other trials were starting too, so it gets a second chance.
   */
  private Outcome finish(Trial trial, Map<Trial, Future<Outcome>> started)
      throws IOException, InterruptedException, ExecutionException {
    Future<Outcome> future = started.get(trial);
    if (future == null) {
      UserProgram program = spec.program();
      boolean couldBeReal = program != null && program.isSource();
      return run(
          trial, couldBeReal && ladder.small().contains(trial) ? new StormGuard() : Trace.NONE);
    }
    Outcome outcome = future.get();
    boolean missedInit =
        outcome.run().anomalies().stream().anyMatch(CommonAnomalies.NO_INIT::matches);
    return missedInit && trial.test().nodeCount() > 1 ? run(trial, Trace.NONE) : outcome;
  }

  /**
   * Warns early, because the official test, which alone decides the limits, is slow for nodes that
   * send many messages.
   */
  private void warnIfOverLimits(Outcome outcome) {
    List<String> exceeded = outcome.figuresOfMainPhase().overLimit(part.limit());
    if (!exceeded.isEmpty()) {
      warnings.accept(
          "%s is over its limits in a small test (%s). The official test decides."
              .formatted(part, String.join("; ", exceeded)));
    }
  }

  private Outcome runWithProgress(Trial trial) throws IOException {
    RunProgress position = new RunProgress(trial.test(), isSimulated() ? null : System::nanoTime);
    try (Progress progress = Progress.start(part.name() + ", " + trial.description())) {
      progress.follow(position::describe);
      return run(trial, position);
    }
  }

  private Outcome run(Trial trial, Trace listener) throws IOException {
    Transcript transcript = new Transcript();
    Trace cancellation =
        new Trace() {
          @Override
          public void sent(long timeNanos, Packet packet) {
            if (isCanceled.getAsBoolean()) {
              throw new CancellationException();
            }
          }
        };
    Run run =
        nodes.run(part, trial.test(), trial.seed(), Trace.all(cancellation, transcript, listener));
    Sweep sweep = newSweep(trial.test());
    sweep.add(run);
    return new Outcome(trial, sweep, run, transcript);
  }

  /** The part's limits apply only to the sweep of an official test. */
  private Sweep newSweep(OfficialTest test) {
    List<OfficialTest> officialTests = part.tests();
    if (officialTests.contains(test)) {
      return new Sweep(TestCase.allOf(spec, part).get(officialTests.indexOf(test)));
    }
    TestSpec changed = spec.but().optionsOf(test, officialTests).build();
    return new Sweep(new TestCase(changed, part, part.name(), test), /* official= */ false);
  }

  private PartResult explain(Verdict verdict, Figures figures, Outcome failure) {
    FailureReport report = toReport(failure);
    String summary =
        "%s fails%s"
            .formatted(
                failure.trial().description(),
                failure.sweep().failsOnlyOurChecks() && verdict == Verdict.FAILED
                    ? ". Maelstrom would pass this run, but our checks are stricter"
                    : "");
    return new PartResult(verdict, isSimulated(), figures.values(), summary, report.toText());
  }

  /** An excess over a limit needs the whole test, and a real run cannot be repeated exactly. */
  private FailureReport toReport(Outcome failure) {
    Sweep sweep = failure.sweep();
    if (nodes instanceof Nodes.Simulated simulated && !failure.run().valid()) {
      Simulation simulation = simulated.simulation(part, failure.trial().test());
      return new SimulatedTest(sweep, seed -> simulation)
          .saveAndExplain(shrink(simulation, failure), failureFile, simulated.toSaved());
    }
    Explanation explanation =
        Explainer.explain(failure.run(), failure.transcript(), sweep.limits()).orElseThrow();
    return FailureReport.of(sweep, explanation.withSourceText(SourceFiles::read));
  }

  private Shrinker.Failure shrink(Simulation simulation, Outcome failure) {
    long deadlineNanos = System.nanoTime() + MAX_SHRINK_TIME.toNanos();
    try (Progress progress = Progress.start(part.name())) {
      progress.show("shrinking the failure");
      return Shrinker.shrinkBriefly(
          simulation,
          Shrinker.Failure.of(simulation.test(), failure.run(), failure.transcript()),
          () -> !isCanceled.getAsBoolean() && System.nanoTime() - deadlineNanos < 0);
    }
  }

  private boolean isSimulated() {
    return nodes instanceof Nodes.Simulated;
  }
}
