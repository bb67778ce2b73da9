package dev.glomers.cli;

import dev.glomers.cli.sweep.Progress;
import dev.glomers.cli.sweep.SavedFailure;
import dev.glomers.cli.sweep.Seeds;
import dev.glomers.cli.sweep.Sweep;
import dev.glomers.cli.sweep.SweepLine;
import dev.glomers.cli.sweep.TestCase;
import dev.glomers.cli.sweep.Workers;
import dev.glomers.limits.SizeLimits;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.fault.FaultEffects;
import dev.glomers.simulation.search.Reconciliation;
import dev.glomers.simulation.search.Swarm;
import dev.glomers.simulation.workload.Anomaly;
import io.smallrye.config.ConfigValidationException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Runs parts' official tests, or others, in the simulation. */
@Command(
    name = "simulate",
    description =
        "Run a part's official test in the simulation: Maelstrom's world in one process, from a"
            + " seed, on a virtual clock. Maelstrom's options have the same meaning here. Latencies"
            + " are those of the values for broadcast and g-set, and those of the operations"
            + " otherwise. If interrupted, it prints the results so far.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  glomers simulate all",
      "  glomers simulate 3d --seeds 1000",
      "  glomers simulate 3d --nemesis partition --report report.html",
      "  glomers simulate 4 --nemesis partition,kill --seed 7 --trace t.jsonl",
      "  glomers simulate all --seed random --budget 8h --fail-fast 3 --json >runs.jsonl",
    })
final class SimulateCommand implements Callable<Integer> {
  /** How many seeds to try until the faults of one have an effect. */
  private static final int MOST_DRAWS = 20;

  @Spec CommandSpec spec;

  @Mixin PartArgument part;

  @Mixin SweepOptions sweepOptions;

  @Mixin TestOptions testOptions;

  @Option(
      names = "--reconcile",
      description = "Run each seed twice more and fail if anything differs.")
  boolean reconcile;

  @Mixin OutputFiles files;

  @Mixin FailureOptions failures;

  @Option(
      names = "--json",
      description = "Print one JSON object for each run as soon as it is done, instead of a table.")
  boolean json;

  private final List<Sweep> sweeps = new ArrayList<>();
  private List<String> plannedTests = List.of();
  private boolean interrupted;
  private int status;

  /** How many parts or tests could not run. */
  private int unfit;

  /** Those of the last run. */
  private List<Anomaly> anomalies = List.of();

  @Override
  public Integer call() throws IOException {
    if (failures.replay != null) {
      SavedFailure saved = SavedFailure.read(failures.replay);
      int replayed = failures.again(spec, saved);
      saved.doubt(anomalies).ifPresent(words -> System.err.println("glomers: " + words));
      return replayed;
    }
    long begunNanos = System.nanoTime();
    files.requireDirectories();
    Seeds seeds = sweepOptions.seeds();
    List<TestCase> left = new ArrayList<>();
    List<Part> parts = PartArgument.named(part.part);
    for (Part next : parts) {
      orSay(next, () -> left.addAll(TestCase.of(next, testOptions::changed)));
    }
    // A swarm replaces the sizes with small ones that it draws from each seed.
    if (!sweepOptions.swarm) {
      left.forEach(each -> SizeLimits.requireFeasible(each.part(), each.test()));
    }
    plannedTests = left.stream().map(TestCase::name).toList();
    boolean overview = parts.size() > 1 && !json;
    int tests = left.size() + unfit;
    while (!left.isEmpty() && sweepOptions.over == null) {
      sweepOptions.begin(left.size());
      TestCase testCase = left.remove(0);
      if (overview) {
        System.err.printf(
            "glomers: test %d of %d: %s%n", tests - left.size(), tests, testCase.name());
      }
      orSay(testCase.part(), () -> sweep(testCase, seeds));
    }
    if (!left.isEmpty()) {
      String names = left.stream().map(TestCase::name).collect(Collectors.joining("; "));
      System.err.println("glomers: " + sweepOptions.over + ", so these did not run: " + names);
    }
    // A run with chosen faults was explained and shrunk when it was saved.
    boolean examines = !interrupted && !testOptions.has(TestOption.FAULTS);
    if (!json) {
      if (examines) {
        sweeps.forEach(each -> FailureOptions.findCauses(each, settings(each.testCase())));
      }
      Sweep.tell(sweeps, spec.commandLine());
    }
    Optional<Sweep> failed = sweeps.stream().filter(sweep -> sweep.failed() > 0).findFirst();
    if (failed.isPresent() && examines) {
      PrintWriter out = json ? spec.commandLine().getErr() : spec.commandLine().getOut();
      failures.shrink(failed.get(), settings(failed.get().testCase()), out);
    }
    if (overview) {
      long valid = sweeps.stream().filter(Sweep::passed).count();
      double seconds = (System.nanoTime() - begunNanos) / 1e9;
      spec.commandLine().getOut().printf("%n%d of %d valid, in %.0f s%n", valid, tests, seconds);
    }
    return files.failed ? Main.FAILURE : sweeps.stream().allMatch(Sweep::passed) ? status : 1;
  }

