package dev.glomers.output.report;

import dev.glomers.explanation.Explanation;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.spec.TestSpec;
import dev.glomers.sweep.Sweep;
import java.util.List;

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
    ExplanationPrinter printer = new ExplanationPrinter(Layout.current());
    out.printBold(printer.headline(explanation.headline()));
    printer.body(explanation).forEach(out::println);
    out.printSection(describeReplay());
    describeVisualizer().forEach(out::println);
  }

  /** Returns the lines of the command that repeats the run, if there is such a command. */
  public List<String> describeReplay() {
    return labeled(isExactReplay ? "to reproduce:" : "to try again:", replayCommand);
  }

  public List<String> describeVisualizer() {
    return labeled("to visualize:", visualizeCommand);
  }

  private static List<String> labeled(String label, String command) {
    return command.isEmpty() ? List.of() : CommandLayout.labeled(label, command, Layout.current());
  }
}
