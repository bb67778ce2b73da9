package dev.glomers.cli;

import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.SourceFiles;
import dev.glomers.guest.go.GoExecutable;
import dev.glomers.guest.module.ModuleSource;
import dev.glomers.guest.trial.ChallengeGuide;
import dev.glomers.guest.trial.ShrinkableFailure;
import dev.glomers.guest.trial.WorkloadDetector;
import dev.glomers.output.page.LiveRun;
import dev.glomers.output.page.VisualizerHtml;
import dev.glomers.output.page.VisualizerServer;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.report.ResultTable;
import dev.glomers.output.report.SweepReport;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.TestCase;
import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The command {@code glomers test}, which tests any program as real processes on the real clock. It
 * accepts the command line of {@code maelstrom test}, with the exceptions in {@link JepsenOptions}.
 * This class selects the tests and reports the results; {@link ProcessTestRunner} runs the tests.
 */
@Command(
    name = "test",
    customSynopsis = "glomers test [<part>] [options] [-- <argument>...]",
    description = {
      "Test any program that speaks Maelstrom's protocol.",
      "The nodes run as real processes on the real clock, with the simulator's network,"
          + " clients, faults and checkers. The options of maelstrom test work here too."
    },
    footer = {
      "glomers test 3d --bin ./my-node",
      "glomers test 3 --bin ./my-node",
      "glomers test 4 --go ./cmd/counter",
      "glomers test -w broadcast --bin ./my-node --node-count 5 --time-limit 20",
      "glomers test -w g-set --bin ./my-node --nemesis kill --report report.html",
      "glomers test -w echo --bin python3 -- /home/me/echo.py",
    })
final class TestCommand implements Callable<Integer> {
  private static final Duration DEFAULT_SHRINK_BUDGET = Duration.ofSeconds(60);

  @Spec CommandSpec spec;

  @Mixin TargetOptions target;

  @Mixin TestOptions testOptions;

  @Mixin NodeNameOptions nodeNameOptions;

  @Mixin SolutionOption solution;

  @Mixin ProcessOptions processOptions;

  @Mixin ListenOptions listenOptions;

  @Mixin OutputOptions outputOptions;

  @Mixin StoreOptions storeOptions;

  @Mixin JepsenOptions jepsenOptions;

  @Option(
      names = "--shrink",
      paramLabel = "<time>",
      converter = TimeConverter.class,
      description =
          "Roughly how long to search for a smaller test that fails in the same way, with --go"
              + " first in the simulator. Default: 60s, or 0s (no search) with --json or --watch.")
  @Nullable Duration shrinkBudget;

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {
    validate();
    nodeNameOptions.addTo(testOptions);
    LiveRun liveRun = new LiveRun();
    if (!processOptions.watch) {
      return testAndReport(liveRun).code();
    }
    try (VisualizerServer server = listenOptions.listen(VisualizerHtml.forLiveRun(), liveRun)) {
      System.err.println("glomers: " + server.url());
      ExitStatus status = testAndReport(liveRun);
      System.err.println("glomers: the visualizer stays available until Ctrl-C: " + server.url());
      Quarkus.waitForExit();
      return status.code();
    }
  }

  private void validate() {
    storeOptions.validate();
    outputOptions.validate();
    jepsenOptions.rejectUnsupported();
    UserError.throwUnless(
        processOptions.watch || !listenOptions.isGiven(), "--host and --port require --watch");
    UserError.throwUnless(processOptions.runsPerTest > 0, "--test-count must be positive");
    target.validate(solution);
  }

  private ExitStatus testAndReport(LiveRun liveRun)
      throws IOException, InterruptedException, ExecutionException {
    CommandLine command = spec.commandLine();
    RunArchive archive = new RunArchive(storeOptions.store());
    OutputWriter writer = new OutputWriter(outputOptions, archive);
    ProcessTestRunner runner =
        new ProcessTestRunner(processOptions, writer, liveRun, command.getOut());
    List<Part> challengeParts =
        target
            .partArgument()
            .map(name -> ChallengeGuide.partsOf(name, Parts.find()))
            .orElse(List.of());
    challengeParts.forEach(SolutionOption::requireExists);
    boolean isChallenge = !challengeParts.isEmpty();
    List<Part> parts = isChallenge ? challengeParts : selectParts();
    List<TestCase> testCases =
        parts.stream()
            .flatMap(part -> TestCase.allOf(part, testOptions::applyTo).stream())
            .toList();
    Optional<ResultTable> overview =
        parts.size() > 1 && !processOptions.json
            ? Optional.of(ResultTable.start(testCases, processOptions.runsPerTest, command))
            : Optional.empty();
    List<Sweep> sweeps = runTests(testCases, isChallenge, runner, overview);

    PrintWriter out = processOptions.json ? command.getErr() : command.getOut();
    if (!processOptions.json) {
      SweepReport report = new SweepReport(sweeps, /* showsCoverage= */ false, command);
      if (overview.isEmpty()) {
        report.print();
      } else {
        report.printNotes();
      }
    }
    explainFailures(runner, writer, out);
    if (isChallenge && !processOptions.json) {
      ChallengeGuide.printProgress(challengeParts, sweeps, out);
    }
    suggestGoOption(sweeps, out);
    out.flush();
    archive.printLocation();
    if (runner.hadError()) {
      return ExitStatus.ERROR;
    }
    return sweeps.stream().allMatch(Sweep::passed) ? ExitStatus.OK : ExitStatus.TEST_FAILED;
  }