  private void orSay(Part next, Runnable step) {
    try {
      step.run();
    } catch (NoSuchElementException | ConfigValidationException e) {
      String mistake = ErrorReport.mistake(e);
      if (mistake == null) {
        throw e;
      }
      System.err.println("glomers: " + next + " cannot run: " + mistake);
      unfit++;
      status = Main.FAILURE;
    }
  }

  private void sweep(TestCase testCase, Seeds seeds) {
    LongFunction<Simulation> settings = settings(testCase);
    SizeLimits.warning(testCase.part(), testCase.test())
        .ifPresent(words -> System.err.println("glomers: " + words));
    String given = testOptions.given() + (sweepOptions.swarm ? " --swarm" : "");
    String again =
        "glomers simulate " + testCase.part() + given + (reconcile ? " --reconcile" : "");
    Sweep sweep = new Sweep(testCase, seed -> again + " --seed " + seed, given.isEmpty());
    if (sweepOptions.seed == null && !sweepOptions.isSweep()) {
      done(sweep, firstWithEffect(testCase, settings));
    } else {
      run(sweep, settings, seeds);
    }
    if (sweep.runs() > 0) {
      sweeps.add(sweep);
      if (files.any()) {
        long seed = sweep.shownSeed();
        Simulation simulation = settings.apply(seed);
        String suffix = testCase.suffix("all".equals(part.part));
        files.run(sweep, seed, suffix, events -> simulation.run(seed, events));
      }
    }
  }

  /** The simulation of each seed. */
  private LongFunction<Simulation> settings(TestCase testCase) {
    Simulation once = Simulation.of(testCase.part(), testCase.test());
    Simulation simulation = sweepOptions.isSweep() ? once.marking() : once;
    if (!sweepOptions.swarm) {
      return seed -> simulation;
    }
    boolean given = testOptions.has(TestOption.NEMESIS);
    List<String> faults = given ? testCase.test().nemesis() : testCase.part().withstands();
    return new Swarm(simulation, faults)::of;
  }

  /** The first run whose faults have an effect; if none has, the first run. */
  private Run firstWithEffect(TestCase testCase, LongFunction<Simulation> settings) {
    Run first = run(settings, 1);
    if (first.serverMessages() == 0 && testCase.test().nemesis().equals(List.of("partition"))) {
      return first; // No seed's partitions would have anything to drop
    }
    Run run = first;
    while (run.valid() && new FaultEffects().add(run.effects()).provesNothing()) {
      if (run.seed() == MOST_DRAWS) {
        return first;
      }
      run = run(settings, run.seed() + 1);
    }
    if (run.seed() > 1) {
      System.err.printf(
          "glomers: %s: seed %d, because the faults of earlier seeds did nothing%n",
          testCase.name(), run.seed());
    }
    return run;
  }

  private void run(Sweep sweep, LongFunction<Simulation> settings, Seeds seeds) {
    boolean endless = sweepOptions.isSweep() && sweepOptions.seeds == null;
    long length = endless ? -1 : seeds.count();
    try (Progress progress = new Progress(sweep.testCase().name(), length)) {
      Workers.run(
          seeds,
          Workers.count(sweep.testCase().test()),
          seed -> run(settings, seed),
          () ->
              sweepOptions.overForTest() != null || (sweepOptions.untilMarked && sweep.isMarked()),
          run -> {
            done(sweep, run);
            progress.show(sweep.runs(), sweep.failed() + " failed");
          });
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // Checked here too, since the interruption may have come after the last wait
    if (Thread.interrupted()) {
      sweepOptions.over = "interrupted";
      interrupted = true;
      status = Main.FAILURE;
    }
    String why = sweepOptions.overForTest();
    // The table says it all if only the time ends a sweep
    boolean told = !json && endless && why != null && sweepOptions.over == null;
    if (sweep.runs() < seeds.count() && !told && !System.out.checkError()) {
      System.err.printf(
          "glomers: %s: %s, seeds run: %d%s, failed: %d%n",
          sweep.testCase().name(),
          why == null ? "each situation was reached" : why,
          sweep.runs(),
          endless ? "" : " of " + length,
          sweep.failed());
    }
  }

  private Run run(LongFunction<Simulation> settings, long seed) {
    Simulation simulation = settings.apply(seed);
    Run run = simulation.runWithoutHistory(seed);
    return reconcile
        ? Reconciliation.check(simulation, seed)
            .map(difference -> run.with(new Anomaly("indeterminate", difference, true)))
            .orElse(run)
        : run;
  }

  private void done(Sweep sweep, Run run) {
    sweep.add(run);
    anomalies = run.anomalies();
    if (!sweep.passes(run)) {
      sweepOptions.failed();
    }
    if (json) {
      PrintWriter out = spec.commandLine().getOut();
      long seeds = sweepOptions.seeds == null ? 0 : sweepOptions.seeds;
      out.println(SweepLine.of(sweep, run, sweepOptions.share(), seeds, plannedTests));
      out.flush();
      if (System.out.checkError()) {
        sweepOptions.over = "nothing reads the output";
      }
    }
  }
}
