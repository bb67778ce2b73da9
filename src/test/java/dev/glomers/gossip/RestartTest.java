package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.runtime.Durability;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what nodes with a journal or a key-value store recover after a crash. */
class RestartTest {
  private static final Duration SETTLE_TIME = Duration.ofSeconds(3);

  /** A time long enough for one read or write of the simulated disk. */
  private static final Duration DISK_TIME = Duration.ofMillis(10);

  @ParameterizedTest
  @CsvSource({
    "STAR, TEMPORARY, RECEIVED",
    "MESH, TEMPORARY, ALL",
    "STAR, DISK, RECEIVED",
    "MESH, DISK, RECEIVED",
    "MESH, DISK, ALL",
    "STAR, SEQ_KV, STORED",
    "MESH, LIN_KV, STORED"
  })
  void persistedItemsSurviveCrashOfAllNodes(
      Topology topology, Durability durability, Acknowledge acknowledge) {
    GossipCluster cluster = GossipCluster.persistent(topology, durability, acknowledge);
    List<Long> added = List.of(cluster.add(0), cluster.add(1), cluster.add(2), cluster.add(2));
    cluster.run(SETTLE_TIME);
    assertThat(cluster.gossip(2).pendingAcks()).isZero();
    for (int node = 0; node < 3; node++) {
      cluster.node(node).kill();
    }
    cluster.run(SETTLE_TIME);
    for (int node = 0; node < 3; node++) {
      cluster.node(node).start();
    }
    cluster.run(SETTLE_TIME);
    added.forEach(cluster::assertAllNodesHold);
    cluster.assertConverged();
    cluster.run(SETTLE_TIME); // The hub still has to report the end of relaying.
    cluster.assertQuiescent();
  }

  @ParameterizedTest
  @EnumSource
  void restartedNodeReadsOldItemsFromDiskAndIsSentOnlyNewOnes(Topology topology) {
    GossipCluster cluster =
        GossipCluster.persistent(topology, Durability.DISK, Acknowledge.RECEIVED);
    long old = cluster.add(0);
    cluster.run(SETTLE_TIME);
    cluster.node(2).kill();
    long recent = cluster.add(1);
    cluster.run(DISK_TIME);
    cluster.cut(0, 2);
    cluster.cut(1, 2);
    cluster.node(2).start();
    cluster.run(DISK_TIME);
    assertThat(cluster.gossip(2).items()).containsExactly(old);
    int sentBefore = cluster.sent().size();
    cluster.heal();
    cluster.run(SETTLE_TIME);
    assertThat(cluster.gossip(2).items()).containsExactly(old, recent);
    assertThat(cluster.sent().stream().skip(sentBefore))
        .noneMatch(message -> message.toString().contains("[" + old + "]"));
  }

  @Test
  void itemReachesAllNodesAfterEarlierIncarnationCrashedWithoutWriting() {
    GossipCluster cluster =
        GossipCluster.persistent(Topology.STAR, Durability.DISK, Acknowledge.ALL);
    cluster.add(0);
    cluster.run(SETTLE_TIME);
    cluster.node(0).restart();
    cluster.run(SETTLE_TIME);
    cluster.node(0).kill();
    cluster.cut(0, 2);
    cluster.node(0).start();
    cluster.run(DISK_TIME);
    long item = cluster.add(0);
    cluster.run(SETTLE_TIME);
    cluster.heal();
    cluster.run(SETTLE_TIME);
    cluster.assertAllNodesHold(item);
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @EnumSource
  void itemIsAcknowledgedOnlyAfterDiskWrite(Topology topology) {
    GossipCluster cluster =
        GossipCluster.persistent(topology, Durability.DISK, Acknowledge.RECEIVED);
    cluster.cut(0, 1);
    cluster.cut(0, 2);
    cluster.add(0);
    assertThat(cluster.gossip(0).pendingAcks()).isEqualTo(1);
    cluster.run(DISK_TIME);
    assertThat(cluster.gossip(0).pendingAcks()).isZero();
  }

  @ParameterizedTest
  @EnumSource(Topology.class)
  void nodeThatRestartsEmptyInALongPartitionCatchesUpInAnIdleCluster(Topology topology) {
    GossipCluster cluster = GossipCluster.of(2, 1, GossipCluster.config(topology, 100));
    long item = cluster.add(0);
    cluster.run(Duration.ofSeconds(5));
    cluster.cut(0, 1);
    cluster.node(1).restart();
    cluster.run(Duration.ofMinutes(1));
    cluster.heal();
    cluster.run(Duration.ofSeconds(5));
    cluster.assertAllNodesHold(item);
  }
}
