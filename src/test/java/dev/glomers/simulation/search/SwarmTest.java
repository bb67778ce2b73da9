package dev.glomers.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Simulation;
import dev.glomers.workload.Runs;
import dev.glomers.workload.set.FloodingNode;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SwarmTest {
  private static final List<String> FAULTS = List.of("partition", "duplication", "pause");

  private final Simulation simulation = Runs.simulation("broadcast", 3, 30, FloodingNode::new);
  private final Swarm swarm = new Swarm(simulation, FAULTS, /* drawsHeavyLoad= */ false);

  @Test
  void sameSeedSelectsTheSameSettings() {
    assertThat(swarm.of(7).test()).isEqualTo(swarm.of(7).test());
  }

  @Test
  void seedsVaryTheClusterSizeLatencyRateAndFaults() {
    List<OfficialTest> tests =
        LongStream.range(0, 100).mapToObj(seed -> swarm.of(seed).test()).toList();
    assertThat(tests).extracting(OfficialTest::nodeCount).contains(2, 9);
    assertThat(tests)
        .extracting(OfficialTest::latency)
        .contains(0)
        .anyMatch(millis -> millis > 100);
    assertThat(tests).extracting(OfficialTest::rate).anyMatch(rate -> rate > 100);
    for (String fault : FAULTS) {
      assertThat(tests).anyMatch(test -> test.nemesis().contains(fault));
      assertThat(tests).anyMatch(test -> !test.nemesis().contains(fault));
    }
  }

  @Test
  void heavyLoadIsDrawnOnlyOnRequestAndChangesNoOtherDraw() {
    Swarm heavy = new Swarm(simulation, FAULTS, /* drawsHeavyLoad= */ true);
    List<OfficialTest> tests =
        LongStream.range(0, 100).mapToObj(seed -> heavy.of(seed).test()).toList();
    assertThat(tests).anyMatch(test -> hasBursts(test) && hasPadding(test));
    for (int seed = 0; seed < tests.size(); seed++) {
      OfficialTest light = swarm.of(seed).test();
      assertThat(hasBursts(light) || hasPadding(light)).isFalse();
      if (!hasBursts(tests.get(seed)) && !hasPadding(tests.get(seed))) {
        assertThat(tests.get(seed)).isEqualTo(light);
      }
    }
  }

  private static boolean hasBursts(OfficialTest test) {
    return test.find(TestOption.BURST).isPresent();
  }

  private static boolean hasPadding(OfficialTest test) {
    return test.find(TestOption.PADDING).isPresent();
  }

  @Test
  void singleNodeTestIsNeverGivenMoreNodes() {
    Swarm singleNodeSwarm =
        new Swarm(Runs.simulation("broadcast", 1, 30, FloodingNode::new), FAULTS, false);
    assertThat(LongStream.range(0, 20).mapToObj(seed -> singleNodeSwarm.of(seed).test()))
        .allMatch(test -> test.nodeCount() == 1);
  }
}
