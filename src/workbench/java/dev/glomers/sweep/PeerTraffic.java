package dev.glomers.sweep;

/**
 * Whether the nodes of a run sent messages to each other. Some correct solutions need no peers,
 * such as a counter that uses only the key-value stores, and no partition can affect them.
 */
enum PeerTraffic {
  /** The messages of the run are not available. */
  UNKNOWN,
  /** The nodes sent messages only to clients and services. */
  NONE,
  /** At least one node sent a message to another node. */
  SOME
}
