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
  private static final int BITS = 13;

  private final @Nullable Spelt[] entries = new Spelt[1 << BITS];
  private final Function<byte[], T> meaning;

  private record Spelt(byte[] text, Object meaning) {
    boolean is(byte[] other, int from, int to) {
      // For so few bytes this is quicker than Arrays.equals.
      boolean same = text.length == to - from;
      for (int i = 0; same && i < text.length; i++) {
        same = text[i] == other[from + i];
      }
      return same;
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
    int hash = 0;
    for (int i = from; i < to; i++) {
      hash = 31 * hash + text[i];
    }
    int slot = (hash * 0x9e3779b9) >>> (Integer.SIZE - BITS);
    Spelt entry = entries[slot];
    if (entry == null || !entry.is(text, from, to)) {
      byte[] own = Arrays.copyOfRange(text, from, to);
      entry = new Spelt(own, meaning.apply(own));
      entries[slot] = entry;
    }
    return (T) entry.meaning;
  }
}
