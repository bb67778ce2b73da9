package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the message cost, the latency and the throughput of solutions in their official tests. The
 * partitions are removed, because operations that a node refuses would lower the cost per
 * operation.
 */
class PartsCostTest {
  @Test
  void growOnlySetStaysWithinItsMessageBudget() {
    Part part = Parts.find().get("g-set");
    Run run = runWithoutFaults(part);
    assertThat(run.anomalies()).isEmpty();
    Goals.assertMet(part, run);
  }

  /**
   * Maelstrom's demos reply in a median of 29 ms and 16 ms. The limits here are lower, because
   * computation takes no time in the simulator.
   */
  @ParameterizedTest
  @CsvSource({"lin-kv, 20", "txn-list-append, 8"})
  void raftByDefaultRepliesFasterThanMaelstromsDemos(String name, int maxMedianMillis) {
    Part part = Parts.find().get(name);
    Run run = runWithoutFaults(part);
    assertServesTheOfferedLoad(part, run);
    Goals.assertMet(part, run);
    assertThat(Duration.ofNanos(run.latency().orElseThrow().p50Nanos()))
        .as(
            "the median reply misses our own goal; if you have changed the tuning, adjust"
                + " the row of %s in PartsCostTest",
            name)
        .isLessThanOrEqualTo(Duration.ofMillis(maxMedianMillis));
  }

  @ParameterizedTest
  @CsvSource({"lin-kv, 0.48", "txn-list-append, 0.36"})
  void raftWithALongIntervalSendsFewMessages(String name, double maxMessagesPerOperation) {
    Part part = FixedTuning.part(name).with(Map.of("glomers.consensus.interval", "375ms"));
    Run run = runWithoutFaults(part);
    assertServesTheOfferedLoad(part, run);
    assertThat(run.serverMessagesPerOperation()).isLessThanOrEqualTo(maxMessagesPerOperation);
  }

  private static void assertServesTheOfferedLoad(Part part, Run run) {
    OfficialTest test = part.tests().get(0);
    assertThat(run.anomalies()).isEmpty();
    assertThat((double) run.operations()).isGreaterThan(0.95 * test.rate() * test.timeLimit());
  }

  private static Run runWithoutFaults(Part part) {
    OfficialTest test = part.tests().get(0).but().nemesis(List.of()).build();
    return Simulation.of(part, test).run(1);
  }
}
