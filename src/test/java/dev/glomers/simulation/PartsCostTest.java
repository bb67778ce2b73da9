package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the message cost and the throughput of solutions in their official tests. The partitions
 * are removed, because operations that a node refuses would lower the cost per operation.
 */
class PartsCostTest {
  @ParameterizedTest
  @CsvSource({"g-set, 0.04", "lin-kv, 0.48", "txn-list-append, 0.36"})
  void serverMessagesPerOperationStayWithinTheBudget(String name, double maxMessagesPerOperation) {
    Run run = runWithoutFaults(name);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.serverMessagesPerOperation()).isLessThanOrEqualTo(maxMessagesPerOperation);
  }

  @ParameterizedTest
  @CsvSource({"lin-kv, 1800", "txn-list-append, 2000"})
  void consensusKeepsUpWithTheOfferedLoad(String name, int offeredOperations) {
    assertThat((double) runWithoutFaults(name).operations())
        .isGreaterThan(0.95 * offeredOperations);
  }

  private static Run runWithoutFaults(String name) {
    Part part = Parts.find().matching(name).get(0);
    OfficialTest test = part.tests().get(0).but().nemesis(List.of()).build();
    return Simulation.of(part, test).run(1);
  }
}
