package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A star whose hub is down, or unreachable for some nodes. */
class FailoverTest {
  private static final Duration LATENCY = Duration.ofMillis(20);

  /** Long enough to notice that a node does not answer, and to do without it. */
  private static final Duration FAILOVER = Duration.ofSeconds(4);

  /** By then all have what any has, from the end of all faults. */
  private static final Duration HEALED = Duration.ofSeconds(2);

  /** What takes an interval and two latencies where nothing is amiss. */
  private static final Duration SOON = Duration.ofMillis(150);

  private static GossipCluster star(int nodes, int intervalMs) {
    GossipCluster cluster =
        GossipCluster.of(nodes, 1, GossipCluster.config(Topology.STAR, intervalMs));
    cluster.delay(LATENCY);
    cluster.addItems(50, Duration.ofSeconds(2));
    cluster.run(HEALED);
    return cluster;
  }

  private static void assertHave(GossipCluster cluster, long item, int... nodes) {
    assertThat(IntStream.of(nodes)).allMatch(node -> cluster.gossip(node).holds(item));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void theNextNodeIsTheHubOnceTheFirstIsSilent(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    cluster.node(0).pause();
    long item = cluster.add(3);
    cluster.run(FAILOVER);
    assertHave(cluster, item, 1, 2);
    item = cluster.add(3);
    cluster.run(SOON);
    assertHave(cluster, item, 1, 2);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void twoThatDieAtOnceAreDoneWithout(int intervalMs) {
    GossipCluster cluster = star(5, intervalMs);
    cluster.node(0).pause();
    cluster.node(1).pause();
    long item = cluster.add(4);
    cluster.run(FAILOVER);
    assertHave(cluster, item, 2, 3);
    item = cluster.add(3);
    cluster.run(SOON);
    assertHave(cluster, item, 2, 4);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void aHubThatComesBackIsTheHub(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    cluster.node(0).pause();
    long item = cluster.add(3);
    cluster.run(FAILOVER);
    cluster.node(0).resume();
    cluster.run(HEALED);
    cluster.assertAllNodesHold(item);
    cluster.addItems(20, Duration.ofSeconds(2));
    cluster.run(HEALED);
    int before = cluster.sent().size();
    cluster.addItems(50, Duration.ofSeconds(2));
    assertThat(cluster.sent().stream().skip(before))
        .allMatch(message -> "n0".equals(message.src()) || "n0".equals(message.dest()));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void aHubThatIsKilledIsTheHubAgainAndHasAllAgain(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    cluster.node(0).restart();
    long item = cluster.add(3);
    cluster.run(FAILOVER);
    cluster.assertConverged();
    cluster.assertAllNodesHold(item);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void aLeafThatCannotReachTheHubReachesItThroughAnother(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    cluster.cut(0, 3);
    long from = cluster.add(3);
    long to = cluster.add(0);
    cluster.run(FAILOVER);
    cluster.assertAllNodesHold(from);
    cluster.assertAllNodesHold(to);
    long soon = cluster.add(3);
    cluster.run(Duration.ofMillis(400));
    cluster.assertAllNodesHold(soon);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void oneThatIsAllAloneCatchesUpOnceItIsNot(int intervalMs) {
    GossipCluster cluster = star(4, intervalMs);
    IntStream.range(0, 3).forEach(other -> cluster.cut(other, 3));
    long from = cluster.add(3);
    long to = cluster.add(1);
    cluster.run(FAILOVER);
    assertHave(cluster, to, 0, 2);
    cluster.heal();
    cluster.run(HEALED);
    cluster.assertAllNodesHold(from);
    cluster.assertAllNodesHold(to);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 100})
  void eachSideOfACutHasItsHub(int intervalMs) {
    GossipCluster cluster = star(5, intervalMs);
    for (int other = 2; other < 5; other++) {
      cluster.cut(0, other);
      cluster.cut(1, other);
    }
    long one = cluster.add(1);
    long other = cluster.add(4);
    cluster.run(FAILOVER);
    assertHave(cluster, one, 0);
    assertHave(cluster, other, 2, 3);
    cluster.heal();
    cluster.run(HEALED);
    cluster.assertAllNodesHold(one);
    cluster.assertAllNodesHold(other);
  }

  @Test
  void aSilentNodeIsAskedOnlyNowAndThen() {
    GossipCluster cluster = star(3, 100);
    cluster.node(2).pause();
    cluster.add(0);
    cluster.run(FAILOVER);
    int before = cluster.sent().size();
    cluster.run(Duration.ofSeconds(70));
    long asked = cluster.sent().stream().skip(before).filter(m -> "n2".equals(m.dest())).count();
    assertThat(asked).isBetween(50L, 101L);
  }
}
