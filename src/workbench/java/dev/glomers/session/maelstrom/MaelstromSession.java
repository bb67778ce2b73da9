package dev.glomers.session.maelstrom;

import dev.glomers.output.report.ResultTable;
import dev.glomers.output.store.ResultStore;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.session.NodeLauncher;
import dev.glomers.simulation.fault.FaultEffects;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.WhoseNodes;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.installation.Packaging;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.ShellWords;
import dev.glomers.sweep.ResultRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * One execution of {@code glomers maelstrom}, which runs official tests and judges the results.
 *
 * @param extraFlags the flags for {@code maelstrom test} that override the official test's
 * @param enforceGoals whether a run fails if it misses this project's own performance goals
 * @param maxAttempts how often a valid test may run in total until its faults have an effect
 */
public record MaelstromSession(
    Maelstrom maelstrom, List<String> extraFlags, boolean enforceGoals, int maxAttempts) {
  /** The result of one test on Maelstrom, with its label in the table and its exit status. */
  private enum Verdict {
    VALID("valid", ExitStatus.OK),
    VALID_WITHOUT_FAULT_EFFECT("valid, faults had no effect", ExitStatus.OK),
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
   * @param faults a description of the faults and their effects; empty if there were none
   * @param notes the explanations to print below the table
   */
  private record Outcome(
      TestCase testCase, Verdict verdict, Figures figures, String faults, List<String> notes) {
    ResultRow toRow() {
      return new ResultRow(
          testCase, verdict.label, verdict.status == ExitStatus.OK, figures, faults);
    }
  }

  /** Runs all official tests of the parts, prints the results, and returns the worst status. */
  public ExitStatus run(List<Part> parts) throws IOException, InterruptedException {
    List<Outcome> outcomes = new ArrayList<>();
    for (Part part : parts) {
      try (CleanupScope scope = CleanupScope.open()) {
        Path launcher = NodeLauncher.findOrCreate(part, scope);
        for (TestCase testCase : TestCase.allOf(TestSpec.of(part.name()).build(), part)) {
          if (runsOurLauncher()) {
            NodeLauncher.warnOfSlowStart(testCase.test());
          }
          Outcome outcome = runTest(testCase, launcher);
          outcomes.add(outcome);
          if (parts.size() > 1) {
            // The table has to wait, because Maelstrom's command lines would separate its rows.
            Notice.print(testCase.name() + ": " + outcome.verdict.label);
          }
        }
      }
    }
    List<ResultRow> rows = outcomes.stream().map(Outcome::toRow).toList();
    ResultTable.print(rows, /* showsGoals= */ true, Console.stdout());
    // A user who passes a program to Maelstrom has just seen its name in the command.
    if (runsOurLauncher()) {
      Notice.print(WhoseNodes.describe(rows.stream().map(ResultRow::testCase).toList()));
    }
    for (Outcome outcome : outcomes) {
      for (String note : outcome.notes) {
        Notice.print(outcome.testCase.name() + ": " + note);
      }
    }
    return outcomes.stream()
        .map(outcome -> outcome.verdict.status)
        .max(Comparator.comparingInt(ExitStatus::code))
        .orElse(ExitStatus.OK);
  }

  private boolean runsOurLauncher() {
    return extraFlags.stream().noneMatch(flag -> flag.startsWith("--bin"));
  }

  /** Runs a test, and repeats it while it is valid only in a run whose faults had no effect. */
  private Outcome runTest(TestCase testCase, Path launcher)
      throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("--bin", launcher.toString()));
    arguments.addAll(testCase.test().flags());
    arguments.addAll(extraFlags);
    String settings = String.join(", ", testCase.spec().properties().keySet());
    if (runsOurLauncher() && !settings.isEmpty()) {
      Notice.print("if you run the following command yourself, it lacks your " + settings);
    }
    for (int attempt = 1; ; attempt++) {
      CommandLayout.wrap("", "maelstrom test " + ShellWords.join(arguments), Layout.current())
          .forEach(System.err::println);
      MaelstromLog log = new MaelstromLog();
      int exitStatus;
      try (Progress progress = Progress.start(testCase.name())) {
        progress.follow(() -> log.position(testCase.test().timeLimit()));
        exitStatus = maelstrom.test(arguments, log::add);
      }
      if (log.runDirectory().isEmpty()) {
        return reportCrash(testCase, log);
      }
      Path store = log.runDirectory().orElseThrow().toAbsolutePath();
      Outcome outcome = evaluate(testCase, MaelstromResults.read(store, exitStatus), log);
      try {
        Files.writeString(store.resolve(ResultStore.VERDICT_FILE), outcome.verdict.label + "\n");
      } catch (IOException e) {
        Notice.print("cannot store the verdict in " + store);
      }
      if (outcome.verdict != Verdict.VALID_WITHOUT_FAULT_EFFECT
          || log.describeSilencedNodes().isPresent()
          || attempt >= maxAttempts) {
        return outcome;
      }
      Notice.print("the faults had no effect, so the test runs again");
    }
  }

  /** Prints the end of the log of a test that has no results. */
  private Outcome reportCrash(TestCase testCase, MaelstromLog log) {
    log.lastLines().forEach(line -> Layout.current().item(line).forEach(System.err::println));
    List<String> notes = new ArrayList<>(log.describeSilencedNodes().stream().toList());
    boolean onlyMissedInit = notes.isEmpty() && !log.nodesThatMissedInit().isEmpty();
    if (onlyMissedInit && runsOurLauncher() && !Packaging.isNative()) {
      notes.add(
          "on a slow or busy machine, JVMs can miss Maelstrom's 10 s for init. Run the test again, or build the native executable: ./mvnw package -Dnative -Dquickly");
    }
    return new Outcome(testCase, Verdict.NO_RESULT, Figures.NONE, "", notes);
  }

  private Outcome evaluate(TestCase testCase, MaelstromResults results, MaelstromLog log) {
    FaultEffects faults = log.faultEffects(results);
    Figures figures = results.figures();
    List<String> overLimit = figures.overLimit(testCase.part().limit());
    List<String> overGoal = figures.overGoal(testCase.part().goal());
    Verdict verdict;
    if (!results.valid()) {
      verdict = results.invalid() ? Verdict.INVALID : Verdict.UNKNOWN;
    } else if (!overLimit.isEmpty()) {
      verdict = Verdict.OVER_LIMIT;
    } else if (enforceGoals && !overGoal.isEmpty()) {
      verdict = Verdict.OVER_GOAL;
    } else if (faults.provesNothing()
        && (!faults.onlyHarmlessPartitions() || results.nodesCommunicate())) {
      verdict = Verdict.VALID_WITHOUT_FAULT_EFFECT;
    } else {
      verdict = Verdict.VALID;
    }

    List<String> notes = new ArrayList<>(results.explain());
    String lateNodes = String.join(", ", log.nodesThatMissedInit());
    if (!lateNodes.isEmpty()) {
      notes.add("after a restart, " + lateNodes + " did not answer init within Maelstrom's 10 s");
    }
    log.describeSilencedNodes().ifPresent(notes::add);
    if (!notes.isEmpty()) {
      notes.add("see " + results.store());
    }
    notes.addAll(overLimit);
    notes.addAll(overGoal);
    return new Outcome(testCase, verdict, figures, faults.describe(), notes);
  }
}
