package dev.glomers.runtime.host;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Computes how long to wait for a peer's reply from samples of the round-trip time (RTT), in the
 * way that TCP computes its retransmission timeout. The timeout is the smoothed RTT plus four times
 * the RTT's variation, and it doubles after each missed reply.
 *
 * <p>Callers must also report the RTT of replies that arrive after their timeout. Otherwise an
 * estimate that is too short would never be corrected.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc6298">RFC 6298, Computing TCP's Retransmission
 *     Timer</a>
 */
public final class TimeoutEstimator {
  /** The timeout to use before any round-trip time has been measured (RFC 6298, section 2.1). */
  public static final Duration INITIAL_TIMEOUT = Duration.ofSeconds(1);

  /** The limit to which backoff can raise the timeout before the first RTT sample. */
  private static final Duration MAX_INITIAL_BACKOFF = Duration.ofSeconds(4);

  private final Duration minMargin;
  private final Duration maxBackoff;

  /** The moving average of the RTT samples (SRTT in the RFC), or null before the first sample. */
  private @Nullable Duration smoothedRtt;

  /** The moving average of the samples' deviation from the smoothed RTT (RTTVAR in the RFC). */
  private Duration rttVariation = Duration.ZERO;

  /** The current timeout, including any backoff (RTO in the RFC). */
  private Duration timeout = INITIAL_TIMEOUT;

  /**
   * Creates an estimator that has no samples yet.
   *
   * @param minMargin the minimum amount by which the timeout exceeds the smoothed RTT
   * @param maxBackoff the limit to which backoff can raise the timeout after the first sample
   */
  public TimeoutEstimator(Duration minMargin, Duration maxBackoff) {
    this.minMargin = minMargin;
    this.maxBackoff = maxBackoff;
  }

  /**
   * Adds a measured round-trip time to the estimate and resets the backoff (RFC 6298, sections 2.2
   * and 2.3).
   */
  public void addSample(Duration rtt) {
    // Computes in nanoseconds, because Duration multiplies and divides through slow BigDecimals.
    long rttNanos = rtt.toNanos();
    if (smoothedRtt == null) {
      smoothedRtt = rtt;
      rttVariation = Duration.ofNanos(rttNanos / 2);
    } else {
      long smoothedNanos = smoothedRtt.toNanos();
      long deviationNanos = Math.abs(smoothedNanos - rttNanos);
      // The new sample has the RFC's weights: 1/4 in the variation and 1/8 in the average.
      rttVariation = Duration.ofNanos((3 * rttVariation.toNanos() + deviationNanos) / 4);
      smoothedRtt = Duration.ofNanos((7 * smoothedNanos + rttNanos) / 8);
    }
    timeout = timeoutWithoutBackoff();
  }

  /** Returns the moving average of the round-trip time, or empty before the first sample. */
  public Optional<Duration> smoothedRtt() {
    return Optional.ofNullable(smoothedRtt);
  }

  /** Returns how long to wait for the reply to a request that is sent now. */
  public Duration timeout() {
    return timeout;
  }

  /**
   * Doubles the timeout after a missed reply, up to the backoff limit (RFC 6298, section 5.5). A
   * timeout that the samples have already raised above that limit stays unchanged.
   */
  public void backOff() {
    Duration backoffLimit = smoothedRtt == null ? MAX_INITIAL_BACKOFF : maxBackoff;
    Duration maxTimeout = Collections.max(List.of(backoffLimit, timeoutWithoutBackoff()));
    timeout = Collections.min(List.of(timeout.multipliedBy(2), maxTimeout));
  }

  private Duration timeoutWithoutBackoff() {
    if (smoothedRtt == null) {
      return INITIAL_TIMEOUT;
    }
    long marginNanos = Math.max(minMargin.toNanos(), 4 * rttVariation.toNanos());
    return smoothedRtt.plusNanos(marginNanos);
  }
}
