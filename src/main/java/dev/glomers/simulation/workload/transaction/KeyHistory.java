package dev.glomers.simulation.workload.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All writes to one key, and the part of their version order that is known. The version order is
 * the order in which the writes took effect. A write is called ordered if its position in the
 * version order is known.
 */
public final class KeyHistory {
  private final SortedMap<Integer, Write> writesByValue = new TreeMap<>();
  private final List<Write> versionOrder = new ArrayList<>();
  private final List<Write> unorderedWrites = new ArrayList<>();

  /** Maps the value of each ordered write to its index in {@link #versionOrder}. */
  private final Map<Integer, Integer> positionsByValue = new HashMap<>();

  /**
   * Creates the history of a key from its writes.
   *
   * @param orderedValues the values whose order is known, oldest first. Repeated values and values
   *     that no transaction wrote are ignored.
   */
  KeyHistory(List<Write> writes, List<Integer> orderedValues) {
    writes.forEach(write -> writesByValue.put(write.value(), write));
    for (int value : orderedValues) {
      Write write = writesByValue.get(value);
      if (write != null && !isOrdered(value)) {
        positionsByValue.put(value, versionOrder.size());
        versionOrder.add(write);
      }
    }
    for (Write write : writesByValue.values()) {
      if (!isOrdered(write.value())) {
        unorderedWrites.add(write);
      }
    }
  }

  /** Returns the write of a value, or null if no transaction wrote that value to this key. */
  public @Nullable Write writeOf(int value) {
    return writesByValue.get(value);
  }

  /** Returns all writes to this key, including those of aborted transactions, by rising value. */
  public Collection<Write> writes() {
    return writesByValue.values();
  }

  /** Returns the writes whose position in the version order is known, oldest first. */
  public List<Write> versionOrder() {
    return versionOrder;
  }

  /** Returns the writes whose position in the version order is unknown, by rising value. */
  public List<Write> unorderedWrites() {
    return unorderedWrites;
  }

  /** Returns whether the position of a value in the version order is known. */
  public boolean isOrdered(int value) {
    return positionsByValue.containsKey(value);
  }

  /** Returns the index of a value in {@link #versionOrder()}, or -1 if the value is not there. */
  public int positionOf(int value) {
    return positionsByValue.getOrDefault(value, -1);
  }
}
