package dev.glomers.gossip.scheduling;

import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import java.time.Duration;

/**
 * A node's role at the moment: to whom it brings everything, and when it sends. This one is that of
 * a node in a mesh, which sends its clients' items straight to all others: each takes one hop.
 */
public class Role {
  /** While batches keep coming, an acknowledgement waits at most so many delays. */
  private static final int LONGEST_ACK_DELAYS = 4;

  /** What a leaf takes for the round trip to its hub until it has measured one. */
  static final Duration UNKNOWN_TRIP = Duration.ofMillis(500);

  final SchedulingConfig config;
  final Duration longestAckDelay;
  private final String self;

  Role(String self, SchedulingConfig config) {
    this.self = self;
    this.config = config;
    longestAckDelay = config.ackDelay().multipliedBy(LONGEST_ACK_DELAYS);
  }

  String self() {
    return self;
  }

  boolean isHub() {
    return hub().equals(self);
  }

  String hub() {
    return self;
  }

  /** Whether this node brings the peer everything that it has. */
  boolean isTarget(Peer peer) {
    return true;
  }

  /**
   * A leaf that guesses the round trip sends early, so its next items would be late. Where
   * intervals are long enough, the hub makes up for that by a shorter one, which costs no extra
   * batches.
   */
  final boolean shortensAfterGuess() {
    return config.interval().toNanos() >= 3 * UNKNOWN_TRIP.toNanos();
  }

  /** Whether to send this peer the next batch even without items, to measure the round trip. */
  boolean needsRttSample(Peer peer) {
    return false;
  }

  /** An item that is late by a little can wait for the interval's batch. */
  final Duration unlessLate(Duration regular, Duration deadline) {
    return deadline.plusNanos(4 * config.guard().toNanos()).compareTo(regular) < 0
        ? deadline
        : regular;
  }

  /** When to send the new items, which should not wait beyond the deadline. */
  Duration sendTime(Duration deadline, Duration now) {
    return deadline;
  }

  /** How long the receiver of a batch may wait before it passes the items on. */
  Duration forwardingDelay(Peer peer, Duration deadline, Duration now) {
    return Duration.ZERO;
  }

  /** How long until this node sends again; zero if its peers need not know. */
  Duration timeToNextRound(Duration now) {
    return Duration.ZERO;
  }

  /** Whether the acknowledgement of a peer that has not acknowledged everything is overdue. */
  boolean isAckOverdue(Peer peer, Duration now) {
    Duration interval = config.interval();
    return peer.timing().isQuiet(interval.plus(config.ackDelay()), now)
        || peer.timing().isSilent(interval.plus(longestAckDelay), now);
  }

  public void onBatch(Peer from, Batch batch, Duration now) {}

  void onFlush(Duration now) {}
}
