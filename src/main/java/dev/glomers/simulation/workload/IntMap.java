package dev.glomers.simulation.workload;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * What a checker keeps by key, value or process. These are small numbers as a rule, so they index
 * an array: a map would box and hash a number for each operation.
 */
public final class IntMap<V> {
  private static final int SMALL = 1 << 20;

  private @Nullable Object[] small = {};

  /** A broken node may name any number. */
  private @Nullable Map<Integer, @Nullable V> others;

  @SuppressWarnings("unchecked") // Only values are put there
  public @Nullable V get(int number) {
    if (number >= 0 && number < small.length) {
      return (V) small[number];
    }
    return others == null ? null : others.get(number);
  }

  /** Null removes the value. */
  public void put(int number, @Nullable V value) {
    if (number < 0 || number >= SMALL) {
      others = others == null ? new HashMap<>() : others;
      others.put(number, value);
      return;
    }
    if (number >= small.length) {
      small = Arrays.copyOf(small, Math.min(SMALL, 2 * number + 16));
    }
    small[number] = value;
  }

  public V computeIfAbsent(int number, IntFunction<V> first) {
    V value = get(number);
    if (value == null) {
      value = first.apply(number);
      put(number, value);
    }
    return value;
  }
}
