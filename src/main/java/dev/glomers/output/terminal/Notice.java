package dev.glomers.output.terminal;

/**
 * Prints a warning or a remark for the user. Notices go to stderr, because stdout holds the results
 * of a command, which another program may read.
 */
public final class Notice {
  static final String PREFIX = "glomers: ";

  private Notice() {}

  /** Prints a sentence. The {@link Terminal} escapes it, and wraps it to the terminal's width. */
  public static void print(String text) {
    System.err.println(PREFIX + text);
  }
}
