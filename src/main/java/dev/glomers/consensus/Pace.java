package dev.glomers.consensus;

import dev.glomers.runtime.RoundTrip;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Timing. Everything but the interval is measured or follows from it. */
final class Pace {
  private static final Duration HEARTBEAT = Duration.ofMillis(250);

  /** A pause or a full disk can delay an answer, which says nothing about the next one. */
  private static final Duration LONGEST_TRIP = Duration.ofSeconds(2);

  final Duration usual;
  private final Duration shorter;

  /** The leader sends something at least so often. */
  final Duration heartbeat;

  private final RoundTrip roundTrip;

  /** How long a round trip may take, as measured here or told by the leader. */
  Duration trip = Duration.ZERO;

  private Duration latestTrip = Duration.ZERO;

  Pace(Duration interval, Duration shortInterval, int nodes) {
    shorter = Collections.min(List.of(interval, shortInterval));
    // Among three, a follower and the leader are a majority, which saves a round.
    usual = nodes <= 3 ? interval : shorter;
    heartbeat = Collections.max(List.of(interval, HEARTBEAT));
    roundTrip = new RoundTrip(interval.dividedBy(10), LONGEST_TRIP);
  }

  /** The leader sends news at most so often. */
  Duration interval() {
    // One late answer, as of a node that starts, inflates the estimate for seconds.
    return 10 * latestTrip.toNanos() < usual.toNanos() ? usual : intervalForTrip();
  }

  private Duration intervalForTrip() {
    return 3 * trip.toNanos() > usual.toNanos() ? shorter : usual;
  }

  void measured(Duration one) {
    // An answer to a former life, whose clock was ahead, measures nothing.
    if (!one.isNegative()) {
      latestTrip = one;
      roundTrip.measured(one);
      trip = Collections.min(List.of(roundTrip.timeout(), LONGEST_TRIP));
    }
  }

  /**
   * How long an answer waits, to arrive two thirds of an interval before the leader next sends.
   * Earlier answers serve the leader's own clients sooner, but bring fewer requests of others.
   */
  Duration within() {
    long each = intervalForTrip().toNanos();
    long ahead = trip.toNanos() + each * 2 / 3;
    return Duration.ofNanos(each == 0 ? 0 : each - 1 - (ahead - 1) % each);
  }

  /** §5.2: a node not heard for this long counts as dead. One heartbeat may be lost. */
  Duration electionTimeout() {
    return heartbeat.multipliedBy(2).plus(trip);
  }
}
