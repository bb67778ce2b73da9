package dev.glomers.gossip;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Extent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests when one node sends batches and acks, and which items the batches contain. The peers are
 * scripted.
 */
class ReplicationBatchingTest extends ScriptedPeers {
  @Test
  void itemsAddedWithinOneIntervalShareOneBatch() {
    Replication node = startMeshNode();
    node.add(ITEM);
    assertThat(advanceMillis(60)).isEmpty();
    node.add(ITEM);
    assertThat(advanceMillis(39)).isEmpty();
    assertThat(advanceMillis(1)).containsExactly("batch to n0", "batch to n2");
    assertThat(batches)
        .allMatch(batch -> batch.log().equals(List.of(new Extent("n1.1", 0, List.of(ITEM, ITEM)))));
    assertThat(advanceMillis(500)).isEmpty();
  }

  @Test
  void ackIsSentAloneAfterAckDelay() {
    Replication node = startMeshNode();
    deliverItem(node, "n0", 1);
    assertThat(advanceMillis(599)).isEmpty();
    assertThat(advanceMillis(1)).contains("batch to n0");
    assertThat(batches.get(0).ack()).isEqualTo(1);
    assertThat(advanceMillis(1000)).doesNotContain("batch to n0");
  }

  @Test
  void ackIsPiggybackedOnNextBatch() {
    Replication node = startMeshNode();
    deliverItem(node, "n0", 1);
    time.advance(Duration.ofMillis(200));
    node.add(ITEM);
    assertThat(advanceMillis(100)).contains("batch to n0");
    assertThat(batches.get(0).ack()).isEqualTo(1);
    assertThat(advanceMillis(600)).isEmpty();
  }

  @Test
  void steadyStreamOfBatchesPostponesAckByAtMostFourAckDelays() {
    Replication node = startMeshNode();
    for (int number = 1; number <= 5; number++) {
      deliverItem(node, "n0", number);
      assertThat(advanceMillis(number < 5 ? 500 : 399)).isEmpty();
    }
    assertThat(advanceMillis(1)).contains("batch to n0");
    assertThat(batches.get(0).ack()).isEqualTo(5);
  }

  @Test
  void leafSendsMissingItemsToItsHubButNotToOtherLeaves() {
    Replication node = startLeaf();
    node.add(ITEM);
    deliverSyncReply(node, "n2");
    assertThat(sent).isEmpty();
    deliverSyncReply(node, "n0");
    assertThat(sent).containsExactly("batch to n0");
  }

  @Test
  void duplicateBatchIsAcknowledgedAgain() {
    Replication node = startMeshNode();
    deliverItem(node, "n0", 1);
    assertThat(advanceMillis(600)).contains("batch to n0");
    deliverItem(node, "n0", 1);
    assertThat(advanceMillis(600)).containsExactly("batch to n0");
  }

  @Test
  void droppedItemIsOmittedFromBatch() {
    replaceOthers = true;
    Replication node = startMeshNode();
    node.add(ITEM);
    node.add(ITEM);
    node.drop("n1.1", 1);
    time.advance(Duration.ofMillis(100));
    assertThat(batches.get(0).log()).isEqualTo(List.of(new Extent("n1.1", 1, List.of(ITEM))));
    assertThat(node.shows().get("has")).isEqualTo(Map.of("n1.1", 2));
  }

  @Test
  void itemIsNotSentBackToPeerThatDeliveredIt() {
    Replication node = startMeshNode();
    List<Extent> log = List.of(new Extent("n9.1", 0, List.of(ITEM)));
    node.onBatch("n0", batchFrom("n0.1").end(1).at(1).log(log).build());
    assertThat(advanceMillis(600)).contains("batch to n0");
    assertThat(batches.get(0).log()).isEmpty();
    assertThat(node.length("n9.1")).isEqualTo(1);
  }

  @Test
  void gapLeftByDroppedItemsIsPaddedOnReceipt() {
    replaceOthers = true;
    Replication node = startMeshNode();
    deliverItem(node, "n0", 3);
    assertThat(node.length("n0.1")).isEqualTo(3);
  }

  @Test
  void leafSendsItsBatchOneGuardBeforeHubsNextRound() {
    time.advance(Duration.ofSeconds(1));
    Replication node = startLeaf();
    node.onBatch("n0", batchFrom("n0.1").at(1000).echo(1000).next(100).build());
    node.add(ITEM);
    assertThat(advanceMillis(79)).isEmpty();
    assertThat(advanceMillis(1)).containsExactly("batch to n0");
  }

  @Test
  void duplicateBatchDoesNotTriggerForwarding() {
    Replication node = startLeaf();
    node.onBatch("n2", itemBatchFromFollower());
    time.advance(Duration.ofMillis(100));
    node.onBatch("n2", itemBatchFromFollower());
    assertThat(advanceMillis(599)).doesNotContain("batch to n2");
    assertThat(advanceMillis(1)).contains("batch to n2");
  }

  @Test
  void leafSpacesBatchesByQuarterIntervalWhileHubIsSilent() {
    Replication node = startLeaf();
    node.add(ITEM);
    assertThat(advanceMillis(0)).containsExactly("batch to n0");
    node.add(ITEM);
    assertThat(advanceMillis(24)).isEmpty();
    assertThat(advanceMillis(1)).containsExactly("batch to n0");
  }
}
