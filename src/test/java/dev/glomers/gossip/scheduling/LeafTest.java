package dev.glomers.gossip.scheduling;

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
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * When a leaf sends. Its hub's clock shows 6000 ms more than its own, and a message from the hub
 * takes 10 ms; the interval is 100 ms, and the guard 20 ms.
 */
class LeafTest {
  private final Replica logs = new Replica(new Incarnations("n1.1"), () -> false);
  private final Peer hub = new Peer("n0", logs, RttEstimator.roundTrip());
  private final Peer other = new Peer("n2", logs, RttEstimator.roundTrip());
  private final Leaf leaf = leaf(100);

  private Leaf leaf(int intervalMs) {
    return new Leaf(
        "n1",
        hub,
        Configs.with(GossipConfig.class, GossipCluster.config(Topology.STAR, intervalMs)));
  }

  private static Duration ms(long ms) {
    return Duration.ofMillis(ms);
  }

  private Duration due(long deadline, long now) {
    return leaf.sendTime(ms(deadline), ms(now));
  }

  /** The hub says, to be heard by then, when it sends again. */
  private void hearHub(Leaf by, long now, long echo, long next) {
    Batch batch = new Batch("n0.1", "n0", "n1.1", 0, 0, now + 5990, echo, 0, 0, next, List.of());
    hub.recordHeader(batch, ms(now));
    by.onBatch(hub, batch, ms(now));
  }

  private static Batch followingN1() {
    return new Batch("n2.1", "n1", "n1.1", 0, 0, 9000, 0, 0, 0, 500, List.of());
  }

  @Test
  void aBatchIsSentSoThatItArrivesAGuardBeforeTheHubSends() {
    hearHub(leaf, 1010, 990, 100);
    // The hub sends at 1100, which is heard at 1110; a round trip takes 20.
    assertThat(due(1150, 1020)).isEqualTo(ms(1070));
    assertThat(due(1150, 1070)).isEqualTo(ms(1070));
  }

  @Test
  void aBatchIsSentBeforeItsSlotOnlyIfTheHubWouldNotLetItWait() {
    hearHub(leaf, 1010, 990, 200);
    assertThat(due(1089, 1020)).isEqualTo(ms(1089));
    assertThat(due(1090, 1020)).isEqualTo(ms(1170));
  }

  @Test
  void inALongIntervalAGuessCostsOneBatch() {
    Leaf slow = leaf(2000);
    hearHub(slow, 1010, 0, 2000);
    assertThat(slow.needsRttSample(hub)).isTrue();
    slow.onFlush(ms(2490));
    assertThat(slow.sendTime(ms(4500), ms(2500))).isEqualTo(ms(4500));
    hearHub(slow, 3010, 2990, 1500);
    assertThat(slow.needsRttSample(hub)).isFalse();
    assertThat(slow.sendTime(ms(4500), ms(3010))).isEqualTo(ms(4470));
  }

  @Test
  void aHubThatStaysSilentIsSentEverFewerMessages() {
    Leaf slow = leaf(2000);
    slow.onFlush(ms(1000));
    slow.onFlush(ms(2000));
    assertThat(slow.sendTime(ms(4010), ms(2010))).isEqualTo(ms(3500));
  }

  @Test
  void aHubThatOwesAnAcknowledgementIsNotIdle() {
    hearHub(leaf, 1010, 990, 100);
    logs.appendOwn(Json.of(1));
    hub.prepareBatch("n0", ms(1070), ms(0), ms(0));
    assertThat(due(1251, 1151)).isEqualTo(ms(1170));
  }

  @Test
  void whatIsLateByAGuardIsSentAtOnce() {
    hearHub(leaf, 1010, 990, 100);
    assertThat(due(1041, 1060)).isEqualTo(ms(1070));
    assertThat(due(1040, 1060)).isEqualTo(ms(1060));
    assertThat(due(900, 1060)).isEqualTo(ms(1060));
  }

  @Test
  void whatMissesTheSlotWaitsForTheNextIfThatIsNoLaterThanAGuardAfterItsDeadline() {
    hearHub(leaf, 1010, 990, 100);
    assertThat(due(1150, 1071)).isEqualTo(ms(1170));
    assertThat(due(1149, 1071)).isEqualTo(ms(1071));
  }

