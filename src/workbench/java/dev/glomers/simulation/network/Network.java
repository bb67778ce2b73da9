package dev.glomers.simulation.network;

import dev.glomers.simulation.network.ActiveFaults.Delay;
import dev.glomers.simulation.network.ActiveFaults.Hazard;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The simulated network, which delivers and counts the messages between nodes, services and
 * clients. As in Maelstrom, "servers" means the nodes and the services together.
 *
 * <p>Messages from or to a client normally have no latency, and network faults do not affect them.
 * Messages from or to a service can be delayed or lost, but the nemesis never partitions a service.
 */
public final class Network {
  private static final long NANOS_PER_MS = 1_000_000;

  private final Clock clock;
  private final ActiveFaults faults;
  private final RandomStreams random;
  private final Packets packets;

  /** The inboxes of the nodes, the services and the connected clients, by ID. */
  private final Map<String, Inbox> inboxes = new HashMap<>();

  /** The IDs that are valid destinations. Killed nodes stay in this set; closed clients do not. */
  private final Set<String> knownIds = new HashSet<>();

  private final Map<String, ClosedClient> closedClients = new HashMap<>();

  /** One random stream for each link, so that traffic on one link does not affect the others. */
  private final Map<Link, SplittableRandom> linkRandoms = new HashMap<>();

  private LatencyDistribution latency;

  /** Null if the test has no jitter. */
  private @Nullable Jitter jitter;

  /** Null if no sender ever stalls. */
  private @Nullable SenderStalls stalls;

  /** The time that a client's request needs to reach a node, by the ID of that node. */
  private ToLongFunction<String> requestDelayNanos = node -> 0;

  /** The number of packets that jitter or a stall still keeps out of their inboxes. */
  private long waitingPacketCount;

  /** The latest time at which any packet that was sent so far is due. */
  private long latestDueNanos;

  private long messageCount;
  private long serverMessageCount;

  /**
   * The state of a client at the moment when it closed its connection.
   *
   * @param timedOut whether the client gave up waiting for a reply; otherwise all of its requests
   *     had been answered
   */
  public record ClosedClient(String lastRequestType, boolean timedOut, long timeoutMillis) {}

  /**
   * The time that a message spends in the network.
   *
   * @param extraNanos the time that a fault or a slow start adds to the latency
   */
  private record Transit(long latencyNanos, long extraNanos) {}

  public Network(
      Clock clock,
      LatencyDistribution latency,
      ActiveFaults faults,
      RandomStreams random,
      Trace trace) {
    this.clock = clock;
    this.latency = latency;
    this.faults = faults;
    this.random = random;
    packets = new Packets(clock, faults, trace);
  }

  /** Makes each later message wait for a random time below a bound; see {@link Jitter}. */
  public void setMaxJitterMillis(int maxMillis) {
    jitter = maxMillis == 0 ? null : new Jitter(maxMillis * NANOS_PER_MS, random);
  }

  /** Makes every sender stall now and then until a time; see {@link SenderStalls}. */
  public void stallSenders(int maxMillis, long untilNanos) {
    stalls = maxMillis == 0 ? null : new SenderStalls(maxMillis * NANOS_PER_MS, untilNanos, random);
  }

  /** Gives the clients' later requests a latency, which depends on the ID of their node. */
  public void delayClientRequests(ToLongFunction<String> delayNanos) {
    requestDelayNanos = delayNanos;
  }

  /**
   * Connects a node, service or client, so that {@code receiver} gets the packets for its ID. The
   * packets that are queued for a killed node become its backlog.
   */
  public void connect(String id, Consumer<Packet> receiver) {
    knownIds.add(id);
    Inbox inbox = new Inbox(packets, clock, faults, receiver);
    Inbox previous = inboxes.put(id, inbox);
    if (previous != null) {
      inbox.inheritBacklog(previous);
    }
  }

  /** Returns the inbox of a node's latest incarnation. */
  public Inbox inboxOf(String id) {
    return Objects.requireNonNull(inboxes.get(id));
  }

  /**
   * Drops the packets that are in flight to a client, and all later ones. Its ID stays a valid
   * destination.
   */
  public void disconnect(String id) {
    Inbox inbox = inboxes.remove(id);
    if (inbox != null) {
      inbox.beginOutage(Outage.DISCONNECTION);
    }
  }

  /** Disconnects a client permanently, so that its ID is no longer a valid destination. */
  public void closeClient(String id, ClosedClient finalState) {
    disconnect(id);
    knownIds.remove(id);
    closedClients.put(id, finalState);
  }

  /** Returns the final state of a closed client, or null if the ID is not that of such a client. */
  public @Nullable ClosedClient closedClient(String id) {
    return closedClients.get(id);
  }

  /** Returns whether an ID is a valid destination, even if its receiver is currently down. */
  public boolean isKnown(String id) {
    return knownIds.contains(id);
  }

  /**
   * Sends a message.
   *
   * @param line the message as JSON, without a line terminator. The network keeps the array, so the
   *     caller must not modify it afterward.
   */
  public void send(String src, String dest, byte[] line) {
    messageCount++;
    if (Packet.isClient(src) || Packet.isClient(dest)) {
      long extraNanos = Packet.isClient(src) ? requestDelayNanos.applyAsLong(dest) : 0;
      enqueue(src, dest, line, new Transit(0, extraNanos));
    } else {
      serverMessageCount++;
      sendBetweenServers(src, dest, line);
    }
  }

