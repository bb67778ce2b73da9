package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.history.Operation;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests runs in which the faults end only for a majority of the nodes ({@link Heal#CORE}). */
class HealTest {
  private static final int SEEDS = Suite.seeds(20);

  @Test
  void onlyTheHealedMajorityReceivesFinalOperations() {
    Run run = simulation("3c", "partition").run(1);
    Set<String> nodesWithFinalOperations = new TreeSet<>();
    run.history().orElseThrow().operations().stream()
        .filter(Operation::isFinal)
        .forEach(operation -> nodesWithFinalOperations.add(operation.node()));
    assertThat(nodesWithFinalOperations).hasSize(3);
    assertThat(run.effects()).containsEntry("outside the core: cut off", 2L);
    assertThat(run.skippedChecks()).contains(SkippedCheck.Simple.MINORITY_NEVER_HEALED);
  }

  @Test
  void unhealedNodesStayIsolatedKilledOrPausedDependingOnTheFaults() {
    Set<String> effects = new TreeSet<>();
    for (long seed = 1; seed <= 3; seed++) {
      effects.addAll(simulation("3c", "kill", "pause", "loss").run(seed).effects().keySet());
    }
    assertThat(effects)
        .contains(
            "outside the core: cut off", "outside the core: killed", "outside the core: paused");
    assertThat(simulation("3c", "pause").run(1).effects())
        .containsEntry("outside the core: paused", 2L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "3c", "3d", "4", "6c"})
  void healedMajorityMakesProgressAndConverges(String part) {
    assertThat(Tests.invalidRuns(simulation(part, "partition", "pause"), SEEDS)).isEmpty();
  }

  @Test
  @Tag("long")
  void nodeThatAFailedSyncHasCrashedIsIsolatedInsteadOfPaused() {
    Part part = FixedTuning.part("lin-kv");
    OfficialTest test =
        part.tests().get(0).but().nemesis(List.of("failing-sync", "pause")).timeLimit(3).build();
    assertThat(Tests.invalidRuns(Simulation.of(part, test).healing(Heal.CORE), 60)).isEmpty();
  }

  /** The replicated Kafka log makes an entry visible only after all nodes have responded. */
  @ParameterizedTest
  @CsvSource({"5b, unreached", "5c, unreached"})
  void kafkaLogThatWaitsForUnhealedNodesIsReportedAsInvalid(String part, String kind) {
    assertThat(Tests.invalidRuns(simulation(part, "partition", "pause"), SEEDS))
        .isNotEmpty()
        .allSatisfy(run -> assertThat(Tests.anomalyKinds(run)).isSubsetOf(kind, "unseen"));
  }

  @Test
  void starBroadcastIsInvalidIfItsHubIsNeverHealed() {
    Simulation star =
        Simulation.of(Tests.of("broadcast", "pause"), StarBroadcast.nodes(0, 100))
            .healing(Heal.CORE);
    assertThat(LongStream.rangeClosed(1, 20).mapToObj(star::run).anyMatch(run -> !run.valid()))
        .isTrue();
  }

  /** Nodes that reply to a client only after n4 has replied to a ping, which n4 never does. */
  private static final NodeFactory NODES_DEPENDING_ON_N4 =
      collaborators ->
          (cluster, on) ->
              on.request(
                  Generate.class,
                  generate ->
                      collaborators
                          .bus()
                          .request(cluster.nodes().get(4), new Ping(), PingOk.class)
                          .exceptionallyCompose(failure -> new CompletableFuture<>())
                          .thenApply(ok -> new GenerateOk(cluster.self())));

  @Test
  void healedNodeThatStopsReplyingIsReportedAsUnanswered() {
    Run run =
        Simulation.of(Tests.of("unique-ids", "pause"), NODES_DEPENDING_ON_N4)
            .healing(Heal.CORE)
            .run(1);
    assertThat(Tests.anomalyKinds(run)).contains("unanswered");
  }

  record Generate() {}

  record GenerateOk(String id) {}

  record Ping() {}

  record PingOk() {}

  private static Simulation simulation(String name, String... faults) {
    Part part = FixedTuning.part(name);
    OfficialTest test = part.tests().get(0);
    int nodes = Math.max(5, Math.min(9, test.nodeCount()));
    return Simulation.of(
            part, Tests.of(test.workload(), nodes, Math.min(20, test.rate()), 20, faults))
        .healing(Heal.CORE);
  }
}
