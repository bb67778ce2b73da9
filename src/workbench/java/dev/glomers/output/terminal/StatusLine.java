package dev.glomers.output.terminal;

import java.io.PrintStream;

/**
 * A line at the bottom of the terminal that is overwritten in place. All other output erases the
 * line first, so that the two never run into each other. This class is thread-safe.
 */
final class StatusLine {
  /** Moves the cursor to the start of its line, and clears that line. */
  private static final String ERASE = "\r\033[K";

  private final PrintStream terminal;
  private boolean isShown;

  /** Whether other output has begun a line and has not ended it. That line must not be erased. */
  private boolean isOtherLineOpen;

  StatusLine(PrintStream terminal) {
    this.terminal = terminal;
  }

  /** Replaces the line with a printable text, which must be narrower than the terminal. */
  synchronized void show(String text) {
    if (!isOtherLineOpen) {
      terminal.print(ERASE + text);
      terminal.flush();
      isShown = true;
    }
  }

  synchronized void erase() {
    if (isShown) {
      terminal.print(ERASE);
      terminal.flush();
      isShown = false;
    }
  }

  /** Erases the line, and keeps it away until {@link #afterOutput} reports the end of a line. */
  synchronized void beforeOutput() {
    erase();
    isOtherLineOpen = true;
  }

  synchronized void afterOutput(boolean endsLine) {
    isOtherLineOpen = !endsLine;
  }
}
