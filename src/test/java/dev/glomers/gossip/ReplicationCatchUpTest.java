package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.peers.Sync;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how a newly started node fetches the items that its peers hold. The peers are scripted. */
class ReplicationCatchUpTest extends ScriptedPeers {
  @Test
  void catchUpWaitsForEveryPeerEvenIfOneIsSuspected() {
    Replication node = startMeshNode();
    var caughtUp = node.catchUp().toCompletableFuture();
    assertThat(sent).containsExactly("sync request to n0", "sync request to n2");
    deliverSyncReply(node, "n0");
    assertThat(caughtUp).isNotDone();
    time.advance(Duration.ofSeconds(30));
    assertThat(caughtUp).isNotDone();
    deliverSyncReply(node, "n2");
    assertThat(caughtUp).isDone();
  }

  @Test
  void informedCompletesOnceTheOnlySilentPeerIsSuspected() {
    Replication node = startNode(Topology.MESH, Acknowledge.REACHABLE);
    var informed = node.recoverAcknowledgedItems().toCompletableFuture();
    deliverSyncReply(node, "n0");
    assertThat(informed).isNotDone();
    time.advance(Duration.ofSeconds(30));
    assertThat(informed).isDone();
  }

  @Test
  void informedNeedsNoPeerAtTheLevelStored() {
    Replication node = startNode(Topology.MESH, Acknowledge.STORED);
    assertThat(node.recoverAcknowledgedItems().toCompletableFuture()).isDone();
    assertThat(sent).isEmpty();
  }

  @Test
  void nodeWithAJournalAsksItsPeersForAcknowledgedItemsWithoutWaiting() {
    persistBeforeSending = true;
    Replication node = startNode(Topology.STAR, Acknowledge.REPLICATED);
    assertThat(node.recoverAcknowledgedItems()).isCompleted();
    assertThat(sent).hasSize(1);
  }

  @Test
  void isolatedNodeStopsWaitingForAcknowledgedItemsAtTheLevelReachable() {
    var recovery = startNode(Topology.STAR, Acknowledge.REACHABLE).recoverAcknowledgedItems();
    time.advance(Duration.ofSeconds(30));
    assertThat(recovery).isCompleted();
  }

  @Test
  void informedStaysPendingUntilAtLeastOnePeerReplies() {
    Replication node = startNode(Topology.MESH, Acknowledge.REPLICATED);
    var informed = node.recoverAcknowledgedItems().toCompletableFuture();
    time.advance(Duration.ofSeconds(30));
    assertThat(informed).isNotDone();
    deliverSyncReply(node, "n2");
    assertThat(informed).isDone();
  }

  @Test
  void catchUpNeedsOnlyTheHubOnceNodeBecomesLeafAgain() {
    Replication node = startLeaf();
    node.catchUp();
    time.advance(Duration.ofSeconds(30));
    assertThat(node.shows().get("role")).isEqualTo("hub");
    var caughtUp = node.catchUp().toCompletableFuture();
    assertThat(caughtUp).isNotDone();
    deliverSyncReply(node, "n0");
    assertThat(node.shows().get("role")).isEqualTo("leaf of n0");
    assertThat(caughtUp).isDone();
  }

  @Test
  void nodeThatReceivesNothingForFiveSecondsAsksEachPeerInTurn() {
    Replication node = startMeshNode();
    assertThat(advanceMillis(5599)).isEmpty();
    assertThat(advanceMillis(1)).containsExactly("sync request to n0");
    deliverSyncReply(node, "n0");
    assertThat(advanceMillis(699)).isEmpty();
    assertThat(advanceMillis(1)).containsExactly("sync request to n2");
    deliverSyncReply(node, "n2");
    assertThat(advanceMillis(60_000)).isEmpty();
  }

  @Test
  void nodeThatReceivedAnItemSendsNoStartupSyncRequests() {
    Replication node = startLeaf();
    deliverItem(node, "n0", 1);
    assertThat(advanceMillis(60_000)).containsExactly("batch to n0");
  }

  @Test
  void nodeThatReceivedOnlyAnEmptyBatchStillAsksForItems() {
    Replication node = startMeshNode();
    deliverEmptyBatch(node, "n2");
    assertThat(advanceMillis(5600)).containsExactly("sync request to n0");
  }

  @Test
  void nodeThatDiscardedABatchForItsEarlierIncarnationStillAsksForItems() {
    Replication node = startMeshNode();
    node.onBatch("n2", itemBatchFrom("n2", 2).to("n1.0").build());
    deliverSyncReply(node, "n2");
    assertThat(advanceMillis(5600)).containsExactly("sync request to n0");
  }

  @Test
  void ordinaryBatchCountsAsReplyForCatchUp() {
    Replication node = startMeshNode();
    var caughtUp = node.catchUp().toCompletableFuture();
    deliverSyncReply(node, "n0");
    deliverEmptyBatch(node, "n2");
    assertThat(caughtUp).isDone();
  }

  @Test
  void catchUpRetriesWhenReplyIsAddressedToEarlierIncarnation() {
    Replication node = startMeshNode();
    var caughtUp = node.catchUp().toCompletableFuture();
    deliverSyncReply(node, "n2");
    node.onSync(
        "n0",
        new Sync(
            false,
            Map.of(),
            timedBatchFrom("n0").to("n1.0").build(),
            Optional.empty(),
            Optional.empty()));
    assertThat(advanceMillis(80)).containsExactly("sync request to n0");
    assertThat(caughtUp).isNotDone();
  }

  @Test
  void overlappingCatchUpsAllComplete() {
    Replication node = startMeshNode();
    var first = node.catchUp();
    var second = node.catchUp();
    deliverSyncReply(node, "n0");
    deliverSyncReply(node, "n2");
    assertThat(first).isCompleted();
    assertThat(second).isCompleted();
  }
}
