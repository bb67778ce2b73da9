package dev.glomers.simulation.workload.transaction;

import java.util.List;

/**
 * A micro-operation: one read or write of one key within a transaction. An append to a list counts
 * as a write.
 *
 * @param values for a write, the one value that it writes; for a completed read, the register's
 *     value or the list's elements. The list is empty if the read returned null or has no result.
 */
public record KeyAccess(Kind kind, int key, List<Integer> values) {
  /** Stands for the initial state of a key, before any write. Written values start at 1. */
  public static final int NO_VALUE = 0;

  /** Whether a micro-operation reads or writes. */
  public enum Kind {
    READ,
    WRITE
  }

  /** Returns a read as it appears in a request, without a result. */
  public static KeyAccess read(int key) {
    return read(key, List.of());
  }

  /** Returns a completed read that returned the given values. */
  public static KeyAccess read(int key, List<Integer> values) {
    return new KeyAccess(Kind.READ, key, values);
  }

  public static KeyAccess write(int key, int value) {
    return new KeyAccess(Kind.WRITE, key, List.of(value));
  }

  public boolean isRead() {
    return kind == Kind.READ;
  }

  public boolean isWrite() {
    return kind == Kind.WRITE;
  }

  /**
   * Returns the value that identifies the version that was read or written: the value of a
   * register, or the last element of a list. A read that returned nothing has {@link #NO_VALUE}.
   */
  public int value() {
    return values.isEmpty() ? NO_VALUE : values.get(values.size() - 1);
  }
}
