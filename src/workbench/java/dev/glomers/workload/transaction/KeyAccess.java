package dev.glomers.workload.transaction;

import java.util.List;

/**
 * A micro-operation: one read or write of one key within a transaction. An append to a list counts
 * as a write.
 *
 * @param value identifies the version that was read or written: the value that a write writes, the
 *     value of a register that was read, or the last element of a list that was read. A read that
 *     returned nothing has {@link #NO_VALUE}.
 * @param result for a completed read, the register's value or the list's elements. The list is
 *     empty for a write, and for a read that returned null or has not completed.
 */
public record KeyAccess(Kind kind, int key, int value, List<Integer> result) {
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
  public static KeyAccess read(int key, List<Integer> result) {
    int value = result.isEmpty() ? NO_VALUE : result.get(result.size() - 1);
    return new KeyAccess(Kind.READ, key, value, result);
  }

  public static KeyAccess write(int key, int value) {
    return new KeyAccess(Kind.WRITE, key, value, List.of());
  }

  public boolean isRead() {
    return kind == Kind.READ;
  }

  public boolean isWrite() {
    return kind == Kind.WRITE;
  }

  /** Returns the result of a read, or the one value that a write writes. */
  public List<Integer> values() {
    return isWrite() ? List.of(value) : result;
  }

  /** Returns the version that was read or written. */
  public KeyValue version() {
    return new KeyValue(key, value);
  }
}
