package dev.glomers.check.report;

import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.ladder.ProvisionalEvidence;
import dev.glomers.check.selection.Check;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.output.terminal.Stty;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.support.text.Notice;
import java.util.List;

/** Prints each pass while the check goes on. A failure waits for the end, to stay on the screen. */
public record LiveReport(Console out) implements Check.Listener {
  /** The notice of a retest and the status line take this many lines below an explanation. */
  private static final int LINES_OF_NOTICE = 4;

  @Override
  public void notice(String text) {
    Notice.print(text);
  }

  @Override
  public void provisional(Part part, Finding finding) {
    new ProvisionalEvidence(part, System.err::println)
        .show(
            "the simulator found this anomaly. It counts once a native build fails too.",
            finding.report().explanation());
  }

  /** The tests of the earlier parts take a while, so the failure does not wait. */
  @Override
  public void beforeRetest(CheckResult partInProgress) {
    PartStatus status = partInProgress.focus().orElseThrow();
    new CheckReport(out, partInProgress).printExplanation(status, Stty.rows() - LINES_OF_NOTICE);
    String part = Course.numberOf(status.part());
    out.printParagraph("The earlier parts are tested again.");
    out.printCommand(
        "to test only " + part + ":", partInProgress.commandFor(status.part(), List.of()));
  }

  @Override
  public void finished(PartStatus status, boolean isOnlyPart) {
    if (status.result() instanceof Passed pass) {
      Layout layout = Layout.current().forProse();
      layout.item(StatusText.describe(status)).forEach(out::println);
      // The report on a single part explains the weakness.
      if (!isOnlyPart && pass.finding().isPresent()) {
        layout.item("  " + pass.finding().get().headline()).forEach(out::println);
      }
      pass.caveats().forEach(caveat -> layout.item("  " + caveat).forEach(out::println));
    }
  }
}
