package dev.glomers.gossip.scheduling;

import static dev.glomers.gossip.BatchBuilder.batchFrom;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.gossip.GossipCluster;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.gossip.GossipConfig.Topology;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.peers.Batch;
import dev.glomers.gossip.peers.Peer;
import dev.glomers.gossip.peers.RttEstimator;
import dev.glomers.protocol.Json;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests when a leaf of a star sends its batch. A <i>slot</i> is the send time at which the batch
 * reaches the hub one guard before the hub's next round. The hub's clock is 6000 ms ahead of the
 * leaf's clock, a message from the hub takes 10 ms, the interval is 100 ms, and the guard is 20 ms.
 */
class LeafTest {
  private final Replica replica = new Replica(new Incarnations("n1.1"), () -> false);
  private final Peer hub = new Peer("n0", replica, RttEstimator.newEstimate());
  private final Peer otherLeaf = new Peer("n2", replica, RttEstimator.newEstimate());
  private final Leaf leaf = leaf(100);

  private Leaf leaf(int intervalMs) {
    return new Leaf(
        "n1",
        hub,
        Configs.withOverrides(GossipConfig.class, GossipCluster.config(Topology.STAR, intervalMs)));
  }

  private static Duration ms(long ms) {
    return Duration.ofMillis(ms);
  }

  private Duration sendTime(long deadline, long now) {
    return leaf.sendTime(ms(deadline), ms(now));
  }

  /**
   * Delivers a batch from the hub at the time {@code now}. The batch announces the hub's next round
   * in {@code next} ms, and echoes the leaf's timestamp {@code echo}, or no timestamp if that is 0.
   */
  private void receiveFromHub(Leaf receiver, long now, long echo, long next) {
    Batch batch = batchFrom("n0.1").at(now + 5990).echo(echo).next(next).build();
    hub.recordHeader(batch, ms(now));
    receiver.onBatch(hub, batch);
  }

  private static Batch batchFromFollower() {
    return batchFrom("n2.1").hub("n1").at(9000).next(500).build();
  }

  @Test
  void leafTimesBatchToReachHubOneGuardBeforeNextRound() {
    receiveFromHub(leaf, 1010, 990, 100);
    // The hub's next round will arrive at 1110. The round trip and the guard are 20 ms each.
    assertThat(sendTime(1150, 1020)).isEqualTo(ms(1070));
    assertThat(sendTime(1150, 1070)).isEqualTo(ms(1070));
  }

  @Test
  void leafSendsAtDeadlineIfSlotIsMoreThanFourGuardsLater() {
    receiveFromHub(leaf, 1010, 990, 200);
    assertThat(sendTime(1089, 1020)).isEqualTo(ms(1089));
    assertThat(sendTime(1090, 1020)).isEqualTo(ms(1170));
  }

  @Test
  void leafWithLongGossipIntervalSendsOnlyItsFirstBatchEarlyWhileTheRoundTripIsUnknown() {
    Leaf slow = leaf(2000);
    receiveFromHub(slow, 1010, 0, 2000);
    assertThat(slow.needsRttSample(hub)).isTrue();
    slow.onFlush(ms(2490));
    assertThat(slow.sendTime(ms(4500), ms(2500))).isEqualTo(ms(4500));
    receiveFromHub(slow, 3010, 2990, 1500);
    assertThat(slow.needsRttSample(hub)).isFalse();
    assertThat(slow.sendTime(ms(4500), ms(3010))).isEqualTo(ms(4470));
  }

  @Test
  void leafBacksOffWhileHubStaysSilent() {
    Leaf slow = leaf(2000);
    slow.onFlush(ms(1000));
    slow.onFlush(ms(2000));
    assertThat(slow.sendTime(ms(4010), ms(2010))).isEqualTo(ms(3500));
  }

  @Test
  void leafKeepsItsScheduleWhileSilentHubOwesAnAck() {
    receiveFromHub(leaf, 1010, 990, 100);
    replica.appendOwn(Json.of(1));
    hub.prepareBatch("n0", ms(1070), ms(0), ms(0));
    assertThat(sendTime(1251, 1151)).isEqualTo(ms(1170));
  }

  @Test
  void itemOverdueByOneGuardIsSentAtOnce() {
    receiveFromHub(leaf, 1010, 990, 100);
    assertThat(sendTime(1041, 1060)).isEqualTo(ms(1070));
    assertThat(sendTime(1040, 1060)).isEqualTo(ms(1060));
    assertThat(sendTime(900, 1060)).isEqualTo(ms(1060));
  }

