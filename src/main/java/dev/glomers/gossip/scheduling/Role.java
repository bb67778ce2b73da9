package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.peers.Durations.isAfter;
import static dev.glomers.gossip.peers.Durations.scale;

import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import java.time.Duration;

/**
 * The rules for which peers a node sends batches to, and when. A node is a {@link MeshNode}, or the
 * {@link Hub} or a {@link Leaf} of a star. In a star, the role changes when the hub changes.
 *
 * <p>The <i>deadline</i> of a batch is the time by which its oldest item should leave this node.
 * That is one interval after a client added the item, or the time that a peer's batch allowed for
 * forwarding it.
 */
public abstract class Role {
  /** The limit, in multiples of the ack delay, to which a stream of batches can postpone an ack. */
  private static final int MAX_ACK_DELAYS = 4;

  /**
   * How far, in multiples of the guard, an item may overrun its deadline to save an extra batch.
   */
  private static final int MAX_LATENESS_IN_GUARDS = 4;

  /** The highest round-trip time to the hub that a leaf assumes before it has measured one. */
  static final Duration MAX_ASSUMED_RTT = Duration.ofMillis(500);

  /** The shortest interval that the hub may shorten. At least two thirds of it then remain. */
  private static final Duration MIN_INTERVAL_TO_SHORTEN = MAX_ASSUMED_RTT.multipliedBy(3);

  final SchedulingConfig config;

  /** This node's ID. */
  final String self;

  Role(String self, SchedulingConfig config) {
    this.self = self;
    this.config = config;
  }

  /** Returns the ID of this node's hub. A hub and a mesh node return their own ID. */
  String hub() {
    return self;
  }

  /** Returns whether this node replicates to all peers itself, instead of relying on a hub. */
  final boolean isOwnHub() {
    return hub().equals(self);
  }

  /** Returns whether this node is responsible for sending all of its arrivals to the peer. */
  boolean isTarget(Peer peer) {
    return true;
  }

  /** Returns when to send new arrivals that are due by the deadline. A past time means at once. */
  abstract Duration sendTime(Duration deadline, Duration now);

  /**
   * Returns how long the peer may hold the arrivals of a batch before forwarding them.
   *
   * @param deadline the time by which this node had to send the arrivals
   */
  Duration forwardingDelay(Peer peer, Duration deadline, Duration now) {
    return Duration.ZERO;
  }

  /** Returns the time until the next round of batches if this node is a hub, otherwise zero. */
  Duration timeToNextRound(Duration now) {
    return Duration.ZERO;
  }

  /**
   * Returns whether an outstanding ack from the peer should have arrived by now. A peer acks within
   * the ack delay after the last batch that it received, and within the maximum ack delay even if
   * batches keep coming.
   */
  boolean isAckOverdue(Peer peer, Duration now) {
    Duration interval = config.interval();
    return peer.traffic().sentNothingFor(interval.plus(config.ackDelay()), now)
        || peer.traffic().receivedNothingFor(interval.plus(maxAckDelay()), now);
  }

  /** Returns whether to ack the peer's batch within an interval, to measure the round-trip time. */
  boolean needsRttSample(Peer peer) {
    return false;
  }

  /** Called for each batch and each sync reply that this node receives. */
  public void onBatch(Peer sender, Batch batch) {}

  /** Called just before the outbox sends the pending batches. */
  void onFlush(Duration now) {}

  /** Returns the longest time for which a node withholds an ack while batches keep arriving. */
  final Duration maxAckDelay() {
    return scale(config.ackDelay(), MAX_ACK_DELAYS);
  }

  /**
   * Returns the regular send time, unless that time would overrun the deadline by more than four
   * guards. In that case an extra batch is worth its cost, and the deadline is returned.
   */
  final Duration regularTimeUnlessTooLate(Duration regularTime, Duration deadline) {
    Duration maxLateness = scale(config.guard(), MAX_LATENESS_IN_GUARDS);
    return isAfter(regularTime, deadline.plus(maxLateness)) ? deadline : regularTime;
  }

  /**
   * Returns whether the interval is long enough for the hub to shorten one round by {@link
   * #MAX_ASSUMED_RTT}. A leaf that has not measured its round-trip time sends its batch up to that
   * much too early, so the items that it gets next would wait longer than an interval. Shortening
   * the following round keeps those items on time without an extra batch. The result is true in
   * part 3e, and false in 3d.
   */
  final boolean compensatesForAssumedRtt() {
    return config.interval().compareTo(MIN_INTERVAL_TO_SHORTEN) >= 0;
  }
}
