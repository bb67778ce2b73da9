package dev.glomers.simulation.workload.txn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.BrokenNodes;
import dev.glomers.simulation.workload.Runs;
import dev.glomers.simulation.workload.transaction.TxnMessages.Txn;
import dev.glomers.simulation.workload.transaction.TxnMessages.TxnOk;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RwRegisterWorkloadTest {
  @Test
  void passesReplicasThatMergeTheirStates() {
    assertThat(run(Replica::new).anomalies()).isEmpty();
    assertThat(Runs.run("txn-rw-register", 3, 300, Replica::new, "partition").anomalies())
        .isEmpty();
  }

  @Test
  void passesNodesThatCannotBeLookedInto() {
    NodeFactory closed = BrokenNodes.closed(Replica::new);
    assertThat(run(closed).anomalies()).isEmpty();
  }

  @Test
  void readsAndWritesAsMaelstromDoes() {
    Run run = Runs.run("txn-rw-register", 1, 300, Replica::new);
    // 3,000 transactions of 2.5 operations, half of them writes, 16 a key, with ten keys in use.
    assertThat(Runs.figure(run, "transactions")).isBetween(2900L, 3100L);
    assertThat(Runs.figure(run, "keys")).isBetween(220L, 260L);
    assertThat(Runs.figure(run, "causally-checked")).isEqualTo(Runs.figure(run, "transactions"));
  }

  @Test
  void ourSolutionMustKeepMoreThanItsOfficialTestAsksFor() {
    Part part = Parts.find().get("6b-txn");
    OfficialTest official = part.tests().get(0).but().timeLimit(1).build();
    Simulation simulation = Simulation.of(part, official);
    assertThat(Runs.figure(simulation.run(1), "causally-checked")).isPositive();
    assertThat(simulation.options()).containsEntry("--consistency-models", "read-uncommitted");
    NodeFactory nodes = Replica::new;
    Run ofOthers = Simulation.of(official, nodes).run(1);
    assertThat(Runs.figure(ofOthers, "causally-checked")).isZero();
  }

  @Test
  void refusesModelsThatNobodyKnows() {
    OfficialTest test =
        OfficialTest.of("txn-rw-register").consistencyModels(List.of("serialisable")).build();
    NodeFactory nodes = Replica::new;
    Simulation simulation = Simulation.of(test, nodes);
    assertThatThrownBy(() -> simulation.run(1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("glomers.part.consistency-models: ");
  }

  @Test
  void passesWhatAKillTakesWithIt() {
    assertThat(afterKills(RestartSafeReplica::new)).isEmpty();
  }

  @Test
  void leavesOpenWhetherAnUncertainTransactionHappened() {
    NodeFactory unclear =
        given ->
            new Replica(given) {
              private int count;

              @Override
              TxnOk run(Txn txn) {
                if (++count % 40 == 0) {
                  throw new IllegalStateException("not done");
                }
                TxnOk ok = super.run(txn);
                if (count % 40 == 20) {
                  throw new IllegalStateException("done");
                }
                return ok;
              }
            };
    assertThat(run(unclear).anomalies()).isEmpty();
  }

  @Test
  void tellsWhoSawWhat() {
    Run run =
        run(
            given ->
                new Replica(given) {
                  @Override
                  Json read(String key, Map<String, Json> writes) {
                    return Json.of(77);
                  }
                });
    assertThat(run.anomalies())
        .extracting(Anomaly::toString)
        .anyMatch(
            words ->
                words.matches(
                    "never-written.*: .* invoked \\[.*]: ok, \\[.*]; it read key \\d+ = 77, but"
                        + " nobody wrote 77"));
  }

  private static Set<String> afterKills(NodeFactory nodes) {
    // So few transactions that keys are in use for long.
    return Runs.kindsAfterKills("txn-rw-register", 3, 30, nodes);
  }

  private static Run run(NodeFactory nodes) {
    return Runs.run("txn-rw-register", 3, 300, nodes);
  }
}
