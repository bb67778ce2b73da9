package dev.glomers.simulation.limits;

import static dev.glomers.simulation.limits.LargestTests.officialTestWith;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.error.UserError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeLimitsTest {
  private static final long GIGABYTE = 1_000_000_000;

  @ParameterizedTest
  @CsvSource({
    "1-echo, node-count, 10000",
    "3b-broadcast, node-count, 400",
    "3d-broadcast, node-count, 2000",
    "3d-broadcast, rate, 20000",
    "5c-kafka, time-limit, 2000",
    "5c-kafka, concurrency, 5000",
    "6c-txn, max-txn-length, 1000",
  })
  void largeTestIsRefusedInASmallHeapAndOnlyWarnedOfInALargeHeap(
      String partName, String option, int value) {
    Part part = FixedTuning.part(partName);
    OfficialTest test = officialTestWith(part, option, value);
    MemoryEstimate memory = MemoryEstimate.ofTesterAndNodes(part, test);
    assertThatExceptionOfType(UserError.class)
        .isThrownBy(() -> SizeLimits.requireFeasible(test, memory, GIGABYTE))
        .withMessageContainingAll("--" + option, "1000 MB", "-Xmx");
    assertThatCode(() -> SizeLimits.requireFeasible(test, memory, 20 * GIGABYTE))
        .doesNotThrowAnyException();
    assertThat(SizeLimits.warning(part, test, memory).orElseThrow())
        .contains("--" + option, partName);
  }

  @Test
  void noOfficialTestGetsAWarning() {
    assertThat(Parts.find().withWorkload())
        .isNotEmpty()
        .allSatisfy(
            part -> {
              OfficialTest test = part.tests().get(0);
              MemoryEstimate memory = MemoryEstimate.ofTesterAndNodes(part, test);
              assertThat(SizeLimits.warning(part, test, memory)).isEmpty();
            });
  }

  @Test
  void nodesOutsideOfThisProcessNeedNoHeap() {
    Part part = Parts.find().get("3b-broadcast");
    OfficialTest test = officialTestWith(part, "node-count", 400);
    assertThat(MemoryEstimate.ofTester(test).bytes()).isLessThan(GIGABYTE / 10);
  }

  @Test
  void extremelyLongTestIsRefusedEvenWithoutClientOperations() {
    OfficialTest test = OfficialTest.of("echo").rate(0).timeLimit(Integer.MAX_VALUE).build();
    assertThatExceptionOfType(UserError.class)
        .isThrownBy(() -> SizeLimits.requireFeasible(test, MemoryEstimate.ofTester(test)))
        .withMessageContainingAll("days", "--time-limit");
  }

  @Test
  void millionsOfFaultsAreRefused() {
    OfficialTest test =
        OfficialTest.of("echo").nemesis(List.of("kill")).nemesisInterval(0.00001).build();
    assertThatExceptionOfType(UserError.class)
        .isThrownBy(() -> SizeLimits.requireFeasible(test, MemoryEstimate.ofTester(test), GIGABYTE))
        .withMessageContaining("raise --nemesis-interval");
  }

  @Test
  void latencyOfWeeksGetsAWarning() {
    Part part = Parts.find().get("3c");
    OfficialTest test = officialTestWith(part, "latency", Integer.MAX_VALUE);
    assertThat(SizeLimits.warning(part, test, MemoryEstimate.ofTester(test)).orElseThrow())
        .contains("--latency");
  }

  @Test
  void totalTopologyOfManyNodesNeedsMuchMemory() {
    OfficialTest test = OfficialTest.of("broadcast").nodeCount(1000).topology("total").build();
    assertThat(MemoryEstimate.ofTester(test).bytes()).isGreaterThan(GIGABYTE);
  }
}
