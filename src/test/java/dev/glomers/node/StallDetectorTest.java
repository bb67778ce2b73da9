package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StallDetectorTest {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private long nowMillis;
  private final StallDetector detector = new StallDetector(() -> nowMillis * NANOS_PER_MILLI);

  /** Records a heartbeat after a gap, and returns the possible age of a line that is read then. */
  private long ageAfter(long gapMillis) {
    nowMillis += gapMillis;
    return nowMillis - detector.recordHeartbeat() / NANOS_PER_MILLI;
  }

  @Test
  void lineIsAssumedToArriveWhenReadIfThereWasNoStall() {
    assertThat(ageAfter(300)).isZero();
    assertThat(ageAfter(300)).isZero();
  }

  @Test
  void lineReadJustAfterAStallMayHaveArrivedWhenTheStallBegan() {
    assertThat(ageAfter(8_000)).isEqualTo(8_000);
    assertThat(ageAfter(299)).isEqualTo(8_299);
    assertThat(ageAfter(1)).isZero();
  }

  @Test
  void secondStallDoesNotCountAsCatchingUp() {
    ageAfter(6_000);
    ageAfter(10);
    assertThat(ageAfter(400)).isEqualTo(6_410);
    assertThat(ageAfter(290)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"350,200", "350,10", "1000,50", "3000,200"})
  void stallsOfAThrottledProcessDoNotAddUp(long stalledMillis, long runningMillis) {
    for (int period = 0; period < 100; period++) {
      assertThat(ageAfter(stalledMillis)).isLessThan(stalledMillis + 1_000);
      ageAfter(runningMillis);
    }
  }
}