  private void sendBetweenServers(String src, String dest, byte[] line) {
    // Each message gets its own generator. A fault that makes extra draws for one message then
    // leaves the draws for all later messages unchanged.
    SplittableRandom messageRandom =
        linkRandoms
            .computeIfAbsent(new Link(src, dest), unused -> random.of(src + " to " + dest))
            .split();
    boolean betweenNodes = Packet.isNode(src) && Packet.isNode(dest);
    if (strikes(betweenNodes ? Hazard.LOSS : Hazard.SERVICE_LOSS, messageRandom)) {
      packets.drop(
          packets.create(src, dest, line, clock.nowNanos()),
          betweenNodes ? "loss" : "service-loss");
    } else if (betweenNodes) {
      boolean duplicated = strikes(Hazard.DUPLICATION, messageRandom);
      enqueue(src, dest, line, drawNodeToNodeTransit(messageRandom));
      if (duplicated) {
        faults.countEffect("duplication: duplicated");
        enqueue(src, dest, line, drawNodeToNodeTransit(messageRandom));
      }
    } else {
      enqueue(src, dest, line, drawTransit(messageRandom));
    }
  }

  private boolean strikes(Hazard hazard, SplittableRandom messageRandom) {
    return messageRandom.nextDouble() < faults.probability(hazard);
  }

  /** Draws the delay of a message between nodes: its latency, plus any delay for reordering. */
  private Transit drawNodeToNodeTransit(SplittableRandom messageRandom) {
    boolean reordered = strikes(Hazard.REORDERING, messageRandom);
    // This draw is made even if it is not needed, so that the latency does not depend on the fault.
    double fraction = messageRandom.nextDouble();
    long reorderingNanos = 0;
    if (reordered) {
      faults.countEffect("reordering: delayed");
      reorderingNanos = (long) (fraction * faults.maxDelayNanos(Delay.REORDERING));
    }
    Transit transit = drawTransit(messageRandom);
    return new Transit(transit.latencyNanos(), transit.extraNanos() + reorderingNanos);
  }

  /** Draws the latency of a message between servers, including any active latency spike. */
  private Transit drawTransit(SplittableRandom messageRandom) {
    long maxSpikeNanos = faults.maxDelayNanos(Delay.LATENCY_SPIKE);
    if (maxSpikeNanos > 0) {
      faults.countEffect("latency: delayed");
    }
    long spikeNanos = (long) (messageRandom.nextDouble() * maxSpikeNanos);
    return new Transit(latency.drawNanos(messageRandom), spikeNanos);
  }

  private void enqueue(String src, String dest, byte[] line, Transit transit) {
    // A real clock moves on while this method runs, so only absolute times keep the order.
    long nowNanos = clock.nowNanos();
    long readyNanos = jitter == null ? nowNanos : jitter.drawDepartureNanos(src, nowNanos);
    long departureNanos = stalls == null ? readyNanos : stalls.drawDepartureNanos(src, readyNanos);
    Packet packet =
        packets.create(
            src, dest, line, departureNanos + transit.latencyNanos() + transit.extraNanos());
    packets.traceDelay(packet, readyNanos - nowNanos, "jitter held it back");
    packets.traceDelay(packet, departureNanos - readyNanos, "its sender stalled");
    packets.traceDelay(
        packet,
        transit.extraNanos(),
        Packet.isClient(src) ? "the cluster started slowly" : "a fault of the network delayed it");
    latestDueNanos = Math.max(latestDueNanos, packet.dueNanos());
    if (jitter == null && stalls == null) {
      addToInbox(packet);
      return;
    }
    waitingPacketCount++;
    clock.at(
        departureNanos,
        () -> {
          waitingPacketCount--;
          addToInbox(packet);
        });
  }

  private void addToInbox(Packet packet) {
    Inbox inbox = inboxes.get(packet.dest());
    if (inbox != null) {
      inbox.add(packet);
    } else {
      packets.drop(packet, Outage.DISCONNECTION.dropReason);
    }
  }

  /** Returns whether every packet so far was delivered, was dropped or is still in flight. */
  public boolean accountsForAllPackets() {
    long inFlightCount = waitingPacketCount;
    for (Inbox inbox : inboxes.values()) {
      inFlightCount += inbox.inFlightCount();
    }
    return inFlightCount == packets.inFlightCount();
  }

  /**
   * Lowers the latency of all later messages to 1 ms. The packets in flight stay as slow as they
   * are. With no latency at all, nodes that answer each other's messages at once would stop the
   * virtual clock.
   */
  public void minimizeLatency() {
    latency = LatencyDistribution.of("constant", 1);
  }

  /** Returns the time from now until every packet that is in flight is due. */
  public long nanosUntilDrained() {
    return Math.max(0, latestDueNanos - clock.nowNanos());
  }

  /** Returns the number of packets that have been neither delivered nor dropped yet. */
  public long inFlightCount() {
    return packets.inFlightCount();
  }

  /** Returns the number of messages sent so far, including those that were lost. */
  public long messageCount() {
    return messageCount;
  }

  /** Returns the number of messages sent so far that were neither from nor to a client. */
  public long serverMessageCount() {
    return serverMessageCount;
  }
}
