package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.TestInvariants;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that one node recovers its items at startup and sends only persisted items. The peers are
 * scripted.
 */
class ReplicationPersistenceTest extends ScriptedPeers {
  @Test
  void recoveredItemsAreLoadedOnlyAfterApplicationIsCreated() {
    recovered = List.of(new Extent("n1.0", 0, List.of(ITEM)));
    isRestart = true;
    List<Integer> lengths = new ArrayList<>();
    Replication node =
        startNode(
            Topology.STAR,
            Acknowledge.RECEIVED,
            engine -> {
              lengths.add(engine.length("n1.0"));
              return application();
            });
    assertThat(lengths).containsExactly(0);
    assertThat(node.length("n1.0")).isEqualTo(1);
  }

  @Test
  void itemIsNotSentBeforeItIsDurable() {
    persistBeforeSending = true;
    Replication node = startMeshNode();
    node.add(ITEM);
    assertThat(advanceMillis(200)).isEmpty();
    persister.completeWrite(1);
    assertThat(advanceMillis(99)).isEmpty();
    assertThat(advanceMillis(1)).containsExactly("batch to n0", "batch to n2");
  }

  @Test
  void meshNodeDoesNotScheduleForwardingWhenPeersItemBecomesDurable() {
    persistBeforeSending = true;
    Replication node = startMeshNode();
    deliverItem(node, "n0", 1);
    persister.completeWrite(1);
    assertThat(advanceMillis(599)).isEmpty();
    assertThat(advanceMillis(1)).contains("batch to n0");
  }

  @Test
  void starNodeForwardsPeersItemOnceItIsDurable() {
    persistBeforeSending = true;
    Replication node = startLeaf();
    node.onBatch("n2", itemBatchFromFollower());
    deliverSyncReply(node, "n0");
    assertThat(advanceMillis(200)).doesNotContain("batch to n0");
    persister.completeWrite(1);
    assertThat(advanceMillis(100)).contains("batch to n0");
  }

  @Test
  void addIsRefusedWhileStorageIsFull() {
    Replication node = startMeshNode();
    persister.isFull = true;
    assertThatThrownBy(() -> node.add(ITEM)).isInstanceOf(RpcException.class);
    assertThatThrownBy(node::requireRoom).isInstanceOf(RpcException.class);
    assertThat(node.length("n1.1")).isZero();
  }

  @Test
  void leafWithRecoveredItemsSendsItsHubNoBatchUntilHubRepliesToSync() {
    recovered = List.of(new Extent("n1.0", 0, List.of(ITEM)));
    Replication node = startLeaf();
    assertThat(sent).containsExactly("sync request to n0");
    node.onBatch("n2", emptyBatchFromFollower());
    node.add(ITEM);
    assertThat(advanceMillis(150)).containsExactly("batch to n2");
    sent.clear();
    deliverSyncReply(node, "n0");
    assertThat(sent).containsExactly("batch to n0");
  }

  @Test
  void invariantsIncludeCoveragePointsOfApplicationAndPersister() {
    TestInvariants invariants = new TestInvariants();
    startMeshNode().invariants(invariants);
    assertThat(invariants.reachedCoveragePoints())
        .contains("a coverage point of the application", "a coverage point of the persister");
  }
}
