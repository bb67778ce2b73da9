package dev.glomers.runtime;

/**
 * Where a node persists its state so that it can recover after a crash. The property {@code
 * glomers.durability} selects the value.
 */
public enum Durability {
  /** The node persists nothing, so a crash may lose its state. */
  MEMORY,

  /** The node persists all of its state in a journal on its own disk. See {@link Storage}. */
  DISK,

  /**
   * The node persists the items that were added at this node in Maelstrom's sequentially consistent
   * key-value store, {@code seq-kv}. Gossip supports this value, but consensus does not.
   */
  SEQ_KV,

  /** Like {@link #SEQ_KV}, but uses Maelstrom's linearizable key-value store, {@code lin-kv}. */
  LIN_KV
}
