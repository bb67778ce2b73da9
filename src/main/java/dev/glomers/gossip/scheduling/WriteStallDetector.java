package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.peers.Durations.isAfter;

import dev.glomers.gossip.logs.Replica;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node is <i>stalled</i>: arrivals wait for its disk or store, which has
 * accepted nothing for a while. Such a node can neither forward nor acknowledge new arrivals, so
 * its messages ask its peers to suspect it. The next completed write ends the stall.
 */
public final class WriteStallDetector {
  /** A write that takes longer than this, after any deliberate delay, counts as stuck. */
  private static final Duration MAX_WRITE_TIME = Duration.ofSeconds(3);

  private final Replica replica;
  private final Duration maxWait;

  /** The replica's durable count at the last check. */
  private int durableCount;

  /** Since when arrivals have waited at that count, or null if none waited at the last check. */
  private @Nullable Duration waitingSince;

  public WriteStallDetector(Replica replica, Duration writeDelay) {
    this.replica = replica;
    maxWait = writeDelay.plus(MAX_WRITE_TIME);
  }

  /** Records the progress of the writes. The node must call this method periodically. */
  public void check(Duration now) {
    if (replica.isAllDurable()) {
      waitingSince = null;
    } else if (waitingSince == null || replica.durableCount() > durableCount) {
      waitingSince = now;
    }
    durableCount = replica.durableCount();
  }

  boolean isStalled(Duration now) {
    return waitingSince != null
        && replica.durableCount() == durableCount
        && isAfter(now, waitingSince.plus(maxWait));
  }
}
