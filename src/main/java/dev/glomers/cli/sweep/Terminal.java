package dev.glomers.cli.sweep;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.simulation.logging.NodeLog;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * Keeps control characters away from the terminal. Our output quotes text from nodes and files, and
 * an escape sequence in that text could recolor or overwrite the verdict.
 *
 * <p>While an instance is open, {@code System.out} and {@code System.err} write each control
 * character, except tabs and line ends, as a JSON escape: a backslash, {@code u} and four digits.
 * Lines of JSON therefore keep their meaning. Our own colors and the progress bar must bypass the
 * filter through {@link #unfiltered}.
 *
 * <p>Text that a simulated node prints goes to that node's log instead of the terminal.
 */
public final class Terminal implements AutoCloseable {
  /** Matches the UTF-8 bytes of a control character: C0, DEL, or the two bytes of C1. */
  private static final Pattern CONTROL =
      Pattern.compile("(?!\\t|\\r?\\n)[\\x00-\\x1f\\x7f]|\\xc2[\\x80-\\x9f]");

  private final PrintStream originalOut = System.out;
  private final PrintStream originalErr = System.err;

  private Terminal() {}

  /** Filters {@code System.out} and {@code System.err} until the returned object is closed. */
  public static Terminal installFilter() {
    Terminal terminal = new Terminal();
    System.setOut(new FilteredStream(terminal.originalOut));
    System.setErr(new FilteredStream(terminal.originalErr));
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

  /** Prints a line that contains picocli's color markup on the command's stdout. */
  static void printStyled(String markup, CommandLine command) {
    Ansi ansi = command.getColorScheme().ansi();
    String line = ansi.string(escape(markup)).stripTrailing();
    PrintWriter out = command.getOut();
    if (ansi.enabled()) {
      out.flush();
      unfiltered(System.out).println(line);
    } else {
      out.println(line);
    }
  }

  /** Replaces the control characters in a text, except tabs and line ends, with JSON escapes. */
  static String escape(String text) {
    byte[] utf8 = text.getBytes(UTF_8);
    return new String(escape(utf8, 0, utf8.length), UTF_8);
  }

  private static byte[] escape(byte[] utf8, int offset, int length) {
    // Latin-1 maps each byte to one character and back, so all other bytes pass unchanged.
    return CONTROL
        .matcher(new String(utf8, offset, length, ISO_8859_1))
        .replaceAll(
            control -> {
              int codePoint = utf8[offset + control.end() - 1] & 0xff;
              return "\\\\u%04x".formatted(codePoint);
            })
        .getBytes(ISO_8859_1);
  }

  /**
   * A stream that escapes control characters. Overriding the two {@code write} methods is enough:
   * all printing methods call them, and the encoder never splits one character across two calls.
   */
  private static final class FilteredStream extends PrintStream {
    private final PrintStream target;

    FilteredStream(PrintStream target) {
      super(target, true, UTF_8);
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
      byte[] escaped = escape(bytes, offset, length);
      super.write(escaped, 0, escaped.length);
    }
  }
}
