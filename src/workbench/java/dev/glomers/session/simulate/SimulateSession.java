package dev.glomers.session.simulate;

import dev.glomers.guest.rust.RustModule;
import dev.glomers.history.Anomaly;
import dev.glomers.output.files.OutputFiles;
import dev.glomers.output.files.OutputWriter;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.report.SweepReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.part.Refusals;
import dev.glomers.part.TestOption;
import dev.glomers.session.ChallengeGuide;
import dev.glomers.session.StuckNodeGuard;
import dev.glomers.session.TestRunner;
import dev.glomers.session.WorkloadDetector;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.nodes.SimulatedBeans;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.session.project.OwnProgramHint;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.limits.MemoryEstimate;
import dev.glomers.simulation.limits.SizeLimits;
import dev.glomers.simulation.search.Swarm;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.TestSpec.Mode;
import dev.glomers.spec.UserProgram;
import dev.glomers.startup.ProcessConfig;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.text.Notice;
import dev.glomers.sweep.SeedRange;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import dev.glomers.sweep.SweepPlan;
import dev.glomers.sweep.Verdict;
import io.smallrye.config.ConfigValidationException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One execution of {@code glomers simulate}. It plans the tests, runs them one after another,
 * reports the results, and shrinks and explains the failures.
 */
public final class SimulateSession {
  /** The time for shrinking, unless the user chooses another. */
  public static final Duration DEFAULT_SHRINK_BUDGET = Duration.ofSeconds(60);

  /** The number of seeds for which the table leaves room if a sweep has no fixed number. */
  private static final long MAX_EXPECTED_SEEDS = 99_999;

  /**
   * The options that do not change what a seed runs, and so are not part of the {@link TestSpec}.
   *
   * @param json whether to print a line of JSON for each run instead of a table
   * @param logStderr whether to print the nodes' log of one seed
   * @param shrinkBudget the time for shrinking all failures together
   * @param saveFile the file for the first shrunk failure, or null for a temporary file
   */
  public record Settings(
      SweepPlan plan,
      OutputFiles files,
      boolean json,
      boolean logStderr,
      Duration shrinkBudget,
      @Nullable Path saveFile) {}

  private final TestSpec spec;
  private final Settings settings;
  private final NodesUnderTest.Simulated nodes;
  private final SweepReport report;
  private final OutputWriter writer;
  private final StopCondition stopCondition;

  /** Whether the tests are the parts of one challenge, which stop at the first failure. */
  private final boolean isChallenge;

  private final List<TestCase> plannedTests = new ArrayList<>();

  /** The tests that have finished at least one run, in the order in which they ran. */
  private final List<SimulatedTest> finishedTests = new ArrayList<>();

  /** The number of parts and tests that could not run because their configuration is invalid. */
  private int misconfiguredCount;

  private List<Anomaly> lastAnomalies = List.of();

  /** The reason why a run has ended without a verdict, which stops the command. */
  private @Nullable CannotSimulateException missingVerdict;

  SimulateSession(TestSpec spec, Settings settings, NodesUnderTest.Simulated nodes) {
    this.spec = spec;
    this.settings = settings;
    this.nodes = nodes;
    isChallenge = PartSelector.namesChallenge(spec);
    report = SweepReport.onStdout(settings.json());
    writer = new OutputWriter(settings.files());
    stopCondition = new StopCondition(settings.plan());
  }

  /**
   * Builds the user's program if the test names one, simulates the test, and prints the results.
   */
  public static ExitStatus run(TestSpec spec, Settings settings) throws IOException {
    // A mistyped part should not wait for the build.
    List<Part> parts = PartSelector.selectPartsOrChallenge(spec);
    OwnProgramHint.printIfInProject(spec, parts);
    UserProgram program = spec.program();
    if (program == null) {
      SimulateSession session = new SimulateSession(spec, settings, new SimulatedBeans());
      return StuckNodeGuard.run(() -> session.run(parts));
    }
    try (SimulatedModule module = SimulatedModule.build(program)) {
      SimulateSession session = new SimulateSession(spec, settings, module);
      TestRunner probe =
          (test, seed, trace) -> module.simulation(test, 0).probing().run(seed, trace);
      return session.run(
          spec.selectsAllParts()
              ? WorkloadDetector.selectAndAnnounce(program.path().toString(), probe, parts)
              : parts);
    }
  }

