package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.part.DurableParts;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that solutions with a journal lose no acknowledged operation, even if all nodes are killed
 * repeatedly. To run more seeds, use {@code GLOMERS_DURABILITY=disk glomers simulate}.
 */
class DurabilityTest {
  private static final String[] KILLS = {"kill"};
  private static final String[] KILLS_AND_NETWORK_FAULTS = {"kill", "partition", "loss"};
  private static final String[] KILLS_AND_NETWORK_AND_DISK_FAULTS = {
    "kill", "partition", "loss", "slow-disk", "failing-sync", "full-disk", "damaged-record"
  };

  private static void assertValid(NodeFactory nodes, String part, int seeds, String... faults) {
    OfficialTest official = DurableParts.get(part).tests().get(0);
    OfficialTest test =
        Tests.of(official.workload(), official.nodeCount(), 20, official.latency(), faults);
    assertThat(Tests.invalidRuns(Simulation.of(test, nodes), Suite.seeds(seeds))).isEmpty();
  }

  static List<String> parts() {
    return Parts.find().withWorkload().stream().map(Part::name).toList();
  }

  @ParameterizedTest
  @MethodSource("parts")
  void everyPartWithstandsMaelstromsFaultsWithNoSetting(String name) {
    Part part = FixedTuning.part(name);
    OfficialTest official = part.tests().get(0);
    OfficialTest test =
        Tests.of(official.workload(), Math.min(5, official.nodeCount()), 20, 8, official.latency())
            .but()
            .nemesis(List.of("kill", "pause", "partition"))
            .concurrency("2n")
            .build();
    assertThat(part.toleratedFaults()).contains("kill");
    assertThat(Tests.invalidRuns(Simulation.of(part, test), Suite.seeds(30))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"glomers.solution, textbook", "glomers.durability, memory"})
  void swarmKillsNoNodeThatKeepsItsStateInMemory(String property, String value) {
    assertThat(FixedTuning.part("3c").with(Map.of(property, value)).toleratedFaults())
        .contains("partition")
        .doesNotContain("kill");
  }

  @ParameterizedTest
  @CsvSource({"3b, 30", "3d, 8", "5a, 30", "5c, 30", "6c, 30", "g-set, 30", "pn-counter, 30"})
  void acknowledgedOperationsSurviveKillsAndDiskFaults(String part, int seeds) {
    NodeFactory nodes = DurableNodes.of(part);
    assertValid(nodes, part, seeds, KILLS);
    assertValid(nodes, part, seeds, KILLS_AND_NETWORK_FAULTS);
    assertValid(nodes, part, seeds, KILLS_AND_NETWORK_AND_DISK_FAULTS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3b", "5c", "6c", "pn-counter"})
  void acknowledgedOperationsSurviveWhenEveryIncarnationCompactsTheJournal(String part) {
    assertValid(
        DurableNodes.of(part, AlwaysCompactingStorage::new),
        part,
        20,
        KILLS_AND_NETWORK_AND_DISK_FAULTS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"3b", "3d", "5c", "6c", "g-set", "pn-counter"})
  @Tag("long")
  void persistingToDiskAddsLessThanThreePercentMoreMessages(String part) {
    OfficialTest official = DurableParts.get(part).tests().get(0);
    double rate = Math.min(100, official.rate());
    OfficialTest test =
        Tests.of(official.workload(), official.nodeCount(), rate, official.latency());
    long messagesWithoutDisk = Simulation.of(FixedTuning.part(part), test).run(1).serverMessages();
    Run run = Simulation.of(test, DurableNodes.of(part)).run(1);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.serverMessages())
        .isLessThan(messagesWithoutDisk + messagesWithoutDisk * 3 / 100);
  }
}
