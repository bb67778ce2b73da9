package dev.glomers.output.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.simulation.logging.NodeLog;
import dev.glomers.support.text.ControlCharacters;
import dev.glomers.support.text.EscapingStream;
import dev.glomers.support.text.Notice;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps control characters away from the terminal. Our output quotes text from nodes and files. An
 * escape sequence in that text could overwrite the verdict, a bidirectional override could reverse
 * a line, and an invisible character would make two different values look equal.
 *
 * <p>While an instance is open, {@code System.out} and {@code System.err} write each of these
 * {@link ControlCharacters} as a JSON escape. Lines of JSON therefore keep their meaning. Only our
 * own colors and the {@link StatusLine} bypass the filter.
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
    StatusLine statusLine = new StatusLine(terminal.originalErr);
    System.setOut(new FilteredStream(terminal.originalOut, terminal.originalOut, statusLine));
    System.setErr(
        new FilteredStream(
            terminal.originalErr, new MessageWrapper(terminal.originalErr), statusLine));
    return terminal;
  }

  @Override
  public void close() {
    System.setOut(originalOut);
    System.setErr(originalErr);
  }

  /**
   * Returns the stream that a filtered stream wraps. Callers must {@linkplain
   * ControlCharacters#escape escape} any text from nodes or files before they write it there.
   */
  public static PrintStream unfiltered(PrintStream stream) {
    return stream instanceof FilteredStream filtered ? filtered.target : stream;
  }

  /** Prints a line on stdout with our own colors. Any foreign text in it must be escaped. */
  static void printStyledLine(String line) {
    StatusLine statusLine = statusLine();
    statusLine.beforeOutput();
    unfiltered(System.out).println(line);
    statusLine.afterOutput(/* endsLine= */ true);
  }

  /** Returns the status line that the filtered streams erase before they write. */
  static StatusLine statusLine() {
    return System.err instanceof FilteredStream filtered
        ? filtered.statusLine
        : new StatusLine(System.err);
  }

  /**
   * A stream that escapes control characters. Overriding the two {@code write} methods is enough,
   * because all printing methods call them.
   */
  static final class FilteredStream extends PrintStream {
    private final PrintStream target;
    private final StatusLine statusLine;

    /** Holds the output of {@link #escaper} until it is written. */
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

    private final PrintStream escaper = new PrintStream(new EscapingStream(buffer), false, UTF_8);

    /** Creates a stream whose text reaches the target through {@code next}. */
    FilteredStream(PrintStream target, OutputStream next, StatusLine statusLine) {
      super(next, true, UTF_8);
      this.target = target;
      this.statusLine = statusLine;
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
      } else {
        writeToTerminal(bytes, offset, length);
      }
    }

    /** A notice is meant for the user, even if a simulated node prints it. */
    @Override
    public void println(@Nullable String line) {
      if (line != null && line.startsWith(Notice.PREFIX)) {
        byte[] bytes = (line + System.lineSeparator()).getBytes(UTF_8);
        writeToTerminal(bytes, 0, bytes.length);
      } else {
        super.println(line);
      }
    }

    private synchronized void writeToTerminal(byte[] bytes, int offset, int length) {
      escaper.write(bytes, offset, length);
      byte[] escaped = buffer.toByteArray();
      buffer.reset();
      if (escaped.length > 0) {
        statusLine.beforeOutput();
        super.write(escaped, 0, escaped.length);
        statusLine.afterOutput(/* endsLine= */ escaped[escaped.length - 1] == '\n');
      }
    }
  }
}
