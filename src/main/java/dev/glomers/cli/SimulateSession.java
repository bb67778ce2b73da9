package dev.glomers.cli;

import dev.glomers.limits.SizeLimits;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.report.ResultTable;
import dev.glomers.output.report.SweepReport;
import dev.glomers.output.report.TestText;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.search.Swarm;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.sweep.SavedModule;
import dev.glomers.sweep.SeedRange;
import dev.glomers.sweep.StopCondition;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import dev.glomers.sweep.TestCase;
import io.smallrye.config.ConfigValidationException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * One execution of {@code glomers simulate}. It plans the tests, runs them one after another,
 * reports the results, and shrinks and explains the failures.
 */
final class SimulateSession {
  /** The number of seeds for which the table leaves room if a sweep has no fixed number. */
  private static final long MAX_EXPECTED_SEEDS = 99_999;

  private final SimulateOptions options;
  private final TestOptions testOptions;
  private final SimulatedNodes nodes;
  private final CommandLine command;

  private final List<TestCase> plannedTests = new ArrayList<>();

  /** The tests that have finished at least one run, in the order in which they ran. */
  private final List<SimulatedTest> finishedTests = new ArrayList<>();

  /** The number of parts and tests that could not run because their configuration is invalid. */
  private int misconfiguredCount;

  /** The table that gets a row after each test, or null unless several parts are tested. */
  private @Nullable ResultTable overview;

  private List<Anomaly> lastAnomalies = List.of();

  /** The reason why a run has ended without a verdict, which stops the command. */
  private @Nullable CannotSimulateException missingVerdict;

  SimulateSession(
      SimulateOptions options, TestOptions testOptions, SimulatedNodes nodes, CommandLine command) {
    this.nodes = nodes;
    this.options = options;
    this.testOptions = testOptions;
    this.command = command;
  }

  /** Returns the anomalies of the run that finished last; empty if no run has finished. */
  List<Anomaly> lastAnomalies() {
    return lastAnomalies;
  }

  /** Executes the command with the current values of the options. May be called only once. */
  ExitStatus run() throws IOException, InterruptedException, ExecutionException {
    long startNanos = System.nanoTime();
    StopCondition stopCondition =
        new StopCondition(options.sweep.budget, options.sweep.maxFailedRuns);
    options.output.validate();
    SeedRange seeds = options.sweep.chooseSeeds();
    List<Part> parts = PartArgument.resolve(options.part.name);
    if (PartArgument.ALL.equals(options.part.name)) {
      parts = nodes.selectFromAll(parts);
    }
    planTests(parts);
    int testCount = plannedTests.size() + misconfiguredCount;
    boolean showsOverview = parts.size() > 1 && !options.json;

    SweepRunner runner =
        new SweepRunner(
            options.sweep,
            seeds,
            stopCondition,
            !options.json,
            (sweep, run) -> onRunFinished(sweep, run, stopCondition));
    OutputWriter writer = new OutputWriter(options.output);
    if (showsOverview) {
      overview =
          ResultTable.start(
              plannedTests,
              options.sweep.isUnbounded() ? MAX_EXPECTED_SEEDS : seeds.count(),
              command);
    }
    List<TestCase> remaining = new ArrayList<>(plannedTests);
    while (!remaining.isEmpty() && stopCondition.commandStopReason().isEmpty()) {
      stopCondition.startTest(remaining.size());
      TestCase testCase = remaining.remove(0);
      String number = " (%d of %d)".formatted(testCount - remaining.size(), testCount);
      try (Progress progress = Progress.start(testCase.name() + (testCount > 1 ? number : ""))) {
        skipIfMisconfigured(testCase.part(), () -> runTest(testCase, runner, writer, progress));
      }
      if (missingVerdict != null) {
        stopCondition.stopCommand(StopCondition.Reason.NO_VERDICT);
      }
    }
    stopCondition.commandStopReason().ifPresent(reason -> reportCanceled(remaining, reason));

    if (missingVerdict == null || !finishedTests.isEmpty()) {
      printResults();
      explainFailures(writer, stopCondition);
    }
    if (showsOverview) {
      long inconclusiveCount = sweeps().stream().filter(Sweep::isInconclusive).count();
      long validCount = sweeps().stream().filter(Sweep::passed).count() - inconclusiveCount;
      String inconclusive =
          inconclusiveCount == 0 ? "" : ", " + inconclusiveCount + " inconclusive";
      double seconds = (System.nanoTime() - startNanos) / 1e9;
      command
          .getOut()
          .printf("%n%d of %d valid%s, in %.0f s%n", validCount, testCount, inconclusive, seconds);
    }
    if (missingVerdict != null) {
      throw missingVerdict;
    }
    return exitStatus(writer, stopCondition);
  }

