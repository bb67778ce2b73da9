package dev.glomers.gossip.peers;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PeerClockTest {
  private final PeerClock clock = new PeerClock();

  private static Duration ms(long millis) {
    return Duration.ofMillis(millis);
  }

  @Test
  void arrivalIsPredictedFromFastestOfLastFiveMessages() {
    clock.recordTimestamp(7000, ms(1100));
    clock.recordTimestamp(7100, ms(1130));
    clock.recordTimestamp(7200, ms(1400));
    assertThat(clock.predictArrival(8000)).isEqualTo(ms(2030));
    for (int i = 0; i < 5; i++) {
      clock.recordTimestamp(7300 + i, ms(1400 + i));
    }
    assertThat(clock.predictArrival(8000)).isEqualTo(ms(2100));
  }

  @Test
  void lastTimestampIsZeroUntilFirstMessageArrives() {
    assertThat(clock.lastTimestamp()).isZero();
    clock.recordTimestamp(7000, ms(1100));
    assertThat(clock.lastTimestamp()).isEqualTo(7000);
  }
}
