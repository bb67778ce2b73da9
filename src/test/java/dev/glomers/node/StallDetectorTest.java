package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallDetectorTest {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final StallDetector detector = new StallDetector(0);

  private long earliestArrivalMillis(long readMillis) {
    return detector.earliestArrivalNanos(readMillis * NANOS_PER_MILLI) / NANOS_PER_MILLI;
  }

  private void recordRegularHeartbeatsUntil(long endMillis) {
    for (long now = 0; now <= endMillis; now += 200) {
      detector.recordHeartbeat(now * NANOS_PER_MILLI);
    }
  }

  @Test
  void lineIsAssumedToArriveWhenReadIfThereWasNoStall() {
    for (long now = 0; now < 10_000; now += 300) {
      detector.recordHeartbeat(now * NANOS_PER_MILLI);
      assertThat(earliestArrivalMillis(now - 1)).isEqualTo(now - 1);
    }
  }

  @Test
  void lineReadDuringOrJustAfterAStallMayHaveArrivedWhenTheStallBegan() {
    recordRegularHeartbeatsUntil(1_000);
    detector.recordHeartbeat(9_000 * NANOS_PER_MILLI);
    assertThat(earliestArrivalMillis(999)).isEqualTo(999);
    assertThat(earliestArrivalMillis(8_999)).isEqualTo(1_000);
    assertThat(earliestArrivalMillis(9_299)).isEqualTo(1_000);
    assertThat(earliestArrivalMillis(9_300)).isEqualTo(9_300);
  }

  @Test
  void stallThatBeginsDuringTheCatchUpPeriodExtendsThePreviousStall() {
    recordRegularHeartbeatsUntil(1_000);
    detector.recordHeartbeat(5_000 * NANOS_PER_MILLI);
    detector.recordHeartbeat(5_200 * NANOS_PER_MILLI);
    detector.recordHeartbeat(9_000 * NANOS_PER_MILLI);
    assertThat(earliestArrivalMillis(9_001)).isEqualTo(1_000);
    detector.recordHeartbeat(9_300 * NANOS_PER_MILLI);
    detector.recordHeartbeat(19_000 * NANOS_PER_MILLI);
    assertThat(earliestArrivalMillis(19_001)).isEqualTo(9_300);
  }
}
