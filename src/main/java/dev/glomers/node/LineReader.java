package dev.glomers.node;

import dev.glomers.protocol.Message;
import dev.glomers.protocol.wire.Codec;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits an input stream into lines and decodes each line as a message. All complete lines that one
 * read from the stream yields are returned together, as a batch.
 */
final class LineReader {
  private static final int DEFAULT_BUFFER_SIZE = 64 * 1024;

  private final InputStream in;
  private final int maxLineLength;

  /** Between reads, holds the beginning of a line whose line break has not arrived yet. */
  private byte[] buffer = new byte[DEFAULT_BUFFER_SIZE];

  /** The number of bytes at the start of {@link #buffer} that hold input. */
  private int bufferedLength;

  /** True while the reader skips the rest of a line that exceeded the maximum length. */
  private boolean discardingLine;

  /** The messages of at least one line, and the number of bytes that they occupied. */
  record Lines(List<Message> messages, int byteCount) {}

  /**
   * Creates a reader for a stream.
   *
   * @param maxLineLength the maximum length of a line in bytes, without its line break. The reader
   *     discards a longer line, and returns an {@linkplain Message#unreadable unreadable message}
   *     in its place.
   */
  LineReader(InputStream in, int maxLineLength) {
    this.in = in;
    this.maxLineLength = maxLineLength;
  }

  /**
   * Blocks until at least one line is complete, and returns the decoded lines. Returns null at the
   * end of the input. The last line of the input needs no line break.
   */
  @Nullable Lines readLines() throws IOException {
    while (true) {
      if (bufferedLength > maxLineLength) {
        bufferedLength = 0;
        if (!discardingLine) {
          discardingLine = true;
          String problem = "a line of more than " + maxLineLength + " bytes";
          return new Lines(List.of(Message.unreadable(problem)), problem.length());
        }
      } else if (bufferedLength == buffer.length) {
        // The buffer grows until it can hold the longest allowed line and its line break.
        buffer = Arrays.copyOf(buffer, (int) Math.min(maxLineLength + 1L, 2L * bufferedLength));
      }
      int newBytesStart = bufferedLength;
      int byteCount = in.read(buffer, newBytesStart, buffer.length - newBytesStart);
      if (byteCount < 0) {
        byte[] lastLine = takeUnterminatedLine();
        return lastLine.length == 0 ? null : decode(lastLine);
      }
      bufferedLength += byteCount;
      byte[] lines = takeCompleteLines(newBytesStart);
      if (lines.length > 0) {
        return decode(lines);
      }
    }
  }

  /**
   * Empties the buffer at the end of the input, and returns the last line, which has no line break.
   * Returns no bytes if that line was too long and is being discarded.
   */
  private byte[] takeUnterminatedLine() {
    byte[] line = Arrays.copyOf(buffer, discardingLine ? 0 : bufferedLength);
    bufferedLength = 0;
    return line;
  }

  /**
   * Removes all complete lines from the buffer and returns their bytes, except for the remainder of
   * a line that is being discarded.
   *
   * @param newBytesStart the index at which the latest read began. No line break precedes it.
   */
  private byte[] takeCompleteLines(int newBytesStart) {
    int end = bufferedLength;
    while (end > newBytesStart && buffer[end - 1] != '\n') {
      end--;
    }
    if (end == newBytesStart) {
      return new byte[0];
    }
    int start = discardingLine ? endOfLine(buffer, newBytesStart) + 1 : 0;
    discardingLine = false;
    // Decoded messages keep a reference to their bytes, so they get a copy. Giving them the buffer
    // and allocating a new one would touch 16 fresh memory pages for every read.
    byte[] lines = Arrays.copyOfRange(buffer, start, end);
    removeFromBuffer(end);
    return lines;
  }

  /** Drops the buffer's first bytes, and shrinks the buffer if a long line has enlarged it. */
  private void removeFromBuffer(int byteCount) {
    byte[] source = buffer;
    bufferedLength -= byteCount;
    if (buffer.length != DEFAULT_BUFFER_SIZE) {
      buffer = new byte[Math.max(DEFAULT_BUFFER_SIZE, bufferedLength)];
    }
    System.arraycopy(source, byteCount, buffer, 0, bufferedLength);
  }

  private static Lines decode(byte[] lines) {
    List<Message> messages = new ArrayList<>();
    int start = 0;
    while (start < lines.length) {
      int end = endOfLine(lines, start);
      messages.add(Codec.decode(lines, start, end - start));
      start = end + 1;
    }
    return new Lines(messages, lines.length);
  }

  /**
   * Returns the index of the first line break from {@code start} on, or else the array's length.
   */
  private static int endOfLine(byte[] bytes, int start) {
    int end = start;
    while (end < bytes.length && bytes[end] != '\n') {
      end++;
    }
    return end;
  }
}
