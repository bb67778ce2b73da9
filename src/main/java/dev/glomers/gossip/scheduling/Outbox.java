package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.peers.Durations.max;
import static dev.glomers.gossip.peers.Durations.min;

import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Page;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.peers.Sync;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends all of a node's gossip messages. New arrivals and acks are not sent at once. They wait for
 * a single timer, and the resulting <i>flush</i> sends one batch to each peer that needs one.
 * Messages for repair bypass the timer.
 *
 * <p>The outbox queues no messages. It computes each batch at send time, from the replica and the
 * peer's progress.
 */
public final class Outbox {
  private final MessageBus bus;
  private final Scheduler scheduler;
  private final SchedulingConfig config;
  private final Replica replica;
  private final Membership membership;
  private final WriteStallDetector stall;

  /** The time by which new arrivals should be sent, or null if no arrivals are waiting. */
  private @Nullable Duration batchDeadline;

  /** The time by which pending acks must be sent, or null if no ack is pending. */
  private @Nullable Duration ackDeadline;

  /** When the oldest pending ack became due, or null if no ack is pending. */
  private @Nullable Duration ackPendingSince;

  private Scheduler.@Nullable Timer flushTimer;

  public Outbox(
      MessageBus bus,
      Scheduler scheduler,
      SchedulingConfig config,
      Replica replica,
      Membership membership,
      WriteStallDetector stall) {
    this.bus = bus;
    this.scheduler = scheduler;
    this.config = config;
    this.replica = replica;
    this.membership = membership;
    this.stall = stall;
  }

  /** Schedules a flush of the new arrivals, with a deadline of one interval from now. */
  public void scheduleBatches() {
    scheduleBatches(now().plus(config.interval()));
  }

  /** Schedules a flush of the new arrivals. The node's role picks the time, given the deadline. */
  public void scheduleBatches(Duration deadline) {
    batchDeadline = batchDeadline == null ? deadline : min(batchDeadline, deadline);
    resetFlushTimer();
  }

  /**
   * Schedules an ack if more of the peer's batches have become durable here. The ack travels with
   * the next batch to the peer, or alone after the ack delay. Each new batch restarts that delay,
   * up to a limit.
   *
   * @param urgent whether to send the ack within one interval, because stability or a client's
   *     reply depends on it
   */
  public void scheduleAck(Peer peer, boolean urgent) {
    if (peer.progress().advanceAck()) {
      peer.progress().requestBatch();
      if (ackPendingSince == null) {
        ackPendingSince = now();
      }
      Role role = membership.role();
      ackDeadline = min(now().plus(config.ackDelay()), ackPendingSince.plus(role.maxAckDelay()));
      if (urgent || role.needsRttSample(peer)) {
        scheduleBatches();
      }
    }
    // Even without an ack to send, a batch from the hub may have announced a new round.
    resetFlushTimer();
  }

  public boolean isFlushScheduled() {
    return batchDeadline != null || ackDeadline != null;
  }

  private void resetFlushTimer() {
    if (flushTimer != null) {
      flushTimer.cancel();
      flushTimer = null;
    }
    Duration flushAt = nextFlushTime();
    if (flushAt != null) {
      flushTimer = scheduler.after(max(flushAt.minus(now()), Duration.ZERO), this::flush);
    }
  }

  /** Returns when the next flush is due, or null if neither arrivals nor acks are waiting. */
  private @Nullable Duration nextFlushTime() {
    if (batchDeadline == null) {
      return ackDeadline;
    }
    Duration sendTime = membership.role().sendTime(batchDeadline, now());
    return ackDeadline == null ? sendTime : min(sendTime, ackDeadline);
  }

  /** Sends any new arrivals without waiting for their deadline. */
  public void flushEarly() {
    if (batchDeadline != null) {
      flush();
      resetFlushTimer();
    }
  }

  private void flush() {
    bus.because(flushReason());
    Duration deadline = batchDeadline == null ? now().plus(config.interval()) : batchDeadline;
    batchDeadline = null;
    ackDeadline = null;
    ackPendingSince = null;
    membership.role().onFlush(now());
    for (Peer peer : membership.targets()) {
      if (peer.detector().acceptsBatches() && peer.progress().needsBatch()) {
        sendBatchOrPage(peer, deadline);
      }
    }
  }

  private String flushReason() {
    if (batchDeadline == null) {
      return "a delayed acknowledgement is due";
    }
    return config.interval().isZero() ? "it has an update to send" : "an interval is over";
  }

  /** Sends the peer a batch at once. The visualizer shows the reason after the word "because". */
  void sendBatchNow(Peer peer, String reason) {
    bus.because(reason);
    sendBatchOrPage(peer, now());
  }

  private void sendBatchOrPage(Peer peer, Duration deadline) {
    peer.refreshIncarnation();
    if (peer.pages().needsPages()) {
      peer.pages().preparePage(now()).ifPresent(page -> sendRequest(peer, page));
    } else {
      bus.send(peer.id(), prepareBatch(peer, deadline));
    }
  }

  /**
   * Asks the peer for its version vector and for the arrivals that this node lacks, even if an
   * earlier request is still outstanding.
   *
   * @param reason why the request is sent, which the visualizer shows after the word "because"
   */
  void sendSyncRequest(Peer peer, String reason) {
    bus.because(reason);
    sendRequest(peer, null);
  }

  private void sendRequest(Peer peer, @Nullable Page page) {
    peer.detector().recordRequest(now());
    sendSync(peer, /* asks= */ true, prepareHeader(peer), page);
  }

  public void sendSyncReply(Peer peer) {
    bus.because("the peer sent a sync request");
    peer.refreshIncarnation();
    if (peer.pages().needsPages()) {
      sendSync(peer, /* asks= */ false, prepareHeader(peer), Page.ANNOUNCEMENT);
      sendBatchOrPage(peer, now());
    } else {
      sendSync(peer, /* asks= */ false, prepareBatch(peer, now()), null);
    }
  }

  private void sendSync(Peer peer, boolean asks, Batch batch, @Nullable Page page) {
    Optional<Integer> staged = peer.pages().stagedEnd();
    bus.send(
        peer.id(),
        new Sync(asks, replica.encodeDurableVersion(), batch, Optional.ofNullable(page), staged));
  }

  private Batch prepareHeader(Peer peer) {
    peer.announce(membership.isRelayingFor(peer), stall.isStalled(now()));
    return peer.prepareSyncRequest(membership.role().hub(), now());
  }

  private Batch prepareBatch(Peer peer, Duration deadline) {
    Role role = membership.role();
    Duration forwardingDelay = role.forwardingDelay(peer, deadline, now());
    peer.announce(membership.isRelayingFor(peer), stall.isStalled(now()));
    return peer.prepareBatch(role.hub(), now(), forwardingDelay, role.timeToNextRound(now()));
  }

  private Duration now() {
    return scheduler.now();
  }
}
