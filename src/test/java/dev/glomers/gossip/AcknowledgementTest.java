package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An acknowledgement's promise is true, and the acknowledgement comes as soon as that is known. */
class AcknowledgementTest {
  private static final Duration LATENCY = Duration.ofMillis(10);

  /** One more delay of an acknowledgement, and then some. */
  private static final Duration SOON = Duration.ofSeconds(1);

  /** Long enough to notice that a node does not answer, and to do without it. */
  private static final Duration FAILOVER = Duration.ofSeconds(5);

  private static GossipCluster cluster(Topology topology, Acknowledge acknowledge) {
    GossipCluster cluster =
        GossipCluster.of(3, 1, GossipCluster.config(topology, 100, acknowledge));
    cluster.delay(LATENCY);
    for (int node = 0; node < 3; node++) {
      cluster.add(node);
    }
    cluster.run(FAILOVER);
    return cluster;
  }

  private static CompletableFuture<Void> add(GossipCluster cluster, int node) {
    return cluster.gossip(node).add().toCompletableFuture();
  }

  @ParameterizedTest
  @EnumSource
  void whatIsReceivedIsAcknowledgedAtOnce(Topology topology) {
    assertThat(add(cluster(topology, Acknowledge.RECEIVED), 1)).isDone();
  }

  @ParameterizedTest
  @CsvSource({
    "STAR, REPLICATED",
    "STAR, REACHABLE",
    "STAR, ALL",
    "MESH, REPLICATED",
    "MESH, REACHABLE",
    "MESH, ALL"
  })
  void inAWholeNetworkWhatIsPromisedComesSoon(Topology topology, Acknowledge acknowledge) {
    GossipCluster cluster = cluster(topology, acknowledge);
    for (int node = 0; node < 3; node++) {
      CompletableFuture<Void> safe = add(cluster, node);
      assertThat(safe).isNotDone();
      cluster.run(SOON);
      assertThat(safe).isDone();
      cluster.run(FAILOVER);
    }
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @CsvSource({"STAR, REPLICATED", "STAR, ALL", "MESH, REPLICATED", "MESH, ALL"})
  void whatNobodyElseHasIsAcknowledgedOnlyOnceTheCutHeals(
      Topology topology, Acknowledge acknowledge) {
    GossipCluster cluster = cluster(topology, acknowledge);
    cluster.cut(1, 0);
    cluster.cut(1, 2);
    CompletableFuture<Void> safe = add(cluster, 1);
    cluster.run(Duration.ofMinutes(1));
    assertThat(safe).isNotDone();
    cluster.heal();
    cluster.run(FAILOVER);
    assertThat(safe).isDone();
    cluster.assertNoViolations();
  }

  @ParameterizedTest
  @EnumSource
  void oneOtherIsEnoughForWhatIsReplicated(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.REPLICATED);
    cluster.node(2).pause();
    CompletableFuture<Void> safe = add(cluster, 1);
    cluster.run(SOON);
    assertThat(safe).isDone();
  }

  @ParameterizedTest
  @EnumSource
  void allIsAllThoughOneDoesNotAnswer(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.ALL);
    cluster.node(2).pause();
    CompletableFuture<Void> safe = add(cluster, 1);
    cluster.run(Duration.ofMinutes(1));
    assertThat(safe).isNotDone();
    cluster.node(2).resume();
    cluster.run(FAILOVER);
    assertThat(safe).isDone();
  }

  @ParameterizedTest
  @EnumSource
  void oneThatDoesNotAnswerIsNotReachable(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.REACHABLE);
    cluster.node(2).pause();
    CompletableFuture<Void> safe = add(cluster, 0);
    cluster.run(Duration.ofMillis(200));
    assertThat(safe).isNotDone();
    cluster.run(FAILOVER);
    assertThat(safe).isDone();
  }

  @ParameterizedTest
  @EnumSource
  void oneThatAnswersAgainIsReachable(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.REACHABLE);
    cluster.node(2).pause();
    add(cluster, 0);
    cluster.run(Duration.ofMinutes(1));
    cluster.node(2).resume();
    cluster.run(FAILOVER);
    long item = cluster.gossip(0).nextItem();
    CompletableFuture<Boolean> all =
        add(cluster, 0).thenApply(done -> cluster.nodes().allMatch(node -> node.holds(item)));
    cluster.run(SOON);
    assertThat(all).isCompletedWithValue(true);
  }

  @Test
  void ackReachableAtALeafWaitsForTheHubButNotForOtherLeaves() {
    GossipCluster cluster = cluster(Topology.STAR, Acknowledge.REACHABLE);
    cluster.node(2).pause();
    long item = cluster.gossip(1).nextItem();
    CompletableFuture<Boolean> hubHoldsItem =
        add(cluster, 1).thenApply(done -> cluster.gossip(0).holds(item));
    cluster.run(SOON);
    assertThat(hubHoldsItem).isCompletedWithValue(true);
  }

  @Test
  void aLeafOfAClusterThatWasIdlePromises() {
    GossipCluster cluster =
        GossipCluster.of(3, 1, GossipCluster.config(Topology.STAR, 100, Acknowledge.REACHABLE));
    cluster.run(Duration.ofMinutes(1));
    CompletableFuture<Void> safe = add(cluster, 1);
    cluster.run(Duration.ofMinutes(1));
    assertThat(safe).isDone();
  }

  @ParameterizedTest
  @EnumSource
  void whoeverAloneAnswersPromisesForItself(Topology topology) {
    GossipCluster cluster = cluster(topology, Acknowledge.REACHABLE);
    cluster.node(1).pause();
    cluster.node(2).pause();
    CompletableFuture<Void> safe = add(cluster, 0);
    cluster.run(Duration.ofMinutes(1));
    assertThat(safe).isDone();
  }

  @Test
  void aNodeAloneIsAllThereIs() {
    for (Acknowledge acknowledge : Acknowledge.values()) {
      GossipCluster alone =
          GossipCluster.of(1, 1, GossipCluster.config(Topology.STAR, 100, acknowledge));
      assertThat(add(alone, 0)).isDone();
    }
  }

  @Test
  void whatWasAddedBeforeIsAsSafeAsWhatIsAdded() {
    GossipCluster cluster = cluster(Topology.STAR, Acknowledge.REPLICATED);
    CompletableFuture<Void> safe = add(cluster, 1);
    CompletableFuture<Void> again = cluster.gossip(1).replication().safe().toCompletableFuture();
    assertThat(again).isNotDone();
    cluster.run(SOON);
    assertThat(safe).isDone();
    assertThat(again).isDone();
    assertThat(cluster.gossip(1).replication().safe().toCompletableFuture()).isDone();
  }
}
