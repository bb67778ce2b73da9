package dev.glomers.protocol;

import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What short texts that were read of late stand for. Messages repeat the same few names and values,
 * and one object for each takes less memory, and less time to hash and to compare.
 *
 * <p>Threads share this without a lock: an entry is immutable, and a lost one is made again.
 */
final class Recent<T> {
  private static final int LONGEST = 32;
  private static final int BITS = 14;

  private final @Nullable Spelt[] entries = new Spelt[1 << BITS];
  private final Function<byte[], T> meaning;

  /** A text of up to eight bytes is known by its {@code tail} alone. */
  private record Spelt(long tail, int length, byte[] text, Object meaning) {
    boolean is(long otherTail, byte[] other, int from, int to) {
      return tail == otherTail
          && length == to - from
          && (length <= Long.BYTES || Arrays.equals(text, 0, length, other, from, to));
    }
  }

  Recent(Function<byte[], T> meaning) {
    this.meaning = meaning;
  }

  @SuppressWarnings("unchecked") // No array can have a type argument
  T get(byte[] text, int from, int to) {
    if (to - from > LONGEST) {
      return meaning.apply(Arrays.copyOfRange(text, from, to));
    }
    long tail = 0;
    for (int i = Math.max(from, to - Long.BYTES); i < to; i++) {
      tail = tail << 8 | (text[i] & 0xff);
    }
    int slot = (int) ((tail * 0x9e3779b97f4a7c15L) >>> (Long.SIZE - BITS));
    Spelt entry = entries[slot];
    if (entry == null || !entry.is(tail, text, from, to)) {
      byte[] own = Arrays.copyOfRange(text, from, to);
      entry = new Spelt(tail, own.length, own, meaning.apply(own));
      entries[slot] = entry;
    }
    return (T) entry.meaning;
  }
}
