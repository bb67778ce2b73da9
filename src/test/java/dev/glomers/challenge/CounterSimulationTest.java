package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.Goals;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs three counter nodes that use the seq-kv store in the simulator, and checks that their reads
 * are correct under faults and are not too stale.
 */
class CounterSimulationTest {
  private static final int LATENCY_MILLIS = 10;
  private static final int INTERVAL_MILLIS = 500;
  private static final int SEEDS = Suite.seeds(20);
  private static final Part PART = FixedTuning.part("4");

  @Test
  void officialTestMeetsTheGoalAndAnswersEveryRequest() {
    Part tuned = Parts.find().get("4-g-counter");
    Simulation simulation = Simulation.of(tuned, tuned.tests().get(0));
    for (int seed = 1; seed <= Suite.seeds(100); seed++) {
      Run run = simulation.run(seed);
      Goals.assertMet(tuned, run);
      assertThat(run.availability()).as("seed %d", seed).isOne();
    }
  }

  @Test
  void statelessNodesWithstandKills() {
    assertThat(PART.toleratedFaults()).contains("kill");
    Simulation simulation = Simulation.of(PART, counterTest(50, "kill", "partition"));
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(simulation.run(seed).anomalies()).as("seed %d", seed).isEmpty();
    }
  }

  /** A swarm test that passes with one of these settings in an earlier release must still pass. */
  @ParameterizedTest
  @CsvSource({
    "glomers.durability, memory",
    "glomers.durability, disk",
    "glomers.gossip.acknowledge, received",
    "glomers.solution, textbook"
  })
  void otherSettingsAreValidAndNeedNotWithstandKills(String property, String value) {
    Part part = PART.with(Map.of(property, value));
    assertThat(part.toleratedFaults())
        .containsExactlyElementsOf(
            PART.toleratedFaults().stream().filter(fault -> !fault.equals("kill")).toList());
    assertThat(Simulation.of(part, counterTest(20, "partition")).run(1).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"RECEIVED, 0.2, 0", "RECEIVED, 100, 1", "STORED, 0.2, 0", "STORED, 100, 1"})
  void readsLagByAboutOneGossipIntervalUnderLoadAndByLessWhenIdle(
      Acknowledge acknowledge, double rate, int intervals) {
    int maxLagMillis = intervals * INTERVAL_MILLIS + 15 * LATENCY_MILLIS;
    assertThat(assertValidAndMeasureLag(acknowledge, rate))
        .isBetween(maxLagMillis - INTERVAL_MILLIS, maxLagMillis);
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition", "loss", "one-way", "pause", "slow-services", "service-loss"})
  void counterStaysExactUnderFaultsOtherThanKills(String fault) {
    assertValidAndMeasureLag(Acknowledge.RECEIVED, 50, fault);
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition", "kill", "slow-services", "service-loss", "pause"})
  void withAcknowledgeStoredNoAddIsLostWhenNodesAreKilled(String fault) {
    assertValidAndMeasureLag(Acknowledge.STORED, 50, "kill", fault);
  }

  /**
   * Simulates many seeds and asserts that no run has an anomaly. Returns the longest time, in
   * milliseconds, by which a read lagged behind an acknowledged add.
   */
  private static int assertValidAndMeasureLag(
      Acknowledge acknowledge, double rate, String... faults) {
    Function<Collaborators, Counter> nodes =
        Configs.gossip(
                Map.of(
                    "interval",
                    INTERVAL_MILLIS + "ms",
                    "acknowledge",
                    acknowledge.name(),
                    "durability",
                    "seq-kv",
                    "store-delay",
                    acknowledge == Acknowledge.STORED ? "0s" : INTERVAL_MILLIS + "ms"))
            .andThen(Counter::new);
    Simulation simulation = Simulation.of(counterTest(rate, faults), nodes::apply);
    int worstLagMillis = 0;
    for (long seed = 0; seed < SEEDS; seed++) {
      Run run = simulation.run(seed);
      assertThat(run.anomalies()).describedAs("seed %d", seed).isEmpty();
      worstLagMillis =
          Math.max(
              worstLagMillis, Objects.requireNonNull(run.figures().get("worst-lag-ms")).intValue());
    }
    return worstLagMillis;
  }

  private static OfficialTest counterTest(double rate, String... faults) {
    return OfficialTest.of("g-counter")
        .nodeCount(3)
        .rate(rate)
        .timeLimit(10)
        .latency(LATENCY_MILLIS)
        .nemesis(List.of(faults))
        .nemesisInterval(3)
        .build();
  }
}
