package dev.glomers.gossip.peers;

import static dev.glomers.gossip.peers.Durations.isAfter;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether one peer is suspected of being down or unreachable, based on its replies to sync
 * requests. There are no heartbeats: a peer that was never sent a request counts as healthy.
 *
 * <pre>{@code
 *            request                      second timeout in a row
 * healthy ------------> awaiting reply ---------------------------> suspected
 *    ^                        |                                         |
 *    +-------- reply ---------+------------------- reply ---------------+
 * }</pre>
 *
 * <p>Only a reply clears a suspicion. Any other message from the peer does not prove that the peer
 * receives this node's messages.
 *
 * <p>A peer that reports that it is {@linkplain Batch#stalled stalled} is suspected at once, and a
 * reply with that report clears nothing.
 */
public final class FailureDetector {
  /** The number of consecutive timeouts after which the peer is suspected. */
  private static final int TIMEOUTS_UNTIL_SUSPECTED = 2;

  /**
   * How long requests may go unanswered before the peer is suspected, while no round-trip time has
   * been measured. Until then a timeout says little, because the network may simply be slow.
   */
  private static final Duration UNMEASURED_GRACE_PERIOD = Duration.ofSeconds(10);

  private final RttEstimator rtt;

  /** When the outstanding request was first sent, or null if no request is outstanding. */
  private @Nullable Duration requestedAt;

  /** When the outstanding request was most recently sent or retried. */
  private Duration lastAttemptAt = Duration.ZERO;

  /** When the last request before the current series of timeouts was sent. */
  private Duration unansweredSince = Duration.ZERO;

  private int consecutiveTimeouts;
  private boolean suspected;

  FailureDetector(RttEstimator rtt) {
    this.rtt = rtt;
  }

  public boolean isSuspected() {
    return suspected;
  }

  public boolean isAwaitingReply() {
    return requestedAt != null;
  }

  /**
   * Returns whether regular batches should be sent to the peer. A suspected peer gets none. Nor
   * does a peer with an outstanding sync request, because its reply will show what it really lacks.
   */
  public boolean acceptsBatches() {
    return !suspected && !isAwaitingReply();
  }

  /** Returns whether the outstanding request or its reply was probably lost, so a retry is due. */
  public boolean isRetryDue(Duration now) {
    return requestedAt != null && isAfter(now, lastAttemptAt.plus(rtt.retryTimeout()));
  }

  /** Returns whether the outstanding request has timed out. Retries do not restart the timeout. */
  public boolean hasTimedOut(Duration now) {
    return requestedAt != null && isAfter(now, requestedAt.plus(rtt.timeout()));
  }

  /** Returns whether a request has timed out, and has had no reply for at least the given time. */
  public boolean isSilentFor(Duration period, Duration now) {
    return consecutiveTimeouts > 0 && isAfter(now, unansweredSince.plus(period));
  }

  /** Records that this node sent the peer a sync request, or retried the outstanding request. */
  public void recordRequest(Duration now) {
    if (requestedAt == null) {
      requestedAt = now;
    }
    lastAttemptAt = now;
    if (consecutiveTimeouts == 0) {
      unansweredSince = now;
    }
  }

  /** Records a reply, which clears any suspicion. Returns whether the peer had been suspected. */
  public boolean recordReply() {
    boolean wasSuspected = suspected;
    endRequest();
    suspected = false;
    return wasSuspected;
  }

  /** Records that the outstanding request has its reply, without clearing a suspicion. */
  public void endRequest() {
    requestedAt = null;
    consecutiveTimeouts = 0;
  }

  /** Records the peer's report of a stall. Returns whether the peer has just become suspected. */
  public boolean recordStall() {
    boolean wasSuspected = suspected;
    suspected = true;
    return !wasSuspected;
  }

  /** Gives up on the outstanding request. Returns whether the peer has just become suspected. */
  public boolean recordTimeout(Duration now) {
    requestedAt = null;
    consecutiveTimeouts++;
    if (suspected) {
      return false;
    }
    rtt.backOff();
    suspected =
        rtt.hasEstimate()
            ? consecutiveTimeouts >= TIMEOUTS_UNTIL_SUSPECTED
            : !isAfter(unansweredSince.plus(UNMEASURED_GRACE_PERIOD), now);
    return suspected;
  }
}
