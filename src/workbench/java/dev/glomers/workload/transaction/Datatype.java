package dev.glomers.workload.transaction;

import org.jspecify.annotations.Nullable;

/** The type of the object that a transactional workload stores under each key. */
public enum Datatype {
  /** A register, which holds the value that was written last. */
  REGISTER("w"),

  /** A list, to which each write appends one element. */
  LIST("append");

  private final String writeName;

  Datatype(String writeName) {
    this.writeName = writeName;
  }

  /** Returns the protocol's name for a write to this datatype: {@code w} or {@code append}. */
  String writeName() {
    return writeName;
  }

  /** Returns the protocol's name for a micro-operation: {@code r}, {@code w} or {@code append}. */
  String nameOf(KeyAccess access) {
    return access.isWrite() ? writeName : "r";
  }

  /**
   * Returns the value of a micro-operation as messages and Jepsen histories show it: a list for a
   * read of a list, null for a read that returned nothing, and an integer otherwise.
   */
  public @Nullable Object valueOf(KeyAccess access) {
    if (access.isRead() && access.result().isEmpty()) {
      return null;
    }
    return this == LIST && access.isRead() ? access.result() : access.value();
  }
}
