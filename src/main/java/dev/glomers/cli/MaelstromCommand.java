package dev.glomers.cli;

import dev.glomers.maelstrom.Maelstrom;
import dev.glomers.maelstrom.MaelstromLog.Phase;
import dev.glomers.maelstrom.MaelstromResults;
import dev.glomers.maelstrom.MaelstromRun;
import dev.glomers.output.report.ResultTable;
import dev.glomers.output.report.TestText;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.simulation.fault.FaultEffects;
import dev.glomers.startup.NodeLauncher;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.sweep.ResultRow;
import dev.glomers.sweep.TestCase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code glomers maelstrom}, which runs official tests on the real Maelstrom. */
@Command(
    name = "maelstrom",
    customSynopsis = "glomers maelstrom <part|all> [options] [-- <flag>...]",
    description = {
      "Run a part's official test on the real Maelstrom.",
      "The command also checks the challenge's performance limits. Maelstrom saves its"
          + " results under store/ in the working directory."
    },
    footer = {
      "glomers maelstrom 3d",
      "glomers maelstrom all --goals",
      "glomers maelstrom 3d -- --nemesis partition --nemesis-interval 2",
    })
final class MaelstromCommand implements Callable<Integer> {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** The result of one test on Maelstrom, with its label in the table and its exit status. */
  private enum Verdict {
    VALID("valid", ExitStatus.OK),
    VALID_WITHOUT_PARTITION_EFFECT("valid, partitions had no effect", ExitStatus.OK),
    OVER_GOAL("over the goal", ExitStatus.TEST_FAILED),
    OVER_LIMIT("over the limit", ExitStatus.TEST_FAILED),
    INVALID("invalid", ExitStatus.TEST_FAILED),
    UNKNOWN("unknown", ExitStatus.ERROR),
    NO_RESULT("no result", ExitStatus.ERROR);

    private final String label;
    private final ExitStatus status;

    Verdict(String label, ExitStatus status) {
      this.label = label;
      this.status = status;
    }
  }

  /**
   * Everything that the command reports about one test.
   *
   * @param faults a description of the partitions and their effects; empty if there were none
   * @param notes the explanations to print below the table
   */
  private record Outcome(
      TestCase testCase, Verdict verdict, Figures figures, String faults, List<String> notes) {
    ResultRow toRow() {
      return new ResultRow(
          testCase, verdict.label, verdict.status == ExitStatus.OK, figures, faults);
    }
  }

  @Spec CommandSpec spec;

  @Mixin MaelstromOption maelstrom;

  @Mixin PartArgument part;

  @Mixin SolutionOption solution;

  @Parameters(
      index = "1..*",
      paramLabel = "<flag>",
      description =
          "Flags after -- are passed to maelstrom test, where they override the flags of"
              + " the official test.")
  List<String> extraFlags = new ArrayList<>();

  @Option(
      names = "--goals",
      description =
          "Also fail a run that misses this project's own performance goals, which are"
              + " stricter than the official limits.")
  boolean enforceGoals;

