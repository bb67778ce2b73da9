package dev.glomers.gossip.peers;

import dev.glomers.runtime.RoundTrip;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** When a peer was heard and sent something, what its clock shows, and how far away it is. */
public final class RttEstimator {
  private static final int MOST_REMEMBERED = 5;

  /** A busy machine may take so much longer than a round trip. */
  private static final Duration MARGIN = Duration.ofMillis(150);

  /** A cut may heal at any time, so a peer is asked at least so often. */
  private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(1);

  /** One question too many costs less than a longer wait for a lost message. */
  private static final Duration IMPATIENCE = Duration.ofMillis(500);

  /** No answer is waited for longer than so many times the usual round trip. */
  private static final int MOST_TIMES_LIKELY = 3;

  /** The longest wait for a peer that was never heard, since the other peers may be paused. */
  private static final Duration LONGEST_UNKNOWN = RoundTrip.UNKNOWN.multipliedBy(4);

  private final RoundTrip roundTrip = roundTrip();

  /** All peers' round trips, used until this peer's is measured. */
  private final RoundTrip common;

  private Duration sentAt = Duration.ZERO;
  private Duration receivedAt = Duration.ZERO;

  /** Since when the peer could have acknowledged something that it has not. */
  private Duration waitingSince = Duration.ZERO;

  /** The peer's clock, and this node's, as the peer's messages told them. */
  private long clock;

  private long echo;

  /** The recent round trips, and their median: a straggler tells nothing of the rest. */
  private final Deque<Duration> trips = new ArrayDeque<>();

  private Optional<Duration> trip = Optional.empty();
  private @Nullable Duration likely;

  /** For each message of the peer: this node's clock on arrival less the peer's on sending. */
  private final Deque<Duration> delays = new ArrayDeque<>();

  /** How far the peer's clock is ahead of this node's, at the most; empty until it has answered. */
  private Optional<Duration> lead = Optional.empty();

  RttEstimator(RoundTrip common) {
    this.common = common;
  }

  public static RoundTrip roundTrip() {
    return new RoundTrip(MARGIN, LONGEST_BACKOFF);
  }

  void reborn() {
    clock = 0;
    delays.clear();
    lead = Optional.empty();
  }

  public Optional<Duration> trip() {
    return trip;
  }

  /** How long to wait for an answer; a pause that inflates the variance counts for a while only. */
  public Duration timeout() {
    Duration longest =
        trips.isEmpty()
            ? LONGEST_UNKNOWN
            : Duration.ofNanos(MOST_TIMES_LIKELY * likelyTimeout().toNanos());
    return earlier(known().timeout(), longest);
  }

  /** How long most answers take. */
  Duration likelyTimeout() {
    return likely == null ? timeout() : likely;
  }

  private static Duration withMargin(Duration trip) {
    return trip.plus(later(MARGIN, Duration.ofNanos(trip.toNanos() / 2)));
  }

  void expired() {
    known().expired();
  }

  boolean isMeasured() {
    return known().smoothed().isPresent();
  }

  private RoundTrip known() {
    return roundTrip.smoothed().isPresent() ? roundTrip : common;
  }

  /**
   * Reads the peer's clock, and measures the round trip. What is echoed says which message is
   * answered, so that a late answer counts as well as any (RFC 7323, 4).
   */
  void received(Batch batch, Duration now) {
    clock = batch.at();
    receivedAt = now;
    remember(now.minusMillis(batch.at()), delays);
    Duration measured = now.minusMillis(batch.echo()).minusMillis(batch.waited());
    // What is echoed may be the clock of a former life, which was ahead.
    if (batch.echo() > echo && !measured.isNegative()) {
      echo = batch.echo();
      remember(measured, trips);
      Duration[] sorted = trips.toArray(new Duration[0]);
      Arrays.sort(sorted);
      Duration median = sorted[sorted.length / 2];
      // What makes most answers slow may be over if one of late was quick.
      likely = earlier(withMargin(median), later(IMPATIENCE, withMargin(sorted[0])));
      trip = Optional.of(median);
      roundTrip.measured(median);
      common.measured(median);
    }
  }

  /** An answer was sent after what it answers, which bounds the difference between the clocks. */
  void compareClocks(Batch answer) {
    if (answer.echo() > 0) {
      Duration most = Duration.ofMillis(answer.at() - answer.echo() - answer.waited());
      lead = Optional.of(lead.map(known -> earlier(known, most)).orElse(most));
    }
  }

  /** The earliest time here at which the peer's clock can have shown that; empty if unknown. */
  Optional<Duration> earliest(long at) {
    return lead.map(most -> Duration.ofMillis(at).minus(most));
  }

  private static void remember(Duration measured, Deque<Duration> late) {
    if (late.size() == MOST_REMEMBERED) {
      late.remove();
    }
    late.add(measured);
  }

  /**
   * When a message arrives that the peer sends at that time of its clock, if it is as fast as the
   * fastest recent one.
   *
   * @see <a href="https://doi.org/10.1007/BF01784024">Cristian, Probabilistic Clock Synchronization
   *     (1989)</a>
   */
  public Duration arrival(long at) {
    return Collections.min(delays).plusMillis(at);
  }

  void sent(Duration now, boolean confirmed) {
    if (confirmed) {
      waitingSince = now;
    }
    sentAt = now;
  }

  /** Whether the message that came now shows that the peer missed the last one sent to it. */
  public boolean missed(Duration now, Duration margin) {
    return echo < sentAt.toMillis()
        && sentAt.plus(trip.orElseGet(this::timeout)).plus(margin).compareTo(now) < 0;
  }

  /** Whether the peer was silent for that long and a round trip, although it should have spoken. */
  public boolean isSilent(Duration patience, Duration now) {
    return hasPassed(later(receivedAt, waitingSince), patience, now);
  }

  /** Whether the peer was sent nothing for that long and a round trip. */
  public boolean isQuiet(Duration patience, Duration now) {
    return hasPassed(sentAt, patience, now);
  }

  private boolean hasPassed(Duration since, Duration patience, Duration now) {
    return since.toNanos() + patience.toNanos() + likelyTimeout().toNanos() < now.toNanos();
  }

  long clock() {
    return clock;
  }

  Duration waited(Duration now) {
    return now.minus(receivedAt);
  }

  public static Duration earlier(Duration a, Duration b) {
    return a.compareTo(b) <= 0 ? a : b;
  }

  public static Duration later(Duration a, Duration b) {
    return a.compareTo(b) >= 0 ? a : b;
  }
}
