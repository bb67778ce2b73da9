package dev.glomers.output.report;

import dev.glomers.explanation.Explanation;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.spec.TestSpec;
import dev.glomers.sweep.Sweep;

/**
 * What a command prints about a test that did not pass: the explanation of one run, and the
 * commands that repeat that run.
 *
 * @param title names the test and the seed, and says how far the run was shrunk
 * @param isOfAnotherRun whether the explained run is not the test's own, but for example a shrunk
 *     one
 * @param isExactReplay whether the commands repeat the very same run, as no command does for real
 *     processes
 * @param replayCommand the command that repeats the run; may be empty
 * @param visualizeCommand the command that opens the run in the visualizer; may be empty
 */
public record FailureReport(
    String title,
    boolean isOfAnotherRun,
    boolean isExactReplay,
    Explanation explanation,
    String replayCommand,
    String visualizeCommand) {

  /** Creates the report on a sweep's representative seed, as that seed ran. */
  public static FailureReport of(Sweep sweep, Explanation explanation) {
    long seed = sweep.representativeSeed();
    return new FailureReport(
        sweep.describeSeed(),
        /* isOfAnotherRun= */ false,
        sweep.testCase().spec().runner() == TestSpec.Runner.SIMULATOR,
        explanation,
        sweep.testCase().replayCommand(seed),
        "");
  }

  /** Returns the same report with another explanation. */
  public FailureReport with(Explanation other) {
    return new FailureReport(
        title, isOfAnotherRun, isExactReplay, other, replayCommand, visualizeCommand);
  }

  /** Returns the same report for a run that no command can repeat. */
  public FailureReport withoutCommands() {
    return new FailureReport(title, isOfAnotherRun, isExactReplay, explanation, "", "");
  }

  /** Prints an empty line and the report. */
  public void print(Console out) {
    out.printSection(Layout.current().item(title));
    printWithoutTitle(out);
  }

  /** Prints the explanation and the commands. */
  public void printWithoutTitle(Console out) {
    ExplanationPrinter printer = new ExplanationPrinter(Layout.current());
    out.printBold(printer.headline(explanation.headline()));
    printer.body(explanation).forEach(out::println);
    if (!replayCommand.isEmpty()) {
      out.println("");
      out.printCommand(isExactReplay ? "to reproduce:" : "to try again:", replayCommand);
    }
    if (!visualizeCommand.isEmpty()) {
      out.printCommand("to visualize:", visualizeCommand);
    }
  }
}
