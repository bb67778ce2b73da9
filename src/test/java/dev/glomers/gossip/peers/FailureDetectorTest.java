package dev.glomers.gossip.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailureDetectorTest {
  private final RttEstimator rtt = new RttEstimator(RttEstimator.newEstimate());
  private final FailureDetector detector = new FailureDetector(rtt);

  private static Duration ms(long ms) {
    return Duration.ofMillis(ms);
  }

  /** Gives the estimator a round-trip time of 100 ms. */
  private void measureRoundTrip() {
    rtt.addSample(ms(100));
  }

  @Test
  void peerIsHealthyUntilARequestIsSent() {
    assertThat(detector.acceptsBatches()).isTrue();
    assertThat(detector.isSuspected()).isFalse();
    assertThat(detector.isAwaitingReply()).isFalse();
    assertThat(detector.hasTimedOut(ms(100_000))).isFalse();
    assertThat(detector.isRetryDue(ms(100_000))).isFalse();
  }

  @Test
  void peerGetsNoBatchesWhileRequestIsOutstanding() {
    detector.recordRequest(ms(1000));
    assertThat(detector.isAwaitingReply()).isTrue();
    assertThat(detector.acceptsBatches()).isFalse();
    assertThat(detector.recordReply()).isFalse();
    assertThat(detector.isAwaitingReply()).isFalse();
    assertThat(detector.acceptsBatches()).isTrue();
  }

  @Test
  void requestTimesOutJustAfterFailureTimeout() {
    measureRoundTrip();
    detector.recordRequest(ms(1000));
    Duration due = ms(1000).plus(rtt.timeout());
    assertThat(detector.hasTimedOut(due)).isFalse();
    assertThat(detector.hasTimedOut(due.plusMillis(1))).isTrue();
  }

  @Test
  void retryIsDueAfterRetryTimeoutAndDoesNotRestartFailureTimeout() {
    measureRoundTrip();
    Duration retryTimeout = rtt.retryTimeout();
    detector.recordRequest(ms(1000));
    assertThat(detector.isRetryDue(ms(1000).plus(retryTimeout))).isFalse();
    assertThat(detector.isRetryDue(ms(1001).plus(retryTimeout))).isTrue();
    detector.recordRequest(ms(1200));
    assertThat(detector.isRetryDue(ms(1200).plus(retryTimeout))).isFalse();
    assertThat(detector.hasTimedOut(ms(1001).plus(rtt.timeout()))).isTrue();
  }

  @Test
  void twoConsecutiveTimeoutsMakePeerSuspected() {
    measureRoundTrip();
    detector.recordRequest(ms(1000));
    assertThat(detector.recordTimeout(ms(1500))).isFalse();
    assertThat(detector.isSuspected()).isFalse();
    detector.recordRequest(ms(1500));
    assertThat(detector.recordTimeout(ms(2000))).isTrue();
    assertThat(detector.isSuspected()).isTrue();
    assertThat(detector.acceptsBatches()).isFalse();
  }

  @Test
  void replyResetsCountOfConsecutiveTimeouts() {
    measureRoundTrip();
    detector.recordRequest(ms(1000));
    detector.recordTimeout(ms(1500));
    detector.recordReply();
    detector.recordRequest(ms(1500));
    assertThat(detector.recordTimeout(ms(2000))).isFalse();
  }

  @Test
  void peerIsSuspectedOnlyAfterTenSecondsWhileNoRoundTripIsMeasured() {
    detector.recordRequest(ms(1000));
    detector.recordTimeout(ms(2000));
    detector.recordRequest(ms(2000));
    detector.recordTimeout(ms(4000));
    detector.recordRequest(ms(4000));
    assertThat(detector.recordTimeout(ms(10_999))).isFalse();
    detector.recordRequest(ms(10_999));
    assertThat(detector.recordTimeout(ms(11_000))).isTrue();
  }

  @Test
  void suspicionAndRecoveryAreEachReportedOnce() {
    measureRoundTrip();
    for (int i = 0; i < 2; i++) {
      detector.recordRequest(ms(1000));
      detector.recordTimeout(ms(1500));
    }
    detector.recordRequest(ms(2000));
    assertThat(detector.recordTimeout(ms(2500))).isFalse();
    assertThat(detector.isSuspected()).isTrue();
    assertThat(detector.recordReply()).isTrue();
    assertThat(detector.isSuspected()).isFalse();
    assertThat(detector.recordReply()).isFalse();
  }

  @Test
  void timeoutBacksOffOnlyUntilPeerIsSuspected() {
    measureRoundTrip();
    Duration before = rtt.timeout();
    detector.recordRequest(ms(1000));
    detector.recordTimeout(ms(1500));
    assertThat(rtt.timeout()).isEqualTo(before.multipliedBy(2));
    detector.recordRequest(ms(1500));
    detector.recordTimeout(ms(2000));
    Duration timeoutWhenSuspected = rtt.timeout();
    detector.recordRequest(ms(2000));
    detector.recordTimeout(ms(4000));
    assertThat(rtt.timeout()).isEqualTo(timeoutWhenSuspected);
  }
}
