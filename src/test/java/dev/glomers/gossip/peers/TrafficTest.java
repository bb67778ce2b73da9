package dev.glomers.gossip.peers;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class TrafficTest {
  private final RttEstimator rtt = new RttEstimator(RttEstimator.newEstimate());
  private final Traffic traffic = new Traffic(rtt);

  private static Duration ms(long millis) {
    return Duration.ofMillis(millis);
  }

  /**
   * Delivers a message from the peer. All arguments are in milliseconds.
   *
   * @param now this node's clock when the message arrives
   * @param echo the timestamp of this node that the message echoes, or 0 for none
   * @param waited how long the peer waited between receiving that timestamp and echoing it
   */
  private void receive(long now, long echo, long waited) {
    traffic.recordReceived(batchFrom("n2.1").echo(echo).waited(waited).build(), ms(now));
  }

  @Test
  void roundTripIsTimeSinceEchoedTimestampMinusPeersWait() {
    receive(1500, 1000, 300);
    assertThat(rtt.median()).contains(ms(200));
    assertThat(rtt.hasEstimate()).isTrue();
  }

  @Test
  void repeatedOrOlderEchoYieldsNoRoundTripSample() {
    receive(1500, 1000, 300);
    receive(5000, 1000, 400);
    receive(9000, 900, 0);
    assertThat(rtt.median()).contains(ms(200));
  }

  @Test
  void messageWithoutEchoYieldsNoRoundTripSample() {
    receive(1500, 0, 0);
    assertThat(rtt.hasEstimate()).isFalse();
  }

  @Test
  void echoOfFutureTimestampFromBeforeRestartYieldsNoRoundTripSample() {
    receive(1500, 60_000, 100);
    assertThat(rtt.hasEstimate()).isFalse();
    receive(1600, 1400, 0);
    assertThat(rtt.median()).contains(ms(200));
  }

  @Test
  void sinceLastReceivedCountsFromArrivalOfPeersLastMessage() {
    receive(1100, 0, 0);
    assertThat(traffic.sinceLastReceived(ms(1150))).isEqualTo(ms(50));
  }

  @Test
  void messageCountsAsLostIfNotEchoedAfterRoundTripPlusMargin() {
    receive(1100, 1000, 0);
    traffic.recordSent(ms(2000));
    receive(2100, 1500, 500);
    assertThat(traffic.peerMissedLastMessage(ms(2100), ms(20))).isFalse();
    assertThat(traffic.peerMissedLastMessage(ms(2121), ms(20))).isTrue();
    receive(2130, 2000, 0);
    assertThat(traffic.peerMissedLastMessage(ms(2200), ms(20))).isFalse();
  }

  @Test
  void messageCountsAsLostAfterDefaultTimeoutIfRoundTripIsUnknown() {
    traffic.recordSent(ms(2000));
    receive(2100, 0, 0);
    assertThat(traffic.peerMissedLastMessage(ms(3020), ms(20))).isFalse();
    assertThat(traffic.peerMissedLastMessage(ms(3021), ms(20))).isTrue();
  }

  @Test
  void peersSilenceCountsFromStartOfAckWaitOrFromItsLastMessage() {
    receive(1100, 1000, 0);
    Duration limit = ms(500).plus(rtt.retryTimeout());
    receive(2000, 0, 0);
    traffic.startAwaitingAck(ms(3000));
    traffic.recordSent(ms(3500));
    assertThat(traffic.receivedNothingFor(ms(500), ms(3000).plus(limit))).isFalse();
    assertThat(traffic.receivedNothingFor(ms(500), ms(3001).plus(limit))).isTrue();
    receive(3200, 0, 0);
    assertThat(traffic.receivedNothingFor(ms(500), ms(3200).plus(limit))).isFalse();
    assertThat(traffic.receivedNothingFor(ms(500), ms(3201).plus(limit))).isTrue();
  }

  @Test
  void sentNothingForBecomesTrueAfterPeriodPlusRetryTimeout() {
    receive(1100, 1000, 0);
    Duration limit = ms(500).plus(rtt.retryTimeout());
    traffic.recordSent(ms(3000));
    assertThat(traffic.sentNothingFor(ms(500), ms(3000).plus(limit))).isFalse();
    assertThat(traffic.sentNothingFor(ms(500), ms(3001).plus(limit))).isTrue();
  }
}
