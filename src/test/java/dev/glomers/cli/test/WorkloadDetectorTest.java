package dev.glomers.cli.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.simulation.diagnosis.BeginnerNode;
import dev.glomers.simulation.diagnosis.Bug;
import dev.glomers.simulation.diagnosis.CounterBug;
import dev.glomers.simulation.diagnosis.TransactionBug;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Anomaly;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

class WorkloadDetectorTest {
  @Test
  void probeIsRetriedAloneIfNodesFailToStartDuringConcurrentProbes() throws Exception {
    // The first probe of each workload reports that the nodes did not start.
    Set<String> probedWorkloads = ConcurrentHashMap.newKeySet();
    TestRunner nodes =
        (test, seed, trace) ->
            probedWorkloads.add(test.workload())
                ? BeginnerNode.run(CounterBug.COUNTER_TRUSTS_STALE_READS, test, seed, Trace.NONE)
                    .with(new Anomaly("no-init", "late"))
                : BeginnerNode.run(CounterBug.COUNTER_TRUSTS_STALE_READS, test, seed, trace);
    assertThat(WorkloadDetector.implementedParts(nodes, Parts.find().matching("4"))).hasSize(1);
  }

  @Test
  void workloadsWithTheSameRequestTypesAreDistinguishedByTheirReplyValues() throws Exception {
    assertThat(partsImplementedBy(CounterBug.COUNTER_TRUSTS_STALE_READS))
        .contains("4-g-counter")
        .doesNotContain("g-set", "lin-kv");
    assertThat(partsImplementedBy(TransactionBug.TXN_LAST_ARRIVAL_WINS))
        .contains("6a-txn", "6c-txn")
        .doesNotContain("txn-list-append");
  }

  private static List<String> partsImplementedBy(Bug bug) throws Exception {
    TestRunner nodes = (test, seed, trace) -> BeginnerNode.run(bug, test, seed, trace);
    return WorkloadDetector.implementedParts(nodes, Parts.find().matching("all")).stream()
        .map(Part::name)
        .toList();
  }
}
