package dev.glomers.session.check.ladder;

import dev.glomers.explanation.Explanation;
import dev.glomers.output.report.ExplanationPrinter;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.session.check.ladder.Trial.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Shows an anomaly of one part before it counts, so that the user need not wait for the verdict.
 */
public final class ProvisionalEvidence {
  /** With the sentence before it, the evidence then fits a terminal of 24 rows. */
  private static final int MAX_LINES = 16;

  private final Part part;
  private final Consumer<String> out;

  /** The trial whose evidence has been shown, if any. */
  private @Nullable Trial shown;

  /**
   * Creates the display for one part.
   *
   * @param out receives the lines
   */
  public ProvisionalEvidence(Part part, Consumer<String> out) {
    this.part = part;
    this.out = out;
  }

  /** Shows the anomaly of a {@link ShortRun}, unless such an anomaly has been shown before. */
  void showOnce(Outcome shortRun) {
    if (shown != null) {
      return;
    }
    Trial trial = shortRun.trial();
    shown = trial;
    String status =
        ShortRun.isCertainFailure(shortRun)
            ? "%s has this anomaly. Further runs have to confirm it.".formatted(trial.description())
            : ("%d s after %s, the nodes had this anomaly. That test now runs again, and gives them"
                    + " %.0f s to recover.")
                .formatted(
                    ShortRun.RECOVERY.toSeconds(),
                    trial.description(),
                    trial.test().get(TestOption.RECOVERY));
    show(status, FailureExplainer.explainAsItRan(shortRun).explanation());
  }

  /** Withdraws the evidence if its own trial has now passed. */
  void resolve(Outcome outcome) {
    if (outcome.trial().equals(shown) && !outcome.hasFailed()) {
      print("%s: in the full run, the provisional anomaly is gone.".formatted(part));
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
