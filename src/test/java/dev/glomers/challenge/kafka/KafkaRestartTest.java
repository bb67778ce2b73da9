package dev.glomers.challenge.kafka;

import static dev.glomers.challenge.kafka.KafkaCluster.SETTLE_TIME;
import static dev.glomers.challenge.kafka.KafkaCluster.offsetsIn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a Kafka node that lost its memory in a restart still reports and accepts the offsets
 * that clients saw before the restart.
 */
class KafkaRestartTest {
  private static final String SEND = "{'type':'send','key':'k','msg':7}";
  private static final String COMMIT = "{'type':'commit_offsets','offsets':{'k':2}}";
  private static final String LIST = "{'type':'list_committed_offsets','keys':['k']}";

  /** Starts three nodes, of which n2 appends an entry at offset 2. */
  private static TestCluster<Kafka> threeNodesWithAnEntry(String durability) {
    Map<String, String> settings = Map.of("durability", durability, "acknowledge", "stored");
    TestCluster<Kafka> cluster = new TestCluster<>(3, KafkaCluster.nodeFactory(settings, Map.of()));
    settle(cluster, 2, SEND);
    return cluster;
  }

  private static TestReply settle(TestCluster<Kafka> cluster, int node, String body) {
    TestReply reply = cluster.request(node, body);
    cluster.run(SETTLE_TIME);
    return reply;
  }

  private static void sendAndSettle(KafkaCluster cluster) {
    cluster.send();
    cluster.run(SETTLE_TIME);
  }

  @ParameterizedTest
  @ValueSource(strings = {"received", "all"})
  void restartedNodeListsCommittedOffsetsOnlyAfterCatchingUp(String acknowledge) {
    KafkaCluster cluster = new KafkaCluster(acknowledge);
    sendAndSettle(cluster);
    cluster.commit(0, 0);
    cluster.run(SETTLE_TIME);
    cluster.node(0).restart();
    TestReply reply = cluster.listCommittedOffsets(0);
    assertThat(reply.arrived()).isFalse();
    cluster.run(SETTLE_TIME);
    assertThat(offsetsIn(reply)).isEqualTo(Map.of("k", 0L));
  }

  @Test
  void restartedHubStillListsACommitThatOnlyTheHubKnewToBeOnAllNodes() {
    KafkaCluster cluster = new KafkaCluster("all");
    sendAndSettle(cluster);
    cluster.commit(1, 0);
    while (offsetsIn(cluster.listCommittedOffsets(0)).isEmpty()) {
      cluster.run(Duration.ofMillis(1));
    }
    cluster.node(0).restart();
    TestReply reply = cluster.listCommittedOffsets(0);
    cluster.run(SETTLE_TIME);
    assertThat(offsetsIn(reply)).isEqualTo(Map.of("k", 0L));
  }

  @Test
  void commitAtARestartedNodeWaitsUntilTheEntryIsVisibleThereAgain() {
    KafkaCluster cluster = new KafkaCluster("received");
    sendAndSettle(cluster);
    cluster.node(0).restart();
    TestReply commit = cluster.commit(0, 0);
    assertThat(commit.arrived()).isFalse();
    cluster.run(SETTLE_TIME);
    assertThat(commit.isOk()).isTrue();
    assertThat(offsetsIn(cluster.listCommittedOffsets(0))).isEqualTo(Map.of("k", 0L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lin-kv", "seq-kv", "disk"})
  void firstNodeToReturnListsTheCommitOfAPeer(String durability) {
    TestCluster<Kafka> cluster = threeNodesWithAnEntry(durability);
    settle(cluster, 2, COMMIT);
    cluster.node(0).kill();
    cluster.node(2).kill();
    cluster.node(1).restart();

    assertThat(offsetsIn(settle(cluster, 1, LIST))).isEqualTo(Map.of("k", 2L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "lin-kv"})
  void commitIsKeptAlthoughItsNodeAndTheHubHaveRestarted(String durability) {
    TestCluster<Kafka> cluster = threeNodesWithAnEntry(durability);
    cluster.node(2).pause();
    cluster.node(0).restart();
    cluster.node(1).restart();

    TestReply commit = cluster.request(1, COMMIT);
    cluster.run(Duration.ofMillis(500));
    cluster.node(2).resume();
    cluster.run(SETTLE_TIME);

    assertThat(commit.isOk()).isTrue();
    assertThat(offsetsIn(settle(cluster, 2, LIST))).isEqualTo(Map.of("k", 2L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "lin-kv", "disk"})
  void restartedNodeCapsACommitBeyondTheEndAtTheLastEntry(String durability) {
    TestCluster<Kafka> cluster = threeNodesWithAnEntry(durability);
    cluster.node(1).restart();

    settle(cluster, 1, "{'type':'commit_offsets','offsets':{'k':99}}");

    assertThat(offsetsIn(settle(cluster, 1, LIST))).isEqualTo(Map.of("k", 2L));
  }

  @Test
  void nodeWithAStoreContinuesAfterTheStoredEntriesOfItsPeers() {
    TestCluster<Kafka> cluster = threeNodesWithAnEntry("lin-kv");
    cluster.node(0).kill();
    cluster.node(2).kill();
    cluster.node(1).restart();

    assertThat(settle(cluster, 1, SEND).body(Kafka.SendOk.class).offset()).isEqualTo(4);
  }

  @Test
  void nodeWithAJournalCapsACommitWhileAnotherLeafIsDown() {
    TestCluster<Kafka> cluster = threeNodesWithAnEntry("disk");
    cluster.node(2).kill();
    cluster.node(1).restart();

    settle(cluster, 1, "{'type':'commit_offsets','offsets':{'k':3}}");

    assertThat(offsetsIn(settle(cluster, 1, LIST))).isEqualTo(Map.of("k", 2L));
  }
}
