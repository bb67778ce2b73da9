package dev.glomers.gossip;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.runtime.Cluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how one node determines and announces which items every node holds. The peers are scripted.
 */
class ReplicationStabilityTest extends ScriptedPeers {
  @Test
  void ackIsSentWithinOneIntervalWhenStabilityIsTracked() {
    wantStability = true;
    Replication node = startMeshNode();
    deliverItem(node, "n0", 1);
    assertThat(advanceMillis(99)).isEmpty();
    assertThat(advanceMillis(1)).contains("batch to n0");
  }

  @Test
  void singleNodeMarksItemsStableAtOnceAndPersistsTheNotices() {
    cluster = new Cluster("n1", List.of("n1"));
    wantStability = true;
    recovered = List.of(new Extent("n1.0", 0, List.of(ITEM)));
    Replication node = startMeshNode();
    assertThat(stableLengths).isEqualTo(Map.of("n1.0", 1));
    assertThat(persister.requestedCount).isEqualTo(2);
    node.add(ITEM);
    assertThat(stableLengths).isEqualTo(Map.of("n1.0", 1, "n1.1", 1));
    assertThat(persister.requestedCount).isEqualTo(4);
  }

  @Test
  void leafForwardsHubsStabilityNoticeToNodeThatChoseLeafAsHub() {
    Replication node = startLeaf();
    node.onBatch("n2", itemBatchFromFollower());
    deliverSyncReply(node, "n0");
    time.advance(Duration.ofSeconds(1));
    batches.clear();
    node.onBatch(
        "n0",
        batchFrom("n0.1").end(1).at(1).log(List.of(new Extent("=n2.1", 1, List.of()))).build());
    assertThat(advanceMillis(100)).contains("batch to n2");
    assertThat(batches)
        .anyMatch(batch -> batch.log().stream().anyMatch(extent -> extent.name().equals("=n2.1")));
  }

  @Test
  void nothingIsStableUntilEveryPeerKnowsEveryLatestIncarnation() {
    wantStability = true;
    Replication node = startMeshNode();
    node.add(ITEM);
    syncWithN2UnawareOfN0(node);
    assertThat(stableLengths).isEmpty();
    deliverSyncReply(node, "n2", Map.of("n0.1", 1));
    assertThat(stableLengths).isEqualTo(Map.of("n0.1", 1, "n1.1", 1, "n2.1", 1));
  }

  @Test
  void ackAllDoesNotWaitForPeersToKnowEveryIncarnation() {
    Replication node = startNode(Topology.MESH, Acknowledge.ALL);
    var acknowledged = node.add(ITEM).toCompletableFuture();
    assertThat(acknowledged).isNotDone();
    syncWithN2UnawareOfN0(node);
    assertThat(acknowledged).isDone();
  }

  /**
   * Makes both peers confirm the first item of n1. Peer n0 also confirms the item of n2, but n2
   * does not confirm the item of n0, and so has not shown that it knows n0's incarnation.
   */
  private void syncWithN2UnawareOfN0(Replication node) {
    deliverItem(node, "n0", 1);
    deliverItem(node, "n2", 1);
    deliverSyncReply(node, "n0", Map.of("n1.1", 1, "n2.1", 1));
    deliverSyncReply(node, "n2", Map.of("n1.1", 1));
  }
}
