package dev.glomers.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LatencyTest {
  @Test
  void emptySampleHasNoQuantiles() {
    assertThat(Latency.of(new long[0])).isEmpty();
  }

  @Test
  void quantilesOfAnUnsortedSampleMatchJepsensDefinition() {
    assertThat(Latency.of(new long[] {5})).contains(new Latency(1, 5, 5, 5, 5));
    assertThat(Latency.of(new long[] {4, 2, 3, 1})).contains(new Latency(4, 3, 4, 4, 4));
    long[] hundredDownToOne = LongStream.range(0, 100).map(i -> 100 - i).toArray();
    assertThat(Latency.of(hundredDownToOne)).contains(new Latency(100, 51, 96, 100, 100));
  }
}