  @Test
  void aLeafFarFromTheHubSkipsSlots() {
    hearHub(leaf, 1010, 710, 100);
    // The slot was at 1110 - 300 - 20.
    assertThat(due(1200, 1020)).isEqualTo(ms(1090));
  }

  @Test
  void whatMissesTheSlotDoesNotWaitIfNoRoundTripIsMeasured() {
    hearHub(leaf, 1010, 0, 100);
    // The round trip is taken for three quarters of an interval.
    assertThat(due(1110, 1011)).isEqualTo(ms(1015));
    assertThat(due(1210, 1016)).isEqualTo(ms(1016));
  }

  @Test
  void noRoundTripIsTakenForMoreThanHalfASecond() {
    Leaf slow = leaf(1000);
    hearHub(slow, 1010, 0, 1000);
    // The hub sends at 2000, which is heard at 2010.
    assertThat(slow.sendTime(ms(3000), ms(1400))).isEqualTo(ms(1490));
  }

  @Test
  void eachBatchToAHubThatHasSpokenLowersTheAssumedRoundTrip() {
    Leaf slow = leaf(1000);
    slow.onFlush(ms(1000));
    hearHub(slow, 1010, 0, 1000);
    assertThat(slow.sendTime(ms(3000), ms(1400))).isEqualTo(ms(1490));
    slow.onFlush(ms(1490));
    assertThat(slow.sendTime(ms(3000), ms(1491))).isEqualTo(ms(1615));
    slow.onFlush(ms(1615));
    hearHub(slow, 1700, 1680, 310);
    assertThat(slow.sendTime(ms(3000), ms(1701))).isEqualTo(ms(1970));
  }

  @Test
  void aHubThatIsIdleIsSentTheNewsAtOnce() {
    hearHub(leaf, 1010, 990, 100);
    assertThat(due(1250, 1150)).isEqualTo(ms(1170));
    assertThat(due(1251, 1151)).isEqualTo(ms(1151));
  }

  @Test
  void aHubThatHasSaidNothingIsSentAMessageForEachQuarterOfAnInterval() {
    assertThat(due(1100, 1000)).isEqualTo(ms(1000));
    leaf.onFlush(ms(1000));
    assertThat(due(1110, 1010)).isEqualTo(ms(1025));
    assertThat(due(1110, 1030)).isEqualTo(ms(1030));
    assertThat(due(1020, 1010)).isEqualTo(ms(1020));
  }

  @Test
  void withoutAnIntervalNothingWaits() {
    Leaf hasty = leaf(0);
    hearHub(hasty, 1010, 990, 100);
    assertThat(hasty.sendTime(ms(1080), ms(1080))).isEqualTo(ms(1080));
  }

  @Test
  void onlyTheHubSaysWhenTheHubSends() {
    Batch batch = followingN1();
    other.recordHeader(batch, ms(1010));
    leaf.onBatch(other, batch, ms(1010));
    assertThat(due(1120, 1020)).isEqualTo(ms(1020));
  }

  @Test
  void aLeafServesItsHubAndWhoFollowsIt() {
    assertThat(leaf.hub()).isEqualTo("n0");
    assertThat(leaf.isTarget(hub)).isTrue();
    assertThat(leaf.isTarget(other)).isFalse();
    other.recordHeader(followingN1(), ms(1010));
    assertThat(leaf.isTarget(other)).isTrue();
  }

  @Test
  void theHubMayWaitUntilTheDeadlineAndAGuardAndAnotherForAnInterval() {
    assertThat(leaf.forwardingDelay(hub, ms(1050), ms(1020))).isEqualTo(ms(50));
    assertThat(leaf.forwardingDelay(hub, ms(1050), ms(1060))).isEqualTo(ms(20));
    assertThat(leaf.forwardingDelay(other, ms(1050), ms(1020))).isEqualTo(ms(100));
  }

  @Test
  void anAcknowledgementIsOverdueAfterAnIntervalAndAHalfOfSilence() {
    hearHub(leaf, 1010, 990, 100);
    Duration latest = ms(1010 + 150 + 170);
    assertThat(leaf.isAckOverdue(hub, latest)).isFalse();
    assertThat(leaf.isAckOverdue(hub, latest.plusMillis(1))).isTrue();
  }
}
