package dev.glomers.workload.transaction;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All writes to one key, and the part of their version order that is known. The version order is
 * the order in which the writes took effect. A write is called ordered if its position in the
 * version order is known.
 */
public final class KeyHistory {
  /**
   * The writes, indexed by their value, with null for each value that no transaction wrote. The
   * list is dense, because the workloads write the values 1, 2, 3 and so on to each key. The checks
   * look up a write for every read and every edge, which a map makes noticeably slower.
   */
  private final List<@Nullable Write> writesByValue = new ArrayList<>();

  private final List<Write> writes = new ArrayList<>();
  private final List<Write> versionOrder = new ArrayList<>();
  private final List<Write> unorderedWrites = new ArrayList<>();

  /**
   * Creates the history of a key from its writes, which have no positions yet.
   *
   * @param orderedValues the values whose order is known, oldest first. Repeated values and values
   *     that no transaction wrote are ignored.
   */
  KeyHistory(List<Write> keyWrites, List<Integer> orderedValues) {
    keyWrites.forEach(this::put);
    for (int value : orderedValues) {
      Write write = writeOf(value);
      if (write != null && !write.isOrdered()) {
        Write ordered = write.withPosition(versionOrder.size());
        put(ordered);
        versionOrder.add(ordered);
      }
    }
    for (Write write : writesByValue) {
      if (write != null) {
        writes.add(write);
        if (!write.isOrdered()) {
          unorderedWrites.add(write);
        }
      }
    }
  }

  private void put(Write write) {
    while (writesByValue.size() <= write.value()) {
      writesByValue.add(null);
    }
    writesByValue.set(write.value(), write);
  }

  /** Returns the write of a value, or null if no transaction wrote that value to this key. */
  @Nullable Write writeOf(int value) {
    return value >= 0 && value < writesByValue.size() ? writesByValue.get(value) : null;
  }

  /** Returns all writes to this key, including those of aborted transactions, by rising value. */
  public List<Write> writes() {
    return writes;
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
