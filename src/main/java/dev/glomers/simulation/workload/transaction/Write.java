package dev.glomers.simulation.workload.transaction;

/**
 * A value that a transaction wrote, or tried to write, to a key.
 *
 * @param isIntermediate whether the same transaction later wrote another value to the key
 */
public record Write(Transaction writer, int key, int value, boolean isIntermediate) {
  /** Returns whether this is the last write to its key by a transaction that committed. */
  public boolean isInstalled() {
    return writer.isCommitted() && !isIntermediate;
  }
}
