package dev.glomers.output.report;

import dev.glomers.explanation.Explanation;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Console.Style;
import dev.glomers.output.terminal.Layout;
import dev.glomers.sweep.Sweep;
import io.quarkus.runtime.annotations.RegisterForReflection;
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
   * A report that has been laid out for the terminal, as lines without styles.
   *
   * @param headline the sentence that says what went wrong
   */
  @RegisterForReflection
  public record Text(List<String> title, List<String> headline, List<String> body) {
    /** Prints an empty line and the text. The headline is bold, so that the eye finds it first. */
    public void print(Console out) {
      out.printSection(title);
      headline.forEach(line -> out.printStyled(out.style(Layout.printable(line), Style.BOLD)));
      body.forEach(out::println);
    }
  }

  public void print(Console out) {
    toText().print(out);
  }

  public Text toText() {
    Layout layout = Layout.current();
    ExplanationPrinter printer = new ExplanationPrinter(layout);
    List<String> body = new ArrayList<>(printer.body(explanation));
    body.add("");
    body.addAll(CommandLayout.labeled("to reproduce:", replayCommand, layout));
    if (!visualizeCommand.isEmpty()) {
      body.addAll(CommandLayout.labeled("to visualize:", visualizeCommand, layout));
    }
    return new Text(layout.item(title), printer.headline(explanation.headline()), body);
  }
}
