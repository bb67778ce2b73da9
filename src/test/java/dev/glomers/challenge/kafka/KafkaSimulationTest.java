package dev.glomers.challenge.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.history.Anomaly;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.Goals;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Victims;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs Kafka clusters in the simulator under faults, and checks the clients' histories for
 * anomalies as Jepsen does.
 */
class KafkaSimulationTest {
  private static final long SEEDS = Suite.seeds(5);

  /**
   * The anomalies that result from losing acknowledged entries or commits. They are expected if a
   * crash is allowed to lose data, unlike anomalies such as a reused offset.
   */
  private static final Set<String> DATA_LOSS_ANOMALIES =
      Set.of(
          "unreached",
          "unseen",
          "unreplicated",
          "lost-write",
          "poll-skip",
          "int-poll-skip",
          "commit-skip",
          "lost-commit",
          "ignored-commits",
          "commit-went-back");

  @ParameterizedTest
  @CsvSource({
    "5b, partition, 2",
    "5b, pause, 3",
    "5b, kill, 2",
    "5b, kill, 3",
    "5b, service-loss, 2",
    "5c, kill, 3",
    "5c, partition, 2",
    "5c, partition, 5",
    "5c, loss, 3",
    "5c, duplication, 3",
    "5c, reordering, 3",
    "5c, pause, 3",
    "5c, service-loss, 2"
  })
  void parts5bAnd5cHaveNoAnomaliesUnderEachFault(String partName, String fault, int nodes) {
    Part part = FixedTuning.part(partName);
    Simulation simulation = Simulation.of(part, kafkaTest(nodes, fault));
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertNoAnomalies(simulation.run(seed));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REACHABLE, 2, ONE",
    "REACHABLE, 3, ONE",
    "ALL, 2, ONE",
    "ALL, 3, ONE",
    "ALL, 5, MINORITY",
  })
  void replicatedEntriesSurviveKillsThatSpareSomeNodes(
      GossipConfig.Acknowledge acknowledge, int nodes, Victims victims) {
    Simulation simulation =
        inMemorySimulation(acknowledge, kafkaTest(nodes, "kill")).killing(victims);
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertNoAnomalies(simulation.run(seed));
    }
  }

  @Test
  void withAcknowledgeAllNothingIsLostUnderCombinedFaults() {
    OfficialTest test =
        kafkaTest(3, "kill", "partition", "pause", "loss", "slow-services", "service-loss");
    Simulation simulation =
        inMemorySimulation(GossipConfig.Acknowledge.ALL, test).killing(Victims.ONE);
    for (long seed = 1; seed <= Suite.seeds(100); seed++) {
      assertNoAnomalies(simulation.run(seed));
    }
  }

  @ParameterizedTest
  @EnumSource
  void arbitraryKillsMayLoseEntriesButNeverReuseOffsetsOrDuplicateEntries(
      GossipConfig.Acknowledge acknowledge) {
    Simulation simulation = inMemorySimulation(acknowledge, kafkaTest(2, "kill"));
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertThat(simulation.run(seed).anomalies())
          .describedAs("seed %d", seed)
          .extracting(Anomaly::kind)
          .isSubsetOf(DATA_LOSS_ANOMALIES);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "memory, received, partition, 1",
    "memory, received, partition, 3",
    "memory, reachable, kill, 3",
    "lin-kv, stored, kill, 2",
    "disk, stored, kill, 2",
  })
  void commitsBeyondTheEndOfALogNeverMakeConsumersSkipEntries(
      String durability, String acknowledge, String fault, int nodes) {
    NodeFactory correctNodes =
        nodeFactory(Map.of("durability", durability, "acknowledge", acknowledge));
    Simulation simulation =
        Simulation.of(
                kafkaTest(nodes, fault),
                collaborators ->
                    (cluster, on) -> {
                      correctNodes.create(collaborators).start(cluster, on);
                      keepCommittingUnusedKeys(collaborators, cluster.self());
                    })
            .killing(Victims.ONE);
    for (long seed = 1; seed <= SEEDS; seed++) {
      assertNoAnomalies(simulation.run(seed));
    }
  }

  /**
   * Makes a node act as an extra client that keeps committing offset 999 for keys that are still
   * empty. The workload starts to use many of these keys soon afterwards.
   */
  private static void keepCommittingUnusedKeys(Collaborators collaborators, String node) {
    collaborators
        .scheduler()
        .every(
            Duration.ofMillis(100),
            () -> {
              // A run starts at a full minute of the wall clock. The workload uses about three new
              // keys a second, so these keys stay just ahead of it.
              long second = collaborators.scheduler().wallClock().getEpochSecond() % 60;
              String key =
                  String.valueOf(15 + 4 * second + collaborators.scheduler().random().nextInt(4));
              collaborators
                  .bus()
                  .request(
                      node,
                      new Kafka.CommitOffsets(Map.of(key, 999L)),
                      Kafka.CommitOffsetsOk.class);
            });
  }

  @Test
  @Tag("long")
  void part5cStaysWithinItsBudgetsForMessagesLagAndOffsetSize() {
    Part part = Parts.find().matching("5c").get(0);
    Run run = Simulation.of(part, part.tests().get(0)).run(1);
    assertThat(run.anomalies()).isEmpty();
    Goals.assertMet(part, run);
    assertThat(run.figures())
        .as("our own goal; if you have changed the tuning, adjust it in KafkaSimulationTest")
        .hasEntrySatisfying(
            "largest-offset", offset -> assertThat(offset.longValue()).isLessThan(100));
  }

  private static void assertNoAnomalies(Run run) {
    assertThat(run.anomalies()).describedAs("seed %d", run.seed()).isEmpty();
  }

  private static Simulation inMemorySimulation(
      GossipConfig.Acknowledge acknowledge, OfficialTest test) {
    return Simulation.of(
        test, nodeFactory(Map.of("durability", "memory", "acknowledge", acknowledge.toString())));
  }

  private static NodeFactory nodeFactory(Map<String, String> settings) {
    Map<String, String> properties = new HashMap<>(settings);
    properties.put("interval", "110ms");
    return KafkaCluster.nodeFactory(properties, Map.of())::apply;
  }

  private static OfficialTest kafkaTest(int nodes, String... faults) {
    return OfficialTest.of("kafka")
        .nodeCount(nodes)
        .concurrency("2n")
        .rate(100)
        .timeLimit(6)
        .latency(10)
        .latencyDist("exponential")
        .nemesis(List.of(faults))
        .nemesisInterval(1.5)
        .build();
  }
}
