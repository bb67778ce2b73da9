package dev.glomers.gossip.peers;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.protocol.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerProgressTest {
  private final Replica replica = new Replica(new Incarnations("n1.1"), () -> false);
  private final PeerProgress progress = new PeerProgress(replica);

  @BeforeEach
  void addTwoOwnItemsAndOneItemFromN3() {
    replica.appendOwn(Json.of("a"));
    replica.addIfNew(new Item("n3.1", 1, Json.of("b")));
    replica.appendOwn(Json.of("c"));
  }

  private void recordPeerSent(Extent... extents) {
    progress.recordHeld(Encoding.decode(List.of(extents)));
  }

  private static Extent firstItems(String log, int count) {
    return new Extent(log, 0, List.of(Json.of(1), Json.of(2), Json.of(3)).subList(0, count));
  }

  @Test
  void newPeerIsBehindAndNeedsBatchButOwesNoAck() {
    assertThat(progress.isBehind()).isTrue();
    assertThat(progress.needsBatch()).isTrue();
    assertThat(progress.hasAckedAllSent()).isTrue();
  }

  @Test
  void ackCountsArrivalsAcrossLogsAndNeverMovesBackward() {
    progress.recordAck(2);
    assertThat(progress.version().lengths()).isEqualTo(Map.of("n1.1", 1, "n3.1", 1));
    assertThat(progress.isBehind()).isTrue();
    progress.recordAck(1);
    assertThat(progress.version().lengths()).isEqualTo(Map.of("n1.1", 1, "n3.1", 1));
    progress.recordAck(3);
    assertThat(progress.version().lengths()).isEqualTo(Map.of("n1.1", 2, "n3.1", 1));
    assertThat(progress.isBehind()).isFalse();
  }

  @Test
  void ackCountsEvenIfTheReplicaHasForgottenAllItemsOfTheBatch() {
    Replica hotKey = new Replica(new Incarnations("n1.1"), () -> true);
    PeerProgress peer = new PeerProgress(hotKey);
    hotKey.appendOwn(Json.of(1));
    peer.recordSent();
    for (int position = 2; position < 40_000; position++) {
      hotKey.appendOwn(Json.of(position));
      hotKey.drop("n1.1", position - 1);
    }

    peer.recordAck(1);

    assertThat(peer.version().length("n1.1")).isOne();
  }

  @Test
  void ackBeyondLastArrivalDoesNotCoverLaterItems() {
    progress.recordAck(99);
    assertThat(progress.isBehind()).isFalse();
    replica.appendOwn(Json.of("d"));
    assertThat(progress.isBehind()).isTrue();
  }

  @Test
  void peerNeedsNoFurtherBatchUntilNewItemArrives() {
    progress.recordSent();
    assertThat(progress.needsBatch()).isFalse();
    assertThat(progress.hasAckedAllSent()).isFalse();
    progress.recordAck(3);
    assertThat(progress.hasAckedAllSent()).isTrue();
    replica.appendOwn(Json.of("d"));
    assertThat(progress.needsBatch()).isTrue();
    assertThat(progress.hasAckedAllSent()).isTrue();
  }

  @Test
  void requestBatchForcesOneBatchWithoutNewItems() {
    progress.recordSent();
    progress.requestBatch();
    assertThat(progress.needsBatch()).isTrue();
    progress.recordSent();
    assertThat(progress.needsBatch()).isFalse();
  }

  @Test
  void peerIsKnownToHoldTheItemsItSent() {
    recordPeerSent(firstItems("n1.1", 2), firstItems("n3.1", 1));
    assertThat(progress.version().lengths()).isEqualTo(Map.of("n1.1", 2, "n3.1", 1));
    assertThat(progress.isBehind()).isFalse();
  }

  @Test
  void peerIsKnownToHoldTheStabilityNoticesItSent() {
    replica.markStable("n3.1", 1);
    progress.recordAck(3);
    assertThat(progress.isBehind()).isTrue();
    recordPeerSent(new Extent("=n3.1", 1, List.of()));
    assertThat(progress.isBehind()).isFalse();
  }

  @Test
  void reorderedBatchDoesNotLowerOutgoingAck() {
    progress.recordApplied(batchFrom("n2.1").end(5).build());
    progress.recordApplied(batchFrom("n2.1").end(3).build());
    assertThat(progress.advanceAck()).isFalse();
    assertThat(progress.ack()).isEqualTo(5);
  }

  @Test
  void batchIsAcknowledgedOnceAndOnlyAfterItsItemsAreDurable() {
    Replica persistent = new Replica(new Incarnations("n1.1"), () -> false);
    persistent.trackDurability();
    PeerProgress persistentProgress = new PeerProgress(persistent);
    persistent.addIfNew(new Item("n2.1", 1, Json.of(2)));
    persistentProgress.recordApplied(
        batchFrom("n2.1").end(9).log(List.of(firstItems("n2.1", 1))).build());
    assertThat(persistentProgress.advanceAck()).isFalse();
    assertThat(persistentProgress.ack()).isZero();
    persistent.markDurable(1);
    assertThat(persistentProgress.advanceAck()).isTrue();
    assertThat(persistentProgress.advanceAck()).isFalse();
    assertThat(persistentProgress.ack()).isEqualTo(9);
  }

  @Test
  void repeatedBatchesTakeNoMemoryWhileTheirItemIsNotDurable() {
    replica.trackDurability();
    replica.addIfNew(new Item("n2.1", 1, Json.of(1)));
    for (int repetition = 0; repetition < 10; repetition++) {
      progress.recordApplied(batchFrom("n2.1").end(1).log(List.of(firstItems("n2.1", 1))).build());
    }
    assertThat(progress.unackedBatchCount()).isEqualTo(1);
  }
}
