package dev.glomers.session.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WorkersTest {
  private static final long MIB = 1 << 20;

  @Test
  void everyCoreGetsAWorkerWhenTheHeapIsLargeEnough() {
    assertThat(Workers.count(50 * MIB, 8, 2048 * MIB)).isEqualTo(8);
  }

  @Test
  void smallHeapLimitsTheNumberOfWorkers() {
    assertThat(Workers.count(50 * MIB, 64, 512 * MIB)).isBetween(2, 4);
  }

  @Test
  void largerTestGetsFewerWorkers() {
    assertThat(Workers.count(500 * MIB, 8, 2048 * MIB)).isEqualTo(2);
  }

  @Test
  void oneWorkerRunsEvenIfItsMemoryEstimateExceedsTheHeap() {
    assertThat(Workers.count(50 * MIB, 64, 32 * MIB)).isOne();
  }
}
