package dev.glomers.challenge.guarantee;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.Durability;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Holds random challenges, settings and faults to the table of {@link Guarantee}s. To choose the
 * seeds, run {@code ./mvnw test -Plong -Dtest=GuaranteesTest -Dguarantees.seeds=1..20000}.
 */
class GuaranteesTest {
  @Test
  void everyScenarioKeepsItsGuarantees() {
    long[] seeds = Suite.seedRange("guarantees.seeds", Suite.choose("1..20", "1..200", "1..1000"));
    List<Long> failingSeeds = new ArrayList<>();
    for (long seed : seeds) {
      Scenario scenario = Scenario.draw(seed);
      Map<String, String> violations = ScenarioCheck.violationsOf(scenario);
      if (!violations.isEmpty()) {
        failingSeeds.add(seed);
        System.out.printf("seed %d: %s; repeat with: %s%n", seed, violations, scenario.command());
      }
    }
    assertThat(failingSeeds).as("the failing seeds, each with a line in the output").isEmpty();
  }

  @Test
  void consecutiveSeedsCoverEveryCombination() {
    Set<List<Object>> combinations = new HashSet<>();
    for (long seed = 1; seed <= Scenario.COMBINATIONS; seed++) {
      Scenario scenario = Scenario.draw(seed);
      Settings settings = scenario.settings();
      combinations.add(
          List.of(
              scenario.challenge(),
              settings.durability(),
              settings.acknowledge(),
              settings.topology()));
    }
    assertThat(combinations).hasSize(250);
  }

  /** In this seed, a node crashes after it has read a peer's commit that its full disk lacks. */
  @Test
  void readOfAPeersCommitWaitsForTheJournal() {
    Scenario scenario =
        Scenario.draw(
            15967, GossipChallenge.TXN, Durability.DISK, Acknowledge.RECEIVED, Topology.MESH);
    assertThat(ScenarioCheck.violationsOf(scenario)).isEmpty();
  }
}
