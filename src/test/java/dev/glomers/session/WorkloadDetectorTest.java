package dev.glomers.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.CounterBug;
import dev.glomers.explanation.corpus.TransactionBug;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkloadDetectorTest {

  @Test
  void workloadsWithTheSameRequestTypesAreDistinguishedByTheirReplyValues() throws Exception {
    assertThat(partsImplementedBy(CounterBug.COUNTER_TRUSTS_STALE_READS))
        .contains("4-g-counter")
        .doesNotContain("g-set", "lin-kv");
    assertThat(partsImplementedBy(TransactionBug.TXN_LAST_ARRIVAL_WINS))
        .contains("6a-txn", "6c-txn")
        .doesNotContain("txn-list-append");
  }

  record Topology() {}

  @Test
  void crashIsToldFromARefusal() throws Exception {
    Challenge crashing =
        (cluster, on) ->
            on.request(
                Topology.class,
                request -> {
                  throw new IllegalStateException("a typo");
                });
    TestRunner nodes =
        (test, seed, trace) ->
            Simulation.of(test, (NodeFactory) unused -> crashing).run(seed, trace);
    List<Part> parts = List.of(Parts.find().get("1"), Parts.find().get("3a"));

    assertThat(WorkloadDetector.reactionsOf(nodes, parts).crashed()).containsExactly(parts.get(1));
  }

  private static List<String> partsImplementedBy(Bug bug) throws Exception {
    TestRunner nodes = (test, seed, trace) -> bug.simulation(test).run(seed, trace);
    return WorkloadDetector.reactionsOf(nodes, Parts.find().matching("all")).answered().stream()
        .map(Part::name)
        .toList();
  }
}
