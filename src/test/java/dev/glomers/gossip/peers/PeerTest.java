package dev.glomers.gossip.peers;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.protocol.Json;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PeerTest {
  private static final Duration NOW = Duration.ofSeconds(10);

  private final Replica replica = new Replica(new Incarnations("n1.1"), () -> false);
  private final Peer peer = new Peer("n2", replica, RttEstimator.newEstimate());

  /** Delivers a message from the incarnation, and returns whether a restart was detected. */
  private boolean receiveFrom(String origin) {
    return peer.recordHeader(batchFrom(origin).at(7000).build(), NOW);
  }

  private Batch prepareBatch(Duration now) {
    return peer.prepareBatch("n1", now, Duration.ofMillis(30), Duration.ofMillis(40));
  }

  @Test
  void restartIsReportedOnFirstMessageFromNewIncarnation() {
    assertThat(receiveFrom("n2.1")).isFalse();
    assertThat(receiveFrom("n2.1")).isFalse();
    assertThat(receiveFrom("n2.2")).isTrue();
    assertThat(receiveFrom("n2.2")).isFalse();
  }

  @Test
  void batchIsOutdatedOnceAnyNewerIncarnationIsKnown() {
    assertThat(peer.isFromOldIncarnation(batchFrom("n2.1").build())).isFalse();
    replica.incarnations().observe("n2.2");
    assertThat(peer.isFromOldIncarnation(batchFrom("n2.1").build())).isTrue();
    assertThat(peer.isFromOldIncarnation(batchFrom("n2.2").build())).isFalse();
    assertThat(peer.isFromOldIncarnation(batchFrom("n2.3").build())).isFalse();
  }

  @Test
  void peerFollowsTheHubNamedInItsLastMessage() {
    peer.recordHeader(batchFrom("n2.1").hub("n1").at(7000).build(), NOW);
    assertThat(peer.follows("n1")).isTrue();
    peer.recordHeader(batchFrom("n2.1").hub("n3").at(7000).build(), NOW);
    assertThat(peer.follows("n1")).isFalse();
    assertThat(peer.follows("n3")).isTrue();
  }

  @Test
  void ackCountsOnlyIfAddressedToCurrentIncarnation() {
    replica.appendOwn(Json.of("a"));
    peer.recordHeader(batchFrom("n2.1").to("n1.0").ack(1).at(7000).build(), NOW);
    assertThat(peer.progress().version().length("n1.1")).isZero();
    peer.recordHeader(batchFrom("n2.1").ack(1).at(7000).build(), NOW);
    assertThat(peer.progress().version().length("n1.1")).isEqualTo(1);
  }

  @Test
  void peerIsAssumedToHoldItsOwnLog() {
    receiveFrom("n2.1");
    replica.addIfNew(new Item("n2.1", 1, Json.of("b")));
    assertThat(peer.confirmedLength("n2.1")).isEqualTo(1);
  }

  private long maxTransitMillis(String to, long at, long echo, long waited) {
    Batch batch = batchFrom("n2.1").to(to).at(at).echo(echo).waited(waited).build();
    return peer.maxTransitTime(batch, NOW).toMillis();
  }

  @Test
  void transitTimeIsBoundedByRoundTripThatBatchCompletes() {
    assertThat(maxTransitMillis("n1.1", 7000, 9000, 800)).isEqualTo(200);
  }

  @Test
  void transitTimeOfFirstBatchAssumesNodesStartedWithinThreeSeconds() {
    assertThat(maxTransitMillis("", 9900, 0, 9900)).isEqualTo(3100);
  }

  @Test
  void transitTimeAtRestartedNodeIsBoundedOnlyByItsUptime() {
    assertThat(maxTransitMillis("n1.0", 9900, 5000, 100)).isEqualTo(10_000);
    assertThat(maxTransitMillis("", 15_000, 0, 15_000)).isEqualTo(10_000);
  }

  @Test
  void transitTimeUsesClockOffsetLearnedFromEarlierEcho() {
    peer.recordHeader(batchFrom("n2.1").at(7000).echo(9800).waited(100).build(), NOW);
    assertThat(maxTransitMillis("n1.0", 6000, 5000, 100)).isEqualTo(1100);
    // The clock offset is constant, so a later and looser bound does not replace the tighter one.
    peer.recordHeader(batchFrom("n2.1").at(7000).echo(5000).build(), NOW);
    assertThat(maxTransitMillis("", 2000, 0, 2000)).isEqualTo(5100);
  }

  @Test
  void clockOffsetOfPeersEarlierIncarnationDoesNotBoundTransitTime() {
    peer.recordHeader(batchFrom("n2.0").at(7000).echo(9800).waited(100).build(), NOW);
    assertThat(maxTransitMillis("n1.0", 6900, 5000, 100)).isEqualTo(10_000);
  }

  @Test
  void messageFromPeerEndsItsSilence() {
    assertThat(peer.traffic().receivedNothingFor(Duration.ZERO, NOW)).isTrue();
    receiveFrom("n2.1");
    assertThat(peer.traffic().receivedNothingFor(Duration.ZERO, NOW)).isFalse();
  }

  @Test
  void peersSilenceIsMeasuredFromFirstUnacknowledgedBatch() {
    replica.appendOwn(Json.of("a"));
    assertThat(peer.traffic().sentNothingFor(Duration.ZERO, NOW)).isTrue();
    prepareBatch(NOW);
    assertThat(peer.traffic().sentNothingFor(Duration.ZERO, NOW)).isFalse();
    assertThat(peer.traffic().receivedNothingFor(Duration.ZERO, NOW)).isFalse();
    // The peer has owed an ack since the first batch, and a later batch does not reset that time.
    prepareBatch(NOW.multipliedBy(2));
    assertThat(peer.traffic().sentNothingFor(Duration.ZERO, NOW.multipliedBy(2))).isFalse();
    assertThat(peer.traffic().receivedNothingFor(Duration.ZERO, NOW.multipliedBy(2))).isTrue();
  }

  @Test
  void syncRequestUpdatesTheLastSendTimeButDoesNotStartTheAckTimeout() {
    peer.prepareSyncRequest("n1", NOW);
    assertThat(peer.traffic().sentNothingFor(Duration.ZERO, NOW)).isFalse();
    assertThat(peer.traffic().receivedNothingFor(Duration.ZERO, NOW)).isTrue();
  }

  @Test
  void batchCarriesMissingItemsButSyncRequestCarriesNone() {
    replica.appendOwn(Json.of("a"));
    receiveFrom("n2.1");
    assertThat(peer.prepareSyncRequest("n1", NOW))
        .isEqualTo(batchFrom("n1.1").to("n2.1").at(10_000).echo(7000).build());
    assertThat(peer.progress().needsBatch()).isTrue();
    Batch batch = prepareBatch(NOW.plusMillis(5));
    assertThat(batch)
        .isEqualTo(
            batchFrom("n1.1")
                .to("n2.1")
                .end(1)
                .at(10_005)
                .echo(7000)
                .waited(5)
                .within(30)
                .next(40)
                .log(batch.log())
                .build());
    assertThat(batch.log()).extracting(Extent::name).containsExactly("n1.1");
    assertThat(peer.progress().needsBatch()).isFalse();
  }

  @Test
  void restartReportedByThirdNodeResetsPeersProgressAndClock() {
    replica.appendOwn(Json.of("a"));
    receiveFrom("n2.1");
    peer.progress().recordAck(1);
    peer.progress().recordApplied(batchFrom("n2.1").end(5).at(7000).build());
    assertThat(peer.progress().advanceAck()).isFalse();
    assertThat(peer.progress().ack()).isEqualTo(5);
    replica.incarnations().observe("n2.2");
    Batch batch = prepareBatch(NOW);
    assertThat(batch.ack()).isZero();
    assertThat(batch.to()).isEqualTo("n2.2");
    assertThat(batch.echo()).isZero();
    assertThat(batch.log()).extracting(Extent::name).containsExactly("n1.1");
  }

  @Test
  void restartOfPeerResetsItsClockButKeepsItsRoundTripTime() {
    peer.recordHeader(batchFrom("n2.1").at(7000).echo(1000).build(), Duration.ofMillis(1100));
    peer.recordHeader(batchFrom("n2.2").at(50).build(), Duration.ofMillis(1300));
    assertThat(peer.clock().predictArrival(100)).isEqualTo(Duration.ofMillis(1350));
    assertThat(peer.rtt().median()).contains(Duration.ofMillis(100));
  }

  @Test
  void batchFromPeersEarlierIncarnationIsNotAcknowledgedToItsSuccessor() {
    Replica persistent = new Replica(new Incarnations("n1.1"), () -> false);
    persistent.trackDurability();
    Peer persistentPeer = new Peer("n2", persistent, RttEstimator.newEstimate());
    persistentPeer.recordHeader(batchFrom("n2.1").at(7000).build(), NOW);
    persistent.addIfNew(new Item("n2.1", 1, Json.of("b")));
    persistentPeer.progress().recordApplied(batchFrom("n2.1").end(5).at(7000).build());
    persistentPeer.recordHeader(batchFrom("n2.2").at(7000).build(), NOW);
    persistent.markDurable(1);
    assertThat(persistentPeer.progress().advanceAck()).isFalse();
    assertThat(persistentPeer.progress().ack()).isZero();
    assertThat(persistentPeer.progress().version().lengths()).isEmpty();
  }
}
