package dev.glomers.guest;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Splits the output of a program into lines, however the program has divided it into writes. */
public final class LineSplitter {
  /** The bytes since the last newline. At most one byte beyond the limit of a line is kept. */
  private final ByteArrayOutputStream currentLine = new ByteArrayOutputStream();

  /**
   * Passes on each line that these bytes complete, without its newline and truncated if too long.
   */
  public void add(byte[] bytes, int count, Consumer<String> lines) {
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
  public void finish(Consumer<String> lines) {
    if (currentLine.size() > 0) {
      endLine(lines);
    }
  }

  private void append(byte[] bytes, int from, int to) {
    int room = StdoutLine.MAX_BYTES + 1 - currentLine.size();
    currentLine.write(bytes, from, Math.min(to - from, room));
  }

  private void endLine(Consumer<String> lines) {
    lines.accept(currentLine.toString(StandardCharsets.UTF_8));
    currentLine.reset();
  }

  /** Parses the line that is being passed on as a line of stdout. */
  public StdoutLine parse(String line) {
    boolean isTruncated = currentLine.size() > StdoutLine.MAX_BYTES;
    return isTruncated ? StdoutLine.tooLong(line) : StdoutLine.parse(line);
  }

  /** Returns the beginning of the line that has no newline yet. */
  public String unterminatedLine() {
    return StdoutLine.abbreviate(currentLine.toString(StandardCharsets.UTF_8));
  }
}
