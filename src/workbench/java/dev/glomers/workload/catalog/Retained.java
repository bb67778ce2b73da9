package dev.glomers.workload.catalog;

/** A kind of thing that stays in memory during a run, and whose size depends on the workload. */
public enum Retained {
  /** The part of an operation that exceeds an operation of {@code echo}. */
  OPERATION,

  /** A value in the result of a read, if each read returns all values. */
  READ_VALUE,

  /** A value in the result of a final read, if each client ends with a read of all values. */
  FINAL_READ_VALUE,

  /** An entry that a client has polled, if each client polls every entry of the logs. */
  POLLED_ENTRY,

  /** An element in the result of a read, if each read returns the whole list of a key. */
  LIST_ELEMENT,

  /** One node's replica of a read or a write. Only this kind has a default size above zero. */
  REPLICA
}
