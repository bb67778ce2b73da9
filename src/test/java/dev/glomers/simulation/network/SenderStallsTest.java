package dev.glomers.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SenderStallsTest {
  private static final long MILLISECOND = 1_000_000;
  private static final long MAX_NANOS = 100 * MILLISECOND;
  private static final long UNTIL_NANOS = 60_000 * MILLISECOND;

  private final SenderStalls stalls =
      new SenderStalls(MAX_NANOS, UNTIL_NANOS, new RandomStreams(1));

  private LongStream everyMillisecondFrom(long startNanos) {
    return LongStream.range(0, 10_000).map(count -> startNanos + count * MILLISECOND);
  }

  private long drawDelay(long nowNanos) {
    return stalls.drawDepartureNanos("n0", nowNanos) - nowNanos;
  }

  @Test
  void messagesOfASenderKeepTheirOrder() {
    assertThat(everyMillisecondFrom(0).map(now -> now + drawDelay(now))).isSorted();
  }

  @Test
  void longestStallComesCloseToTheMaximum() {
    assertThat(everyMillisecondFrom(0).map(this::drawDelay).max().orElseThrow())
        .isBetween(MAX_NANOS * 3 / 4, MAX_NANOS);
  }

  @Test
  void chainOfRequestsIsStalledForAtMostAFifthOfItsTime() {
    long nowNanos = 0;
    for (int request = 0; request < 4000; request++) {
      nowNanos += drawDelay(nowNanos) + MILLISECOND;
    }

    assertThat(nowNanos).isLessThan(5000 * MILLISECOND + MAX_NANOS);
  }

  @Test
  void noStallBeginsAfterTheTimeLimit() {
    assertThat(everyMillisecondFrom(UNTIL_NANOS).map(this::drawDelay)).containsOnly(0L);
  }
}
