package dev.glomers.consensus;

import dev.glomers.runtime.host.TimeoutEstimator;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Derives Raft's batching delays and timeouts from the configured intervals and the measured
 * round-trip time.
 *
 * <p>If the configured short interval is below the regular interval, the clients have short
 * timeouts. Batching then gives way in two steps as the network gets slower:
 *
 * <ol>
 *   <li>When a round trip takes more than a third of the regular interval, the short interval
 *       applies.
 *   <li>When a round trip takes more than the whole regular interval, nothing is batched.
 * </ol>
 */
final class TimingPolicy {
  /** The time between heartbeats if the batching interval is shorter than this, or zero. */
  private static final Duration BASE_HEARTBEAT_INTERVAL = Duration.ofMillis(250);

  /** On a slow network, heartbeats are up to this many times as frequent. */
  private static final int SLOW_NETWORK_HEARTBEAT_FACTOR = 4;

  /**
   * The upper limit for the estimated round-trip time. A pause or a full disk can delay one reply
   * for much longer, which says nothing about the next reply.
   */
  private static final Duration MAX_ROUND_TRIP = Duration.ofSeconds(2);

  private final int nodeCount;
  private final Duration regularInterval;
  private final Duration shortInterval;

  /** The batching interval that a cluster of this size uses while the network is fast. */
  private final Duration fastNetworkInterval;

  private final Duration maxHeartbeatInterval;
  private final TimeoutEstimator roundTripEstimator;

  /** How long a round trip may take, as measured by this node or reported by its leader. */
  private Duration roundTripEstimate = Duration.ZERO;

  private boolean hasRoundTripEstimate;
  private Duration latestRoundTrip = Duration.ZERO;

  TimingPolicy(Duration interval, Duration shortInterval, int nodeCount) {
    this.nodeCount = nodeCount;
    regularInterval = interval;
    this.shortInterval = Collections.min(List.of(interval, shortInterval));
    // With three nodes, the leader and any one follower form a quorum. A follower can then commit
    // entries on receipt, which saves one interval.
    fastNetworkInterval = nodeCount <= 3 ? interval : this.shortInterval;
    maxHeartbeatInterval = Collections.max(List.of(interval, BASE_HEARTBEAT_INTERVAL));
    roundTripEstimator = new TimeoutEstimator(interval.dividedBy(10), MAX_ROUND_TRIP);
  }

  /** Returns how long the leader collects entries for a follower before it sends them. */
  Duration batchInterval() {
    return wasLatestRoundTripFarBelow(fastNetworkInterval)
        ? fastNetworkInterval
        : expectedBatchInterval();
  }

  /**
   * Returns the batching interval that a follower expects its leader to use. A follower knows only
   * the leader's estimate of the round-trip time, and not the leader's latest sample.
   */
  Duration expectedBatchInterval() {
    if (isTooSlowToBatch()) {
      return Duration.ZERO;
    }
    boolean isSlow = 3 * roundTripEstimate.toNanos() > fastNetworkInterval.toNanos();
    return isSlow ? shortInterval : fastNetworkInterval;
  }

  /**
   * Returns the time between the leader's messages to a follower while no batch is due.
   *
   * <p>Each heartbeat repeats the unacknowledged entries, so it can overtake a delayed message.
   * Heartbeats therefore become more frequent while a round trip may take longer than their usual
   * interval, but never more frequent than batches.
   */
  Duration heartbeatInterval() {
    if (wasLatestRoundTripFarBelow(maxHeartbeatInterval)
        || roundTripEstimate.compareTo(maxHeartbeatInterval) <= 0) {
      return maxHeartbeatInterval;
    }
    long shortenedNanos = maxHeartbeatInterval.toNanos() / SLOW_NETWORK_HEARTBEAT_FACTOR;
    return Duration.ofNanos(Math.max(shortenedNanos, batchInterval().toNanos()));
  }

  /**
   * Returns whether the leader can do without the reply to a message, if the follower has been
   * silent for the given time. The follower will reply to the next heartbeat, up to one batching
   * interval late, and that reply must arrive before the {@link #quorumTimeout}.
   */
  boolean canSkipReplyAfter(Duration silence) {
    return silence.plus(batchInterval()).compareTo(maxHeartbeatInterval) < 0;
  }