  /** Runs the tests of some parts. May be called only once. */
  ExitStatus run(List<Part> parts) throws IOException {
    long startNanos = System.nanoTime();
    SeedRange seeds = settings.plan().seedsFrom(spec.seed().orElse(1));
    planTests(parts);
    int testCount = plannedTests.size() + misconfiguredCount;
    report.expect(plannedTests, settings.plan().isUnbounded() ? MAX_EXPECTED_SEEDS : seeds.count());

    runTests(seeds, testCount);

    report.printSummary(settings.plan().untilCovered());
    explainFailures();
    if (parts.size() > 1 && !settings.json()) {
      if (isChallenge && !report.sweeps().isEmpty()) {
        List<Sweep> sweeps = report.sweeps();
        boolean isLastComplete =
            !stopCondition.wasInterrupted()
                || sweeps.get(sweeps.size() - 1).runCount() >= seeds.count();
        ChallengeGuide.printProgress(parts, sweeps, isLastComplete, console());
      } else {
        printTotal(testCount, Duration.ofNanos(System.nanoTime() - startNanos));
      }
    }
    if (missingVerdict != null) {
      throw missingVerdict;
    }
    boolean isComplete = misconfiguredCount == 0 && !stopCondition.wasInterrupted();
    return writer.hasFailed() ? ExitStatus.ERROR : report.exitStatus(isComplete);
  }

  /** Returns the anomalies of the run that finished last; empty if no run has finished. */
  List<Anomaly> lastAnomalies() {
    return lastAnomalies;
  }

  /** Returns the console on which this session explains its failures. */
  Console console() {
    return report.console();
  }

  private void planTests(List<Part> parts) {
    for (Part part : parts) {
      skipIfMisconfigured(part, () -> TestCase.allOf(spec, part).forEach(this::plan));
    }
    if (spec.has(Mode.SWARM)) {
      warnOfOptionsThatSwarmOverrides();
    }
  }

  private void plan(TestCase testCase) {
    // Swarm testing replaces the configured sizes with small random sizes, so no limit applies.
    if (!spec.has(Mode.SWARM)) {
      SizeLimits.requireFeasible(testCase.test(), nodes.memory(testCase.part(), testCase.test()));
    }
    plannedTests.add(testCase);
  }

  private void warnOfOptionsThatSwarmOverrides() {
    List<String> overridden = new ArrayList<>();
    for (TestOption<?> option : spec.options().keySet()) {
      if (plannedTests.stream().anyMatch(planned -> Swarm.overrides(option, planned.test()))) {
        overridden.add("--" + option.name());
      }
    }
    if (!overridden.isEmpty()) {
      Notice.print("--swarm overrides " + String.join(", ", overridden) + " in each seed");
    }
  }

  /** Runs a step. A configuration error is printed and counted, so that other parts still run. */
  private void skipIfMisconfigured(Part part, Runnable step) {
    try {
      step.run();
    } catch (RuntimeException e) {
      RuntimeException failure = Refusals.locateOption(part, e);
      if (!(failure instanceof NoSuchElementException
          || failure instanceof ConfigValidationException)) {
        throw failure;
      }
      String message =
          ErrorReport.userMessage(ProcessConfig.explainMissingMapping(failure))
              .orElseThrow(() -> e);
      Notice.print(part + " cannot run: " + message);
      misconfiguredCount++;
    }
  }

  private void runTests(SeedRange seeds, int testCount) {
    SweepRunner runner =
        new SweepRunner(
            settings.plan(), seeds, stopCondition, !settings.json(), this::onRunFinished);
    List<TestCase> remaining = new ArrayList<>(plannedTests);
    while (!remaining.isEmpty() && stopCondition.commandStopReason().isEmpty()) {
      stopCondition.startTest(remaining.size());
      TestCase testCase = remaining.remove(0);
      String number = " (%d of %d)".formatted(testCount - remaining.size(), testCount);
      try (Progress progress = Progress.start(testCase.name() + (testCount > 1 ? number : ""))) {
        skipIfMisconfigured(testCase.part(), () -> runTest(testCase, runner, progress));
      }
      if (isChallenge && !report.verdict().allowsProgress()) {
        return;
      }
    }
    if (!remaining.isEmpty()) {
      Notice.print(
          "%s, so these tests did not run: %s"
              .formatted(
                  stopCondition.commandStopReason().orElseThrow().description(),
                  remaining.stream().map(TestCase::name).collect(Collectors.joining("; "))));
    }
  }

  private void runTest(TestCase testCase, SweepRunner runner, Progress progress) {
    SimulatedTest test = new SimulatedTest(new Sweep(testCase), simulationOfSeed(testCase));
    MemoryEstimate memory = nodes.memory(testCase.part(), testCase.test());
    SizeLimits.warning(testCase.part(), testCase.test(), memory).ifPresent(Notice::print);
    try {
      runner.run(test, Workers.count(memory), progress);
    } catch (CannotSimulateException e) {
      missingVerdict = e; // The results of the earlier seeds are still worth a report.
      stopCondition.stopCommand(StopCondition.Reason.NO_VERDICT);
    }
    if (test.sweep().runCount() == 0) {
      return;
    }
    if (!settings.json()) {
      test.explainFaultsWithoutEffect();
    }
    finishedTests.add(test);
    report.add(test.sweep());
    progress.show("repeating a run for its log or files");
    if (settings.logStderr()) {
      test.log().forEach(System.err::println);
    }
    if (!settings.files().equals(OutputFiles.NONE)) {
      boolean severalParts = isChallenge || spec.selectsAllParts();
      test.writeFiles(writer, testCase.fileSuffix(severalParts));
    }
  }

