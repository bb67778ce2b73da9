package dev.glomers.session.process;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.guest.process.NodeDirectories;
import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.guest.process.StderrFilter;
import dev.glomers.output.files.OutputFiles;
import dev.glomers.output.files.OutputWriter;
import dev.glomers.output.files.RunArchive;
import dev.glomers.output.page.LiveRun;
import dev.glomers.output.page.Recording;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.report.SweepReport;
import dev.glomers.output.store.ResultStore;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.part.Refusals;
import dev.glomers.session.ChallengeGuide;
import dev.glomers.session.NodeLauncher;
import dev.glomers.session.RunProgress;
import dev.glomers.session.TestRunner;
import dev.glomers.session.WorkloadDetector;
import dev.glomers.session.nodes.BusyMachine;
import dev.glomers.session.nodes.RealProcesses;
import dev.glomers.session.project.OwnProgramHint;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.limits.MemoryEstimate;
import dev.glomers.simulation.limits.SizeLimits;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.text.Notice;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import dev.glomers.sweep.Verdict;
import dev.glomers.workload.catalog.AnomalyKinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One execution of {@code glomers test}. It selects the tests, runs them on real processes one run
 * at a time, reports the results, and explains each failure.
 */
public final class ProcessSession {
  private static final long RANDOM_SEED_BOUND = 1_000_000;

  /**
   * The options that do not change what a seed runs, and so are not part of the {@link TestSpec}.
   *
   * @param runsPerTest how many consecutive seeds each test runs, unless a run fails
   * @param store where to keep every run, or empty to keep none
   * @param json whether to print a line of JSON for each run instead of a table
   * @param shrinkBudget roughly how long to search for a smaller test that fails in the same way
   */
  public record Settings(
      int runsPerTest,
      OutputFiles files,
      Optional<ResultStore> store,
      boolean json,
      Observers observers,
      Duration shrinkBudget) {}

  private final TestSpec spec;
  private final Settings settings;
  private final SweepReport report;
  private final RunArchive archive;
  private final OutputWriter writer;

  /** The user's program, or null if each part is tested with our own solution. */
  private final @Nullable RealProcesses usersProgram;

  /** The failed run of each sweep that did not pass. */
  private final Map<Sweep, ShrinkableFailure> failures = new LinkedHashMap<>();

  /** Whether a run was invalid because no node started, which says nothing about its logic. */
  private boolean hasNeverStarted;

  private ProcessSession(TestSpec spec, Settings settings) throws IOException {
    this.spec = spec;
    this.settings = settings;
    report = SweepReport.onStdout(settings.json());
    archive = new RunArchive(settings.store());
    writer = new OutputWriter(settings.files(), archive);
    UserProgram program = spec.program();
    usersProgram = program == null ? null : RealProcesses.build(anchorArguments(program));
  }

  /**
   * A user who works in the system's temporary directory can name files by relative paths, because
   * the nodes start there. The clusters of probes and of the shrinker must find these files too.
   */
  private static UserProgram anchorArguments(UserProgram program) throws IOException {
    Path here = Path.of("").toAbsolutePath();
    return Files.isSameFile(here, CleanupScope.systemDirectory())
        ? program.withFileArgumentsIn(here)
        : program;
  }

  /** Builds the user's program if it is source, tests it, and prints the results. */
  public static ExitStatus run(TestSpec spec, Settings settings) throws IOException {
    // A mistyped part should not wait for the build.
    List<Part> parts = PartSelector.selectPartsOrChallenge(spec);
    OwnProgramHint.printIfInProject(spec, parts);
    return new ProcessSession(spec, settings).run(parts, PartSelector.namesChallenge(spec));
  }

