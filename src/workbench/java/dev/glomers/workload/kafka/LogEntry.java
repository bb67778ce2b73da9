package dev.glomers.workload.kafka;

/** A message and the offset at which a reply places the message in a log. */
record LogEntry(long offset, int message) {
  /** Returns the entry as it appears in a {@code poll_ok}: {@code [offset, message]}. */
  @Override
  public String toString() {
    return "[" + offset + ", " + message + "]";
  }
}