  private LongFunction<Simulation> simulationOfSeed(TestCase testCase) {
    Simulation plain = nodes.simulation(testCase.part(), testCase.test());
    // Only a sweep tracks coverage points; a single run cannot be expected to reach them all.
    Simulation simulation = settings.plan().isSweep() ? plain.marking() : plain;
    if (!spec.has(Mode.SWARM)) {
      return seed -> simulation;
    }
    List<String> faults =
        spec.options().containsKey(TestOption.NEMESIS)
            ? testCase.test().nemesis()
            : nodes.toleratedFaults(testCase.part());
    return new Swarm(simulation, faults, nodes.toleratesHeavyLoad(testCase.part()))::of;
  }

  private void onRunFinished(Sweep sweep, Run run) {
    lastAnomalies = run.anomalies();
    report.addRun(() -> SweepLine.of(sweep, run, settings.plan(), plannedTests, nodes.toSaved()));
    if (settings.json() && System.out.checkError()) {
      stopCondition.stopCommand(StopCondition.Reason.STDOUT_CLOSED);
    }
  }

  /**
   * Prints one explanation for each test that did not pass. The tests share the time for shrinking,
   * and only the first is saved in the file that the user has named.
   */
  private void explainFailures() {
    long deadlineNanos = System.nanoTime() + settings.shrinkBudget().toNanos();
    BooleanSupplier mayShrink = () -> !spec.isShrunk() && System.nanoTime() - deadlineNanos < 0;
    Path saveFile = settings.saveFile();
    List<Sweep> failed = report.sweepsToExplain();
    for (SimulatedTest test : finishedTests) {
      Sweep sweep = test.sweep();
      if (!failed.contains(sweep)) {
        continue;
      }
      FailureReport failure = explainAndPrint(test, mayShrink, saveFile);
      boolean wasShrunkAndSaved = failure.isOfAnotherRun();
      if (wasShrunkAndSaved) {
        saveFile = null; // The next failures go to temporary files.
      }
      writer.replaceExplanation(sweep, failure);
      warnIfWebAssemblyMayBeTheCause(test);
    }
  }

  private void warnIfWebAssemblyMayBeTheCause(SimulatedTest test) {
    UserProgram program = spec.program();
    Optional<String> doubt = test.sweep().representativeRun().doubt();
    boolean isRust = program != null && program.kind() == UserProgram.Kind.CARGO;
    if (doubt.isEmpty() && (!isRust || stopCondition.wasInterrupted() || !test.alwaysFails())) {
      return;
    }
    String cause = doubt.orElse(RustModule.DIFFERENCES);
    console().printParagraph("The simulator may have caused this failure, because " + cause + ".");
    TestSpec natively =
        TestSpec.of(test.sweep().testCase().part().name())
            .properties(test.sweep().testCase().spec().properties())
            .program(program)
            .runner(TestSpec.Runner.PROCESSES)
            .build();
    if (nodes.canBeBuiltNatively()) {
      console().printCommand("to decide:", ReplayCommand.format(natively));
    }
  }

  /**
   * Prints the explanation of a test's smallest failing run, and returns it. A module is far slower
   * than a Java solution, so its user gets a first explanation while the shrinker is still at work.
   */
  private FailureReport explainAndPrint(
      SimulatedTest test, BooleanSupplier mayShrink, @Nullable Path saveFile) {
    List<FailureReport> previews = new ArrayList<>();
    Consumer<Supplier<FailureReport>> printPreview =
        preview -> {
          if (nodes instanceof SimulatedModule) {
            previews.add(preview.get());
            previews.get(0).print(console());
            Notice.print("looking for a smaller run; Ctrl-C stops the search");
          }
        };
    FailureReport smallest =
        stopCondition.wasInterrupted()
            ? FailureReport.of(test.sweep(), test.sweep().explainWithoutMessages())
            : test.shrinkAndExplain(mayShrink, saveFile, nodes.toSaved(), printPreview);
    if (!previews.contains(smallest)) {
      smallest.print(console());
    }
    return smallest;
  }

  private long countSweeps(Verdict verdict) {
    return report.sweeps().stream().filter(sweep -> sweep.verdict() == verdict).count();
  }

  private void printTotal(int testCount, Duration elapsed) {
    long inconclusiveCount = countSweeps(Verdict.INCONCLUSIVE);
    long validCount = countSweeps(Verdict.PASSED);
    String inconclusive = inconclusiveCount == 0 ? "" : ", " + inconclusiveCount + " inconclusive";
    console()
        .printParagraph(
            "%d of %d valid%s, in %.0f s"
                .formatted(validCount, testCount, inconclusive, elapsed.toMillis() / 1e3));
  }
}