  @Test
  void itemThatMissedItsSlotWaitsOnlyIfNextSlotIsWithinOneGuardOfDeadline() {
    receiveFromHub(leaf, 1010, 990, 100);
    assertThat(sendTime(1150, 1071)).isEqualTo(ms(1170));
    assertThat(sendTime(1149, 1071)).isEqualTo(ms(1071));
  }

  @Test
  void leafWithRoundTripLongerThanIntervalAimsForLaterRound() {
    receiveFromHub(leaf, 1010, 710, 100);
    // The announced slot has passed: arrival at 1110 - round trip 300 - guard 20 = 790.
    assertThat(sendTime(1200, 1020)).isEqualTo(ms(1090));
  }

  @Test
  void itemThatMissedItsSlotIsSentAtOnceWhileRoundTripIsUnmeasured() {
    receiveFromHub(leaf, 1010, 0, 100);
    // The leaf assumes a round-trip time of three quarters of an interval.
    assertThat(sendTime(1110, 1011)).isEqualTo(ms(1015));
    assertThat(sendTime(1210, 1016)).isEqualTo(ms(1016));
  }

  @Test
  void assumedRoundTripIsAtMostHalfASecond() {
    Leaf slow = leaf(1000);
    receiveFromHub(slow, 1010, 0, 1000);
    // The hub will send its next round at 2000, and the round will arrive at 2010.
    assertThat(slow.sendTime(ms(3000), ms(1400))).isEqualTo(ms(1490));
  }

  @Test
  void measuredRoundTripReplacesAssumedRoundTrip() {
    Leaf slow = leaf(1000);
    slow.onFlush(ms(1000));
    receiveFromHub(slow, 1010, 0, 1000);
    assertThat(slow.sendTime(ms(3000), ms(1400))).isEqualTo(ms(1490));
    slow.onFlush(ms(1490));
    receiveFromHub(slow, 1700, 1680, 310);
    assertThat(slow.sendTime(ms(3000), ms(1701))).isEqualTo(ms(1970));
  }

  @Test
  void leafSendsAtOnceWhenHubHasSkippedItsAnnouncedRound() {
    receiveFromHub(leaf, 1010, 990, 100);
    assertThat(sendTime(1250, 1150)).isEqualTo(ms(1170));
    assertThat(sendTime(1251, 1151)).isEqualTo(ms(1151));
  }

  @Test
  void leafSpacesBatchesByQuarterIntervalBeforeHubsFirstBatch() {
    assertThat(sendTime(1100, 1000)).isEqualTo(ms(1000));
    leaf.onFlush(ms(1000));
    assertThat(sendTime(1110, 1010)).isEqualTo(ms(1025));
    assertThat(sendTime(1110, 1030)).isEqualTo(ms(1030));
    assertThat(sendTime(1020, 1010)).isEqualTo(ms(1020));
  }

  @Test
  void leafWithZeroIntervalSendsAtOnce() {
    Leaf unbatched = leaf(0);
    receiveFromHub(unbatched, 1010, 990, 100);
    assertThat(unbatched.sendTime(ms(1080), ms(1080))).isEqualTo(ms(1080));
  }

  @Test
  void leafIgnoresRoundAnnouncedByNodeOtherThanItsHub() {
    Batch batch = batchFromFollower();
    otherLeaf.recordHeader(batch, ms(1010));
    leaf.onBatch(otherLeaf, batch);
    assertThat(sendTime(1120, 1020)).isEqualTo(ms(1020));
  }

  @Test
  void leafTargetsItsHubAndPeersThatChoseItAsHub() {
    assertThat(leaf.hub()).isEqualTo("n0");
    assertThat(leaf.isTarget(hub)).isTrue();
    assertThat(leaf.isTarget(otherLeaf)).isFalse();
    otherLeaf.recordHeader(batchFromFollower(), ms(1010));
    assertThat(leaf.isTarget(otherLeaf)).isTrue();
  }

  @Test
  void hubMayHoldItemsUntilDeadlinePlusGuardAndOtherPeersForOneInterval() {
    assertThat(leaf.forwardingDelay(hub, ms(1050), ms(1020))).isEqualTo(ms(50));
    assertThat(leaf.forwardingDelay(hub, ms(1050), ms(1060))).isEqualTo(ms(20));
    assertThat(leaf.forwardingDelay(otherLeaf, ms(1050), ms(1020))).isEqualTo(ms(100));
  }

  @Test
  void hubsAckIsOverdueAfterOneAndAHalfIntervalsPlusRetryTimeout() {
    receiveFromHub(leaf, 1010, 990, 100);
    Duration latest = ms(1010 + 150 + 170);
    assertThat(leaf.isAckOverdue(hub, latest)).isFalse();
    assertThat(leaf.isAckOverdue(hub, latest.plusMillis(1))).isTrue();
  }
}
