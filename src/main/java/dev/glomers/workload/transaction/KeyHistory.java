package dev.glomers.workload.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All writes to one key, and the part of their version order that is known. The version order is
 * the order in which the writes took effect. A write is called ordered if its position in the
 * version order is known.
 */
public final class KeyHistory {
  private final NavigableMap<Integer, Write> writesByValue = new TreeMap<>();
  private final List<Write> versionOrder = new ArrayList<>();
  private final List<Write> unorderedWrites = new ArrayList<>();

  /**
   * Creates the history of a key from its writes, which have no positions yet.
   *
   * @param orderedValues the values whose order is known, oldest first. Repeated values and values
   *     that no transaction wrote are ignored.
   */
  KeyHistory(List<Write> keyWrites, List<Integer> orderedValues) {
    keyWrites.forEach(write -> writesByValue.put(write.value(), write));
    for (int value : orderedValues) {
      Write write = writeOf(value);
      if (write != null && !write.isOrdered()) {
        Write ordered = write.withPosition(versionOrder.size());
        writesByValue.put(value, ordered);
        versionOrder.add(ordered);
      }
    }
    for (Write write : writes()) {
      if (!write.isOrdered()) {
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

  /** Returns the ordered writes that follow a value, or all of them if the value is not ordered. */
  public List<Write> orderedWritesAfter(int value) {
    int start = isOrdered(value) ? positionOf(value) + 1 : 0;
    return versionOrder.subList(start, versionOrder.size());
  }

  /** Returns the writes whose position in the version order is unknown, by rising value. */
  public List<Write> unorderedWrites() {
    return unorderedWrites;
  }

  /** Returns whether the position of a value in the version order is known. */
  public boolean isOrdered(int value) {
    return positionOf(value) != Write.UNORDERED;
  }

  /** Returns the index of a value in {@link #versionOrder()}, or -1 if the value is not there. */
  public int positionOf(int value) {
    Write write = writeOf(value);
    return write == null ? Write.UNORDERED : write.position();
  }
}
