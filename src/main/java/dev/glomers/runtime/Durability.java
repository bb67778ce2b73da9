package dev.glomers.runtime;

/**
 * Where a node persists its state so that it can recover after a crash. The property {@code
 * glomers.durability} selects the value.
 */
public enum Durability {
  /** The node persists nothing. After a crash, it recovers only the state that its peers hold. */
  MEMORY,

  /**
   * The node persists all of its state in a {@linkplain Storage journal} on its own disk, and
   * acknowledges only writes that it has synced.
   */
  DISK,

  /**
   * The node persists its own clients' writes in Maelstrom's sequentially consistent key-value
   * store, {@code seq-kv}. After a crash, it reads the writes of all nodes from there.
   *
   * <p>Gossip supports this value, but Raft does not.
   */
  SEQ_KV,

  /**
   * The same as {@link #SEQ_KV}, but with Maelstrom's linearizable key-value store, {@code lin-kv}.
   */
  LIN_KV,

  /**
   * The node writes all of its state to a {@linkplain Storage#temporaryJournal temporary journal}
   * before it replies, and waits for no sync. The state survives a kill of the node's process, but
   * not a crash of the machine.
   *
   * <p>Every new test starts empty. A node that is started by hand keeps this journal only if
   * {@code glomers.data-dir} is set.
   */
  TEMPORARY
}
