package dev.glomers.gossip.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.host.TimeoutEstimator;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RttEstimatorTest {
  private final RttEstimator rtt = new RttEstimator(RttEstimator.newEstimate());

  private static Duration ms(long millis) {
    return Duration.ofMillis(millis);
  }

  @Test
  void timeoutIsOneSecondBeforeFirstSample() {
    assertThat(rtt.median()).isEmpty();
    assertThat(rtt.hasEstimate()).isFalse();
    assertThat(rtt.timeout()).isEqualTo(ms(1000));
  }

  @Test
  void timeoutExceedsRoundTripTimeAndGrowsWithSlowSamples() {
    rtt.addSample(ms(200));
    assertThat(rtt.timeout()).isGreaterThan(ms(200));
    for (int i = 0; i < 20; i++) {
      rtt.addSample(ms(5000));
    }
    assertThat(rtt.timeout()).isGreaterThan(ms(5000));
  }

  @Test
  void sampleThatHasWaitedForAPausedNodeDelaysARetryByAtMostFourSeconds() {
    rtt.addSample(ms(10_000));
    assertThat(rtt.retryTimeout()).isEqualTo(ms(4000));
  }

  @Test
  void backoffDoublesTimeoutAndNextSampleRestoresIt() {
    rtt.addSample(ms(10));
    Duration before = rtt.timeout();
    rtt.backOff();
    assertThat(rtt.timeout()).isEqualTo(before.multipliedBy(2));
    rtt.addSample(ms(10));
    assertThat(rtt.timeout()).isLessThanOrEqualTo(before);
  }

  @Test
  void peerWithoutSamplesUsesEstimateSharedByAllPeers() {
    TimeoutEstimator shared = RttEstimator.newEstimate();
    new RttEstimator(shared).addSample(ms(100));
    RttEstimator unmeasured = new RttEstimator(shared);
    assertThat(unmeasured.hasEstimate()).isTrue();
    assertThat(unmeasured.timeout()).isEqualTo(shared.timeout());
    assertThat(unmeasured.median()).isEmpty();
    unmeasured.addSample(ms(2000));
    assertThat(unmeasured.median()).contains(ms(2000));
  }

  @Test
  void peerWithOwnSamplesIgnoresEstimateSharedByAllPeers() {
    TimeoutEstimator shared = RttEstimator.newEstimate();
    new RttEstimator(shared).addSample(ms(4000));
    RttEstimator near = new RttEstimator(shared);
    near.addSample(ms(10));
    assertThat(near.timeout()).isEqualTo(ms(160));
  }

  @Test
  void retryTimeoutAddsHalfARoundTripButAtLeast150Milliseconds() {
    rtt.addSample(ms(100));
    assertThat(rtt.retryTimeout()).isEqualTo(ms(250));
    RttEstimator far = new RttEstimator(RttEstimator.newEstimate());
    far.addSample(ms(1000));
    assertThat(far.retryTimeout()).isEqualTo(ms(1500));
  }
}
