package dev.glomers.simulation;

import dev.glomers.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Kept only for programs written against release bb1b943. A copy of a message in flight, which the
 * deprecated {@link Trace} and {@link ServerNode} receive.
 *
 * @deprecated Use {@link dev.glomers.simulation.network.Packet}, which has and documents the same
 *     methods.
 */
@Deprecated
@SuppressWarnings("ArrayRecordComponent") // The array is part of the released API.
public record Packet(long id, String src, String dest, byte[] line, long dueNanos)
    implements Comparable<Packet> {
  static Packet of(dev.glomers.simulation.network.Packet packet) {
    return new Packet(packet.id(), packet.src(), packet.dest(), packet.line(), packet.dueNanos());
  }

  dev.glomers.simulation.network.Packet toNetworkPacket() {
    return new dev.glomers.simulation.network.Packet(id, src, dest, line, dueNanos);
  }

  @Override
  public int compareTo(Packet other) {
    return toNetworkPacket().compareTo(other.toNetworkPacket());
  }

  public Message message() {
    return toNetworkPacket().message();
  }

  public String body() {
    return toNetworkPacket().body();
  }

  public boolean involvesClient() {
    return toNetworkPacket().involvesClient();
  }

  public static boolean isNode(@Nullable String id) {
    return dev.glomers.simulation.network.Packet.isNode(id);
  }
}
