package dev.glomers.session.simulate;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Shrinker;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.output.files.OutputWriter;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.report.TestText;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.FaultEffects;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.search.DeterminismCheck;
import dev.glomers.simulation.search.Recurrence;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.SavedFailure;
import dev.glomers.spec.SavedModule;
import dev.glomers.spec.TestSpec.Mode;
import dev.glomers.support.text.Notice;
import dev.glomers.sweep.Sweep;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One test of {@code glomers simulate}, with the means to run any of its seeds.
 *
 * <p>During a sweep, runs keep neither their messages nor their history, which would slow down
 * every seed. Simulations are deterministic, so the methods that explain, shrink or write a run
 * simply run the sweep's {@linkplain Sweep#representativeSeed representative seed} again.
 *
 * @param sweep the results of the seeds that have run so far
 * @param simulationOfSeed maps a seed to its simulation. Only swarm testing varies the simulation.
 */
public record SimulatedTest(Sweep sweep, LongFunction<Simulation> simulationOfSeed) {
  /** The last seed that is tried in search of a run whose faults have an effect. */
  private static final int MAX_SEED_TO_TRY = 20;

  /** A seed that does not repeat its run gets this many runs to fail again with source lines. */
  private static final int MAX_RUNS_TO_FAIL_AGAIN = 10;

  /** Recording all source lines of a larger run can take minutes. See {@link LargeRun}. */
  private static final long MAX_MESSAGES_OF_SMALL_RUN = 30_000;

  /** Runs one seed, without adding the result to the sweep. Threads may call this concurrently. */
  public Run run(long seed) {
    return runAndCheck(seed, simulation -> simulation.runWithoutHistory(seed));
  }

  /** Does the same as {@link #run(long)}, and reports the run's events to a trace. */
  Run run(long seed, Trace trace) {
    return runAndCheck(seed, simulation -> simulation.run(seed, trace).withoutHistory());
  }

  private Run runAndCheck(long seed, Function<Simulation, Run> runSeed) {
    Simulation simulation = simulationOfSeed.apply(seed);
    Run run;
    try {
      run = runSeed.apply(simulation);
    } catch (CannotSimulateException e) {
      throw new CannotSimulateException(
          "%s, seed %d: %s".formatted(sweep.testCase().name(), seed, e.getMessage()));
    }
    if (!sweep.testCase().spec().has(Mode.CHECK_DETERMINISM)) {
      return run;
    }
    return DeterminismCheck.findDivergence(simulation, seed)
        .map(divergence -> run.with(CommonAnomalies.INDETERMINATE.toAnomaly(divergence)))
        .orElse(run);
  }

  /**
   * Tries the seeds from 1 upward, and returns the first run that does not pass or whose faults had
   * an effect. Returns the run of seed 1 if no such run is found.
   */
  Run runUntilFaultsHaveEffect(Trace trace) {
    Run first = run(1, trace);
    boolean onlyPartitions =
        sweep.testCase().test().nemesis().equals(List.of(Fault.PARTITION.id()));
    if (onlyPartitions && first.serverMessages() == 0) {
      return first; // The nodes never communicate, so no seed's partitions could drop a message.
    }
    Run run = first;
    while (sweep.passes(run) && new FaultEffects().add(run.effects()).provesNothing()) {
      if (run.seed() == MAX_SEED_TO_TRY) {
        return first;
      }
      run = run(run.seed() + 1, trace);
    }
    if (run.seed() > 1) {
      Notice.print(
          "%s: seed %d was used, because the faults of earlier seeds had no effect"
              .formatted(sweep.testCase().name(), run.seed()));
    }
    return run;
  }

  /**
   * Reruns the representative seed, and writes the requested files with a suffix in their names.
   */
  void writeFiles(OutputWriter writer, String suffix) {
    long seed = sweep.representativeSeed();
    Simulation simulation = simulationOfSeed.apply(seed);
    writer.runAndWrite(
        sweep, simulation.test(), seed, suffix, trace -> simulation.run(seed, trace));
  }

