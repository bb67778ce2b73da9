package dev.glomers.cli;

import dev.glomers.cli.sweep.AnomalyPrinter;
import dev.glomers.cli.sweep.CommandLayout;
import dev.glomers.cli.sweep.Layout;
import dev.glomers.cli.sweep.Progress;
import dev.glomers.cli.sweep.SavedFailure;
import dev.glomers.cli.sweep.SavedModule;
import dev.glomers.cli.sweep.Sweep;
import dev.glomers.cli.sweep.TestText;
import dev.glomers.report.TextTimeline;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.diagnosis.Transcript;
import dev.glomers.simulation.fault.FaultEffects;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.search.DeterminismCheck;
import dev.glomers.simulation.search.Shrinker;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.world.CannotSimulateException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * One test of {@code glomers simulate}, with the means to run any of its seeds.
 *
 * <p>During a sweep, runs keep neither their messages nor their history, which would slow down
 * every seed. Simulations are deterministic, so the methods that diagnose, shrink or write a run
 * simply run the sweep's {@linkplain Sweep#representativeSeed representative seed} again.
 *
 * @param sweep the results of the seeds that have run so far
 * @param simulationOfSeed maps a seed to its simulation. Only swarm testing varies the simulation.
 * @param checksDeterminism whether to run each seed twice more, and report any divergence
 */
record SimulatedTest(
    Sweep sweep, LongFunction<Simulation> simulationOfSeed, boolean checksDeterminism) {
  /** The last seed that is tried in search of a run whose faults have an effect. */
  private static final int MAX_SEED_TO_TRY = 20;

  /** A shrunk run is printed event by event only if it has at most this many lines. */
  private static final int MAX_TIMELINE_LINES = 40;

  /** Runs one seed, without adding the result to the sweep. Threads may call this concurrently. */
  Run run(long seed) {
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
    if (!checksDeterminism) {
      return run;
    }
    return DeterminismCheck.findDivergence(simulation, seed)
        .map(divergence -> run.with(new Anomaly("indeterminate", divergence, true)))
        .orElse(run);
  }

  /**
   * Tries the seeds from 1 upward, and returns the first run that does not pass or whose faults had
   * an effect. Returns the run of seed 1 if no such run is found.
   */
  Run runUntilFaultsHaveEffect(Trace trace) {
    Run first = run(1, trace);
    boolean onlyPartitions = sweep.testCase().test().nemesis().equals(List.of("partition"));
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
      System.err.printf(
          "glomers: %s: seed %d was used, because the faults of earlier seeds had no effect%n",
          sweep.testCase().name(), run.seed());
    }
    return run;
  }

  /**
   * Reruns the representative seed, and writes the requested files with a suffix in their names.
   */
  void writeFiles(OutputWriter writer, String suffix) {
    long seed = sweep.representativeSeed();
    Simulation simulation = simulationOfSeed.apply(seed);
    writer.runAndWrite(sweep, seed, suffix, trace -> simulation.run(seed, trace));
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

  /** If the sweep did not pass, reruns the representative seed and stores the diagnosed causes. */
  void diagnoseFailure() {
    if (!sweep.passed()) {
      long seed = sweep.representativeSeed();
      Transcript transcript = new Transcript();
      try (Progress progress = Progress.start(sweep.testCase().name())) {
        progress.show("looking for the cause in seed " + seed);
        sweep.diagnose(simulationOfSeed.apply(seed).run(seed, transcript), transcript);
      }
    }
  }

  /** If no fault had an effect, reruns a seed to learn whether the nodes need each other at all. */
  void explainFaultsWithoutEffect() {
    if (sweep.passed() && sweep.faultsHadNoEffect()) {
      long seed = sweep.representativeSeed();
      Transcript transcript = new Transcript();
      simulationOfSeed.apply(seed).run(seed, transcript);
      sweep.recordPeerTraffic(transcript);
    }
  }

  /**
   * Shrinks the first invalid run, prints the result, and saves it for {@code --replay}.
   *
   * @param saveFile the file to write, or null for a new temporary file
   * @param module the module that the nodes run, if any
   */
  void shrinkAndSave(
      Duration budget, @Nullable Path saveFile, Optional<SavedModule> module, PrintWriter out)
      throws IOException {
    if (budget.isZero()) {
      return;
    }
    long seed = sweep.representativeSeed();
    Simulation simulation = simulationOfSeed.apply(seed);
    Run original = simulation.run(seed);
    if (original.valid()) {
      return; // The seed failed only the determinism check, which the shrinker does not repeat.
    }
    if (saveFile == null && original.anomalies().get(0).kind().equals("blocked")) {
      return; // The report already names the line, and each further run may wait for seconds.
    }
    long deadlineNanos = System.nanoTime() + budget.toNanos();
    Shrinker.Failure shrunk;
    try (Progress progress = Progress.start(sweep.testCase().name())) {
      progress.show("shrinking seed %d for at most %d s".formatted(seed, budget.toSeconds()));
      shrunk = Shrinker.shrink(simulation, original, () -> System.nanoTime() - deadlineNanos < 0);
    }
    out.printf("%n%s, seed %d, shrunk%n", sweep.testCase().name(), seed);
    Layout layout = Layout.current();
    layout
        .paragraph("  from ", TestText.describeSize(simulation.test(), original))
        .forEach(out::println);
    layout
        .paragraph("  to   ", TestText.describeSize(shrunk.test(), shrunk.run()))
        .forEach(out::println);
    AnomalyPrinter.print(shrunk.anomaly(), out);
    printTimeline(simulation.testing(shrunk.test()), seed, out);
    SavedFailure saved = SavedFailure.of(sweep.testCase().part(), shrunk);
    save(module.map(saved::withModule).orElse(saved), saveFile, out);
    out.flush();
  }

  private static void printTimeline(Simulation simulation, long seed, PrintWriter out) {
    TextTimeline timeline = new TextTimeline();
    simulation.run(seed, timeline);
    List<String> lines = timeline.lines();
    if (lines.size() <= MAX_TIMELINE_LINES) {
      out.println();
      lines.forEach(line -> Layout.current().item("  " + line).forEach(out::println));
      out.println();
    }
  }

  private static void save(SavedFailure failure, @Nullable Path saveFile, PrintWriter out)
      throws IOException {
    Path file =
        saveFile == null
            ? Files.createTempFile("glomers-" + failure.part() + "-", ".json")
            : saveFile;
    Files.writeString(file, failure.toJson() + "\n");
    String quotedFile = TestText.shellQuote(file.toString());
    Layout layout = Layout.current();
    CommandLayout.labeled("to reproduce:", "glomers simulate --replay " + quotedFile, layout)
        .forEach(out::println);
    CommandLayout.labeled("to visualize:", "glomers watch --replay " + quotedFile, layout)
        .forEach(out::println);
  }
}