  private void planTests(List<Part> parts) {
    for (Part part : parts) {
      skipIfMisconfigured(
          part, () -> plannedTests.addAll(TestCase.allOf(part, testOptions::applyTo)));
    }
    // Swarm testing replaces the configured sizes with small random sizes, so no limit applies.
    if (!options.sweep.swarm) {
      plannedTests.forEach(nodes::requireFeasible);
    }
  }

  /** Runs a step. A configuration error is printed and counted, so that other parts still run. */
  private void skipIfMisconfigured(Part part, Runnable step) {
    try {
      step.run();
    } catch (NoSuchElementException | ConfigValidationException e) {
      String message = ErrorReport.userMessage(e).orElseThrow(() -> e);
      System.err.println("glomers: " + part + " cannot run: " + message);
      misconfiguredCount++;
    }
  }

  private void runTest(
      TestCase testCase, SweepRunner runner, OutputWriter writer, Progress progress) {
    LongFunction<Simulation> simulationOfSeed = simulationOfSeed(testCase);
    SizeLimits.warning(testCase.part(), testCase.test())
        .ifPresent(warning -> System.err.println("glomers: " + warning));
    SimulatedTest test =
        new SimulatedTest(newSweep(testCase), simulationOfSeed, options.checkDeterminism);
    try {
      runner.run(test, progress);
    } catch (CannotSimulateException e) {
      missingVerdict = e; // The results of the earlier seeds are still worth a report.
    }
    if (test.sweep().runCount() > 0) {
      finishedTests.add(test);
      if (!options.json) {
        test.explainFaultsWithoutEffect();
      }
      if (overview != null) {
        overview.printRow(test.sweep().toRow());
      }
      progress.show("repeating a run for its log or files");
      if (options.logStderr) {
        test.log().forEach(System.err::println);
      }
      if (!options.output.files().isEmpty()) {
        test.writeFiles(writer, testCase.fileSuffix(PartArgument.ALL.equals(options.part.name)));
      }
    }
  }

  private Sweep newSweep(TestCase testCase) {
    String changes = testOptions.asCommandLine() + (options.sweep.swarm ? " --swarm" : "");
    String reconcile = options.checkDeterminism ? " --reconcile" : "";
    String replayCommand =
        "glomers simulate "
            + testCase.part()
            + changes
            + reconcile
            + ConfigOptions.propertiesAsCommandLine();
    boolean official = changes.isEmpty();
    Path replayFile = options.failure.replayFile;
    if (replayFile != null && nodes.toSaved().isPresent() && !options.sweep.isSweep()) {
      // Only a replay finds the timing with which a changed module still fails.
      String replay = "glomers simulate --replay " + TestText.shellQuote(replayFile.toString());
      return new Sweep(testCase, seed -> replay + nodes.asCommandLine(), official);
    }
    return new Sweep(
        testCase, seed -> replayCommand + " --seed " + seed + nodes.asCommandLine(), official);
  }

