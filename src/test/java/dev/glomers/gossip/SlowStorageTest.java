package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.Durability;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a cluster under steady load makes progress while its disks or stores are slow or
 * stuck.
 */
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

  @ParameterizedTest
  @CsvSource({
    "STAR, DISK, STORED, 0",
    "STAR, LIN_KV, REPLICATED, 0",
    "STAR, DISK, REACHABLE, 0",
    "STAR, DISK, REACHABLE, 1",
    "MESH, SEQ_KV, REACHABLE, 0"
  })
  void healthyNodesReplicateAndAcknowledgeWithoutAStalledNode(
      Topology topology, Durability durability, Acknowledge acknowledge, int stalled) {
    GossipCluster cluster = start(topology, durability, acknowledge);
    writes.blockedNodes.add(stalled);
    runUnderLoad(cluster, 5);
    GossipNode healthy = cluster.gossip(1 - stalled);
    long item = healthy.nextItem();
    CompletionStage<Void> acknowledged = healthy.add();
    runUnderLoad(cluster, 1);

    assertThat(acknowledged).isCompleted();
    assertThat(cluster.gossip(2).holds(item)).isTrue();
  }

  @Test
  void stalledNodeStillReceivesItems() {
    GossipCluster cluster = start(Topology.STAR, Durability.DISK, Acknowledge.STORED);
    writes.blockedNodes.add(0);
    runUnderLoad(cluster, 5);
    long item = cluster.add(2);
    cluster.run(Duration.ofSeconds(2));

    cluster.assertAllNodesHold(item);
  }

  @Test
  void stalledHubGetsItsRoleBackOnceAWriteSucceeds() {
    GossipCluster cluster = start(Topology.STAR, Durability.DISK, Acknowledge.STORED);
    writes.blockedNodes.add(0);
    runUnderLoad(cluster, 5);
    assertThat(roles(cluster)).containsExactly("hub", "hub", "leaf of n1");

    writes.blockedNodes.clear();
    cluster.run(Duration.ofSeconds(5));
    assertThat(roles(cluster)).containsExactly("hub", "leaf of n0", "leaf of n0");
    cluster.assertConverged();
    cluster.assertQuiescent();
  }

  private static Stream<Object> roles(GossipCluster cluster) {
    return cluster.nodes().map(node -> node.replication().shows().get("role"));
  }
}