  /** Reruns the representative seed, and returns all lines that the nodes logged, in order. */
  List<String> log() {
    List<String> lines = new ArrayList<>();
    Trace collector =
        new Trace() {
          @Override
          public void logged(long timeNanos, String node, String line) {
            lines.add("%.3f s: %s".formatted(timeNanos / 1e9, line));
          }
        };
    long seed = sweep.representativeSeed();
    simulationOfSeed.apply(seed).run(seed, collector);
    return lines;
  }

  /** Returns whether the sweep's gravest anomaly recurs in other seeds, even without faults. */
  boolean alwaysFails() {
    Simulation simulation = simulationOfSeed.apply(sweep.representativeSeed());
    try {
      return !sweep.testCase().spec().isShrunk()
          && sweep.gravestAnomaly().isPresent()
          && Recurrence.isCertainWithoutFaults(
              simulation, simulation.test(), sweep.gravestAnomaly().get().kind());
    } catch (CannotSimulateException e) {
      return false;
    }
  }

  /** If no fault had an effect, reruns a seed to learn whether the nodes need each other at all. */
  void explainFaultsWithoutEffect() {
    boolean hasServerMessages = sweep.worstFigures().find(Figure.MSGS_PER_OP).orElse(1.0) > 0;
    if (sweep.verdict().allowsProgress() && sweep.faultsHadNoEffect() && hasServerMessages) {
      long seed = sweep.representativeSeed();
      Transcript transcript = new Transcript();
      simulationOfSeed.apply(seed).run(seed, transcript);
      sweep.recordPeerTraffic(transcript);
    }
  }

  /**
   * Explains the representative seed of a sweep that did not pass. If that seed can be shrunk, this
   * method explains the small run, and saves it for {@code --replay}.
   *
   * @param mayShrink says whether there is still time for shrinking
   * @param saveFile the file to write, or null for a new temporary file
   * @param module the module that the nodes run, if any
   * @param preview if shrinking takes long, receives the report on a run that is not yet the
   *     smallest. That report costs a run, so it is made only on demand.
   */
  public FailureReport shrinkAndExplain(
      BooleanSupplier mayShrink,
      @Nullable Path saveFile,
      Optional<SavedModule> module,
      Consumer<Supplier<FailureReport>> preview) {
    if (sweep.gravestAnomaly().filter(CommonAnomalies.STORM::matches).isPresent()) {
      // Every run that shows a storm has a million events, which are too many to record.
      return FailureReport.of(sweep, sweep.explainWithoutMessages());
    }
    Simulation simulation = simulationOfSeed.apply(sweep.representativeSeed());
    Optional<FailureReport> unrepeatable = explainIfUnrepeatable(sweep::explainWithoutMessages);
    if (unrepeatable.isPresent()) {
      return unrepeatable.get();
    }
    // The preview's run may turn out to be the smallest, and then its report is the result.
    Map<OfficialTest, FailureReport> reports = new HashMap<>();
    Function<Shrinker.Failure, FailureReport> toReport =
        shrunk ->
            reports.computeIfAbsent(
                shrunk.test(), unused -> saveAndExplain(shrunk, saveFile, module));
    Optional<Shrinker.Failure> result =
        isWorthShrinking(saveFile != null) && mayShrink.getAsBoolean()
            ? shrink(simulation, mayShrink, early -> preview.accept(() -> toReport.apply(early)))
            : Optional.empty();
    return result
        .map(toReport)
        .orElseGet(
            () -> FailureReport.of(sweep, explain(simulation, sweep.representativeRun(), module)));
  }

  /**
   * Explains the failure of nodes whose runs differ although the seed is the same. Such a run can
   * be neither shrunk nor replayed. Returns empty if the nodes repeat their run.
   *
   * @param ofFailedRun explains the run that has failed, in case the nodes do not fail again
   */
  public Optional<FailureReport> explainIfUnrepeatable(Supplier<Explanation> ofFailedRun) {
    long seed = sweep.representativeSeed();
    Simulation simulation = simulationOfSeed.apply(seed);
    if (simulation.unseededCall().isEmpty()
        || DeterminismCheck.findDivergence(simulation, seed).isEmpty()) {
      return Optional.empty();
    }
    String kind = sweep.explainWithoutMessages().headline().kind();
    Explanation explanation =
        Stream.generate(() -> Explainer.explain(simulation, seed, sweep.limits()))
            .limit(MAX_RUNS_TO_FAIL_AGAIN)
            .flatMap(Optional::stream)
            .filter(again -> again.headline().kind().equals(kind))
            .findFirst()
            .orElseGet(ofFailedRun);
    return Optional.of(toUnrepeatableReport(explanation, simulation));
  }

