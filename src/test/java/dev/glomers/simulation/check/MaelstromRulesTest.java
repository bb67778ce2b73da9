package dev.glomers.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.HandmadeHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the prediction of Maelstrom's verdict. A run counts as passing Maelstrom only if Maelstrom
 * could run its test, and none of Maelstrom's own rules would reject the run.
 */
class MaelstromRulesTest {
  private static final OfficialTest G_SET =
      OfficialTest.of("g-set").nodeCount(1).rate(10).timeLimit(5).build();

  record Add(int element) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(List<Integer> value) {}

  record Poll(Map<String, Integer> offsets) {}

  record PollOk(Map<String, List<List<Integer>>> msgs) {}

  record Send(String key, int msg) {}

  record SendOk(int offset) {}

  record CommitOffsets() {}

  record CommitOffsetsOk() {}

  record ListCommittedOffsets() {}

  record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}

  record Gossip() {}

  record Generate() {}

  record GenerateOk(Object id) {}

  record Txn() {}

  record TxnOk(List<String> txn) {}

  /**
   * Creates a single-node set whose reads contain every value twice. Only our checker reports that.
   */
  private static Challenge duplicatingSet() {
    List<Integer> values = new ArrayList<>();
    return (cluster, on) -> {
      on.request(
          Add.class,
          add -> {
            values.addAll(List.of(add.element(), add.element()));
            return new AddOk();
          });
      on.request(Read.class, read -> new ReadOk(List.copyOf(values)));
    };
  }

  private static Simulation duplicatingSet(OfficialTest test) {
    return Simulation.of(test, collaborators -> duplicatingSet());
  }

  @Test
  void runPassesMaelstromIfItsOnlyAnomalyIsOneThatMaelstromIgnores() {
    Run run = duplicatingSet(G_SET.but().nemesis(List.of("partition")).build()).run(1);
    assertThat(run.anomalies()).extracting(Anomaly::kind).containsOnly("duplicate");
    assertThat(run.passesMaelstrom()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "nemesis, loss",
    "nemesis, 'partition,pause'",
    "recovery, 1",
    "heal, none",
    "no-wrap-around, true",
    "consistency-models, 'read-committed,serializable'",
  })
  void verdictIsUnknownForATestThatMaelstromCannotRun(String option, String value) {
    Run run = duplicatingSet(G_SET.but().read(TestOption.named(option), value).build()).run(1);
    assertThat(run.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
    assertThat(run.passesMaelstrom()).isFalse();
  }

  @Test
  void verdictIsUnknownAfterAManualIntervention() {
    Run run = duplicatingSet(G_SET).with(List.of(Intervention.parse("3 cut n0"))).run(1);
    assertThat(run.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void verdictIsUnknownForARunThatEndedEarly() {
    Run run = duplicatingSet(G_SET).until(Duration.ofSeconds(5).toNanos()).run(1);
    assertThat(run.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void verdictIsUnknownAfterANodeSendsToAnUnknownDestination() {
    NodeFactory sendsToUnknownId =
        collaborators ->
            (cluster, on) -> {
              duplicatingSet().start(cluster, on);
              collaborators
                  .scheduler()
                  .after(Duration.ofSeconds(4), () -> collaborators.bus().send("x1", new Gossip()));
            };
    Run run = Simulation.of(G_SET, sendsToUnknownId).run(1);
    assertThat(run.anomalies()).extracting(Anomaly::kind).contains("not-a-message");
    assertThat(run.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  /** Runs a node whose replies omit all micro-operations. Only our client rejects such replies. */
  private static Run runWithEmptyTxnReplies(OfficialTest test) {
    Challenge skipsAllOperations =
        (cluster, on) -> on.request(Txn.class, txn -> new TxnOk(List.of()));
    return Simulation.of(test, collaborators -> skipsAllOperations).run(1);
  }

  @Test
  void verdictIsUnknownIfOnlyOurClientRejectsTheReplies() {
    OfficialTest test = OfficialTest.of("txn-rw-register").nodeCount(1).timeLimit(1).build();
    Run run = runWithEmptyTxnReplies(test);
    assertThat(run.anomalies())
        .filteredOn(anomaly -> anomaly.kind().equals("malformed-reply"))
        .isNotEmpty()
        .allMatch(Anomaly::beyondMaelstrom);
    assertThat(run.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void repliesThatOnlyOurClientRejectsDoNotLowerTheAvailabilityInMaelstrom() {
    OfficialTest test =
        OfficialTest.of("txn-rw-register")
            .nodeCount(1)
            .timeLimit(1)
            .availability(Optional.of("total"))
            .build();
    Run run = runWithEmptyTxnReplies(test);
    assertThat(run.anomalies())
        .filteredOn(anomaly -> anomaly.kind().equals("availability"))
        .singleElement()
        .matches(Anomaly::beyondMaelstrom);
  }

  @Test
  void correctRaftIsNotRejectedBecauseAPartitionLeavesItNoQuorum() {
    Part raft = Parts.find().get("lin-kv");
    Run run = Simulation.of(raft, raft.tests().get(0).but().timeLimit(5).build()).run(3);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.inconclusive()).isTrue();
    assertThat(run.maelstrom().objections()).contains("no cas succeeds");
  }

  @Test
  void maelstromRejectsANodeThatFailsTheTopologyRequest() {
    OfficialTest test = OfficialTest.of("broadcast").nodeCount(1).timeLimit(1).build();
    Run run = Simulation.of(test, collaborators -> (cluster, on) -> {}).run(1);
    assertThat(run.maelstrom().objections()).contains("a node does not accept topology");
  }

  @ParameterizedTest
  @ValueSource(strings = {"none", "loss"})
  void idsThatMaelstromCannotSortFailTheRunWhateverItsFaults(String fault) {
    OfficialTest test =
        OfficialTest.of("unique-ids").timeLimit(2).read(TestOption.NEMESIS, fault).build();
    NodeFactory objectIds =
        node ->
            (cluster, on) ->
                on.request(
                    Generate.class,
                    unused -> new GenerateOk(Map.of("n", node.scheduler().random().nextLong())));
    assertThat(Simulation.of(test, objectIds).run(1).anomalies())
        .extracting(Anomaly::kind)
        .containsExactly("rejected");
  }

  @ParameterizedTest
  @CsvSource({"1, partition", "3, partition", "3, loss", "3, full-disk"})
  void faultWithoutAnEffectDoesNotExcuseARunWithoutSuccess(int nodeCount, String fault) {
    Run run = runRefusingNodes(nodeCount, fault, /* gossips= */ false);
    assertThat(run.effects().keySet()).containsExactly(fault + ": started");
    assertThat(run.anomalies()).extracting(Anomaly::kind).containsExactly("never-ok");
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition", "loss", "kill", "pause"})
  void faultWithAnEffectExcusesARunThatMaelstromWouldFail(String fault) {
    Run run = runRefusingNodes(3, fault, /* gossips= */ true);
    assertThat(run.inconclusive()).isTrue();
    assertThat(run.maelstrom().objections()).containsExactly("no generate succeeds");
  }

  @ParameterizedTest
  @CsvSource({"3.5 cut n0, false", "3.5 kill n0, true", "3.5 pause n0, true"})
  void manualFaultExcusesARunOnlyIfItHadAnEffect(String action, boolean isExcused) {
    Run run = runRefusingNodes(1, "none", /* gossips= */ false, action);
    assertThat(run.inconclusive()).isEqualTo(isExcused);
    assertThat(run.valid()).isEqualTo(isExcused);
  }

  /** Runs nodes that refuse every request of the main phase, and serve the probes after it. */
  private static Run runRefusingNodes(
      int nodeCount, String fault, boolean gossips, String... actions) {
    OfficialTest test =
        OfficialTest.of("unique-ids")
            .nodeCount(nodeCount)
            .timeLimit(4)
            .nemesisInterval(0.3)
            .read(TestOption.NEMESIS, fault)
            .build();
    AtomicBoolean isMainPhase = new AtomicBoolean();
    NodeFactory nodes =
        node ->
            (cluster, on) -> {
              on.message(Gossip.class, (src, gossip) -> {});
              if (gossips) {
                Runnable gossip =
                    () -> cluster.peers().forEach(peer -> node.bus().send(peer, new Gossip()));
                node.scheduler().every(Duration.ofMillis(100), gossip);
              }
              on.request(
                  Generate.class,
                  unused -> {
                    if (isMainPhase.get()) {
                      throw new RpcException(ErrorCode.TEMPORARILY_UNAVAILABLE, "not yet");
                    }
                    return new GenerateOk(node.scheduler().random().nextLong());
                  });
            };
    Trace phases =
        new Trace() {
          @Override
          public void phase(long timeNanos, String name) {
            isMainPhase.set(name.equals(MAIN_PHASE));
          }
        };
    return Simulation.of(test, nodes)
        .with(Stream.of(actions).map(Intervention::parse).toList())
        .run(1, phases);
  }

  @Test
  void verdictIsUnknownIfAPollReturnsAKeyThatOurClientIgnores() {
    OfficialTest test = OfficialTest.of("kafka").nodeCount(1).rate(50).timeLimit(5).build();
    assertThat(
            Simulation.of(test, collaborators -> kafkaLog(false)).run(1).maelstrom().predictable())
        .isTrue();
    assertThat(
            Simulation.of(test, collaborators -> kafkaLog(true)).run(1).maelstrom().predictable())
        .isFalse();
  }

  /**
   * Creates a single-node Kafka log, which can add a key that no client uses to every poll reply.
   */
  private static Challenge kafkaLog(boolean withUnknownKey) {
    Map<String, List<List<Integer>>> logs = new HashMap<>();
    return (cluster, on) -> {
      on.request(
          Send.class,
          send -> {
            List<List<Integer>> log = logs.computeIfAbsent(send.key(), key -> new ArrayList<>());
            log.add(List.of(log.size(), send.msg()));
            return new SendOk(log.size() - 1);
          });
      on.request(
          Poll.class,
          poll -> {
            Map<String, List<List<Integer>>> msgs = new TreeMap<>();
            poll.offsets()
                .forEach(
                    (key, from) ->
                        msgs.put(
                            key, logs.getOrDefault(key, List.of()).stream().skip(from).toList()));
            if (withUnknownKey) {
              msgs.put("unknown", List.of(List.of(0, 1)));
            }
            return new PollOk(msgs);
          });
      on.request(CommitOffsets.class, commit -> new CommitOffsetsOk());
      on.request(ListCommittedOffsets.class, list -> new ListCommittedOffsetsOk(Map.of()));
    };
  }

  @Test
  void successOfAnExtraOperationThatMaelstromWouldNotSendDoesNotCount() {
    HandmadeHistory history = new HandmadeHistory(1);
    history.refuse(0, new Read());
    history.startProbes();
    history.succeed(0, new Read(), null);
    assertThat(MaelstromRules.checkSuccesses(new OperationStats(history.history())).objections())
        .containsExactly("no read succeeds");
  }

  @ParameterizedTest
  @CsvSource({"0.89, true", "0.9, false"})
  void nineOfTenSuccessesMissAnAvailabilityOfNinetyPercentDueToFloatRounding(
      String requiredAvailability, boolean passes) {
    HandmadeHistory history = new HandmadeHistory(1);
    history.refuse(0, new Read());
    for (int i = 0; i < 9; i++) {
      history.succeed(0, new Read(), null);
    }
    OfficialTest test = G_SET.but().availability(Optional.of(requiredAvailability)).build();
    OperationStats stats = new OperationStats(history.history());
    assertThat(MaelstromRules.checkAvailability(test, stats).passes()).isEqualTo(passes);
  }
}
