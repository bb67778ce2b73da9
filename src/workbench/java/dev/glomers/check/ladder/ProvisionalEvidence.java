package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.explanation.Explanation;
import dev.glomers.output.report.ExplanationPrinter;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.session.nodes.BusyMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Shows an anomaly of one part before it counts, so that the user need not wait for the verdict.
 */
public final class ProvisionalEvidence {
  /** With the sentence before it, the evidence then fits a terminal of 24 rows. */
  private static final int MAX_LINES = 16;

  private final Part part;
  private final Consumer<String> out;

  private boolean hasShownTrace;
  private boolean hasShownWait;

  /**
   * Creates the display for one part.
   *
   * @param out receives the lines
   */
  public ProvisionalEvidence(Part part, Consumer<String> out) {
    this.part = part;
    this.out = out;
  }

  /**
   * Tells the user about the anomaly of a {@link ShortRun}. Only wrong data that will fail the part
   * gets its trace, because a correct node can have any other anomaly in such a run.
   */
  void showOnce(Outcome shortRun, Ladder ladder) {
    if (hasShownTrace || !shortRun.isIncorrect() || !ladder.small().contains(shortRun.trial())) {
      return;
    }
    if (BusyMachine.hasWrongData(shortRun.run()) && !ladder.hasFewerNodes(shortRun.trial())) {
      hasShownTrace = true;
      show(
          "%s has wrong data. The tests before it have to end first."
              .formatted(shortRun.trial().description()),
          FailureExplainer.explainAsItRan(shortRun).explanation());
    } else if (!hasShownWait && !ShortRun.isCertainFailure(shortRun)) {
      hasShownWait = true;
      print(
          "%s: a run with %d s to recover has failed, so it is repeated with %.0f s."
              .formatted(
                  part,
                  ShortRun.RECOVERY.toSeconds(),
                  shortRun.trial().test().get(TestOption.RECOVERY)));
    }
  }

  /** Prints a sentence that says why an explanation is provisional, and then that explanation. */
  public void show(String status, Explanation explanation) {
    ExplanationPrinter printer = new ExplanationPrinter(Layout.current());
    List<String> lines = new ArrayList<>(printer.headline(explanation.headline()));
    lines.addAll(printer.body(explanation.withoutHint().withoutRule()));
    out.accept("");
    print("Provisional, for %s: %s".formatted(part, status));
    lines.stream().limit(MAX_LINES).forEach(out);
    if (lines.size() > MAX_LINES) {
      out.accept("…");
    }
    out.accept("");
  }

  private void print(String sentence) {
    Layout.current().paragraph("", sentence).forEach(out);
  }
}
