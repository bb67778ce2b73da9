package dev.glomers.output.store;

import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import java.util.BitSet;

/**
 * Counts how many messages of a run were received. A {@link Run} counts only the messages that were
 * sent, and stops counting where Maelstrom's test would have ended. That moment is known only after
 * the run, so this class keeps a few bits for each packet, indexed by the packet's ID.
 */
final class MessageCounter implements Trace {
  /** The numbers of received messages. A message that a fault duplicated can count twice. */
  record Received(long all, long betweenServers) {}

  private final BitSet delivered = new BitSet();
  private final BitSet betweenServers = new BitSet();

  /** The packets that are the network's second copy of a message. */
  private final BitSet duplicates = new BitSet();

  private byte[] previousLine = {};

  @Override
  @SuppressWarnings("ReferenceEquality") // Only a duplicate has the very same array.
  public void sent(long timeNanos, Packet packet) {
    int id = Math.toIntExact(packet.id());
    betweenServers.set(id, !packet.involvesClient());
    // A duplicate directly follows its original, and shares the original's array.
    duplicates.set(id, packet.line() == previousLine);
    previousLine = packet.line();
  }

  @Override
  public void delivered(long timeNanos, Packet packet) {
    delivered.set(Math.toIntExact(packet.id()));
  }

  /** Returns how many of the messages that the finished run has counted reached their receivers. */
  Received received(Run run) {
    int packetCount = Math.toIntExact(run.messages());
    for (int id = duplicates.nextSetBit(0);
        id >= 0 && id <= packetCount;
        id = duplicates.nextSetBit(id + 1)) {
      packetCount++;
    }
    BitSet received = delivered.get(0, packetCount);
    int all = received.cardinality();
    received.and(betweenServers);
    return new Received(all, received.cardinality());
  }
}