  /** Runs the tests in order. The tests of a challenge stop at the first failure. */
  private ExitStatus run(List<Part> parts, boolean isChallenge) throws IOException {
    List<TestCase> testCases = planTests(parts);
    report.expect(testCases, settings.runsPerTest());
    for (TestCase testCase : testCases) {
      Sweep sweep;
      try {
        sweep = runTest(testCase, testCase.fileSuffix(isChallenge || spec.selectsAllParts()));
      } catch (RuntimeException e) {
        throw Refusals.locateOption(testCase.part(), e);
      }
      report.add(sweep);
      if (isChallenge && !sweep.verdict().allowsProgress()) {
        break;
      }
    }

    report.printSummary(/* soughtCoverage= */ false);
    explainFailures();
    if (isChallenge && !settings.json()) {
      ChallengeGuide.printProgress(
          parts, report.sweeps(), /* isLastComplete= */ true, report.console());
    }
    archive.printLocation();
    boolean hadError = writer.hasFailed() || hasNeverStarted;
    return hadError ? ExitStatus.ERROR : report.exitStatus(/* isComplete= */ true);
  }

  private List<TestCase> planTests(List<Part> selected) throws IOException {
    List<Part> parts = selected;
    UserProgram program = spec.program();
    if (spec.selectsAllParts() && program != null && usersProgram != null) {
      TestRunner runner = usersProgram.runner(UnaryOperator.identity(), StderrFilter.NONE);
      parts = WorkloadDetector.selectAndAnnounce(program.path().toString(), runner, parts);
    }
    return parts.stream().flatMap(part -> TestCase.allOf(spec, part).stream()).toList();
  }

  /**
   * Runs a test with consecutive seeds, until a run fails or enough runs have passed.
   *
   * @param fileSuffix the text to add to the names of the output files
   */
  private Sweep runTest(TestCase testCase, String fileSuffix) throws IOException {
    if (usersProgram == null) {
      NodeLauncher.warnOfSlowStart(testCase.test());
    }
    RealProcesses processes =
        usersProgram == null ? RealProcesses.ofSolution(testCase.part()) : usersProgram;
    SizeLimits.requireFeasible(testCase.test(), MemoryEstimate.ofTester(testCase.test()));
    long firstSeed =
        spec.seed().orElseGet(() -> ThreadLocalRandom.current().nextLong(RANDOM_SEED_BOUND));
    Sweep sweep = new Sweep(testCase);
    while (sweep.runCount() < settings.runsPerTest() && sweep.verdict().allowsProgress()) {
      Transcript transcript = new Transcript();
      Run run = runSeed(sweep, processes, firstSeed + sweep.runCount(), transcript, fileSuffix);
      if (sweep.verdict() == Verdict.NO_VERDICT) {
        break;
      }
      sweep.add(run.withoutHistory());
      sweep.recordPeerTraffic(transcript);
      hasNeverStarted |= !run.valid() && run.operations() == 0 && !hasAnsweredInit(transcript);
      Explainer.explain(run, transcript, sweep.limits())
          .map(explanation -> new ShrinkableFailure(testCase, processes, run, explanation))
          .ifPresent(failure -> failures.put(sweep, failure));
      report.addRun(() -> SweepLine.of(sweep, run));
    }
    return sweep;
  }

  private static boolean hasAnsweredInit(Transcript transcript) {
    return transcript.messages().stream().anyMatch(message -> message.type().equals("init_ok"));
  }

  private Run runSeed(
      Sweep sweep, RealProcesses processes, long seed, Transcript transcript, String fileSuffix)
      throws IOException {
    TestCase testCase = sweep.testCase();
    Observers observers = settings.observers();
    RunProgress progress = new RunProgress(testCase.test(), System::nanoTime);
    try (ProcessPlatform platform =
            processes.newPlatform(NodeDirectories.SHARED, observers.logStderr());
        Progress display = Progress.start(testCase.name())) {
      display.follow(progress::describe);
      Simulation simulation = spec.addInterventionsTo(Simulation.of(testCase.test(), platform));
      Trace listeners = Trace.all(progress, observers.messageLog(), transcript);
      return writer.runAndStore(
          sweep,
          seed,
          fileSuffix,
          platform,
          files -> execute(sweep, simulation, seed, Trace.all(listeners, files)));
    }
  }

