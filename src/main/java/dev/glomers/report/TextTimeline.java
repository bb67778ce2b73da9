package dev.glomers.report;

import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Operation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the events of a run as a readable timeline for the terminal: the messages between
 * servers, the clients' operations, and the faults. The timeline has a line for each event, so it
 * suits short runs, such as a failure after shrinking.
 */
public final class TextTimeline implements Trace {
  /** The length at which a message body is truncated. */
  private static final int MAX_BODY_LENGTH = 100;

  private static final double NANOS_PER_SECOND = 1e9;

  private final List<String> lines = new ArrayList<>();

  /**
   * The index in {@link #lines} of each message that is still in flight, by message ID. When the
   * message is delivered or lost, that outcome is appended to the message's line.
   */
  private final Map<Long, Integer> lineIndexByMessageId = new HashMap<>();

  /** Returns the timeline so far. Messages that have not arrived yet are marked as in flight. */
  public List<String> lines() {
    List<String> timeline = new ArrayList<>(lines);
    for (int index : lineIndexByMessageId.values()) {
      timeline.set(index, lines.get(index) + ", in flight");
    }
    return timeline;
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    if (!packet.involvesClient()) {
      lineIndexByMessageId.put(packet.id(), lines.size());
      addLine(timeNanos, packet.src() + " to " + packet.dest() + ": " + truncate(packet.body()));
    }
  }

  @Override
  public void delivered(long timeNanos, Packet packet) {
    appendOutcome(packet, "arrived at %.3f s".formatted(timeNanos / NANOS_PER_SECOND));
  }

  @Override
  public void dropped(long timeNanos, Packet packet, String reason) {
    appendOutcome(packet, "lost: " + reason);
  }

  @Override
  public void invoked(long timeNanos, Operation operation) {
    addLine(timeNanos, clientPrefix(operation) + operation.request());
  }

  @Override
  public void completed(long timeNanos, Operation operation) {
    addLine(timeNanos, clientPrefix(operation) + operation.end());
  }

  @Override
  public void faultStarted(long timeNanos, String fault, String description) {
    addLine(timeNanos, "Fault " + fault + ": " + description + ".");
  }

  @Override
  public void faultEnded(long timeNanos, String fault) {
    addLine(timeNanos, "Fault " + fault + " ends.");
  }

  @Override
  public void changed(long timeNanos, String node, String transition) {
    // Kills and pauses already appear as faults, and the initial start of a node is of no interest.
    if (transition.equals("resumed")) {
      addLine(timeNanos, node + " resumes.");
    } else if (transition.equals("started") && timeNanos > 0) {
      addLine(timeNanos, node + " restarts.");
    }
  }

  private void addLine(long timeNanos, String description) {
    lines.add("%8.3f s  %s".formatted(timeNanos / NANOS_PER_SECOND, description));
  }

  private void appendOutcome(Packet packet, String outcome) {
    Integer index = lineIndexByMessageId.remove(packet.id());
    if (index != null) {
      lines.set(index, lines.get(index) + ", " + outcome);
    }
  }

  private static String clientPrefix(Operation operation) {
    return "Client " + operation.process() + " at " + operation.node() + ": ";
  }

  private static String truncate(String body) {
    return body.length() <= MAX_BODY_LENGTH ? body : body.substring(0, MAX_BODY_LENGTH) + "\u2026";
  }
}
