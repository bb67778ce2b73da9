package dev.glomers.consensus;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests how Raft's batching interval and election timeout adapt to the cluster size and the
 * round-trip time.
 */
class TimingPolicyTest {
  @ParameterizedTest
  @CsvSource({"3, 0, 300", "3, 30, 300", "3, 60, 100", "3, 120, 0", "4, 120, 0", "4, 0, 100"})
  void batchIntervalShrinksWithMoreNodesAndLongerRoundTrips(
      int nodes, int roundTripMillis, int expectedMillis) {
    TimingPolicy timing = new TimingPolicy(ofMillis(300), ofMillis(100), nodes);
    timing.recordRoundTrip(ofMillis(roundTripMillis));
    assertThat(timing.batchInterval()).isEqualTo(ofMillis(expectedMillis));
  }

  @Test
  void batchIntervalRecoversWithTheFirstFastReplyAfterALateReply() {
    TimingPolicy timing = new TimingPolicy(ofMillis(300), ofMillis(100), 3);
    timing.recordRoundTrip(ofMillis(900));
    timing.recordRoundTrip(ofMillis(1));
    assertThat(timing.batchInterval()).isEqualTo(ofMillis(300));
  }

  @Test
  void batchIntervalStaysOnASlowNetworkIfNoShortIntervalIsConfigured() {
    TimingPolicy timing = new TimingPolicy(ofMillis(300), ofMillis(300), 3);
    timing.recordRoundTrip(ofMillis(900));
    assertThat(timing.batchInterval()).isEqualTo(ofMillis(300));
  }

  @ParameterizedTest
  @CsvSource({"10, 10, 20, 250", "10, 10, 400, 62", "200, 200, 400, 200", "400, 100, 400, 100"})
  void heartbeatsSpeedUpOnASlowNetworkButNeverOutpaceBatches(
      int intervalMillis, int shortIntervalMillis, int roundTripMillis, int expectedMillis) {
    TimingPolicy timing =
        new TimingPolicy(ofMillis(intervalMillis), ofMillis(shortIntervalMillis), 3);
    timing.recordRoundTrip(ofMillis(roundTripMillis));
    assertThat(timing.heartbeatInterval().toMillis()).isEqualTo(expectedMillis);
  }

  @Test
  void replyMayBeSkippedOnlyIfTheReplyToTheNextHeartbeatWouldComeInTime() {
    TimingPolicy timing = new TimingPolicy(ofMillis(200), ofMillis(200), 3);
    assertThat(timing.canSkipReplyAfter(ofMillis(40))).isTrue();
    assertThat(timing.canSkipReplyAfter(ofMillis(60))).isFalse();
  }

  @Test
  void electionTimeoutAssumesASlowNetworkUntilTheRoundTripTimeIsKnown() {
    TimingPolicy timing = new TimingPolicy(ofMillis(300), ofMillis(300), 3);
    assertThat(timing.electionTimeout()).isEqualTo(ofMillis(1600));
    timing.setRoundTripEstimate(ofMillis(10));
    assertThat(timing.electionTimeout()).isEqualTo(ofMillis(610));
  }

  /** Otherwise, one delayed reply on a slow network would depose a healthy leader. */
  @Test
  void leaderWaitsOneRoundTripLongerForAQuorumThanFollowersWaitForTheLeader() {
    TimingPolicy timing = new TimingPolicy(ofMillis(300), ofMillis(300), 3);
    timing.setRoundTripEstimate(ofMillis(400));
    assertThat(timing.quorumTimeout()).isEqualTo(timing.electionTimeout().plusMillis(400));
  }

  @Test
  void shortIntervalSettingIsIgnoredIfItExceedsTheRegularInterval() {
    assertThat(new TimingPolicy(ofMillis(0), ofMillis(100), 5).batchInterval()).isZero();
  }
}
