package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.peers.Durations.isAfter;

import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * The role of the center of a star. The hub collects the leaves' items, and sends a round of
 * batches to all leaves once per interval. An idle hub starts a round as soon as an item arrives.
 */
final class Hub extends Role {
  /** When the next round is due. While the hub is idle, this time lies in the past. */
  private Duration nextRoundAt;

  /** The leaves that have responded to a message from this hub at least once. */
  private final Set<Peer> respondingLeaves = new HashSet<>();

  /**
   * Whether a leaf has responded for the first time since the last round. That leaf timed its batch
   * with an assumed round-trip time; see {@link #compensatesForAssumedRtt}.
   */
  private boolean shortenNextInterval;

  Hub(String self, SchedulingConfig config, Duration now) {
    super(self, config);
    nextRoundAt = now;
  }

  @Override
  Duration sendTime(Duration deadline, Duration now) {
    return regularTimeUnlessTooLate(nextRoundAt, deadline);
  }

  @Override
  Duration timeToNextRound(Duration now) {
    return nextRoundAt.minus(now);
  }

  @Override
  public void onBatch(Peer sender, Batch batch) {
    boolean hasReceivedFromHub = batch.echo() > 0;
    if (compensatesForAssumedRtt() && hasReceivedFromHub) {
      boolean isFirstResponse = respondingLeaves.add(sender);
      shortenNextInterval |= isFirstResponse;
    }
  }

  @Override
  void onFlush(Duration now) {
    if (isAfter(nextRoundAt, now)) {
      // Extra batches between rounds must not move the round that the leaves are aiming for.
      return;
    }
    nextRoundAt = now.plus(config.interval());
    if (shortenNextInterval) {
      nextRoundAt = nextRoundAt.minus(MAX_ASSUMED_RTT);
      shortenNextInterval = false;
    }
  }
}
