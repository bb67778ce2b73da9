package dev.glomers.gossip.peers;

import static dev.glomers.gossip.peers.Durations.max;
import static dev.glomers.gossip.peers.Durations.min;
import static dev.glomers.gossip.peers.Durations.scale;

import dev.glomers.runtime.host.TimeoutEstimator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the round-trip time (RTT) to one peer, and derives two timeouts from it.
 *
 * <ul>
 *   <li>The {@linkplain #retryTimeout retry timeout} is short, because a needless retry costs only
 *       one more request and reply.
 *   <li>The {@linkplain #timeout failure timeout} follows RFC 6298 and allows for variance, because
 *       a false suspicion can change the hub.
 * </ul>
 *
 * <p>Both timeouts are based on the median of the latest samples, so once there are three samples,
 * a single slow reply inflates neither.
 */
public final class RttEstimator {
  /** The number of recent samples from which the median is taken. */
  private static final int WINDOW_SIZE = 5;

  /** The minimum wait beyond the RTT, which allows for scheduling delays on a busy machine. */
  private static final Duration MIN_MARGIN = Duration.ofMillis(150);

  /** The limit of the exponential backoff. It is low because a partition can heal at any moment. */
  private static final Duration MAX_BACKOFF = Duration.ofSeconds(1);

  /** The lowest value to which a single fast sample can pull down the retry timeout. */
  private static final Duration FAST_SAMPLE_FLOOR = Duration.ofMillis(500);

  /** The limit of the failure timeout, as a multiple of the retry timeout. */
  private static final int MAX_TIMEOUT_FACTOR = 3;

  /**
   * The limit of the failure timeout for a peer without samples. The shared estimate can be much
   * too high for this peer, for example if it was measured while other peers were paused.
   */
  private static final Duration MAX_UNMEASURED_TIMEOUT =
      TimeoutEstimator.INITIAL_TIMEOUT.multipliedBy(4);

  /** The RFC 6298 estimate from this peer's samples. */
  private final TimeoutEstimator peerEstimate = newEstimate();

  /** The RFC 6298 estimate from all peers' samples, which applies until this peer has a sample. */
  private final TimeoutEstimator sharedEstimate;

  /** The latest {@link #WINDOW_SIZE} samples, oldest first. */
  private final Queue<Duration> samples = new ArrayDeque<>();

  /** The median of {@link #samples}, or null if there is no sample. */
  private @Nullable Duration median;

  /** The retry timeout that follows from {@link #samples}, or null if there is no sample. */
  private @Nullable Duration retryTimeout;

  RttEstimator(TimeoutEstimator sharedEstimate) {
    this.sharedEstimate = sharedEstimate;
  }

  /** Returns an RFC 6298 estimate without samples, with the gossip engine's margin and backoff. */
  public static TimeoutEstimator newEstimate() {
    return new TimeoutEstimator(MIN_MARGIN, MAX_BACKOFF);
  }

  void addSample(Duration sample) {
    if (samples.size() == WINDOW_SIZE) {
      samples.remove();
    }
    samples.add(sample);
    List<Duration> sorted = new ArrayList<>(samples);
    Collections.sort(sorted);
    median = sorted.get(sorted.size() / 2);
    // One fast sample among slow ones suggests that the slowdown has ended, for example because a
    // paused peer has resumed. In that case a retry should not wait for the slow median.
    Duration optimistic = max(FAST_SAMPLE_FLOOR, withMargin(sorted.get(0)));
    retryTimeout = min(withMargin(median), optimistic);
    peerEstimate.addSample(median);
    sharedEstimate.addSample(median);
  }

  private static Duration withMargin(Duration rtt) {
    return rtt.plus(max(MIN_MARGIN, scale(rtt, 1, 2)));
  }

  /** Returns the median of this peer's recent round-trip times, or empty if none was measured. */
  public Optional<Duration> median() {
    return Optional.ofNullable(median);
  }

  /** Returns whether a round-trip time has been measured to this peer or to any other peer. */
  public boolean hasEstimate() {
    return estimate().smoothedRtt().isPresent();
  }

  /**
   * Returns the time within which most replies arrive. After that time, a request is retried. The
   * result is capped, because a message that has waited for a paused node is a very slow sample,
   * and a node sends the peer no batch until its request has a reply.
   */
  Duration retryTimeout() {
    return retryTimeout == null ? timeout() : min(retryTimeout, MAX_UNMEASURED_TIMEOUT);
  }

  /**
   * Returns how long to wait for a reply before the request counts as failed. The result is capped,
   * because a long pause inflates the RFC 6298 variance for many samples after the pause has ended.
   */
  public Duration timeout() {
    Duration limit =
        retryTimeout == null ? MAX_UNMEASURED_TIMEOUT : scale(retryTimeout, MAX_TIMEOUT_FACTOR);
    return min(estimate().timeout(), limit);
  }

  /** Doubles the failure timeout, up to a limit, after a request has timed out. */
  void backOff() {
    estimate().backOff();
  }

  private TimeoutEstimator estimate() {
    return samples.isEmpty() ? sharedEstimate : peerEstimate;
  }
}
