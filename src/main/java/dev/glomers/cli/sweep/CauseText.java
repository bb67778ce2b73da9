package dev.glomers.cli.sweep;

import dev.glomers.simulation.cause.Cause;
import java.io.PrintWriter;

/** A cause on a terminal: sentences that fit 80 columns, and then the evidence, line by line. */
public final class CauseText {
  private static final int WIDTH = 79;
  private static final int LONGEST_EVIDENCE = 400;

  private CauseText() {}

  static void print(Cause cause, PrintWriter out) {
    paragraph("Cause: ", cause.what(), out);
    if (!cause.remedy().isEmpty()) {
      paragraph("Next:  ", cause.remedy(), out);
    }
    evidence(cause, out);
    out.println();
  }

  public static void evidence(Cause cause, PrintWriter out) {
    for (String line : cause.evidence()) {
      boolean fits = line.length() <= LONGEST_EVIDENCE;
      out.println("  " + oneLine(fits ? line : line.substring(0, LONGEST_EVIDENCE) + "..."));
    }
  }

  /** Breaks lines at blanks only, so that what a node wrote can be searched for. */
  public static void paragraph(String label, String text, PrintWriter out) {
    StringBuilder line = new StringBuilder(label);
    for (String word : oneLine(text).split(" ", -1)) {
      if (line.length() > label.length() && line.length() + word.length() > WIDTH) {
        out.println(line.toString().stripTrailing());
        line = new StringBuilder(" ".repeat(label.length()));
      }
      line.append(word).append(' ');
    }
    out.println(line.toString().stripTrailing());
  }

  /** Shows a line break in a node's text as JSON does, so that it cannot upset the layout. */
  private static String oneLine(String text) {
    return text.replace("\n", "\\n");
  }
}
