package dev.glomers.gossip.peers;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Whether a peer answers. It is suspected when it leaves several questions in a row unanswered. */
public final class FailureDetector {
  private static final int MOST_UNANSWERED = 2;

  /** The same as a time, for where no round trip is measured yet. */
  private static final Duration LONGEST_UNANSWERED = Duration.ofSeconds(10);

  private final RttEstimator timing;

  /** When the open question was first asked; null if none is open. */
  private @Nullable Duration askedAt;

  private Duration repeatedAt = Duration.ZERO;
  private Duration unansweredSince = Duration.ZERO;
  private int unanswered;
  private boolean suspect;

  FailureDetector(RttEstimator timing) {
    this.timing = timing;
  }

  public void recordRequest(Duration now) {
    askedAt = askedAt == null ? now : askedAt;
    repeatedAt = now;
    if (unanswered == 0) {
      unansweredSince = now;
    }
  }

  public boolean isAwaitingReply() {
    return askedAt != null;
  }

  /** Records an answer; true if the peer was suspected. */
  public boolean recordReply() {
    boolean was = suspect;
    askedAt = null;
    unanswered = 0;
    suspect = false;
    return was;
  }

  public boolean hasTimedOut(Duration now) {
    return askedAt != null && askedAt.plus(timing.timeout()).compareTo(now) < 0;
  }

  /** Whether to repeat the question, since it or its answer was probably lost. */
  public boolean isRetryDue(Duration now) {
    return askedAt != null && repeatedAt.plus(timing.likelyTimeout()).compareTo(now) < 0;
  }

  /** Records that no answer came in time; true if the peer is suspected from now on. */
  public boolean recordTimeout(Duration now) {
    askedAt = null;
    unanswered++;
    if (suspect) {
      return false;
    }
    timing.expired();
    suspect =
        timing.isMeasured()
            ? unanswered >= MOST_UNANSWERED
            : unansweredSince.plus(LONGEST_UNANSWERED).compareTo(now) <= 0;
    return suspect;
  }

  public boolean isSuspected() {
    return suspect;
  }

  public boolean acceptsBatches() {
    return !suspect && askedAt == null;
  }
}
