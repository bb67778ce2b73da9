package dev.glomers.cli.test;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.simulation.diagnosis.BeginnerNode;
import dev.glomers.simulation.diagnosis.BeginnerNode.Bug;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Anomaly;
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
                ? BeginnerNode.run(Bug.COUNTER_TRUSTS_STALE_READS, test, seed, Trace.NONE)
                    .with(new Anomaly("no-init", "late"))
                : BeginnerNode.run(Bug.COUNTER_TRUSTS_STALE_READS, test, seed, trace);
    assertThat(WorkloadDetector.implementedParts(nodes, Parts.find().matching("4"))).hasSize(1);
  }

  @Test
  void workloadsWithTheSameRequestTypesAreDistinguishedByTheirReplyValues() throws Exception {
    TestRunner nodes =
        (test, seed, trace) -> BeginnerNode.run(Bug.COUNTER_TRUSTS_STALE_READS, test, seed, trace);
    assertThat(WorkloadDetector.implementedParts(nodes, Parts.find().matching("all")))
        .extracting(Part::name)
        .contains("2-unique-ids", "4-g-counter", "6a-txn", "6c-txn")
        .doesNotContain("1-echo", "5a-kafka", "g-set", "lin-kv", "txn-list-append");
  }
}
