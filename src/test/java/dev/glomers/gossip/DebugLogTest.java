package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.part.CurrentPart;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Durability;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests what the gossip engine logs at the level DEBUG. */
@Isolated("changes the root logger")
class DebugLogTest {
  @Test
  void nodeLogsACompactionAndARecovery() {
    Map<String, String> debug = Map.of("quarkus.log.level", "DEBUG");

    List<String> log =
        CurrentPart.callWith(Parts.find().get("1-echo").with(debug), DebugLogTest::addAndRestart);

    assertThat(log).filteredOn(line -> line.matches(".* n0\\.\\w+ compacted .*")).hasSize(1);
    assertThat(log).anyMatch(line -> line.matches(".*DEBUG .* recovered 4102 items"));
  }

  private static List<String> addAndRestart() {
    GossipCluster cluster =
        GossipCluster.persistent(Topology.STAR, Durability.DISK, Acknowledge.RECEIVED);
    // The third write finds the journal too large.
    for (int itemCount : List.of(1, 4100, 1)) {
      for (int item = 0; item < itemCount; item++) {
        cluster.add(0);
      }
      cluster.run(Duration.ofMillis(50));
    }
    cluster.node(0).restart();
    cluster.run(Duration.ofMillis(50));
    return cluster.logged();
  }
}
