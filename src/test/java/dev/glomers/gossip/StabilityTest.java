package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** When nodes know that all have an item, and what they may rely on then. */
class StabilityTest {
  private static final Duration SETTLED = Duration.ofSeconds(5);

  private static GossipCluster cluster(int nodes, Topology topology) {
    GossipCluster cluster =
        GossipCluster.trackingStability(nodes, 1, GossipCluster.config(topology, 100));
    cluster.delay(Duration.ofMillis(10));
    return cluster;
  }

  @ParameterizedTest
  @EnumSource
  void underLoadAnItemIsStableEverywhereAfterAFewIntervals(Topology topology) {
    GossipCluster cluster = cluster(5, topology);
    cluster.addItems(200, Duration.ofSeconds(2));
    int end = cluster.gossip(4).replication().length(cluster.gossip(4).replication().origin());
    cluster.addItems(50, Duration.ofMillis(500));
    String origin = cluster.gossip(4).replication().origin();
    assertThat(cluster.nodes()).allMatch(node -> node.stableLength(origin) >= end);
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @EnumSource
  void theLastItemIsStableEverywhereThoughNothingFollows(Topology topology) {
    GossipCluster cluster = cluster(5, topology);
    IntStream.range(0, 5).forEach(cluster::add);
    cluster.run(SETTLED);
    assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable);
    cluster.assertQuiescent();
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsStableThatOneLacks(Topology topology) {
    GossipCluster cluster = cluster(3, topology);
    cluster.run(SETTLED);
    cluster.cut(0, 2);
    cluster.cut(1, 2);
    cluster.add(0);
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.nodes()).allMatch(node -> node.stableLength("n0.0") == 0);
    cluster.heal();
    cluster.run(SETTLED);
    assertThat(cluster.nodes()).allMatch(node -> node.stableLength("n0.0") == 1);
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsStableWhileOneHasWhatIsNotHere(Topology topology) {
    GossipCluster cluster = cluster(2, topology);
    cluster.run(SETTLED);
    cluster.cut(0, 1);
    long unheard = cluster.add(1);
    cluster.add(0);
    cluster.run(SETTLED);
    cluster.heal();
    while (cluster.gossip(0).stableLength("n0.0") == 0) {
      cluster.run(Duration.ofMillis(1));
    }
    assertThat(cluster.gossip(0).holds(unheard)).isTrue();
  }

  @ParameterizedTest
  @EnumSource
  void aNodeThatRestartsIsToldWhatIsStable(Topology topology) {
    GossipCluster cluster = cluster(3, topology);
    cluster.add(0);
    cluster.add(1);
    cluster.run(SETTLED);
    cluster.node(1).restart();
    cluster.run(SETTLED);
    assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable);
    assertThat(cluster.gossip(1).stableLength("n0.0")).isEqualTo(1);
    assertThat(cluster.gossip(1).stableLength("n1.0")).isEqualTo(1);
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @EnumSource
  void whatAFormerLifeSaidLateIsNotTakenIn(Topology topology) {
    GossipCluster cluster = cluster(3, topology);
    cluster.run(SETTLED);
    cluster.hold(0, 2);
    cluster.hold(1, 2);
    long late = cluster.add(2);
    cluster.run(Duration.ofSeconds(1));
    cluster.node(2).restart();
    cluster.heal();
    long soon = cluster.add(2);
    cluster.run(Duration.ofSeconds(1));
    cluster.release();
    cluster.run(Duration.ofSeconds(10));
    cluster.assertAllNodesHold(soon);
    assertThat(cluster.nodes()).noneMatch(node -> node.holds(late));
    assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable);
  }

  @Test
  void aLifeThatOnlyOneHasHeardOfHoldsBackWhatIsStableThere() {
    GossipCluster cluster = cluster(3, Topology.MESH);
    cluster.run(SETTLED);
    cluster.node(2).restart();
    cluster.cut(1, 2);
    cluster.cut(0, 1);
    cluster.add(0);
    cluster.run(Duration.ofMinutes(1));
    assertThat(cluster.gossip(0).stableLength("n0.0")).isZero();
    cluster.heal();
    cluster.run(SETTLED);
    assertThat(cluster.nodes()).allMatch(GossipNode::isAllStable);
  }
}
