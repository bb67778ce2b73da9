package dev.glomers.gossip;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Incarnations;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how one node handles restarts of its peers and of itself. The peers are scripted. */
class ReplicationIncarnationTest extends ScriptedPeers {
  @Test
  void batchForEarlierIncarnationIsDiscardedAndSenderGetsNoBatchUntilItReplies() {
    Replication node = startMeshNode();
    node.add(ITEM);
    node.onBatch("n0", itemBatchFrom("n0", 2).to("n1.0").build());
    assertThat(sent).containsExactly("sync request to n0");
    assertThat(node.length("n0.1")).isZero();
    assertThat(advanceMillis(150)).containsExactly("batch to n2");
    sent.clear();
    deliverSyncReply(node, "n0");
    assertThat(sent).containsExactly("batch to n0");
  }

  @Test
  void delayedBatchFromOutdatedIncarnationIsIgnoredAndTriggersSyncRequest() {
    Replication node = startMeshNode();
    deliverSyncReply(node, "n2", Map.of("n0.2", 1));
    sent.clear();
    deliverItem(node, "n0", 1);
    assertThat(node.length("n0.1")).isZero();
    assertThat(sent).containsExactly("sync request to n0");
  }

  @Test
  void batchFromRestartedPeerTriggersSyncRequest() {
    Replication node = startMeshNode();
    deliverItem(node, "n0", 1);
    assertThat(sent).isEmpty();
    node.onBatch("n0", batchFrom("n0.2").at(1).build());
    assertThat(sent).containsExactly("sync request to n0");
  }

  @Test
  void outstandingSyncRequestIsResentWhenPeerRestarts() {
    Replication node = startMeshNode();
    deliverItem(node, "n0", 1);
    node.catchUp();
    assertThat(sent).contains("sync request to n0");
    sent.clear();
    node.onBatch("n0", batchFrom("n0.2").at(1).build());
    assertThat(sent).containsExactly("sync request to n0");
  }

  @Test
  void restartedNodeAddsPlaceholderItemOnlyIfStabilityIsTracked() {
    isRestart = true;
    assertThat(startMeshNode().length("n1.1")).isZero();
    wantStability = true;
    assertThat(startMeshNode().length("n1.1")).isEqualTo(1);
    isRestart = false;
    assertThat(startMeshNode().length("n1.1")).isZero();
  }

  @Test
  void nodeRenamesItsIncarnationWhenPeerKnowsItByHigherNumber() {
    wantStability = true;
    Replication node = startMeshNode();
    deliverEmptyBatch(node, "n0");
    assertThat(node.incarnation()).isEqualTo("n1.1");
    assertThat(node.length("n1.1")).isZero();
    node.onBatch("n0", timedBatchFrom("n0").to("n1.8").build());
    assertThat(Incarnations.isNewer(node.incarnation(), "n1.8")).isTrue();
    assertThat(node.length(node.incarnation())).isEqualTo(1);
  }
}