  @Option(
      names = "--attempts",
      paramLabel = "<n>",
      defaultValue = "3",
      description =
          "Rerun a valid test whose partitions happened to have no effect, up to this many"
              + " runs in total. Default: ${DEFAULT-VALUE}.")
  int maxAttempts;

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Part> selected = PartArgument.resolve(part.name);
    Maelstrom installed = maelstrom.find();
    List<Outcome> outcomes = new ArrayList<>();
    for (Part selectedPart : selected) {
      Path launcher = NodeLauncher.findOrCreate(selectedPart);
      for (TestCase testCase : TestCase.allOf(selectedPart, UnaryOperator.identity())) {
        Outcome outcome = runTest(installed, testCase, launcher);
        outcomes.add(outcome);
        if (selected.size() > 1) {
          // The table has to wait, because Maelstrom's command lines would separate its rows.
          System.err.println("glomers: " + testCase.name() + ": " + outcome.verdict.label);
        }
      }
    }
    List<ResultRow> rows = outcomes.stream().map(Outcome::toRow).toList();
    ResultTable.print(rows, /* showsGoals= */ true, spec.commandLine());
    for (Outcome outcome : outcomes) {
      for (String note : outcome.notes) {
        System.err.println("glomers: " + outcome.testCase.name() + ": " + note);
      }
    }
    return outcomes.stream()
        .mapToInt(outcome -> outcome.verdict.status.code())
        .max()
        .orElse(ExitStatus.OK.code());
  }

  /** Runs a test, and repeats it while it is valid only in a run whose partitions had no effect. */
  private Outcome runTest(Maelstrom installed, TestCase testCase, Path launcher)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("--bin", launcher.toString()));
    arguments.addAll(testCase.test().flags());
    arguments.addAll(extraFlags);
    boolean partitioned = arguments.contains("--nemesis");
    for (int attempt = 1; ; attempt++) {
      printCommand(arguments);
      MaelstromRun run = installed.startTest(arguments);
      awaitWithProgress(run, testCase);
      Optional<MaelstromResults> results = run.readResults();
      if (results.isEmpty()) {
        run.lastLines().forEach(line -> Layout.current().item(line).forEach(System.err::println));
        return new Outcome(testCase, Verdict.NO_RESULT, Figures.NONE, "", List.of());
      }
      boolean inconclusive =
          partitioned && results.get().valid() && !results.get().partitionsHadEffect();
      if (!inconclusive || attempt >= maxAttempts) {
        return evaluate(testCase, results.get(), partitioned);
      }
      System.err.println("glomers: the partitions had no effect, so the test runs again");
    }
  }

  private static void printCommand(List<String> arguments) {
    List<String> quoted = arguments.stream().map(TestText::shellQuote).toList();
    CommandLayout.wrap("", "maelstrom test " + String.join(" ", quoted), Layout.current())
        .forEach(System.err::println);
  }

  /** Waits for Maelstrom to exit, and kills it if the wait ends with an exception. */
  private static void awaitWithProgress(MaelstromRun run, TestCase testCase)
      throws IOException, InterruptedException {
    try (Progress progress = Progress.start(testCase.name())) {
      Duration workloadTime = Duration.ZERO;
      while (!run.await(POLL_INTERVAL)) {
        if (run.phase() == Phase.RUNNING) {
          workloadTime = workloadTime.plus(POLL_INTERVAL);
        }
        progress.show(
            Progress.Position.of(
                run.phase().toString(), workloadTime.toSeconds(), testCase.test().timeLimit()));
      }
    } finally {
      run.kill();
    }
  }

  private Outcome evaluate(TestCase testCase, MaelstromResults results, boolean partitioned) {
    Figures figures = results.figures();
    List<String> overLimit = figures.overLimit(testCase.part().limit());
    List<String> overGoal = figures.overGoal(testCase.part().goal());
    Verdict verdict;
    if (results.unknown()) {
      verdict = Verdict.UNKNOWN;
    } else if (!results.valid()) {
      verdict = Verdict.INVALID;
    } else if (!overLimit.isEmpty()) {
      verdict = Verdict.OVER_LIMIT;
    } else if (enforceGoals && !overGoal.isEmpty()) {
      verdict = Verdict.OVER_GOAL;
    } else if (partitioned && !results.partitionsHadEffect()) {
      verdict = Verdict.VALID_WITHOUT_PARTITION_EFFECT;
    } else {
      verdict = Verdict.VALID;
    }

    List<String> notes = new ArrayList<>(results.failedCheckers());
    notes.addAll(overLimit);
    notes.addAll(overGoal);
    if (!results.valid()) {
      notes.add("see " + results.store());
    }
    String faults = partitioned ? new FaultEffects().add(results.faultEffects()).describe() : "";
    return new Outcome(testCase, verdict, figures, faults, notes);
  }
}
