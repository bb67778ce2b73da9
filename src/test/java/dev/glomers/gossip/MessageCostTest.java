package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.protocol.Message;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how many messages the gossip engine sends, and how many items those messages carry. */
class MessageCostTest {
  private static final Duration INTERVAL = Duration.ofMillis(100);
  private static final Duration GUARD = Duration.ofMillis(20);
  private static final int INTERVALS = 50;

  private static GossipCluster cluster(int nodes, Topology topology, int latencyMs) {
    Map<String, String> config = new HashMap<>(GossipCluster.config(topology, 100));
    // The official tests measure the cost of the default durability.
    config.put("durability", "temporary");
    GossipCluster cluster = GossipCluster.of(nodes, 1, config);
    cluster.delay(Duration.ofMillis(latencyMs));
    return cluster;
  }

  /**
   * Warms the cluster up so that the nodes measure round-trip times and clock offsets. Then adds
   * the given number of items over 50 intervals, and returns the messages sent during those
   * intervals.
   */
  private static List<Message> runUnderLoad(GossipCluster cluster, int items) {
    cluster.addItems(items / 2, INTERVAL.multipliedBy(INTERVALS / 2));
    int sentBefore = cluster.sent().size();
    cluster.addItems(items, INTERVAL.multipliedBy(INTERVALS));
    return List.copyOf(cluster.sent().subList(sentBefore, cluster.sent().size()));
  }

  @ParameterizedTest
  @CsvSource({
    "2, 0", "2, 10", "2, 40", "3, 10", "5, 0", "5, 10", "5, 40", "9, 10", "5, 100", "5, 300"
  })
  void busyStarSendsTwoMessagesPerLeafPerInterval(int nodes, int latencyMs) {
    List<Message> sent = runUnderLoad(cluster(nodes, Topology.STAR, latencyMs), 40 * nodes * 5);
    assertThat(sent.size())
        .isBetween(INTERVALS * 18 / 10 * (nodes - 1), INTERVALS * 21 / 10 * (nodes - 1));
    assertThat(sent).allMatch(message -> "batch".equals(message.type()));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void busyMeshNodeSendsAtMostOneMessagePerPeerPerInterval(int nodes) {
    List<Message> sent = runUnderLoad(cluster(nodes, Topology.MESH, 10), 40 * nodes * 5);
    assertThat(sent).hasSizeLessThanOrEqualTo((INTERVALS + 1) * nodes * (nodes - 1));
    assertThat(sent).allMatch(message -> "batch".equals(message.type()));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 5})
  void singleItemInIdleStarCostsABatchAnAckAndTheEndOfRelayingPerLeaf(int nodes) {
    for (int node : new int[] {0, nodes - 1}) {
      GossipCluster cluster = cluster(nodes, Topology.STAR, 10);
      cluster.add(node);
      cluster.run(Duration.ofMinutes(1));
      // The end of relaying goes to each leaf for which some other leaf lacked the item.
      int lackingLeaves = node == 0 ? nodes - 1 : nodes - 2;
      int reports = lackingLeaves > 1 ? nodes - 1 : nodes - 2;
      assertThat(cluster.sent()).hasSize(2 * (nodes - 1) + reports);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5})
  void singleItemInIdleMeshIsRelayedByEveryReceiverToTheOtherReceivers(int nodes) {
    GossipCluster cluster = cluster(nodes, Topology.MESH, 10);
    cluster.add(0);
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.sent()).hasSize(2 * (nodes - 1) * (nodes - 1));
  }

  @ParameterizedTest
  @EnumSource
  void clusterWithoutItemsFallsSilentAfterStartupSyncs(Topology topology) {
    GossipCluster cluster = cluster(5, topology, 10);
    cluster.run(Duration.ofMinutes(1));
    // After startup, each of the 5 nodes exchanges one sync request and reply with its 4 peers.
    assertThat(cluster.sent()).hasSize(2 * 5 * 4);
    cluster.assertQuiescent();
  }

  @Test
  void busyStarRarelySendsAnItemTwiceToTheSameNode() {
    GossipCluster cluster = cluster(5, Topology.STAR, 10);
    List<Message> sent = runUnderLoad(cluster, 1000);
    long items =
        sent.stream()
            .map(message -> message.body(Batch.class))
            .flatMap(batch -> batch.log().stream())
            .mapToLong(extent -> extent.items().size())
            .sum();
    // Each item travels once to each of the 4 other nodes, and again only if an ack comes late.
    assertThat(items).isLessThan(4 * 1000 * 3 / 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 5, 10, 20, 35})
  void leafBatchReachesHubWithinOneGuardOfHubsNextRound(int latencyMs) {
    GossipCluster cluster = cluster(3, Topology.STAR, latencyMs);
    runUnderLoad(cluster, 500);
    long firstItem = cluster.gossip(1).nextItem();
    cluster.addItems(1000, INTERVAL.multipliedBy(INTERVALS));
    cluster.run(INTERVAL.multipliedBy(5));
    List<Long> items =
        cluster.gossip(1).items().stream()
            .filter(item -> item >= firstItem && item % 3 == 1)
            .toList();
    assertThat(items)
        .hasSizeGreaterThan(200)
        .allSatisfy(
            item -> {
              Duration forwardedAt = cluster.gossip(2).arrivalTime(item).minusMillis(latencyMs);
              assertThat(forwardedAt.minus(cluster.gossip(0).arrivalTime(item)))
                  .isBetween(Duration.ZERO, GUARD.plusMillis(2));
            });
  }
}
