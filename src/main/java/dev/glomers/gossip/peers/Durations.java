package dev.glomers.gossip.peers;

import java.time.Duration;

/** Comparisons and arithmetic for {@link Duration}s, which also serve as times since node start. */
public final class Durations {
  private Durations() {}

  public static Duration min(Duration first, Duration second) {
    return first.compareTo(second) <= 0 ? first : second;
  }

  public static Duration max(Duration first, Duration second) {
    return first.compareTo(second) >= 0 ? first : second;
  }

  /** Returns whether {@code time} is strictly later than {@code other}. */
  public static boolean isAfter(Duration time, Duration other) {
    return time.compareTo(other) > 0;
  }

  /** Multiplies a duration, without the {@code BigDecimal} of {@link Duration#multipliedBy}. */
  public static Duration scale(Duration duration, int factor) {
    return scale(duration, factor, 1);
  }

  /** Multiplies a duration by a fraction, rounding toward zero to whole nanoseconds. */
  public static Duration scale(Duration duration, int numerator, int denominator) {
    return Duration.ofNanos(duration.toNanos() * numerator / denominator);
  }
}
