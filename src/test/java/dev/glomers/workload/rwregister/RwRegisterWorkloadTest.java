package dev.glomers.workload.rwregister;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.workload.BrokenNodes;
import dev.glomers.workload.Runs;
import dev.glomers.workload.transaction.ReadEvidence.NeverWritten;
import dev.glomers.workload.transaction.TxnMessages.Txn;
import dev.glomers.workload.transaction.TxnMessages.TxnOk;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Runs the {@code txn-rw-register} workload in the simulator, on correct and broken nodes. */
class RwRegisterWorkloadTest {
  @Test
  void correctReplicasPassWithAndWithoutPartitions() {
    assertThat(run(Replica::new).anomalies()).isEmpty();
    assertThat(Runs.run("txn-rw-register", 3, 300, Replica::new, "partition").anomalies())
        .isEmpty();
  }

  @Test
  void correctReplicasPassWhenTheyDoNotExposeTheirVersions() {
    NodeFactory opaqueNodes = BrokenNodes.withoutInspection(Replica::new);
    assertThat(run(opaqueNodes).anomalies()).isEmpty();
  }

  @Test
  void generatesAsManyTransactionsAndKeysAsMaelstrom() {
    Run run = Runs.run("txn-rw-register", 1, 300, Replica::new);
    // The run has about 3,000 transactions with 2.5 micro-operations each, half of them writes.
    // A key is replaced after 16 writes, and ten keys are in use at a time.
    assertThat(Runs.figure(run, "transactions")).isBetween(2900L, 3100L);
    assertThat(Runs.figure(run, "keys")).isBetween(220L, 260L);
    assertThat(Runs.figure(run, "causally-checked")).isEqualTo(Runs.figure(run, "transactions"));
  }

  @Test
  void builtInSolutionIsCheckedForCausalityWhileOtherNodesGetOnlyTheOfficialModel() {
    Part part = Parts.find().get("6b-txn");
    OfficialTest official = part.tests().get(0).but().timeLimit(1).build();
    Simulation builtIn = Simulation.of(part, official);
    assertThat(Runs.figure(builtIn.run(1), "causally-checked")).isPositive();
    assertThat(builtIn.test().options()).containsEntry("--consistency-models", "read-uncommitted");
    NodeFactory otherNodes = Replica::new;
    Run otherRun = Simulation.of(official, otherNodes).run(1);
    assertThat(Runs.figure(otherRun, "causally-checked")).isZero();
  }

  @Test
  void unknownConsistencyModelIsRejected() {
    OfficialTest test =
        OfficialTest.of("txn-rw-register").consistencyModels(List.of("serialisable")).build();
    NodeFactory nodes = Replica::new;
    Simulation simulation = Simulation.of(test, nodes);
    assertThatThrownBy(() -> simulation.run(1))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("glomers.part.consistency-models: ");
  }

  @Test
  void losingUnreplicatedWritesInAKillIsNoAnomaly() {
    // At this low rate, a key stays in use long enough to be accessed before and after a kill.
    assertThat(Runs.anomalyKindsUnderKills("txn-rw-register", 3, 30, RestartSafeReplica::new))
        .isEmpty();
  }

  @Test
  void transactionWithAnIndefiniteErrorMayOrMayNotTakeEffect() {
    NodeFactory sometimesCrashing =
        collaborators ->
            new Replica(collaborators) {
              private int txnCount;

              @Override
              TxnOk execute(Txn request) {
                if (++txnCount % 40 == 0) {
                  throw new IllegalStateException("crashed before executing the transaction");
                }
                TxnOk reply = super.execute(request);
                if (txnCount % 40 == 20) {
                  throw new IllegalStateException("crashed after executing the transaction");
                }
                return reply;
              }
            };
    assertThat(run(sometimesCrashing).anomalies()).isEmpty();
  }

  @Test
  void readOfAnInventedValueIsReportedWithThatValue() {
    NodeFactory inventing =
        collaborators ->
            new Replica(collaborators) {
              @Override
              Json read(String key, Map<String, Json> ownWrites) {
                return Json.of(77);
              }
            };
    assertThat(run(inventing).anomalies())
        .filteredOn(anomaly -> anomaly.kind().equals("never-written"))
        .isNotEmpty()
        .allSatisfy(
            anomaly -> {
              NeverWritten evidence = (NeverWritten) anomaly.evidence();
              assertThat(evidence.value()).isEqualTo(77);
              assertThat(evidence.read().result()).isEqualTo(77);
              assertThat(evidence.summary()).endsWith("no transaction wrote 77 to that key");
            });
  }

  private static Run run(NodeFactory nodes) {
    return Runs.run("txn-rw-register", 3, 300, nodes);
  }
}
