package dev.glomers.guest;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Splits the output of a program into lines, however the program has divided it into writes. */
public final class LineSplitter {
  /** The longest line that we read from a node's stderr, in bytes and without its newline. */
  public static final int MAX_LOG_LINE_BYTES = 1 << 20;

  /**
   * A line without its newline.
   *
   * @param isTruncated whether the line was too long, so that the text is only its beginning
   */
  public record Line(String text, boolean isTruncated) {}

  /** The bytes since the last newline. At most one byte beyond the limit of a line is kept. */
  private final ByteArrayOutputStream currentLine = new ByteArrayOutputStream();

  private final int maxLineBytes;

  public LineSplitter(int maxLineBytes) {
    this.maxLineBytes = maxLineBytes;
  }

  /** Passes on each line that the first {@code count} bytes complete. */
  public void add(byte[] bytes, int count, Consumer<Line> lines) {
    int start = 0;
    for (int i = 0; i < count; i++) {
      if (bytes[i] == '\n') {
        append(bytes, start, i);
        endLine(lines);
        start = i + 1;
      }
    }
    append(bytes, start, count);
  }

  /** Passes on the last line of an output that does not end with a newline. */
  public void finish(Consumer<Line> lines) {
    if (currentLine.size() > 0) {
      endLine(lines);
    }
  }

  /** Passes on each line of a pipe, and blocks until the pipe closes. */
  public void readToEnd(InputStream pipe, Consumer<Line> lines) {
    byte[] block = new byte[8192];
    try (pipe) {
      for (int count = pipe.read(block); count >= 0; count = pipe.read(block)) {
        add(block, count, lines);
      }
      finish(lines);
    } catch (IOException e) {
      // A broken pipe means the same as the end of the stream.
    }
  }

  private void append(byte[] bytes, int from, int to) {
    int room = maxLineBytes + 1 - currentLine.size();
    currentLine.write(bytes, from, Math.min(to - from, room));
  }

  private void endLine(Consumer<Line> lines) {
    boolean isTruncated = currentLine.size() > maxLineBytes;
    Line line = new Line(currentLine.toString(StandardCharsets.UTF_8), isTruncated);
    currentLine.reset();
    lines.accept(line);
  }

  /** Returns the beginning of the line that has no newline yet. Any thread may call this method. */
  public String unterminatedLine() {
    return Quotes.abbreviate(currentLine.toString(StandardCharsets.UTF_8));
  }
}