  /** Returns the parts to test when the user has named a workload, a single part or all parts. */
  private List<Part> selectParts() throws IOException, InterruptedException, ExecutionException {
    if (target.workload != null) {
      return List.of(Parts.find().ofWorkload(target.workload));
    }
    List<Part> parts = PartArgument.resolve(target.partArgument().orElseThrow());
    if (!target.selectsAllParts() || target.usersProgram().isEmpty()) {
      return parts;
    }
    return WorkloadDetector.selectAndAnnounce(
        target.usersProgram().get().toString(), target.findOrBuildProgram(parts.get(0)), parts);
  }

  /**
   * Runs the tests in order. The tests of a challenge stop at the first failure.
   *
   * @param overview the table that gets a row after each test, if several parts are tested
   */
  private List<Sweep> runTests(
      List<TestCase> testCases,
      boolean isChallenge,
      ProcessTestRunner runner,
      Optional<ResultTable> overview)
      throws IOException {
    boolean official = testOptions.asCommandLine().isEmpty();
    String changes = testOptions.asCommandLine() + (processOptions.runToEnd ? " --run-to-end" : "");
    List<Sweep> sweeps = new ArrayList<>();
    for (TestCase testCase : testCases) {
      Part part = testCase.part();
      Sweep sweep =
          new Sweep(testCase, seed -> target.replayCommand(part, changes, seed), official);
      String fileSuffix = testCase.fileSuffix(isChallenge || target.selectsAllParts());
      runner.run(sweep, target.findOrBuildProgram(part), fileSuffix);
      sweeps.add(sweep);
      overview.ifPresent(table -> table.printRow(sweep.toRow()));
      if (isChallenge && !sweep.passed()) {
        break;
      }
    }
    return sweeps;
  }

  /** If a Go executable has failed, names the option that would have explained it better. */
  private void suggestGoOption(List<Sweep> sweeps, PrintWriter out) throws IOException {
    for (Sweep sweep : sweeps) {
      if (target.bin != null
          && sweep.invalidCount() > 0
          && GoExecutable.isGoExecutable(
              target.findOrBuildProgram(sweep.testCase().part()).file())) {
        out.println();
        Layout.current()
            .paragraph(
                "", "With --go <package> instead of --bin, each message shows its source line.")
            .forEach(out::println);
        return;
      }
    }
  }

  /**
   * Prints one explanation for each failed test. Shrinking real processes is slow, so only one test
   * is shrunk that way.
   */
  private void explainFailures(ProcessTestRunner runner, OutputWriter writer, PrintWriter out)
      throws IOException, InterruptedException, ExecutionException {
    Duration defaultBudget =
        processOptions.json || processOptions.watch ? Duration.ZERO : DEFAULT_SHRINK_BUDGET;
    Duration budget = shrinkBudget == null ? defaultBudget : shrinkBudget;
    // A test with --faults is itself the result of shrinking.
    boolean mayShrink = !budget.isZero() && !testOptions.isGiven(TestOption.FAULTS);
    for (Map.Entry<Sweep, ShrinkableFailure> entry : runner.failures().entrySet()) {
      if (entry.getKey().repeatsFailureOfEarlier(List.copyOf(runner.failures().keySet()))) {
        continue;
      }
      ShrinkableFailure failure = entry.getValue();
      Duration shareOfBudget = budget.dividedBy(runner.failures().size());
      Optional<FailureReport> shrunk = reproduceInSimulator(failure, shareOfBudget, out);
      if (shrunk.isEmpty() && mayShrink && failure.isWorthShrinking()) {
        shrunk = failure.shrink(budget, target::replayCommand);
        mayShrink = false;
      }
      Explanation whole = failure.explanation().withSourceText(SourceFiles::read);
      FailureReport report = shrunk.orElse(FailureReport.of(entry.getKey(), whole));
      report.print(spec.commandLine(), out);
      writer.replaceExplanation(entry.getKey(), report);
    }
  }

  /** With {@code --go}, looks for an anomaly in the simulator, and says why if that fails. */
  private Optional<FailureReport> reproduceInSimulator(
      ShrinkableFailure failure, Duration budget, PrintWriter out) throws IOException {
    Optional<ModuleSource> source = target.goSource();
    if (source.isEmpty() || budget.isZero() || failure.run().valid()) {
      return Optional.empty();
    }
    return SimulatorSearch.reproduce(
        source.get(),
        failure,
        budget,
        reason -> {
          out.println();
          Layout.current()
              .paragraph("", "The native run is explained below, because " + reason + ".")
              .forEach(out::println);
          out.flush();
        });
  }
}
