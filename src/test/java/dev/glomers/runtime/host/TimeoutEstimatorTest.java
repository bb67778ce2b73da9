package dev.glomers.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class TimeoutEstimatorTest {
  private static final Duration MIN_MARGIN = Duration.ofMillis(10);

  private final TimeoutEstimator estimator =
      new TimeoutEstimator(MIN_MARGIN, Duration.ofSeconds(4));

  /** Feeds the estimator one RTT per request, and returns how many exceeded the current timeout. */
  private int simulateRequests(int requestCount, LongSupplier rttMillis) {
    int timeoutCount = 0;
    for (int i = 0; i < requestCount; i++) {
      Duration rtt = Duration.ofMillis(rttMillis.getAsLong());
      if (rtt.compareTo(estimator.timeout()) > 0) {
        timeoutCount++;
        estimator.backOff();
      }
      estimator.addSample(rtt);
    }
    return timeoutCount;
  }

  @Test
  void timeoutIsOneSecondBeforeTheFirstSample() {
    assertThat(estimator.smoothedRtt()).isEmpty();
    assertThat(estimator.timeout()).isEqualTo(Duration.ofSeconds(1));
  }

  @Test
  void timeoutConvergesToAConstantRttPlusTheMinimumMargin() {
    assertThat(simulateRequests(50, () -> 200)).isZero();
    assertThat(estimator.smoothedRtt()).contains(Duration.ofMillis(200));
    assertThat(estimator.timeout()).isEqualTo(Duration.ofMillis(210));
  }

  @Test
  void atMostThreePercentOfRepliesTimeOutUnderExponentialLatency() {
    SplittableRandom random = new SplittableRandom(1);
    LongSupplier oneWayMillis = () -> Math.round(-100 * Math.log(1 - random.nextDouble()));
    int timeoutCount =
        simulateRequests(10_000, () -> oneWayMillis.getAsLong() + oneWayMillis.getAsLong());
    assertThat(timeoutCount).isBetween(1, 300);
    assertThat(estimator.timeout()).isBetween(Duration.ofMillis(250), Duration.ofMillis(1500));
  }

  @Test
  void timeoutFollowsTheRttWhenItRisesAndFalls() {
    assertThat(simulateRequests(50, () -> 20)).isZero();
    assertThat(simulateRequests(50, () -> 10_000)).isEqualTo(1);
    assertThat(estimator.timeout()).isBetween(Duration.ofSeconds(10), Duration.ofSeconds(11));
    assertThat(simulateRequests(100, () -> 20)).isZero();
    assertThat(estimator.timeout()).isLessThan(Duration.ofMillis(100));
  }

  @Test
  void backoffDoublesTheTimeoutUpToALimitAndASampleResetsIt() {
    for (int seconds = 2; seconds <= 4; seconds *= 2) {
      estimator.backOff();
      assertThat(estimator.timeout()).isEqualTo(Duration.ofSeconds(seconds));
    }
    estimator.backOff();
    assertThat(estimator.timeout()).isEqualTo(Duration.ofSeconds(4));
    estimator.addSample(Duration.ofMillis(100));
    assertThat(estimator.timeout()).isEqualTo(Duration.ofMillis(300));
  }

  @Test
  void backoffLimitDoesNotShortenALongerMeasuredTimeout() {
    simulateRequests(50, () -> 10_000);
    Duration before = estimator.timeout();
    estimator.backOff();
    assertThat(estimator.timeout()).isEqualTo(before);
  }
}
