package dev.glomers.simulation.world;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.Network;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.world.InvariantViolation.MessageReceived;
import dev.glomers.simulation.world.InvariantViolation.NodeEvent;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.List;

/**
 * Ends a run whose nodes flood each other, with the anomaly {@code storm}.
 *
 * <p>Java nodes can keep a run from reaching its time limit in two ways. A loop of messages or
 * timers without a delay stops the virtual clock, and messages or timers that multiply fill the
 * memory. The guard always watches for both. Traffic that is only heavy does neither, so it ends a
 * run only after a call of {@link #limitEventsPerSecond}.
 */
public final class StormGuard {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** Simulating this many events takes a few seconds, and queuing them about 200 MB. */
  private static final long MIN_BURST_LIMIT = 1_000_000;

  /** This lets a node send each operation to each peer twice, with acknowledgements. */
  private static final long EVENTS_PER_OPERATION_AND_LINK = 4;

  /** Each node gets {@code init}, and may get a request such as {@code topology}. */
  private static final long SET_UP_REQUESTS_PER_NODE = 2;

  /** The evidence of a storm that would never end, and the last event before it was stopped. */
  private record EndlessStorm(String summary, String node, NodeEvent lastEvent, boolean isPileUp)
      implements Evidence {
    @Override
    public List<String> details() {
      String event =
          lastEvent instanceof MessageReceived received
              ? "the message \"%s\" from %s to %s"
                  .formatted(received.packet().message().type(), received.packet().src(), node)
              : "a timer of " + node;
      return List.of(
          "The last event was %s. Look for code that forwards, retries or schedules it without end."
              .formatted(event));
    }

    @Override
    public List<Operation> operations() {
      return List.of();
    }
  }

  private final Clock clock;
  private final Network network;
  private final int nodeCount;
  private long clientRequests;

  /** The value of {@link #progress} at the latest event. */
  private long lastProgress;

  private long eventsWithoutProgress;

  private long maxPerSecond = Long.MAX_VALUE;
  private long second;
  private long messagesBeforeSecond;
  private long eventsInSecond;

  StormGuard(Clock clock, Network network, int nodeCount) {
    this.clock = clock;
    this.network = network;
    this.nodeCount = nodeCount;
  }

  /** Limits both the messages between servers and the events in the nodes, in each second. */
  public void limitEventsPerSecond(long limit) {
    maxPerSecond = limit;
  }

  /** Returns whether an anomaly is a storm in which timers were filling the memory. */
  public static boolean isPileUpByTimers(Anomaly anomaly) {
    return anomaly.evidence() instanceof EndlessStorm storm
        && storm.isPileUp()
        && !(storm.lastEvent() instanceof MessageReceived);
  }

  /** Checks the traffic before a delivery, when no node's code can catch the {@link Violation}. */
  void beforeDelivery(Packet packet) {
    if (Packet.isClient(packet.src())) {
      clientRequests++;
    }
    checkRate();
  }

  /** Counts events in the nodes, and may throw a {@link Violation}. */
  void countEvents(long count) {
    eventsInSecond += count;
    checkRate();
  }

  /** Counts a message or timer that a Java node has handled, and may throw a {@link Violation}. */
  void afterEvent(String node, NodeEvent event) {
    countEvents(1);
    long progress = progress();
    eventsWithoutProgress = progress == lastProgress ? eventsWithoutProgress + 1 : 0;
    lastProgress = progress;
    if (eventsWithoutProgress > burstLimit()) {
      String summary = "the nodes handled over a million events in one instant";
      throw storm(new EndlessStorm(summary, node, event, /* isPileUp= */ false));
    }
    if (Math.max(network.inFlightCount(), clock.scheduledCount()) > burstLimit()) {
      String summary = "over a million messages or timers have piled up";
      throw storm(new EndlessStorm(summary, node, event, /* isPileUp= */ true));
    }
  }

  /**
   * Returns a number that grows when time passes or a client is served. The cap on the clients'
   * messages keeps a loop that repeats a reply from counting as progress.
   */
  private long progress() {
    long clientMessages = network.messageCount() - network.serverMessageCount();
    return clock.nowNanos() + Math.min(clientMessages, 2 * clientRequests);
  }

  /** After a partition, correct nodes may send all operations so far over all links at once. */
  private long burstLimit() {
    long operations = Math.max(1, clientRequests - SET_UP_REQUESTS_PER_NODE * nodeCount);
    return MIN_BURST_LIMIT + EVENTS_PER_OPERATION_AND_LINK * operations * nodeCount * nodeCount;
  }

  private void checkRate() {
    long messagesInSecond = network.serverMessageCount() - messagesBeforeSecond;
    if (Math.max(messagesInSecond, eventsInSecond) > maxPerSecond) {
      throw storm(
          new Evidence.Text(
              "the nodes handled more than " + maxPerSecond + " events in one second"));
    }
    long currentSecond = clock.nowNanos() / NANOS_PER_SECOND;
    if (currentSecond != second) {
      second = currentSecond;
      messagesBeforeSecond = network.serverMessageCount();
      eventsInSecond = 0;
    }
  }

  private static Violation storm(Evidence evidence) {
    return new Violation(CommonAnomalies.STORM.toAnomaly(evidence));
  }
}
