package dev.glomers.workload.linkv;

import static dev.glomers.workload.BrokenNodes.alteringReplies;
import static dev.glomers.workload.BrokenNodes.ignoringClients;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.history.Operation;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.workload.Runs;
import dev.glomers.workload.When;
import dev.glomers.workload.linkv.LinKvEvidence.Version;
import dev.glomers.workload.linkv.LinKvWorkload.Cas;
import dev.glomers.workload.linkv.LinKvWorkload.Read;
import dev.glomers.workload.linkv.LinKvWorkload.Write;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs the lin-kv workload on simulated nodes. {@link LinKvBugs} has many more broken nodes. */
class LinKvWorkloadTest {
  private static final NodeFactory PROXY =
      collaborators -> new StoreProxy(collaborators.store("lin-kv"));

  @Test
  void operationMixIsAQuarterReadsAQuarterWritesAndHalfCas() {
    // There are two groups of six threads, and only three threads of the first group read.
    Run run = run(12, PROXY);
    assertThat(share(run, Read.class)).isBetween(0.22, 0.28);
    assertThat(share(run, Write.class)).isBetween(0.22, 0.28);
    assertThat(share(run, Cas.class)).isBetween(0.45, 0.55);
  }

  @Test
  void concurrencyMustBeAMultipleOfTwiceTheNodeCount() {
    assertThatThrownBy(() -> run(9, PROXY))
        .hasMessage(
            "glomers.part.concurrency: lin-kv needs a multiple of 6 (twice the node count), not 9");
  }

  @Test
  void groupMovesToANewKeyAfterTwentyClientProcesses() {
    Run run = run(6, ignoringClients(PROXY, When.ALWAYS));
    // Every request times out. Each timed-out write or cas starts a new client process; a timed-out
    // read does not. A key begins with 6 processes, so it is abandoned after 15 more.
    long timedOutUpdates =
        maelstromOperations(run)
            .filter(operation -> !(operation.request() instanceof Read))
            .count();
    assertThat(Runs.figure(run, "keys"))
        .isBetween(3 + timedOutUpdates / 15, 4 + timedOutUpdates / 15);
  }

  @Test
  void readOfAValueThatWasNeverWrittenIsReportedAsNonlinearizable() {
    NodeFactory reads77 =
        alteringReplies(
            PrimaryKv::new,
            PrimaryKv.ReadOk.class,
            When.ALWAYS,
            ok -> new PrimaryKv.ReadOk(Json.of(77)));
    assertThat(run(6, reads77).anomalies())
        .filteredOn(anomaly -> anomaly.kind().equals("nonlinearizable"))
        .map(anomaly -> (LinKvEvidence) anomaly.evidence())
        .anySatisfy(
            evidence -> {
              assertThat(evidence.operation().request()).isInstanceOf(Read.class);
              assertThat(evidence.possibleValues()).isNotEmpty();
              assertThat(evidence.observed()).isEqualTo(new Version(Json.of(77), null));
            });
  }

  /** Returns the fraction of the run's operations that have the collaborators request type. */
  private static double share(Run run, Class<? extends Record> type) {
    return (double)
            maelstromOperations(run)
                .filter(operation -> type.isInstance(operation.request()))
                .count()
        / run.operations();
  }

  private static Stream<Operation> maelstromOperations(Run run) {
    return run.history().orElseThrow().operations().stream().filter(Operation::isOfMaelstrom);
  }

  private static Run run(int clients, NodeFactory nodes) {
    OfficialTest test =
        OfficialTest.of("lin-kv")
            .nodeCount(3)
            .concurrency("" + clients)
            .rate(100)
            .timeLimit(20)
            .nemesis(List.of())
            .build();
    return Simulation.of(test, nodes).run(1);
  }
}
