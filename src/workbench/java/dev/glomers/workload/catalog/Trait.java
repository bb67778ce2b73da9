package dev.glomers.workload.catalog;

/** A fact that is true of some workloads in every test. */
public enum Trait {
  /** A correct node needs no data of another node, and so has nothing to catch up on. */
  NO_SHARED_STATE,

  /**
   * The workload is meant for strongly consistent nodes. Such nodes may have to elect a leader
   * before they reply, and cannot serve both sides of a partition.
   */
  NEEDS_QUORUM,

  /**
   * A correct node must exchange messages with another server before it can reply to an operation,
   * whichever consistency models the test names.
   */
  NEEDS_ROUND_TRIP,

  /** The parts of the challenge that come before its first part with faults need no retries. */
  LOSS_IS_A_LATER_PART,

  /** Each node receives a {@code topology} request before the first operation. */
  TOPOLOGY,

  /** The operations draw their keys from a pool of the size {@code --key-count}. */
  KEY_POOL,

  /** Consumers commit the offsets that they have polled. */
  COMMITTED_OFFSETS,

  /** An operation is a transaction of up to {@code --max-txn-length} reads and writes. */
  TRANSACTIONS,

  /** The transactions access registers, whose versions a node may expose. */
  VERSIONED_REGISTERS,

  /**
   * Only the checker measures the latency. A run that the checker could not measure then has no
   * latency, because that of the operations is another quantity.
   */
  OWN_LATENCY,

  /**
   * Maelstrom keeps a client open after an operation with an unknown outcome. In other workloads it
   * closes the client when the thread's next operation begins, and a node must not reply to that
   * client afterwards.
   */
  REUSES_CLIENTS,

  /** Maelstrom's clients retry a final operation too. In other workloads, a retry is a probe. */
  RETRIES_FINAL_OPERATIONS
}
