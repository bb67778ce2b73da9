package dev.glomers.cli.sweep;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.simulation.logging.NodeLog;
import java.io.OutputStream;
import java.io.PrintStream;

/**
 * Keeps control characters away from the terminal. Our output quotes text from nodes and files, and
 * an escape sequence in that text could recolor or overwrite the verdict.
 *
 * <p>While an instance is open, {@code System.out} and {@code System.err} write each control
 * character, except tabs and line ends, as a JSON escape: a backslash, {@code u} and four digits.
 * Lines of JSON therefore keep their meaning. Our own colors and the progress bar must bypass the
 * filter through {@link #unfiltered}.
 *
 * <p>Text that a simulated node prints goes to that node's log instead of the terminal. Errors and
 * warnings on stderr pass through a {@link MessageWrapper}.
 */
public final class Terminal implements AutoCloseable {
  private final PrintStream originalOut = System.out;
  private final PrintStream originalErr = System.err;

  private Terminal() {}

  /** Filters {@code System.out} and {@code System.err} until the returned object is closed. */
  public static Terminal installFilter() {
    Terminal terminal = new Terminal();
    System.setOut(new FilteredStream(terminal.originalOut, terminal.originalOut));
    System.setErr(
        new FilteredStream(terminal.originalErr, new MessageWrapper(terminal.originalErr)));
    return terminal;
  }

  @Override
  public void close() {
    System.setOut(originalOut);
    System.setErr(originalErr);
  }

  /**
   * Returns the stream that a filtered stream wraps. Callers must {@link #escape} any text from
   * nodes or files before they write it there.
   */
  public static PrintStream unfiltered(PrintStream stream) {
    return stream instanceof FilteredStream filtered ? filtered.target : stream;
  }

  /** Replaces the control characters in a text, except tabs and line ends, with JSON escapes. */
  static String escape(String text) {
    return ControlCharacters.escape(text);
  }

  /**
   * A stream that escapes control characters. Overriding the two {@code write} methods is enough:
   * all printing methods call them, and the encoder never splits one character across two calls.
   */
  private static final class FilteredStream extends PrintStream {
    private final PrintStream target;

    /** Creates a stream whose text reaches the target through {@code next}. */
    FilteredStream(PrintStream target, OutputStream next) {
      super(next, true, UTF_8);
      this.target = target;
    }

    @Override
    public void write(int oneByte) {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      NodeLog nodeLog = NodeLog.current();
      if (nodeLog != null) {
        nodeLog.print(bytes, offset, length);
        return;
      }
      byte[] escaped = ControlCharacters.escape(bytes, offset, length);
      super.write(escaped, 0, escaped.length);
    }
  }
}
