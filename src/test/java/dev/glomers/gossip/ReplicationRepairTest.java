package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Sync;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests how one node reacts to lost messages and to peers that do not respond. The peers are
 * scripted.
 */
class ReplicationRepairTest extends ScriptedPeers {
  @Test
  void syncReplyThatShowsMissingItemsTriggersImmediateBatch() {
    Replication node = startMeshNode();
    node.add(ITEM);
    deliverSyncReply(node, "n0");
    assertThat(sent).containsExactly("batch to n0");
  }

  @Test
  void syncReplyFromUpToDatePeerTriggersNoBatch() {
    Replication node = startMeshNode();
    node.add(ITEM);
    deliverSyncReply(node, "n0", Map.of("n1.1", 1));
    assertThat(sent).isEmpty();
  }

  @Test
  void syncRequestGetsImmediateReplyWithMissingItems() {
    Replication node = startMeshNode();
    node.add(ITEM);
    node.onSync(
        "n0",
        new Sync(true, Map.of(), timedBatchFrom("n0").build(), Optional.empty(), Optional.empty()));
    assertThat(sent).containsExactly("sync reply to n0");
    // The sync reply carried the item, so n0 needs no batch.
    assertThat(advanceMillis(100)).containsExactly("batch to n2");
  }

  @Test
  void nodeThatTakesOverAsHubSyncsWithUnsuspectedPeers() {
    Replication node = startLeaf();
    node.onBatch("n2", emptyBatchFromFollower());
    assertThat(sent).containsExactly("sync request to n0");
    for (int ms = 0; ms < 30_000 && !"hub".equals(node.shows().get("role")); ms++) {
      if (sent.contains("sync request to n2")) {
        node.onSync(
            "n2",
            new Sync(
                false, Map.of(), emptyBatchFromFollower(), Optional.empty(), Optional.empty()));
      }
      advanceMillis(1);
    }
    assertThat(sent).containsExactly("sync request to n2");
  }

  @Test
  void recoveryOfOneSuspectTriggersSyncRequestsToOtherSuspects() {
    Replication node = startMeshNode();
    deliverEmptyBatch(node, "n0");
    deliverEmptyBatch(node, "n2");
    node.onBatch("n0", timedBatchFrom("n0").to("n1.0").build());
    node.onBatch("n2", timedBatchFrom("n2").to("n1.0").build());
    time.advance(Duration.ofSeconds(30));
    assertThat(node.shows().get("suspects")).isEqualTo(List.of("n0", "n2"));
    sent.clear();
    deliverSyncReply(node, "n0");
    // Any message from a suspect triggers a request to it, even this reply from n0.
    assertThat(sent).containsExactly("sync request to n0", "sync request to n2");
  }

  @Test
  void leafChecksItsHubOnceWhenAnotherNodeChoosesLeafAsHub() {
    Replication node = startLeaf();
    node.onBatch("n2", emptyBatchFromFollower());
    assertThat(sent).containsExactly("sync request to n0");
    deliverSyncReply(node, "n0");
    sent.clear();
    node.onBatch("n2", emptyBatchFromFollower());
    assertThat(sent).isEmpty();
  }

  @Test
  void itemThatPeersHoldButNeverSendIsRequestedFromOnePeerOnly() {
    Replication node = startMeshNode();
    deliverEmptyBatch(node, "n0");
    deliverEmptyBatch(node, "n2");
    deliverSyncReply(node, "n0", Map.of("n9.1", 1));
    deliverSyncReply(node, "n2", Map.of("n9.1", 1));
    // The node waits two intervals plus the 1 s timeout for an unmeasured round-trip time.
    assertThat(advanceMillis(1200)).isEmpty();
    assertThat(advanceMillis(80)).containsExactly("sync request to n0");
  }

