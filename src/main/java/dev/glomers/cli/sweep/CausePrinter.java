package dev.glomers.cli.sweep;

import dev.glomers.simulation.diagnosis.Cause;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi.Style;

/** Prints the diagnosis of a failure: what happened, what to do next, and the evidence. */
public final class CausePrinter {
  /** The paragraphs begin in this column, whatever their labels are. */
  private static final int LABEL_WIDTH = 7;

  private CausePrinter() {}

  /**
   * Prints a cause, or a symptom if the run proves no cause. Its observation is bold, so that the
   * eye finds it first.
   */
  static void print(Cause cause, CommandLine command) {
    StyledOutput styled = new StyledOutput(command);
    PrintWriter out = command.getOut();
    String heading = cause.isProven() ? "Cause:" : "Seen:";
    for (String line : paragraph(heading, cause.observation())) {
      String label = line.substring(0, Math.min(LABEL_WIDTH, line.length()));
      String text = line.substring(label.length());
      styled.println(
          styled.style(label, Style.bold, Style.fg_red) + styled.style(text, Style.bold));
    }
    if (!cause.remedy().isEmpty()) {
      paragraph("Next:", cause.remedy()).forEach(out::println);
    }
    if (!cause.evidence().isEmpty()) {
      out.println();
      printEvidence(cause, out);
    }
  }

  /** Prints each piece of evidence as an indented item. */
  public static void printEvidence(Cause cause, PrintWriter out) {
    for (String line : cause.evidence()) {
      Layout.current().item("  " + line).forEach(out::println);
    }
  }

  private static List<String> paragraph(String label, String text) {
    return Layout.current().paragraph(label + " ".repeat(LABEL_WIDTH - label.length()), text);
  }
}
