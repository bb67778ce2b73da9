package dev.glomers.simulation.network;

import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The packets that are in flight to one process or client.
 *
 * <p>The inbox imitates Maelstrom's reader thread, which takes the packet that is due first and
 * <i>sleeps until that packet is due</i>. This causes head-of-line blocking: a packet that is sent
 * during the sleep has to wait, even if it is due earlier. Partitions are checked when the reader
 * takes a packet, not when the packet is sent or delivered.
 *
 * <p>While the receiver is down, its {@link Outage} bounds the queue and stops the reader.
 */
public final class Inbox {
  /** How long Maelstrom's reader waits for a packet before it notices that its node was killed. */
  private static final long POLL_NANOS = 1_000_000_000;

  private static final long NANOS_PER_MS = 1_000_000;

  private final Packets packets;
  private final Clock clock;
  private final ActiveFaults faults;
  private final Consumer<Packet> receiver;

  /** The packets that the reader has not taken yet, ordered by the time when they are due. */
  private final PriorityQueue<Packet> queued = new PriorityQueue<>();

  /** The packets that were queued for the receiver's previous incarnation, earliest first. */
  private final List<Packet> backlog = new ArrayList<>();

  /** The delivery of the packet that the reader has taken, or null if the reader is idle. */
  private @Nullable ScheduledEvent currentDelivery;

  /** The packet that the reader has taken, or null once the reader begins to deliver it. */
  private @Nullable Packet taken;

  /** The latest time at which any packet that the reader has waited for was due. */
  private long busyUntilNanos;

  /** Null while the receiver is up. */
  private @Nullable Outage outage;

  /** The number of bytes that the reader has delivered since the outage began. */
  private long unreadBytes;

  /**
   * The first packet that arrives before this time is written to a dead process, and so is lost.
   */
  private long pollEndNanos;

  Inbox(Packets packets, Clock clock, ActiveFaults faults, Consumer<Packet> receiver) {
    this.packets = packets;
    this.clock = clock;
    this.faults = faults;
    this.receiver = receiver;
  }

  void add(Packet packet) {
    if (outage != null
        && (queued.size() >= outage.queueCapacity || clock.nowNanos() < pollEndNanos)) {
      if (outage != Outage.DISCONNECTION && queued.size() >= outage.queueCapacity) {
        packets.traceOutage(packet, "overflowed");
      }
      pollEndNanos = 0;
      packets.drop(packet, outage.dropReason);
    } else {
      queued.add(packet);
      takeNextPacket();
    }
  }

  /** Returns the number of undelivered packets, including the one that the reader has taken. */
  int inFlightCount() {
    return queued.size() + backlog.size() + (taken == null ? 0 : 1);
  }

  /** Marks the receiver as down. After a kill, the next incarnation gets a new inbox. */
  public void beginOutage(Outage newOutage) {
    outage = newOutage;
    unreadBytes = 0;
    if (newOutage == Outage.PAUSE) {
      return;
    }
    // The process is gone, and the reader loses one more packet: the one that it holds, or the
    // next.
    if (currentDelivery != null && taken != null) {
      currentDelivery.cancel();
      packets.drop(taken, newOutage.dropReason);
      currentDelivery = null;
      taken = null;
    } else {
      pollEndNanos = clock.nowNanos() + POLL_NANOS;
    }
    dropBacklog();
    while (newOutage.queueCapacity == 0 && !queued.isEmpty()) {
      packets.drop(queued.remove(), newOutage.dropReason);
    }
  }

  /** Marks a paused receiver as up. */
  public void endOutage() {
    outage = null;
    takeNextPacket();
  }

  /** Takes over the packets that are queued for a killed process, but does not deliver them yet. */
  void inheritBacklog(Inbox previous) {
    while (!previous.queued.isEmpty()) {
      backlog.add(previous.queued.remove());
    }
  }

  /**
   * Queues as much of the backlog as there is room for, and returns those packets.
   *
   * @param isLost selects packets that are dropped even if there is room
   */
  public List<Packet> redeliverBacklog(Predicate<Packet> isLost) {
    List<Packet> redelivered = new ArrayList<>();
    for (Packet packet : backlog) {
      if (queued.size() >= Outage.KILL.queueCapacity || isLost.test(packet)) {
        packets.drop(packet, Outage.KILL.dropReason);
      } else {
        packets.traceDelay(
            packet, clock.nowNanos() - packet.dueNanos(), "it is redelivered after the restart");
        packets.traceOutage(packet, "redelivered");
        queued.add(packet);
        redelivered.add(packet);
      }
    }
    backlog.clear();
    takeNextPacket();
    return redelivered;
  }

  public void dropBacklog() {
    redeliverBacklog(packet -> true);
  }

  /**
   * Lets an idle reader take the earliest packet that no partition blocks, if the pipe has room.
   */
  private void takeNextPacket() {
    boolean isPipeFull = outage != null && unreadBytes >= outage.pipeBytes;
    while (currentDelivery == null && !isPipeFull && !queued.isEmpty()) {
      Packet packet = queued.remove();
      String partition = packet.involvesClient() ? null : faults.blockingPartition(packet);
      if (partition == null) {
        taken = packet;
        currentDelivery = scheduleDelivery(packet);
      } else {
        packets.drop(packet, partition);
      }
    }
  }

  private ScheduledEvent scheduleDelivery(Packet packet) {
    packets.traceDelay(
        packet,
        busyUntilNanos - packet.dueNanos(),
        "the network queued it behind a slower message");
    busyUntilNanos = Math.max(busyUntilNanos, packet.dueNanos());
    // Maelstrom rounds the time to sleep down to whole milliseconds.
    long sleepMillis = Math.max(0, packet.dueNanos() - clock.nowNanos()) / NANOS_PER_MS;
    return clock.after(sleepMillis * NANOS_PER_MS, () -> deliver(packet));
  }

  private void deliver(Packet packet) {
    taken = null;
    // A manual loss is checked last, so that a user can drop a packet that is already in flight.
    if (faults.consumeScheduledLoss(packet)) {
      packets.drop(packet, "by hand");
    } else {
      packets.countDelivery();
      unreadBytes += packet.line().length;
      receiver.accept(packet);
    }
    currentDelivery = null;
    takeNextPacket();
  }
}
