package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.gossip.GroundTruth.Mode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Searches random {@link IdleScenario}s for a cluster that does not converge, loses a persisted
 * item or does not fall silent. To choose the seeds, run {@code ./mvnw test -Plong
 * -Dtest=IdleSearchTest -Didle.seeds=1..200000}.
 */
class IdleSearchTest {
  @Test
  void clusterConvergesAndFallsSilentWithoutFurtherWrites() {
    long[] seeds = Suite.seedRange("idle.seeds", Suite.choose("1..20", "1..20000", "1..200000"));
    List<Long> failingSeeds = new ArrayList<>();
    for (long seed : seeds) {
      IdleScenario scenario = IdleScenario.draw(seed);
      try {
        check(scenario);
      } catch (AssertionError | RuntimeException failure) {
        failingSeeds.add(seed);
        System.out.printf("%s failed: %s%n", scenario, failure);
      }
    }
    assertThat(failingSeeds).as("the failing seeds, each with its steps in the output").isEmpty();
  }

  private static void check(IdleScenario scenario) {
    GossipCluster cluster = scenario.run();
    cluster.run(Duration.ofMinutes(1));
    cluster.assertConverged();
    if (scenario.keepsAcknowledgedItems()) {
      cluster.assertNoAcknowledgedItemIsLost();
    }
    assertThat(cluster.nodes()).allMatch(node -> node.pendingAcks() == 0, "has answered every add");
    if (scenario.mode() == Mode.TRACK_STABILITY) {
      assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable, "knows all items to be stable");
    }
    cluster.assertFallsSilent();
  }
}
