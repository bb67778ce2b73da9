package dev.glomers.output.terminal;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The number of columns that the output may use: the value of the variable {@code COLUMNS}, or else
 * the width of the terminal, or else 80.
 */
public final class TerminalWidth {
  /** The width of output that goes to a file or a pipe. */
  private static final int DEFAULT = 80;

  /** The narrowest width in which labels and indents still leave room for text. */
  private static final int MIN = 60;

  private static volatile int current = DEFAULT;

  private TerminalWidth() {}

  static int current() {
    return current;
  }

  /** Determines the width. This starts a process, so a node does not call it. */
  public static void detect() {
    current =
        parse(System.getenv("COLUMNS"))
            .or(() -> parse(Stty.size().replaceFirst("^\\d+ ", "")))
            .orElse(DEFAULT);
  }

  /** Sets the width for a command that runs inside a test's JVM. */
  public static void set(int columns) {
    current = columns;
  }

  /** Parses a number of columns. A terminal whose size was never set reports 0. */
  static Optional<Integer> parse(@Nullable String columns) {
    return columns != null && columns.matches("[1-9]\\d{0,5}")
        ? Optional.of(Math.max(MIN, Integer.parseInt(columns)))
        : Optional.empty();
  }
}
