package dev.glomers.output.report;

import dev.glomers.explanation.Explanation;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.output.terminal.StyledOutput;
import dev.glomers.sweep.Sweep;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi.Style;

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
        sweep.replayCommand(seed),
        "");
  }

  /**
   * Prints the report after an empty line. The headline is bold, so that the eye finds it first.
   */
  public void print(CommandLine command, PrintWriter out) {
    Layout layout = Layout.current();
    ExplanationPrinter printer = new ExplanationPrinter(layout);
    out.println();
    layout.item(title).forEach(out::println);
    StyledOutput styled = new StyledOutput(command);
    for (String line : printer.headline(explanation.headline())) {
      if (out.equals(command.getOut())) {
        styled.println(styled.style(line, Style.bold));
      } else {
        out.println(line);
      }
    }
    List<String> lines = new ArrayList<>(printer.body(explanation));
    lines.add("");
    lines.addAll(CommandLayout.labeled("to reproduce:", replayCommand, layout));
    if (!visualizeCommand.isEmpty()) {
      lines.addAll(CommandLayout.labeled("to visualize:", visualizeCommand, layout));
    }
    lines.forEach(out::println);
    out.flush();
  }
}