  private LongFunction<Simulation> simulationOfSeed(TestCase testCase) {
    Simulation plain = nodes.simulation(testCase);
    // Only a sweep tracks coverage points; a single run cannot be expected to reach them all.
    Simulation simulation = options.sweep.isSweep() ? plain.marking() : plain;
    if (!options.sweep.swarm) {
      return seed -> simulation;
    }
    List<String> faults =
        testOptions.isGiven(TestOption.NEMESIS)
            ? testCase.test().nemesis()
            : nodes.toleratedFaults(testCase.part());
    return new Swarm(simulation, faults)::of;
  }

  private void onRunFinished(Sweep sweep, Run run, StopCondition stopCondition) {
    lastAnomalies = run.anomalies();
    if (!options.json) {
      return;
    }
    long plannedSeeds = options.sweep.seedCount == null ? 0 : options.sweep.seedCount;
    List<String> testNames = plannedTests.stream().map(TestCase::name).toList();
    String moduleSha256 = nodes.toSaved().map(SavedModule::sha256).orElse("");
    SweepLine line =
        SweepLine.of(sweep, run, options.sweep.parseShard(), plannedSeeds, testNames, moduleSha256);
    command.getOut().println(line.toJson());
    command.getOut().flush();
    if (System.out.checkError()) {
      stopCondition.stopCommand(StopCondition.Reason.STDOUT_CLOSED);
    }
  }

  private static void reportCanceled(List<TestCase> canceled, StopCondition.Reason reason) {
    if (!canceled.isEmpty()) {
      String names = canceled.stream().map(TestCase::name).collect(Collectors.joining("; "));
      System.err.println(
          "glomers: " + reason.description() + ", so these tests did not run: " + names);
    }
  }

  private void printResults() {
    if (!options.json) {
      boolean showsCoverage = options.sweep.swarm || options.sweep.untilCovered;
      SweepReport report = new SweepReport(sweeps(), showsCoverage, command);
      if (overview == null) {
        report.print();
      } else {
        report.printNotes();
      }
    }
  }

  /**
   * Prints one explanation for each test that did not pass. The tests share the time for shrinking,
   * and only the first is saved in the file that the user has named.
   */
  private void explainFailures(OutputWriter writer, StopCondition stopCondition)
      throws IOException {
    long deadlineNanos = System.nanoTime() + options.failure.shrinkBudget.toNanos();
    // A test with --faults is itself the result of shrinking.
    BooleanSupplier mayShrink =
        () ->
            !testOptions.isGiven(TestOption.FAULTS)
                && !stopCondition.wasInterrupted()
                && System.nanoTime() - deadlineNanos < 0;
    Path saveFile = options.failure.saveFile;
    for (SimulatedTest test : finishedTests) {
      Sweep sweep = test.sweep();
      if (sweep.passed() || sweep.repeatsFailureOfEarlier(sweeps())) {
        continue;
      }
      Optional<FailureReport> shrunk =
          mayShrink.getAsBoolean()
              ? test.shrinkAndSave(mayShrink, saveFile, nodes.toSaved())
              : Optional.empty();
      saveFile = shrunk.isPresent() ? null : saveFile;
      FailureReport report =
          shrunk.orElseGet(
              () ->
                  stopCondition.wasInterrupted()
                      ? FailureReport.of(sweep, sweep.explainWithoutMessages())
                      : test.explain());
      report.print(command, options.json ? command.getErr() : command.getOut());
      writer.replaceExplanation(sweep, report);
    }
  }

  private ExitStatus exitStatus(OutputWriter writer, StopCondition stopCondition) {
    if (writer.hasFailed()) {
      return ExitStatus.ERROR;
    }
    if (!sweeps().stream().allMatch(Sweep::passed)) {
      return ExitStatus.TEST_FAILED;
    }
    boolean incomplete = misconfiguredCount > 0 || stopCondition.wasInterrupted();
    return incomplete ? ExitStatus.ERROR : ExitStatus.OK;
  }

  private List<Sweep> sweeps() {
    return finishedTests.stream().map(SimulatedTest::sweep).toList();
  }
}
