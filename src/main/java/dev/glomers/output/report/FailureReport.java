package dev.glomers.output.report;

import dev.glomers.explanation.Explanation;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Console.Style;
import dev.glomers.output.terminal.Layout;
import dev.glomers.sweep.Sweep;
import java.util.ArrayList;
import java.util.List;

/**
 * What a command prints about a test that did not pass: the explanation of one run, and the
 * commands that repeat that run.
 *
 * @param title names the test and the seed, and says how far the run was shrunk
 * @param isOfAnotherRun whether the explained run is not the test's own, but for example a shrunk
 *     one
 * @param visualizeCommand the command that opens the run in the visualizer; may be empty
 */
public record FailureReport(
    String title,
    boolean isOfAnotherRun,
    Explanation explanation,
    String replayCommand,
    String visualizeCommand) {

  /** Creates the report on a sweep's representative seed, as that seed ran. */
  public static FailureReport of(Sweep sweep, Explanation explanation) {
    long seed = sweep.representativeSeed();
    return new FailureReport(
        sweep.describeSeed(),
        /* isOfAnotherRun= */ false,
        explanation,
        sweep.testCase().replayCommand(seed),
        "");
  }

  /**
   * Prints the report after an empty line. The headline is bold, so that the eye finds it first.
   */
  public void print(Console out) {
    Layout layout = Layout.current();
    ExplanationPrinter printer = new ExplanationPrinter(layout);
    out.printSection(layout.item(title));
    for (String line : printer.headline(explanation.headline())) {
      out.printStyled(out.style(line, Style.BOLD));
    }
    List<String> lines = new ArrayList<>(printer.body(explanation));
    lines.add("");
    lines.addAll(CommandLayout.labeled("to reproduce:", replayCommand, layout));
    if (!visualizeCommand.isEmpty()) {
      lines.addAll(CommandLayout.labeled("to visualize:", visualizeCommand, layout));
    }
    lines.forEach(out::println);
  }
}
