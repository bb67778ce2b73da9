package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.peers.RttEstimator.earlier;
import static dev.glomers.gossip.peers.RttEstimator.later;

import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.peers.Sync;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Decides when to send, and sends. */
public final class Outbox {
  private final MessageBus bus;
  private final Scheduler scheduler;
  private final SchedulingConfig config;
  private final Replica logs;
  private final Membership members;

  /** The latest time to send the new items; null if there are none. */
  private @Nullable Duration deadline;

  /** The latest time to send acknowledgements, and since when they are owed; null if none is. */
  private @Nullable Duration acknowledgeBy;

  private @Nullable Duration owingSince;
  private Scheduler.@Nullable Timer flush;

  public Outbox(
      MessageBus bus,
      Scheduler scheduler,
      SchedulingConfig config,
      Replica logs,
      Membership members) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.config = config;
    this.logs = logs;
    this.members = members;
  }

  public void offer() {
    offer(now().plus(config.interval()));
  }

  /** Sends the new items, by then at the latest. */
  public void offer(Duration by) {
    deadline = deadline == null ? by : earlier(deadline, by);
    plan();
  }

  /**
   * Acknowledges what a peer brought, if more of that is durable now: with the next batch if there
   * is one, and within an interval if it is urgent.
   */
  public void acknowledge(Peer peer, boolean urgent) {
    if (peer.progress().advanceAck()) {
      peer.progress().requestBatch();
      owingSince = owingSince == null ? now() : owingSince;
      acknowledgeBy =
          earlier(now().plus(config.ackDelay()), owingSince.plus(members.role().longestAckDelay));
      if (urgent || members.role().needsRttSample(peer)) {
        offer();
      }
    }
    plan();
  }

  /** Sets the timer anew, for the role may have learnt something. */
  private void plan() {
    if (flush != null) {
      flush.cancel();
      flush = null;
    }
    Duration due = deadline == null ? null : members.role().sendTime(deadline, now());
    if (acknowledgeBy != null) {
      due = due == null ? acknowledgeBy : earlier(due, acknowledgeBy);
    }
    if (due != null) {
      flush = scheduler.after(later(due.minus(now()), Duration.ZERO), this::flush);
    }
  }

  private void flush() {
    String due = config.interval().isZero() ? "it has something new" : "an interval is over";
    bus.because(deadline == null ? "an acknowledgement found no batch to ride on" : due);
    Duration by = deadline == null ? now().plus(config.interval()) : deadline;
    deadline = null;
    acknowledgeBy = null;
    owingSince = null;
    members.role().onFlush(now());
    for (Peer peer : members.targets()) {
      if (peer.detector().acceptsBatches() && peer.progress().needsBatch()) {
        bus.send(peer.id(), batch(peer, by));
      }
    }
  }

  private Batch batch(Peer peer, Duration by) {
    Role role = members.role();
    return peer.prepareBatch(
        role.hub(), now(), role.forwardingDelay(peer, by, now()), role.timeToNextRound(now()));
  }

  void send(Peer peer) {
    bus.because("the peer's answer shows that it lacks something");
    bus.send(peer.id(), batch(peer, now()));
  }

  /** Asks a peer what it has, and for the items that this node lacks. */
  void ask(Peer peer, String reason) {
    bus.because(reason);
    peer.detector().recordRequest(now());
    sync(peer, true, peer.prepareSyncRequest(members.role().hub(), now()));
  }

  public void answer(Peer peer) {
    bus.because("it was asked what it has");
    sync(peer, false, batch(peer, now()));
  }

  private void sync(Peer peer, boolean asks, Batch batch) {
    bus.send(peer.id(), new Sync(asks, logs.encodeDurableVersion(), batch));
  }

  private Duration now() {
    return scheduler.now();
  }
}
