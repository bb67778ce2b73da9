package dev.glomers.consensus;

import dev.glomers.runtime.RoundTrip;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Derives batching delays and timeouts from the configured intervals and the measured round trip.
 *
 * <p>A short interval below the regular one says that clients time out soon. Batching then gives
 * way in two steps as the network gets slower:
 *
 * <ol>
 *   <li>When a round trip takes more than a third of the interval, the short interval applies.
 *   <li>When it takes more than the whole interval, nothing is batched. The leader also sends
 *       heartbeats more often, and each repeats the unacknowledged entries, so that it can overtake
 *       a delayed message.
 * </ol>
 */
final class Pace {
  private static final Duration MIN_HEARTBEAT = Duration.ofMillis(250);

  /** A pause or a full disk can delay an answer, which says nothing about the next one. */
  private static final Duration MAX_TRIP = Duration.ofSeconds(2);

  private final Duration regular;
  private final Duration shorter;

  /** The interval for this number of nodes on a fast network. */
  private final Duration usual;

  /** The longest time between two messages from the leader to a follower. */
  final Duration maxHeartbeat;

  private final RoundTrip roundTrip;

  /** How long a round trip may take, as this node or its leader has measured it. */
  private Duration trip = Duration.ZERO;

  private boolean tripIsKnown;
  private Duration latestTrip = Duration.ZERO;

  Pace(Duration interval, Duration shortInterval, int nodes) {
    regular = interval;
    shorter = Collections.min(List.of(interval, shortInterval));
    // Among three, a follower and the leader are a majority, which saves a round.
    usual = nodes <= 3 ? interval : shorter;
    maxHeartbeat = Collections.max(List.of(interval, MIN_HEARTBEAT));
    roundTrip = new RoundTrip(interval.dividedBy(10), MAX_TRIP);
  }

  /** How long the leader collects entries for a follower before it sends them. */
  Duration interval() {
    return latestTripWasFast() ? usual : intervalForTrip();
  }

  /** How long the leader stays silent towards a follower when there are no new entries. */
  Duration heartbeat() {
    boolean hurries = !latestTripWasFast() && isTooSlowToBatch();
    return hurries ? Duration.ofNanos(maxHeartbeat.toNanos() / 4) : maxHeartbeat;
  }

  /** One late answer, such as that of a starting node, inflates the estimate for seconds. */
  private boolean latestTripWasFast() {
    return 10 * latestTrip.toNanos() < usual.toNanos();
  }

  /** The leader's interval as a follower can tell it, from the estimated round trip alone. */
  Duration intervalForTrip() {
    if (isTooSlowToBatch()) {
      return Duration.ZERO;
    }
    return 3 * trip.toNanos() > usual.toNanos() ? shorter : usual;
  }

  private boolean isTooSlowToBatch() {
    return shorter.compareTo(regular) < 0 && trip.compareTo(regular) > 0;
  }

  Duration trip() {
    return trip;
  }

  void measured(Duration sample) {
    // An answer to an earlier incarnation, whose clock was ahead, measures nothing.
    if (!sample.isNegative()) {
      latestTrip = sample;
      roundTrip.measured(sample);
      adoptTrip(Collections.min(List.of(roundTrip.timeout(), MAX_TRIP)));
    }
  }

  /** Sets the estimate of the round trip. A follower takes it from its leader's messages. */
  void adoptTrip(Duration estimate) {
    trip = estimate;
    tripIsKnown = true;
  }

  /**
   * How long a follower delays its answer. The answer arrives a fifth of an interval before the
   * leader's next message is due, and so brings as many client requests as possible.
   */
  Duration within() {
    long each = intervalForTrip().toNanos();
    long ahead = trip.toNanos() + each / 5;
    return Duration.ofNanos(each == 0 ? 0 : each - 1 - (ahead - 1) % each);
  }

  /**
   * §5.2: a node that is silent for this long counts as dead. One heartbeat may be lost. Until a
   * round trip is known it is assumed to be slow, or candidates would keep outbidding each other.
   */
  Duration electionTimeout() {
    return maxHeartbeat.multipliedBy(2).plus(tripIsKnown ? trip : RoundTrip.UNKNOWN);
  }

  /**
   * Thesis, 6.2: a leader steps down when no majority has answered for this long. It allows for one
   * more round trip than a follower does, because a needless election costs several.
   */
  Duration quorumTimeout() {
    return electionTimeout().plus(trip);
  }
}
