package dev.glomers.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.GossipConfig.Acknowledge;
import dev.glomers.gossip.GossipConfig.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when one node acknowledges a client's item. The peers are scripted. */
class ReplicationClientAckTest extends ScriptedPeers {
  @Test
  void ackReachableStopsWaitingForPeerOnceItIsSuspected() {
    Replication node = startNode(Topology.MESH, Acknowledge.REACHABLE);
    var acknowledged = node.add(ITEM).toCompletableFuture();
    deliverSyncReply(node, "n0", Map.of("n1.1", 1));
    time.advance(Duration.ofSeconds(5));
    assertThat(acknowledged).isNotDone();
    time.advance(Duration.ofSeconds(30));
    assertThat(acknowledged).isDone();
  }

  @Test
  void clientAcksCompleteInOrderAsTheirItemsBecomeDurable() {
    persistBeforeSending = true;
    Replication node = startMeshNode();
    deliverItem(node, "n0", 1);
    List<Integer> acknowledged = new ArrayList<>();
    for (int item = 1; item <= 3; item++) {
      int number = item;
      node.add(ITEM).thenRun(() -> acknowledged.add(number));
    }
    persister.completeWrite(1);
    assertThat(acknowledged).as("only the item from n0 is durable so far").isEmpty();
    persister.completeWrite(3);
    assertThat(acknowledged).containsExactly(1, 2);
    persister.completeWrite(4);
    assertThat(acknowledged).containsExactly(1, 2, 3);
  }

  @Test
  void itemAddedFromAckCallbackWaitsForItsOwnWrite() {
    persistBeforeSending = true;
    Replication node = startMeshNode();
    List<Integer> acknowledged = new ArrayList<>();
    node.add(ITEM).thenCompose(unused -> node.add(ITEM)).thenRun(() -> acknowledged.add(2));
    persister.completeWrite(1);
    assertThat(persister.requestedCount).isEqualTo(2);
    assertThat(acknowledged).isEmpty();
    persister.completeWrite(2);
    assertThat(acknowledged).containsExactly(2);
  }
}
