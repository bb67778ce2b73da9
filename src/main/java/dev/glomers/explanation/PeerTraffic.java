package dev.glomers.explanation;

import dev.glomers.simulation.network.Packet;

/**
 * Whether the nodes of a run sent messages to each other. Some correct solutions need no peers,
 * such as a counter that uses only the key-value stores, and no partition can affect them.
 */
public enum PeerTraffic {
  /** The messages of the run are not available. */
  UNKNOWN,
  /** The nodes sent messages only to clients and services. */
  NONE,
  /** At least one node sent a message to another node. */
  SOME;

  /** Returns {@link #SOME} or {@link #NONE}, according to the messages of a run. */
  public static PeerTraffic of(Transcript transcript) {
    boolean found =
        transcript.messages().stream()
            .anyMatch(message -> Packet.isNode(message.src()) && Packet.isNode(message.dest()));
    return found ? SOME : NONE;
  }
}
