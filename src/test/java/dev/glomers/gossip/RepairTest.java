package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A loss is repaired as soon as any node can notice it. */
class RepairTest {
  private static final Duration LATENCY = Duration.ofMillis(10);
  private static final Duration SETTLED = Duration.ofSeconds(3);

  /** Less than an acknowledgement may be waited for. */
  private static final Duration SOON = Duration.ofMillis(500);

  private static GossipCluster cluster(Topology topology) {
    GossipCluster cluster = GossipCluster.of(3, 1, GossipCluster.config(topology, 100));
    cluster.delay(LATENCY);
    cluster.addItems(30, Duration.ofSeconds(1));
    cluster.run(SETTLED);
    return cluster;
  }

  /** Adds an item whose first message is lost. */
  private static long lose(GossipCluster cluster) {
    cluster.disturb(LATENCY, 1, 0);
    long item = cluster.add(0);
    cluster.run(Duration.ofMillis(100));
    cluster.calm();
    cluster.delay(LATENCY);
    return item;
  }

  @ParameterizedTest
  @EnumSource
  void whoeverSpeaksWithoutHavingHeardTheLastMessageIsToldAgain(Topology topology) {
    GossipCluster cluster = cluster(topology);
    long item = lose(cluster);
    cluster.add(1);
    cluster.add(2);
    cluster.run(SOON);
    cluster.assertAllNodesHold(item);
  }

  @ParameterizedTest
  @EnumSource
  void whoeverDoesNotAcknowledgeIsAsked(Topology topology) {
    GossipCluster cluster = cluster(topology);
    long item = lose(cluster);
    cluster.run(SOON.multipliedBy(3));
    cluster.assertAllNodesHold(item);
  }

  @ParameterizedTest
  @EnumSource
  void whoeverRestartsHasAllAgainOnceItHearsThatThereIsMore(Topology topology) {
    GossipCluster cluster = cluster(topology);
    cluster.node(2).restart();
    cluster.add(1);
    cluster.run(SOON);
    cluster.assertConverged();
  }

  @ParameterizedTest
  @EnumSource
  void whoeverRestartsAsksOnceItHasHeardNothingForLong(Topology topology) {
    GossipCluster cluster = cluster(topology);
    cluster.node(2).restart();
    cluster.run(Duration.ofMillis(4900));
    assertThat(cluster.gossip(2).items()).isEmpty();
    cluster.run(Duration.ofSeconds(2));
    cluster.assertConverged();
  }

  @ParameterizedTest
  @EnumSource
  void whoeverAsksToCatchUpHasAllOnceThatIsDone(Topology topology) {
    GossipCluster cluster = cluster(topology);
    cluster.node(0).restart();
    boolean[] all = {false};
    cluster
        .gossip(0)
        .replication()
        .catchUp()
        .thenRun(() -> all[0] = cluster.gossip(0).items().equals(cluster.gossip(1).items()))
        .toCompletableFuture();
    cluster.run(SOON);
    assertThat(all).containsExactly(true);
  }
}
