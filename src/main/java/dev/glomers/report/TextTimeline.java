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
   * The messages that are still in flight, with their places in {@link #lines}. When the message is
   * delivered or lost, its line is replaced by one with that outcome.
   */
  private final Map<Long, Sending> sendingsByMessageId = new HashMap<>();

  private record Sending(int lineIndex, long timeNanos) {}

  /** Returns the timeline so far. Messages that have not arrived yet are marked as in flight. */
  public List<String> lines() {
    return List.copyOf(lines);
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    if (!packet.involvesClient()) {
      sendingsByMessageId.put(packet.id(), new Sending(lines.size(), timeNanos));
      addLine(timeNanos, describe(packet, "in flight"));
    }
  }

  @Override
  public void delivered(long timeNanos, Packet packet) {
    setOutcome(packet, "arrived at %.3f s".formatted(timeNanos / NANOS_PER_SECOND));
  }

  @Override
  public void dropped(long timeNanos, Packet packet, String reason) {
    setOutcome(packet, "lost: " + reason);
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
    lines.add(line(timeNanos, description));
  }

  private void setOutcome(Packet packet, String outcome) {
    Sending sending = sendingsByMessageId.remove(packet.id());
    if (sending != null) {
      lines.set(sending.lineIndex, line(sending.timeNanos, describe(packet, outcome)));
    }
  }

  private static String line(long timeNanos, String description) {
    return "%8.3f s  %s".formatted(timeNanos / NANOS_PER_SECOND, description);
  }

  /** Puts the outcome before the body, which may fill several lines of a terminal. */
  private static String describe(Packet packet, String outcome) {
    return "%s to %s (%s): %s"
        .formatted(packet.src(), packet.dest(), outcome, truncate(packet.body()));
  }

  private static String clientPrefix(Operation operation) {
    return "Client " + operation.process() + " at " + operation.node() + ": ";
  }

  private static String truncate(String body) {
    if (body.length() <= MAX_BODY_LENGTH) {
      return body;
    }
    int lastComma = body.lastIndexOf(',', MAX_BODY_LENGTH);
    return body.substring(0, lastComma > 0 ? lastComma + 1 : MAX_BODY_LENGTH) + "\u2026";
  }
}
