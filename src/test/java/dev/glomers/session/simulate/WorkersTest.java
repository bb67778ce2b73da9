package dev.glomers.session.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import org.junit.jupiter.api.Test;

class WorkersTest {
  private static final long MIB = 1 << 20;

  private final OfficialTest test = Parts.find().get("6c-txn").tests().get(0);

  @Test
  void everyCoreGetsAWorkerWhenTheHeapIsLargeEnough() {
    assertThat(Workers.count(test, 8, 2048 * MIB)).isEqualTo(8);
  }

  @Test
  void smallHeapLimitsTheNumberOfWorkers() {
    assertThat(Workers.count(test, 64, 512 * MIB)).isBetween(2, 4);
  }

  @Test
  void testWithMoreOperationsGetsFewerWorkers() {
    assertThat(Workers.count(test.but().rate(10_000).build(), 8, 2048 * MIB)).isEqualTo(2);
  }

  @Test
  void oneWorkerRunsEvenIfItsMemoryEstimateExceedsTheHeap() {
    assertThat(Workers.count(test, 64, 32 * MIB)).isOne();
  }
}