  @Test
  void batchIsResentWhenPeerStillEchoesOlderTimestampAfterRoundTrip() {
    time.advance(Duration.ofSeconds(1));
    Replication node = startMeshNode();
    deliverEmptyBatch(node, "n0");
    Batch staleEcho = timedBatchFrom("n0").build();
    node.add(ITEM);
    assertThat(advanceMillis(100)).contains("batch to n0");
    time.advance(Duration.ofMillis(20));
    node.onBatch("n0", staleEcho);
    assertThat(advanceMillis(100)).isEmpty();
    node.onBatch("n0", staleEcho);
    assertThat(advanceMillis(100)).containsExactly("batch to n0");
  }

  @Test
  void overdueAckTriggersSyncRequestOnlyToPeerThatOwesIt() {
    time.advance(Duration.ofSeconds(1));
    Replication node = startMeshNode();
    deliverEmptyBatch(node, "n0");
    deliverEmptyBatch(node, "n2");
    node.add(ITEM);
    assertThat(advanceMillis(100)).containsExactly("batch to n0", "batch to n2");
    time.advance(Duration.ofMillis(1));
    deliverSyncReply(node, "n2", Map.of("n1.1", 1));
    // The node waits one interval, the ack delay, and the retry timeout of a nearby peer.
    assertThat(advanceMillis(100 + 600 + 150 - 1)).isEmpty();
    assertThat(advanceMillis(80)).containsExactly("sync request to n0");
  }

  @Test
  void silentPeerIsSuspectedOnlyAfterSyncRequestWasRetried() {
    time.advance(Duration.ofSeconds(1));
    Replication node = startMeshNode();
    // A node that has caught up sends no requests for its first items.
    node.catchUp();
    deliverSyncReply(node, "n0");
    deliverSyncReply(node, "n2");
    sent.clear();
    node.onBatch("n0", timedBatchFrom("n0").to("n1.0").build());
    assertThat(sent).containsExactly("sync request to n0");
    assertThat(advanceMillis(160)).containsExactly("sync request to n0");
    assertThat(advanceMillis(160)).containsExactly("sync request to n0");
    assertThat(node.shows().get("suspects")).isEqualTo(List.of());
    assertThat(advanceMillis(10_000)).isEmpty();
    assertThat(node.shows().get("suspects")).isEqualTo(List.of("n0"));
  }

  @Test
  void batchFromSuspectTriggersSyncRequestAndOnlyTheReplyClearsSuspicion() {
    Replication node = startNode(Topology.MESH, Acknowledge.REACHABLE);
    deliverEmptyBatch(node, "n2");
    node.recoverAcknowledgedItems();
    deliverSyncReply(node, "n0");
    for (int step = 0; step < 300; step++) {
      if (advanceMillis(100).contains("sync request to n0")) {
        deliverSyncReply(node, "n0");
      }
    }
    assertThat(node.shows().get("suspects")).isEqualTo(List.of("n2"));
    // The suspect n2 has sent a batch and lacks no items, so the node does not probe it.
    assertThat(advanceMillis(60_000)).isEmpty();
    deliverEmptyBatch(node, "n2");
    assertThat(sent).containsExactly("sync request to n2");
    assertThat(node.shows().get("suspects")).isEqualTo(List.of("n2"));
    deliverSyncReply(node, "n2");
    assertThat(node.shows().get("suspects")).isEqualTo(List.of());
  }

  @Test
  void responsivePeersAreProbedTooWhileSuspectLacksItems() {
    time.advance(Duration.ofSeconds(1));
    Replication node = startMeshNode();
    deliverEmptyBatch(node, "n2");
    node.add(ITEM);
    deliverSyncReply(node, "n0", Map.of("n1.1", 1));
    for (int step = 0; step < 20 || !sent.contains("sync request to n0"); step++) {
      assertThat(step).isLessThan(300);
      advanceMillis(100);
    }
    assertThat(node.shows().get("suspects")).isEqualTo(List.of("n2"));
    assertThat(sent).contains("sync request to n2");
  }
}
