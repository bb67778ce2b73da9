package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/**
 * Short strings that were read of late. Messages repeat the same few names, and one object for each
 * takes less memory, and less time to hash and to compare.
 *
 * <p>Threads share this without a lock: an entry is immutable, and a lost one is made again.
 */
final class Recent {
  /** So many characters of ASCII fit a long. */
  private static final int PACKED = 9;

  private static final int BITS = 15;
  private static final @Nullable Spelt[] ENTRIES = new Spelt[1 << BITS];

  private record Spelt(long head, long tail, String string) {}

  private Recent() {}

  /** The string of some ASCII without control characters. */
  static String string(byte[] text, int from, int to) {
    if (to - from > 2 * PACKED) {
      return new String(text, from, to - from, UTF_8);
    }
    long head = 0;
    long tail = 0;
    for (int i = from; i < to; i++) {
      head = head << 7 | tail >>> 57;
      tail = tail << 7 | text[i];
    }
    int slot = (int) (((head + tail) * 0x9e3779b97f4a7c15L) >>> (Long.SIZE - BITS));
    Spelt entry = ENTRIES[slot];
    if (entry == null || entry.head != head || entry.tail != tail) {
      entry = new Spelt(head, tail, new String(text, from, to - from, UTF_8));
      ENTRIES[slot] = entry;
    }
    return entry.string;
  }
}