  /** Carries out a run, and shows it in the visualizer if the user is watching. */
  private Run execute(Sweep sweep, Simulation simulation, long seed, Trace trace) {
    LiveRun liveRun = settings.observers().liveRun();
    if (liveRun == null) {
      boolean endsEarly = !spec.has(TestSpec.Mode.RUN_TO_END);
      // A weakness must not end the run, because a failure may follow it.
      Predicate<String> isFailure = AnomalyKinds.failuresOf(simulation.test().workload());
      Run run = (endsEarly ? simulation.endingEarly(isFailure) : simulation).run(seed, trace);
      withholdVerdictIfMachineWasBusy(sweep, run);
      return run;
    }
    sweep.setInterventions(spec.interventions()); // The clicks of an earlier run do not carry over.
    Recording recording = OutputWriter.newRecording(sweep.testCase(), seed);
    liveRun.switchTo(recording);
    Trace interventionLog =
        new InterventionLog(
            spec.interventions(),
            simulation.test().timeLimit(),
            actions -> {
              sweep.setInterventions(actions);
              recording.setReplayCommand(sweep.testCase().replayCommand(seed));
            });
    Run run =
        simulation
            .directed(liveRun::setInterventionHandler)
            .run(seed, Trace.all(trace, interventionLog, recording.trace()));
    withholdVerdictIfMachineWasBusy(sweep, run);
    OutputWriter.finish(recording, sweep, run);
    writer.updateIfFailed(sweep, run, recording, /* rewriteFiles= */ () -> {});
    return run;
  }

  /**
   * Ends the sweep if the machine was too busy. The run's files must wait, because they state the
   * verdict.
   */
  private static void withholdVerdictIfMachineWasBusy(Sweep sweep, Run run) {
    Optional<String> excuse = BusyMachine.blame(run, sweep.limits());
    if (excuse.isPresent()) {
      sweep.endWithoutVerdict(excuse.get());
      Notice.print("%s has no verdict: %s".formatted(sweep.testCase().name(), excuse.get()));
    }
  }

  /**
   * Prints one explanation for each failed test. Shrinking real processes is slow, so only one test
   * is shrunk that way.
   */
  private void explainFailures() throws IOException {
    Duration budget = settings.shrinkBudget();
    boolean mayShrink = !budget.isZero() && !spec.isShrunk();
    for (Sweep sweep : report.sweepsToExplain()) {
      ShrinkableFailure failure = Objects.requireNonNull(failures.get(sweep));
      // The smaller tests would lack the user's interventions.
      boolean canVary = sweep.testCase().spec().interventions().isEmpty();
      Optional<FailureReport> shrunk =
          canVary
              ? reproduceInSimulator(failure, budget.dividedBy(failures.size()))
              : Optional.empty();
      if (shrunk.isEmpty() && canVary && mayShrink && failure.isWorthShrinking()) {
        shrunk = failure.shrink(budget, ProcessShrinker::search);
        mayShrink = false;
      }
      Explanation whole = failure.explanation().withSourceText(SourceFiles::read);
      FailureReport explained = shrunk.orElse(FailureReport.of(sweep, whole));
      explained.print(report.console());
      writer.replaceExplanation(sweep, explained);
    }
  }

  /** With the source at hand, looks for an anomaly in the simulator, and says why if that fails. */
  private Optional<FailureReport> reproduceInSimulator(ShrinkableFailure failure, Duration budget)
      throws IOException {
    UserProgram program = spec.program();
    if (program == null || !program.isSource() || budget.isZero() || failure.run().valid()) {
      return Optional.empty();
    }
    return SimulatorSearch.reproduce(program, failure, budget, report.console());
  }
}
