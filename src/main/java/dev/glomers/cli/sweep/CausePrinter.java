package dev.glomers.cli.sweep;

import dev.glomers.simulation.diagnosis.Cause;
import java.io.PrintWriter;

/** Prints the diagnosis of a failure: paragraphs wrapped to 80 columns, and then the evidence. */
public final class CausePrinter {
  private static final int MAX_LINE_LENGTH = 79;
  private static final int MAX_EVIDENCE_LENGTH = 400;

  private CausePrinter() {}

  static void print(Cause cause, PrintWriter out) {
    printParagraph("Cause: ", cause.observation(), out);
    if (!cause.remedy().isEmpty()) {
      printParagraph("Next:  ", cause.remedy(), out);
    }
    printEvidence(cause, out);
    out.println();
  }

  /** Prints each piece of evidence on one indented line, and truncates very long lines. */
  public static void printEvidence(Cause cause, PrintWriter out) {
    for (String line : cause.evidence()) {
      boolean fits = line.length() <= MAX_EVIDENCE_LENGTH;
      String shown = fits ? line : line.substring(0, MAX_EVIDENCE_LENGTH) + "...";
      out.println("  " + escapeLineBreaks(shown));
    }
  }

  /**
   * Prints a label and a text with a hanging indent. Lines break only at spaces, so that the user
   * can search for any token that the text quotes from a node's output.
   */
  public static void printParagraph(String label, String text, PrintWriter out) {
    StringBuilder line = new StringBuilder(label);
    for (String token : escapeLineBreaks(text).split(" ", -1)) {
      boolean lineHasText = line.length() > label.length();
      if (lineHasText && line.length() + token.length() > MAX_LINE_LENGTH) {
        out.println(line.toString().stripTrailing());
        line = new StringBuilder(" ".repeat(label.length()));
      }
      line.append(token).append(' ');
    }
    out.println(line.toString().stripTrailing());
  }

  /** Escapes line breaks as JSON does, so that text from a node cannot break the layout. */
  private static String escapeLineBreaks(String text) {
    return text.replace("\n", "\\n");
  }
}