  private FailureReport toUnrepeatableReport(Explanation explanation, Simulation simulation) {
    String reason =
        simulation
            .unseededCall()
            .orElse(
                "the nodes depend on something that no seed controls, such as the order of an identity hash");
    Explanation withReason =
        explanation.withDetail("No command repeats this run, because " + reason + ".");
    return FailureReport.of(sweep, withReason.withSourceText(SourceFiles::read)).withoutCommands();
  }

  /**
   * Saves a shrunk run of the representative seed, and explains that run. The explanation has
   * source lines unless the nodes run a module and the run is still very large.
   */
  public FailureReport saveAndExplain(
      Shrinker.Failure shrunk, @Nullable Path saveFile, Optional<SavedModule> module) {
    Simulation simulation = simulationOfSeed.apply(sweep.representativeSeed());
    Explanation repeated =
        module.isPresent() && shrunk.run().messages() > MAX_MESSAGES_OF_SMALL_RUN
            ? shrunk.explanation().withSourceText(SourceFiles::read)
            : explain(simulation.testing(shrunk.test()), shrunk.run(), module);
    if (!repeated.headline().sentence().equals(shrunk.explanation().headline().sentence())
        && DeterminismCheck.findDivergence(simulation.testing(shrunk.test()), shrunk.run().seed())
            .isPresent()) {
      return toUnrepeatableReport(shrunk.explanation(), simulation);
    }
    Path file = save(SavedFailure.of(sweep.testCase(), shrunk, module), saveFile);
    return new FailureReport(
        sweep.describeSeed()
            + ", "
            + TestText.describeShrunk(shrunk.test(), shrunk.run(), sweep.firstRun().operations()),
        /* isOfAnotherRun= */ true,
        /* isExactReplay= */ true,
        repeated,
        ReplayCommand.formatSavedFailure("simulate", file),
        ReplayCommand.formatSavedFailure("watch", file));
  }

  /** A blocked node's anomaly already names the line, and each further run may wait for seconds. */
  private boolean isWorthShrinking(boolean userWantsFile) {
    return sweep
        .gravestAnomaly()
        .filter(anomaly -> userWantsFile || !anomaly.kind().equals(CommonAnomalies.BLOCKED.name()))
        .isPresent();
  }

  private Optional<Shrinker.Failure> shrink(
      Simulation simulation, BooleanSupplier shouldContinue, Consumer<Shrinker.Failure> preview) {
    String kind = sweep.gravestAnomaly().orElseThrow().kind();
    long seed = sweep.representativeSeed();
    try (Progress progress = Progress.start(sweep.testCase().name())) {
      progress.show("shrinking seed " + seed + " (--shrink 0s skips this)");
      return Shrinker.shrink(simulation, seed, kind, shouldContinue, preview);
    }
  }

  private Explanation explain(Simulation simulation, Run run, Optional<SavedModule> module) {
    long seed = run.seed();
    try (Progress progress = Progress.start(sweep.testCase().name())) {
      progress.show("explaining seed " + seed);
      Optional<Explanation> explanation =
          module.isEmpty() && run.messages() > MAX_MESSAGES_OF_SMALL_RUN
              ? LargeRun.record(simulation, seed).explain(sweep.limits())
              : Explainer.explain(simulation, seed, sweep.limits());
      // A seed that failed only the determinism check passes when it runs alone.
      return explanation.orElseGet(sweep::explainWithoutMessages).withSourceText(SourceFiles::read);
    }
  }

  private static Path save(SavedFailure failure, @Nullable Path saveFile) {
    try {
      Path file =
          saveFile == null
              ? Files.createTempFile("glomers-" + failure.part() + "-", ".json")
              : saveFile;
      return Files.writeString(file, failure.locatedIn(file).toJson() + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