  /** Returns the longest time that may pass between two messages from the leader to a follower. */
  Duration maxHeartbeatInterval() {
    return maxHeartbeatInterval;
  }

  /**
   * Returns whether the latest round trip took less than a tenth of an interval. Such a sample
   * overrides the estimate, because a single late reply, for example from a node that is starting,
   * inflates the estimate for seconds.
   */
  private boolean wasLatestRoundTripFarBelow(Duration interval) {
    return 10 * latestRoundTrip.toNanos() < interval.toNanos();
  }

  private boolean isTooSlowToBatch() {
    boolean clientsHaveShortTimeouts = shortInterval.compareTo(regularInterval) < 0;
    return clientsHaveShortTimeouts && roundTripEstimate.compareTo(regularInterval) > 0;
  }

  /**
   * Returns how long a follower delays its reply to AppendEntries. The reply should reach the
   * leader a fifth of an interval before the leader sends again, so that it forwards as many client
   * commands as possible. The delay is always shorter than one interval.
   */
  Duration replyDelay() {
    long intervalNanos = expectedBatchInterval().toNanos();
    if (intervalNanos == 0) {
      return Duration.ZERO;
    }
    long leadNanos = roundTripEstimate.toNanos() + intervalNanos / 5;
    // The delay pads the lead time to a whole number of intervals.
    return Duration.ofNanos(Math.floorMod(-leadNanos, intervalNanos));
  }

  /**
   * Returns how long a leader must be silent before its followers consider it dead (§5.2). The
   * timeout tolerates one lost heartbeat. Until the round-trip time is known, the network is
   * assumed to be slow; otherwise candidates would keep interrupting each other's elections.
   */
  Duration electionTimeout() {
    Duration roundTrip =
        hasRoundTripEstimate ? roundTripEstimate : TimeoutEstimator.INITIAL_TIMEOUT;
    return maxHeartbeatInterval.multipliedBy(2).plus(roundTrip);
  }

  /**
   * Returns how long a leader stays in office without replies from a quorum (dissertation, 6.2).
   * This is one round trip more than the election timeout, because a needless election would cost
   * several round trips.
   */
  Duration quorumTimeout() {
    return electionTimeout().plus(roundTripEstimate);
  }

  /** Returns how long a candidate waits for a veto. */
  Duration vetoTimeout() {
    return maxHeartbeatInterval.plus(roundTripEstimate);
  }

  /** Returns a warning if batching alone can delay a reply until its client has timed out. */
  Optional<String> timeoutWarning(Duration clientTimeout) {
    // A follower holds a command for up to one and a half intervals, and the leader for one more.
    // A larger quorum adds an interval for the acknowledgements and another for the commit index.
    int halfIntervals = nodeCount <= 3 ? 5 : 9;
    Duration wait = fastNetworkInterval.multipliedBy(halfIntervals).dividedBy(2);
    if (nodeCount == 1 || wait.compareTo(clientTimeout) < 0) {
      return Optional.empty();
    }
    return Optional.of(
        "with glomers.consensus.interval="
            + regularInterval.toMillis()
            + "ms and glomers.consensus.short-interval="
            + shortInterval.toMillis()
            + "ms, a request to "
            + nodeCount
            + " nodes can wait for up to "
            + wait.toMillis()
            + " ms, so clients may time out; choose an interval below "
            + clientTimeout.multipliedBy(2).dividedBy(halfIntervals).toMillis()
            + "ms");
  }

  Duration roundTripEstimate() {
    return roundTripEstimate;
  }

  /** Updates the estimated round-trip time with a sample that this node has measured. */
  void recordRoundTrip(Duration sample) {
    // A negative sample comes from a reply to an earlier incarnation whose clock was ahead.
    if (!sample.isNegative()) {
      latestRoundTrip = sample;
      roundTripEstimator.addSample(sample);
      setRoundTripEstimate(Collections.min(List.of(roundTripEstimator.timeout(), MAX_ROUND_TRIP)));
    }
  }

  /** Replaces the estimated round-trip time. A follower takes it from its leader's messages. */
  void setRoundTripEstimate(Duration estimate) {
    roundTripEstimate = estimate;
    hasRoundTripEstimate = true;
  }
}
