package dev.glomers.check.ladder;

import dev.glomers.protocol.Message;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the clients' requests that have no reply at the end of a run's recovery. A transcript
 * cannot tell, because it may hold only the beginning of the run.
 */
final class UnansweredRequests implements Trace {
  private final List<Packet> packets = new ArrayList<>();
  private final List<Message> requestsWithWithheldReply = new ArrayList<>();
  private boolean isRecording;
  private boolean wasNodeSilenced;

  @Override
  public void phase(long timeNanos, String name) {
    isRecording = name.equals(MAIN_PHASE) || name.equals(RECOVERY_PHASE);
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    if (isRecording && packet.involvesClient()) {
      packets.add(packet);
    }
  }

  /** A bean sends no late reply, but its request was only slow. */
  @Override
  public void withheldReply(Message request) {
    requestsWithWithheldReply.add(request);
  }

  /** A program's late reply can silence its node, after which no missing reply proves anything. */
  @Override
  public void rejected(long timeNanos, String node, Packet packet) {
    wasNodeSilenced |= isRecording;
  }

  /** Returns whether an unanswered request has one of some types. This parses all messages. */
  boolean hasAnyOf(List<String> types) {
    Map<String, Message> open = new HashMap<>();
    for (Packet packet : packets) {
      if (Packet.isClient(packet.src())) {
        open.put(packet.src() + " " + packet.message().msgId(), packet.message());
      } else {
        open.remove(packet.dest() + " " + packet.message().inReplyTo());
      }
    }
    requestsWithWithheldReply.forEach(
        request -> open.remove(request.src() + " " + request.msgId()));
    return !wasNodeSilenced && open.values().stream().map(Message::type).anyMatch(types::contains);
  }
}
