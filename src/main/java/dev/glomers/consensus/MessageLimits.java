package dev.glomers.consensus;

import dev.glomers.protocol.Json;
import java.util.List;
import java.util.function.Function;

/** Bounds the size of Raft's messages, because a node reads no line above 64 MiB. */
final class MessageLimits {
  /** The size of a batch of commands or entries. Only a batch with a single item may be larger. */
  static final int MAX_BATCH_BYTES = 1 << 20;

  /** The size of the largest state machine that a leader can send as a snapshot. */
  static final int MAX_SNAPSHOT_BYTES = 63 << 20;

  /** An allowance for the term, the session and the serial number of an entry. */
  private static final int ENTRY_OVERHEAD_BYTES = 80;

  private MessageLimits() {}

  /** Returns the share of a command, or of an entry's content, in the size of a batch. */
  static long sizeOf(Json content) {
    return (long) content.length() + ENTRY_OVERHEAD_BYTES;
  }

  /** Returns the longest prefix that fits into a batch, but at least the first item. */
  static <T> List<T> firstBatch(List<T> items, Function<T, Json> contentOf) {
    long bytes = 0;
    int count = 0;
    for (T item : items) {
      bytes += sizeOf(contentOf.apply(item));
      if (count > 0 && bytes > MAX_BATCH_BYTES) {
        break;
      }
      count++;
    }
    return List.copyOf(items.subList(0, count));
  }
}
