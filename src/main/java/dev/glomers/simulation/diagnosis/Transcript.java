package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A record of the messages, kills and pauses of one run, from which {@link Diagnosis} explains a
 * failure. Recording is cheap, because no message is parsed until a diagnosis needs it.
 */
public final class Transcript implements Trace {
  /** Recording stops at this size, so that nodes that flood the network cannot fill the heap. */
  private static final long MAX_BYTES = 128 << 20;

  /** An estimate of the memory that a recorded message needs in addition to its JSON. */
  private static final int OVERHEAD_BYTES = 250;

  private record Kill(String node, long timeNanos) {}

  /** Identifies a request. A {@code msg_id} is unique only among the requests of one sender. */
  private record RequestId(String sender, long msgId) {}

  /** The recorded messages. The index of each is its {@linkplain TracedMessage#id id}. */
  private final List<TracedMessage> messages = new ArrayList<>();

  private final List<Kill> kills = new ArrayList<>();
  private final Set<String> killedOrPausedNodes = new HashSet<>();
  private long bytes;

  @Override
  public void sent(long timeNanos, Packet packet) {
    bytes += packet.line().length + OVERHEAD_BYTES;
    if (isComplete()) {
      messages.add(new TracedMessage(packet, timeNanos));
    }
  }

  @Override
  public void delivered(long timeNanos, Packet packet) {
    if (packet.id() < messages.size()) {
      messages.get((int) packet.id()).markArrived(timeNanos);
    }
  }

  @Override
  public void dropped(long timeNanos, Packet packet, String reason) {
    if (packet.id() < messages.size()) {
      messages.get((int) packet.id()).markDropped(reason);
    }
  }

  @Override
  public void changed(long timeNanos, String node, String change) {
    if (change.equals("killed")) {
      kills.add(new Kill(node, timeNanos));
    }
    if (change.equals("killed") || change.equals("paused")) {
      killedOrPausedNodes.add(node);
    }
  }

  /** Links each request to its reply. A diagnosis calls this before it reads any message. */
  void linkReplies() {
    Map<RequestId, TracedMessage> pending = new HashMap<>();
    for (TracedMessage message : messages) {
      Long inReplyTo = message.inReplyTo();
      Long msgId = message.msgId();
      TracedMessage request =
          inReplyTo == null ? null : pending.remove(new RequestId(message.dest(), inReplyTo));
      if (request != null) {
        request.setReply(message);
      } else if (msgId != null && message.isFromClient()) {
        // A node may forward a client's request in the client's name. The original gets the reply.
        pending.putIfAbsent(new RequestId(message.src(), msgId), message);
      } else if (msgId != null) {
        pending.put(new RequestId(message.src(), msgId), message);
      }
    }
  }

  /**
   * Returns whether every message was recorded. An incomplete transcript cannot prove that a
   * message was never sent.
   */
  boolean isComplete() {
    return bytes <= MAX_BYTES;
  }

  /** Returns the messages in the order in which they were sent. */
  Stream<TracedMessage> messages() {
    return messages.stream();
  }

  Stream<TracedMessage> messagesAfter(TracedMessage message) {
    return messages.subList((int) message.id() + 1, messages.size()).stream();
  }

  Stream<TracedMessage> messagesBetweenServers() {
    return messages().filter(TracedMessage::isBetweenServers);
  }

  /** Returns the time of a node's first kill in a period that includes both of its ends. */
  Optional<Long> firstKillNanos(String node, long fromNanos, long toNanos) {
    return kills.stream()
        .filter(kill -> kill.node().equals(node))
        .map(Kill::timeNanos)
        .filter(nanos -> nanos >= fromNanos && nanos <= toNanos)
        .findFirst();
  }

  boolean wasKilledOrPaused(String node) {
    return killedOrPausedNodes.contains(node);
  }
}
