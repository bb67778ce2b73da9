package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.peers.Durations.isAfter;
import static dev.glomers.gossip.peers.Durations.max;
import static dev.glomers.gossip.peers.Durations.min;
import static dev.glomers.gossip.peers.Durations.scale;

import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The role of every node in a star except the hub. A leaf sends its batch at the last moment that
 * still catches the hub's next round. That moment is called the <i>slot</i>. All items of an
 * interval then share one message, and no item waits a second time at the hub.
 *
 * <pre>{@code
 *                    |guard|
 * hub  --------------+-----R--------------->  time      R: the hub sends its round
 *                   /       \
 * leaf ------------S---------A------------->            S: the slot
 *                  |RTT+guard|                          A: the round arrives here
 * }</pre>
 *
 * <p>The leaf predicts A from the hub's last batch, and subtracts the round-trip time (RTT) and the
 * guard to get S. This needs no synchronized clocks.
 */
final class Leaf extends Role {
  private final Peer hub;

  /** When the hub's next round should arrive here, or null before the hub's first batch. */
  private @Nullable Duration nextRoundArrival;

  /** When this leaf last sent its pending batches, or null if it never has. */
  private @Nullable Duration lastFlushAt;

  /** The time of the first flush since the hub's last batch, or null if there was no such flush. */
  private @Nullable Duration unansweredSince;

  /**
   * The round-trip time to the hub that applies until one is measured. The value errs on the high
   * side, because an early batch only waits at the hub, whereas a late batch misses the round.
   */
  private final Duration assumedRtt;

  Leaf(String self, Peer hub, SchedulingConfig config) {
    super(self, config);
    this.hub = hub;
    // A leaf sends about one round-trip time before it expects the hub's next round. If it assumed
    // a whole interval or more, it would have to send before the previous round has arrived.
    assumedRtt = min(MAX_ASSUMED_RTT, scale(config.interval(), 3, 4));
  }

  @Override
  String hub() {
    return hub.id();
  }

  /**
   * Returns true for the hub, and for a peer that has chosen this leaf as its own hub because that
   * peer cannot reach the real hub.
   */
  @Override
  boolean isTarget(Peer peer) {
    return peer.equals(hub) || peer.follows(self);
  }

  /**
   * Returns the slot, normally. The exceptions are a batch that is overdue, a hub that has
   * announced no round, and a slot that has passed.
   */
  @Override
  Duration sendTime(Duration deadline, Duration now) {
    boolean isOverdue = !isAfter(deadline.plus(config.guard()), now);
    if (isOverdue) {
      return now;
    }
    Duration leadTime = hub.rtt().median().orElse(assumedRtt).plus(config.guard());
    if (nextRoundArrival == null || isHubIdle(nextRoundArrival.plus(leadTime), now)) {
      // There is no round to aim for. An idle hub starts a round as soon as this batch arrives.
      return earliestSendTime(deadline, now);
    }
    Duration slot = nextRoundArrival.minus(leadTime);
    return isAfter(now, slot)
        ? sendTimeAfterMissedSlot(slot, deadline, now)
        : regularTimeUnlessTooLate(slot, deadline);
  }

  /**
   * Waits for a later slot only if that slot is reliable and soon enough. The hub has not announced
   * that slot, so it may overrun the deadline by only one guard.
   */
  private Duration sendTimeAfterMissedSlot(Duration slot, Duration deadline, Duration now) {
    if (needsRttSample(hub) && unansweredSince != null) {
      // The hub will shorten its next interval, and so announce a slot before the deadline.
      return deadline;
    }
    Duration laterSlot = firstSlotAfter(slot, now);
    boolean isRttMeasured = hub.rtt().median().isPresent();
    return isRttMeasured && !isAfter(laterSlot, deadline.plus(config.guard()))
        ? laterSlot
        : earliestSendTime(deadline, now);
  }

  /**
   * Returns whether the hub has skipped its announced round because it had nothing to send. A
   * silent hub that still owes an ack is more likely unreachable, and sending early would not help.
   */
  private boolean isHubIdle(Duration roundExpectedBy, Duration now) {
    return isAfter(now, roundExpectedBy) && hub.progress().hasAckedAllSent();
  }

  /**
   * Returns the send time when there is no slot to wait for. The first batch leaves at once, and
   * later batches are at least a quarter of an interval apart. While the hub does not respond, the
   * gaps grow exponentially, but never delay a batch past the deadline.
   */
  private Duration earliestSendTime(Duration deadline, Duration now) {
    if (lastFlushAt == null) {
      return now;
    }
    Duration silence = unansweredSince == null ? Duration.ZERO : lastFlushAt.minus(unansweredSince);
    // A short silence is normal while a round trip is in progress, so it causes no backoff.
    Duration backoff = scale(silence, 2).minus(MAX_ASSUMED_RTT);
    Duration minGap = scale(config.interval(), 1, 4);
    Duration gap = max(minGap, backoff);
    return min(deadline, max(now, lastFlushAt.plus(gap)));
  }

  /**
   * Returns the first slot after {@code now}, given that slots repeat every interval. If the round
   * trip is longer than an interval, several slots have passed since the announced one.
   */
  private Duration firstSlotAfter(Duration pastSlot, Duration now) {
    long intervalNanos = config.interval().toNanos();
    if (intervalNanos == 0) {
      return now;
    }
    long passedIntervals = now.minus(pastSlot).toNanos() / intervalNanos;
    return pastSlot.plusNanos((passedIntervals + 1) * intervalNanos);
  }

  /**
   * Lets the hub use the time that is left until the deadline, plus the guard by which the batch
   * arrives early. Any other peer may wait for one interval.
   */
  @Override
  Duration forwardingDelay(Peer peer, Duration deadline, Duration now) {
    return peer.equals(hub)
        ? max(deadline.minus(now), Duration.ZERO).plus(config.guard())
        : config.interval();
  }

  /**
   * Returns true after a silence of one and a half intervals, because a hub with anything to
   * acknowledge sends a round every interval. The same limit applies to a peer that chose this leaf
   * as its hub, because that peer may have returned to the real hub without saying so.
   */
  @Override
  boolean isAckOverdue(Peer peer, Duration now) {
    return peer.traffic().receivedNothingFor(scale(config.interval(), 3, 2), now);
  }

  @Override
  boolean needsRttSample(Peer peer) {
    return peer.equals(hub) && compensatesForAssumedRtt() && hub.rtt().median().isEmpty();
  }

  @Override
  public void onBatch(Peer sender, Batch batch) {
    if (sender.equals(hub)) {
      unansweredSince = null;
      nextRoundArrival = hub.clock().predictArrival(batch.at() + batch.next());
    }
  }

  @Override
  void onFlush(Duration now) {
    lastFlushAt = now;
    if (unansweredSince == null) {
      unansweredSince = now;
    }
  }
}
