package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.peers.RttEstimator.earlier;
import static dev.glomers.gossip.peers.RttEstimator.later;

import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Sends to the hub so that the batch arrives just before the hub sends. So no item waits at the
 * hub, and all items of an interval share a message.
 */
final class Leaf extends Role {

  private final Peer hub;

  /** The hub sends once an interval if there is something to acknowledge, or late by a half. */
  private final Duration longestSilence;

  /** When the hub's next batch should arrive; null if the hub has not told. */
  private @Nullable Duration next;

  private @Nullable Duration last;

  /** When this leaf first sent since it last heard the hub; null if it has not. */
  private @Nullable Duration unansweredSince;

  /**
   * The round trip until one is measured: a guess, less with each batch, so that few of the items
   * that come before the hub sends are late, however far away it is.
   */
  private Duration assumed;

  Leaf(String self, Peer hub, SchedulingConfig config) {
    super(self, config);
    this.hub = hub;
    longestSilence = quarters(6, config.interval());
    assumed = earlier(UNKNOWN_TRIP, quarters(3, config.interval()));
  }

  /** In nanoseconds: Duration multiplies and divides with slow BigDecimals. */
  private static Duration quarters(int count, Duration time) {
    return Duration.ofNanos(time.toNanos() * count / 4);
  }

  @Override
  String hub() {
    return hub.id();
  }

  /** A node that cannot reach the hub may have chosen this leaf as its hub. */
  @Override
  boolean isTarget(Peer peer) {
    return peer == hub || peer.follows(self());
  }

  @Override
  public void onBatch(Peer from, Batch batch, Duration now) {
    if (from == hub) {
      unansweredSince = null;
      next = hub.timing().arrival(batch.at() + batch.next());
    }
  }

  @Override
  boolean needsRttSample(Peer peer) {
    return peer == hub && shortensAfterGuess() && hub.timing().trip().isEmpty();
  }

  @Override
  Duration sendTime(Duration deadline, Duration now) {
    Duration latest = deadline.plus(config.guard());
    if (latest.compareTo(now) <= 0) {
      return now;
    }
    Optional<Duration> trip = hub.timing().trip();
    Duration lead = trip.orElse(assumed).plus(config.guard());
    // A hub that owes an acknowledgement is cut off, not idle: sooner batches would not help.
    if (next == null || (now.compareTo(next.plus(lead)) > 0 && hub.progress().hasAckedAllSent())) {
      // The hub is idle and sends as soon as it has something, or it is not there.
      return soonest(deadline, now);
    }
    Duration slot = next.minus(lead);
    if (now.compareTo(slot) <= 0) {
      return unlessLate(slot, deadline);
    }
    if (needsRttSample(hub) && unansweredSince != null) {
      // The hub's next batch will name a slot that is early enough.
      return deadline;
    }
    // The items can wait for the next slot, if the round trip that the slot rests on is measured.
    Duration following = after(slot, now);
    return trip.isPresent() && following.compareTo(latest) <= 0
        ? following
        : soonest(deadline, now);
  }

  /** At once; but a hub that does not answer is sent messages ever more rarely. */
  private Duration soonest(Duration deadline, Duration now) {
    if (last == null) {
      return now;
    }
    Duration silence = unansweredSince == null ? Duration.ZERO : last.minus(unansweredSince);
    Duration pause =
        later(quarters(1, config.interval()), silence.plus(silence).minus(UNKNOWN_TRIP));
    return earlier(deadline, later(now, last.plus(pause)));
  }

  @Override
  void onFlush(Duration now) {
    last = now;
    unansweredSince = unansweredSince == null ? now : unansweredSince;
    assumed = next == null || shortensAfterGuess() ? assumed : quarters(3, assumed);
  }

  /** The first slot that is not over. A leaf far from the hub skips several intervals. */
  private Duration after(Duration slot, Duration now) {
    long intervalNanos = config.interval().toNanos();
    return intervalNanos == 0
        ? now
        : slot.plusNanos(intervalNanos * (now.minus(slot).toNanos() / intervalNanos + 1));
  }

  /** Until the deadline, and the guard that the batch may be early by. */
  @Override
  Duration forwardingDelay(Peer peer, Duration deadline, Duration now) {
    return peer == hub
        ? later(deadline.minus(now), Duration.ZERO).plus(config.guard())
        : config.interval();
  }

  /** A node that this leaf serves may have found another hub and say no more here. */
  @Override
  boolean isAckOverdue(Peer peer, Duration now) {
    return peer.timing().isSilent(longestSilence, now);
  }
}
