package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.Durability;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a cluster under steady load makes progress while its disks or stores are slow. */
class SlowStorageTest {
  private final SlowWrites writes = new SlowWrites();

  private GossipCluster start(Topology topology, Durability durability, Acknowledge acknowledge) {
    Map<String, String> config = GossipCluster.config(topology, 100, acknowledge);
    config.put("durability", durability.name());
    GossipCluster cluster = GossipCluster.trackingStability(3, 1, config, writes);
    cluster.delay(Duration.ofMillis(5));
    cluster.run(Duration.ofSeconds(1));
    runUnderLoad(cluster, 1);
    return cluster;
  }

  private static void runUnderLoad(GossipCluster cluster, int seconds) {
    for (int step = 0; step < 10 * seconds; step++) {
      cluster.nodes().forEach(GossipNode::add);
      cluster.run(Duration.ofMillis(100));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "STAR, LIN_KV, STORED, 250",
    "STAR, DISK, REACHABLE, 250",
    "MESH, SEQ_KV, ALL, 700",
    "MESH, DISK, REPLICATED, 700",
    "STAR, LIN_KV, ALL, 5000"
  })
  void itemsAreAcknowledgedAndBecomeStableAfterAPartition(
      Topology topology, Durability durability, Acknowledge acknowledge, int writeMillis) {
    GossipCluster cluster = start(topology, durability, acknowledge);
    writes.writeTime = Duration.ofMillis(writeMillis);
    cluster.cut(0, 2);
    cluster.cut(1, 2);
    runUnderLoad(cluster, 2);
    cluster.heal();
    runUnderLoad(cluster, 2);

    CompletionStage<Void> acknowledged = cluster.gossip(1).add();
    String log = cluster.gossip(1).replication().incarnation();
    int position = cluster.gossip(1).replication().length(log);
    runUnderLoad(cluster, 2 + 10 * writeMillis / 1000);

    assertThat(acknowledged).isCompleted();
    assertThat(cluster.nodes()).allMatch(node -> node.stableLength(log) >= position);
    cluster.assertNoViolations();
  }
}
