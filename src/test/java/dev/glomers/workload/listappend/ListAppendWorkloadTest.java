package dev.glomers.workload.listappend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.workload.Runs;
import dev.glomers.workload.listappend.ListEvidence.LostAppend;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the {@code txn-list-append} workload in the simulator, on correct and broken nodes. */
class ListAppendWorkloadTest {
  @Test
  void generatesAsManyTransactionsKeysAndAppendsAsMaelstrom() {
    Run run = Runs.run("txn-list-append", 1, 300, PrimaryLists::new);
    // The run has about 3,000 transactions with 2.5 micro-operations each, half of them appends.
    // A key is replaced after 16 appends, and ten keys are in use at a time.
    assertThat(Runs.figure(run, "transactions")).isBetween(2900L, 3100L);
    assertThat(Runs.figure(run, "keys")).isBetween(220L, 260L);
    assertThat(Runs.figure(run, "ordered-appends")).isBetween(3550L, 3950L);
  }

  @Test
  void ninthAppendIsReportedAsLostWhenReadsReturnOnlyEightElements() {
    NodeFactory truncating =
        collaborators ->
            new PrimaryLists(collaborators) {
              @Override
              Json read(Json key) {
                List<Json> list = lists.getOrDefault(key, List.of());
                return Json.of(list.size() < 9 ? list : list.subList(0, 8));
              }
            };
    assertThat(Runs.run("txn-list-append", 3, 100, truncating).anomalies())
        .anyMatch(
            anomaly ->
                anomaly.kind().equals("lost-append")
                    && anomaly.evidence() instanceof LostAppend lost
                    && lost.value() == 9
                    && lost.read().access().values().size() == 8);
  }
}
