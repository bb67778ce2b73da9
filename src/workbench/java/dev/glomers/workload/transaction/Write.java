package dev.glomers.workload.transaction;

/**
 * A value that a transaction wrote, or tried to write, to a key.
 *
 * @param isIntermediate whether the same transaction later wrote another value to the key
 * @param position the index of this write in its key's {@linkplain KeyHistory#versionOrder version
 *     order}, or {@link #UNORDERED}
 */
public record Write(Transaction writer, int key, int value, boolean isIntermediate, int position) {
  /** The position of a write whose place in the version order is unknown. */
  static final int UNORDERED = -1;

  static Write finalWrite(Transaction writer, KeyValue version) {
    return new Write(
        writer, version.key(), version.value(), /* isIntermediate= */ false, UNORDERED);
  }

  static Write intermediateWrite(Transaction writer, KeyValue version) {
    return new Write(writer, version.key(), version.value(), /* isIntermediate= */ true, UNORDERED);
  }

  Write withPosition(int newPosition) {
    return new Write(writer, key, value, isIntermediate, newPosition);
  }

  /** Returns whether the position of this write in the version order is known. */
  public boolean isOrdered() {
    return position != UNORDERED;
  }

  /** Returns whether this is the last write to its key by a transaction that committed. */
  public boolean isInstalled() {
    return writer.isCommitted() && !isIntermediate;
  }
}
