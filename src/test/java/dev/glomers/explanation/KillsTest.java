package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that an explanation names a kill in every workload, but only a kill that lost the data.
 */
class KillsTest {
  private static final List<Fact.Kind> KILLS = List.of(Fact.Kind.KILLED, Fact.Kind.RECEIVER_KILLED);

  @ParameterizedTest
  @CsvSource({
    "2-unique-ids, textbook-unique-ids, 1",
    "3c-broadcast, textbook-retries, 1",
    "g-set, g-set, 1",
    "5c-kafka, textbook-owned-log, 6",
    "6b-txn, textbook-replicated-txn, 1",
    "6c-txn, textbook-atomic-txn, 1"
  })
  void killOfANodeThatKeepsItsDataInMemoryIsNamed(String partName, String challenge, long seed) {
    Part part = inMemory(partName, challenge);
    assertNamesKill(explain(Simulation.of(part, shortTest(part)), seed, "n1"));
  }

  @Test
  void earlierKillIsNotBlamedForAMessageThatALaterKillHasDropped() {
    Part part = inMemory("3b-broadcast", "textbook-flooding");
    List<Intervention> kills =
        Stream.of("0.001 kill n1", "0.002 start n1", "0.003 kill n1")
            .map(Intervention::parse)
            .toList();
    OfficialTest test = shortTest(part).but().nodeCount(2).timeLimit(8).build();
    Simulation simulation = Simulation.of(part, test).with(kills);

    assertThat(ExplainedRun.checked(simulation, 1, Figures.NONE).explanation().orElseThrow())
        .asString()
        .contains("n1 was killed at 0.003 s, and so never received");
  }

  /** The kill must come before a counter's node has gossiped its last add. */
  @ParameterizedTest
  @ValueSource(strings = {"4-g-counter", "pn-counter"})
  void killOfACounterInMemoryIsNamed(String partName) {
    Part part = inMemory(partName, "counter");
    OfficialTest busy = shortTest(part).but().rate(100).timeLimit(6).build();
    assertNamesKill(explain(Simulation.of(part, busy), 1, "n1"));
  }

  /**
   * Raft's invariants notice the loss first, so the test drops them to explain the clients' view.
   */
  @ParameterizedTest
  @CsvSource({"lin-kv, lin-kv, 4", "lin-kv, lin-kv, 5", "txn-list-append, list-append, 1"})
  void killOfAllReplicasOfARaftLogInMemoryIsNamed(String partName, String challenge, long seed) {
    Part part = inMemory(partName, challenge);
    Transcript transcript = new Transcript();
    Run run =
        Simulation.of(part, shortTest(part))
            .continuingAfterBrokenInvariant()
            .with(restartsOf("n0", "n1", "n2"))
            .run(seed, transcript)
            .without(CommonAnomalies.INVARIANT::matches);
    assertNamesKill(Explainer.explain(run, transcript, Figures.NONE).orElseThrow());
  }

  @ParameterizedTest
  @CsvSource({
    "2-unique-ids, textbook-counting-ids, 1",
    "3b-broadcast, textbook-local-broadcast, 1",
    "4-g-counter, textbook-read-write-counter, 1",
    "4-g-counter, textbook-cas-counter, 1",
    "5b-kafka, textbook-local-log, 1",
    "6b-txn, textbook-replicated-txn, 4"
  })
  void killIsNotBlamedForAnotherBug(String partName, String challenge, long seed) {
    Part part = inMemory(partName, challenge);
    assertNamesNoKill(explain(Simulation.of(part, shortTest(part)), seed, "n1"));
  }

  /** Each node gossips its own values and lists only those, so no read has a peer's value. */
  @ParameterizedTest
  @ValueSource(strings = {"n0", "n1"})
  void killOfTheSenderOrTheReceiverIsNotBlamedForIgnoredGossip(String node) {
    Map<String, List<Integer>> valuesByNode =
        Map.of("n0", new ArrayList<>(), "n1", new ArrayList<>());
    ScriptedBug bug =
        new ScriptedBug(
            "broadcast",
            2,
            request -> {
              List<Integer> values = valuesByNode.get(request.nodeId());
              if (request.type().equals("broadcast")) {
                values.add(request.field("message").asInt());
                request.sendToPeers("'type':'gossip','message':" + request.field("message"));
              }
              request.acknowledge(request.type().equals("read") ? ",'messages':" + values : "");
            });
    assertNamesNoKill(explain(bug.simulation(bug.test().but().timeLimit(7).build()), 1, node));
  }

  private static void assertNamesKill(Explanation explanation) {
    assertThat(explanation.factKinds())
        .containsAnyElementsOf(KILLS)
        .doesNotContain(Fact.Kind.VALUE_RECEIVED);
    assertThat(explanation.hint()).contains("kill");
  }

  private static void assertNamesNoKill(Explanation explanation) {
    assertThat(explanation.factKinds()).noneMatch(KILLS::contains);
    assertThat(explanation.hint()).doesNotContain("kill");
  }

  private static Part inMemory(String part, String challenge) {
    return FixedTuning.part(part)
        .with(Map.of("glomers.challenge", challenge, "glomers.durability", "memory"));
  }

  private static OfficialTest shortTest(Part part) {
    return part.tests()
        .get(0)
        .but()
        .rate(10)
        .latency(100)
        .timeLimit(12)
        .nemesis(List.of())
        .availability(Optional.empty())
        .build();
  }

  private static Explanation explain(Simulation simulation, long seed, String killedNode) {
    return ExplainedRun.checked(simulation.with(restartsOf(killedNode)), seed, Figures.NONE)
        .explanation()
        .orElseThrow();
  }

  private static List<Intervention> restartsOf(String... nodes) {
    return Stream.of(nodes)
        .flatMap(node -> Stream.of("8 kill " + node, "9 start " + node))
        .map(Intervention::parse)
        .toList();
  }
}
