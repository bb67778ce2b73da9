package dev.glomers.simulation.network;

import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages between nodes, services and clients, and counts them. One from or to a client
 * has no latency and meets no fault; one from or to a service is never cut off.
 */
public final class Network {
  private static final long NANOS_PER_MS = 1_000_000;

  private final Clock clock;
  private final LatencyDistribution latency;
  private final ActiveFaults faults;
  private final RandomStreams random;
  private final Trace trace;
  private final Map<String, Inbox> inboxes = new HashMap<>();
  private final Set<String> known = new HashSet<>();

  /** The clients that Jepsen has closed, each with the reason. */
  private final Map<String, ClosedClient> closed = new HashMap<>();

  /** The randomness that decides the fate of messages, by receiver and sender. */
  private final Map<String, Map<String, SplittableRandom>> links = new HashMap<>();

  private final SlowMessages slowMessages = new SlowMessages();

  private long sent;
  private long sentBetweenServers;
  private long packets;
  private long arrived;
  private long dropped;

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
    this.trace = trace;
  }

  /** Makes a node, a service or a client reachable. */
  public void connect(String id, Consumer<Packet> receiver) {
    known.add(id);
    inboxes.put(id, new Inbox(receiver, Packet.isClient(id)));
  }

  /** Loses all waiting messages for a receiver, and all later ones. */
  public void disconnect(String id) {
    Inbox inbox = inboxes.remove(id);
    if (inbox != null) {
      inbox.close();
    }
  }

  /** Disconnects a client; {@code why} says why, as the end of a sentence. */
  public void close(String client, ClosedClient why) {
    disconnect(client);
    known.remove(client);
    closed.put(client, why);
  }

  /**
   * The state in which a client closed its connection.
   *
   * @param timedOut whether the client stopped waiting for a reply; otherwise it had received all
   */
  public record ClosedClient(String lastRequestType, boolean timedOut, long timeoutMillis) {}

  /** Why a client was closed; null if it was not. */
  public @Nullable ClosedClient whyClosed(String id) {
    return closed.get(id);
  }

  /** Whether a receiver of this name is there, or may come back. */
  public boolean isKnown(String id) {
    return known.contains(id);
  }

  /** Sends a line that ends with a line end. The bytes are copied. */
  public void send(String src, String dest, byte[] line, int length) {
    byte[] copy = Arrays.copyOf(line, length - 1);
    sent++;
    if (Packet.isClient(src) || Packet.isClient(dest)) {
      put(src, dest, copy, 0);
    } else {
      sentBetweenServers++;
      sendBetweenServers(src, dest, copy);
    }
  }

  private void sendBetweenServers(String src, String dest, byte[] line) {
    // A source for one message, so that its draws do not depend on the faults.
    SplittableRandom luck =
        links
            .computeIfAbsent(dest, any -> new HashMap<>())
            .computeIfAbsent(src, any -> random.of(src + " to " + dest))
            .split();
    boolean betweenNodes = Packet.isNode(src) && Packet.isNode(dest);
    if (luck.nextDouble() < (betweenNodes ? faults.loss : faults.serviceLoss)) {
      drop(sent(src, dest, line, 0), betweenNodes ? "loss" : "service-loss");
    } else if (betweenNodes) {
      boolean twice = luck.nextDouble() < faults.duplication;
      put(src, dest, line, latenessNanos(luck) + delayNanos(luck));
      if (twice) {
        faults.count("duplication: duplicated");
        put(src, dest, line, latenessNanos(luck) + delayNanos(luck));
      }
    } else {
      put(src, dest, line, delayNanos(luck));
    }
  }

  private long delayNanos(SplittableRandom luck) {
    double share = luck.nextDouble();
    if (faults.spikeNanos > 0) {
      faults.count("latency: delayed");
    }
    return (long) (share * faults.spikeNanos) + latency.drawNanos(luck);
  }

  private long latenessNanos(SplittableRandom luck) {
    boolean late = luck.nextDouble() < faults.reordering;
    double share = luck.nextDouble();
    if (!late) {
      return 0;
    }
    faults.count("reordering: delayed");
    return (long) (share * faults.latenessNanos);
  }

  private void put(String src, String dest, byte[] line, long delayNanos) {
    Packet packet = sent(src, dest, line, delayNanos);
    slowMessages.sent(clock.nowNanos(), delayNanos);
    Inbox inbox = inboxes.get(dest);
    if (inbox != null) {
      inbox.put(packet);
    } else {
      drop(packet, "dead");
    }
  }

  private Packet sent(String src, String dest, byte[] line, long delayNanos) {
    Packet packet = new Packet(packets++, src, dest, line, clock.nowNanos() + delayNanos);
    trace.sent(clock.nowNanos(), packet);
    return packet;
  }

  private void drop(Packet packet, String why) {
    dropped++;
    if (!packet.involvesClient()) {
      faults.count(why + ": dropped");
    }
    trace.dropped(clock.nowNanos(), packet, why);
  }

  /** Whether the numbers of arrived, dropped and waiting messages add up to those sent. */
  public boolean isAccountedFor() {
    long waiting = 0;
    for (Inbox inbox : inboxes.values()) {
      waiting += inbox.size();
    }
    return packets == arrived + dropped + waiting;
  }

  public SlowMessages slowMessages() {
    return slowMessages;
  }

  /** The number of messages so far. */
  public long sent() {
    return sent;
  }

  /** The number of messages so far that were neither from nor to a client. */
  public long sentBetweenServers() {
    return sentBetweenServers;
  }

  /**
   * The messages for one receiver, and their only reader. As in Maelstrom the reader takes the
   * message that is due first and <i>sleeps until it is due</i>: one that arrives meanwhile waits
   * behind it, even if it is due sooner. A cut takes effect when a message is taken.
   */
  private final class Inbox {
    private final Consumer<Packet> receiver;
    private final boolean ofClient;
    private final PriorityQueue<Packet> waiting = new PriorityQueue<>();
    private @Nullable ScheduledEvent reading;
    private boolean delivering;

    Inbox(Consumer<Packet> receiver, boolean ofClient) {
      this.ofClient = ofClient;
      this.receiver = receiver;
    }

    void put(Packet packet) {
      if (reading != null) {
        waiting.add(packet);
      } else if (!isCutOff(packet)) {
        reading = sleepUntilDue(packet);
      }
    }

    /** The number of waiting messages, including the one for which the reader sleeps. */
    int size() {
      return waiting.size() + (reading == null || delivering ? 0 : 1);
    }

    void close() {
      dropped += size();
      waiting.clear();
      if (reading != null) {
        reading.cancel();
      }
    }

    private void take() {
      Packet next = waiting.poll();
      while (next != null && isCutOff(next)) {
        next = waiting.poll();
      }
      reading = next == null ? null : sleepUntilDue(next);
    }

    private boolean isCutOff(Packet packet) {
      String cutter = ofClient || Packet.isClient(packet.src()) ? null : faults.cutter(packet);
      if (cutter != null) {
        drop(packet, cutter);
      }
      return cutter != null;
    }

    /** Maelstrom sleeps for whole milliseconds. */
    private ScheduledEvent sleepUntilDue(Packet packet) {
      long waitMillis = Math.max(0, packet.dueNanos() - clock.nowNanos()) / NANOS_PER_MS;
      return clock.after(waitMillis * NANOS_PER_MS, () -> deliver(packet));
    }

    private void deliver(Packet packet) {
      delivering = true;
      // Even on its receiver's doorstep a message may be lost by hand.
      if (faults.losesNext(packet)) {
        drop(packet, "by hand");
      } else {
        arrived++;
        receiver.accept(packet);
      }
      delivering = false;
      take();
    }
  }
}
