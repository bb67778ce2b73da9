package dev.glomers.node;

import dev.glomers.protocol.Codec;
import dev.glomers.protocol.Codec.Bodies;
import dev.glomers.protocol.Message;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads lines, as many at a time as have arrived. */
final class LineReader {
  private static final int BLOCK = 1 << 16;

  private final InputStream in;
  private final int longestLine;

  private boolean skipping;
  private int length;

  /** Holds {@code length} bytes that are not handed out yet: the beginning of a line. */
  private byte[] block = new byte[BLOCK];

  /** Lines that came together, and since when they may have waited, by {@link System#nanoTime}. */
  record ReadLines(List<Message> messages, long sinceNanos) {}

  /** A line of more than {@code longestLine} bytes is dropped, and a problem handed out for it. */
  LineReader(InputStream in, int longestLine) {
    this.in = in;
    this.longestLine = longestLine;
  }

  /** Waits for whole lines; null at the end of the input. */
  @Nullable ReadLines next(Bodies bodies) throws IOException {
    while (true) {
      if (length > longestLine) {
        length = 0;
        if (!skipping) {
          skipping = true;
          String problem = "a line of more than " + longestLine + " bytes";
          return new ReadLines(List.of(Message.unreadable(problem)), System.nanoTime());
        }
      } else if (length == block.length) {
        // One byte more than the longest line, for its end.
        block = Arrays.copyOf(block, (int) Math.min(longestLine + 1L, 2L * length));
      }
      int fresh = length;
      int count = in.read(block, length, block.length - length);
      if (count < 0) {
        ReadLines last =
            length == 0 || skipping ? null : decode(Arrays.copyOf(block, length), bodies);
        length = 0;
        return last;
      }
      length += count;
      ReadLines arrival = take(fresh, bodies);
      if (arrival != null) {
        return arrival;
      }
    }
  }

  /** The lines that end in the new bytes, without a dropped one; null if there are none. */
  private @Nullable ReadLines take(int fresh, Bodies bodies) {
    int end = length;
    while (end > fresh && block[end - 1] != '\n') {
      end--;
    }
    if (end == fresh) {
      return null;
    }
    int start = 0;
    if (skipping) {
      start = fresh;
      while (block[start++] != '\n') {
        // Up to the end of the line.
      }
      skipping = false;
    }
    // The messages keep their lines. A new block for each read would cost a node 16 fresh pages.
    byte[] lines = Arrays.copyOfRange(block, start, end);
    byte[] whole = block;
    block = block.length == BLOCK ? block : new byte[Math.max(BLOCK, length - end)];
    System.arraycopy(whole, end, block, 0, length - end);
    length -= end;
    return start == end ? null : decode(lines, bodies);
  }

  private static ReadLines decode(byte[] lines, Bodies bodies) {
    int end = lines.length;
    long readNanos = System.nanoTime();
    List<Message> messages = new ArrayList<>();
    for (int from = 0, to; from < end; from = to + 1) {
      for (to = from; to < end && lines[to] != '\n'; ) {
        to++;
      }
      messages.add(Codec.decode(lines, from, to - from, bodies));
    }
    return new ReadLines(messages, readNanos);
  }
}
