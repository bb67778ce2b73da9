package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.HandmadeHistory;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run passes Maelstrom only if Maelstrom can carry out its test and has no objection to it. */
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

  /** A set on one node that returns every value twice, which only our checker reports. */
  private static Challenge repeatingSet() {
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

  private static Simulation repeatingSet(OfficialTest test) {
    return Simulation.of(test, with -> repeatingSet());
  }

  @Test
  void anAnomalyThatMaelstromIgnoresPassesUnderPartitions() {
    Run run = repeatingSet(G_SET.but().nemesis(List.of("partition")).build()).run(1);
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
  void theVerdictIsUnknownForATestThatMaelstromCannotRun(String option, String value) {
    Run run = repeatingSet(G_SET.but().read(TestOption.named(option), value).build()).run(1);
    assertThat(run.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
    assertThat(run.passesMaelstrom()).isFalse();
  }

  @Test
  void theVerdictIsUnknownAfterAnIntervention() {
    Run run = repeatingSet(G_SET).with(List.of(Intervention.parse("3 cut n0"))).run(1);
    assertThat(run.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void theVerdictIsUnknownForARunThatEndedEarly() {
    Run run = repeatingSet(G_SET).until(Duration.ofSeconds(5).toNanos()).run(1);
    assertThat(run.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void theVerdictIsUnknownAfterANodeWasSilenced() {
    NodeFactory writesToNobody =
        with ->
            (cluster, on) -> {
              repeatingSet().start(cluster, on);
              with.scheduler()
                  .after(Duration.ofSeconds(4), () -> with.bus().send("x1", new Gossip()));
            };
    Run run = Simulation.of(G_SET, writesToNobody).run(1);
    assertThat(run.anomalies()).extracting(Anomaly::kind).contains("not-a-message");
    assertThat(run.maelstrom()).isEqualTo(MaelstromVerdict.UNKNOWN);
  }

  @Test
  void aPartitionDoesNotExcuseAnOperationThatNeverSucceeds() {
    OfficialTest test =
        OfficialTest.of("lin-kv")
            .nodeCount(3)
            .concurrency("2n")
            .rate(30)
            .timeLimit(4)
            .nemesis(List.of("partition"))
            .nemesisInterval(1)
            .build();
    Challenge leaderless =
        (cluster, on) ->
            on.request(
                Read.class,
                read -> {
                  throw new RpcException(ErrorCode.TEMPORARILY_UNAVAILABLE, "no leader");
                });
    Run run = Simulation.of(test, with -> leaderless).run(1);
    assertThat(run.valid()).isFalse();
    assertThat(run.maelstrom().objections())
        .containsExactlyInAnyOrder("no read succeeds", "no write succeeds", "no cas succeeds");
    assertThat(run.passesMaelstrom()).isFalse();
    assertThat(run.withoutHistory().maelstrom()).isEqualTo(run.maelstrom());
  }

  @Test
  void aNodeMustAcceptTheTopology() {
    OfficialTest test = OfficialTest.of("broadcast").nodeCount(1).timeLimit(1).build();
    Run run = Simulation.of(test, with -> (cluster, on) -> {}).run(1);
    assertThat(run.maelstrom().objections()).contains("a node does not accept topology");
  }

  @Test
  void theVerdictIsUnknownIfOurClientSkippedAPolledKey() {
    OfficialTest test = OfficialTest.of("kafka").nodeCount(1).rate(50).timeLimit(5).build();
    assertThat(Simulation.of(test, with -> log(false)).run(1).maelstrom().predictable()).isTrue();
    assertThat(Simulation.of(test, with -> log(true)).run(1).maelstrom().predictable()).isFalse();
  }

  /** A log on one node, whose polls may have a key that no client uses. */
  private static Challenge log(boolean withUnknownKey) {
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
  void aSuccessfulProbeDoesNotCountForMaelstrom() {
    HandmadeHistory history = new HandmadeHistory(1);
    history.refused(0, new Read());
    history.probe();
    history.ok(0, new Read(), null);
    assertThat(check(G_SET, history).objections()).containsExactly("no read succeeds");
  }

  @ParameterizedTest
  @CsvSource({"0.89, true", "0.9, false"})
  void theAvailabilityIsRoundedToAFloat(String share, boolean passes) {
    HandmadeHistory history = new HandmadeHistory(1);
    history.refused(0, new Read());
    for (int i = 0; i < 9; i++) {
      history.ok(0, new Read(), null);
    }
    OfficialTest test = G_SET.but().availability(Optional.of(share)).build();
    assertThat(check(test, history).passes()).isEqualTo(passes);
  }

  private static MaelstromVerdict check(OfficialTest test, HandmadeHistory history) {
    Outcomes outcomes = new Outcomes();
    for (Operation operation : history.history().operations()) {
      outcomes.invoked(operation);
      outcomes.completed(operation);
    }
    return MaelstromRules.check(test, history.history(), outcomes);
  }
}
