package dev.glomers.gossip.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.protocol.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerTest {
  private static final Duration NOW = Duration.ofSeconds(10);

  private final Replica logs = new Replica(new Incarnations("n1.1"), () -> false);
  private final Peer peer = new Peer("n2", logs, RttEstimator.roundTrip());

  private static Batch of(String origin, String hub, String to, int ack) {
    return new Batch(origin, hub, to, ack, 0, 7000, 0, 0, 0, 0, List.of());
  }

  private boolean hear(String origin) {
    return peer.recordHeader(of(origin, "n2", "n1.1", 0), NOW);
  }

  private Batch batch(Duration now) {
    return peer.prepareBatch("n1", now, Duration.ofMillis(30), Duration.ofMillis(40));
  }

  @Test
  void anotherLifeIsOneAfterOneThatWasHeard() {
    assertThat(hear("n2.1")).isFalse();
    assertThat(hear("n2.1")).isFalse();
    assertThat(hear("n2.2")).isTrue();
    assertThat(hear("n2.2")).isFalse();
  }

  @Test
  void aFormerLifeIsOneBeforeTheLatestThatAnybodyToldOf() {
    assertThat(peer.isFromOldIncarnation(of("n2.1", "n2", "n1.1", 0))).isFalse();
    logs.incarnations().observe("n2.2");
    assertThat(peer.isFromOldIncarnation(of("n2.1", "n2", "n1.1", 0))).isTrue();
    assertThat(peer.isFromOldIncarnation(of("n2.2", "n2", "n1.1", 0))).isFalse();
    assertThat(peer.isFromOldIncarnation(of("n2.3", "n2", "n1.1", 0))).isFalse();
  }

  @Test
  void whomItFollowsIsWhatItSaidLast() {
    peer.recordHeader(of("n2.1", "n1", "n1.1", 0), NOW);
    assertThat(peer.follows("n1")).isTrue();
    peer.recordHeader(of("n2.1", "n3", "n1.1", 0), NOW);
    assertThat(peer.follows("n1")).isFalse();
    assertThat(peer.follows("n3")).isTrue();
  }

  @Test
  void onlyWhatAcknowledgesThisLifeCounts() {
    logs.appendOwn(Json.of("a"));
    peer.recordHeader(of("n2.1", "n2", "n1.0", 1), NOW);
    assertThat(peer.knownLength("n1.1")).isZero();
    peer.recordHeader(of("n2.1", "n2", "n1.1", 1), NOW);
    assertThat(peer.knownLength("n1.1")).isEqualTo(1);
  }

  @Test
  void itHasAllOfItsOwnThatIsHere() {
    hear("n2.1");
    logs.append("n2.1", Json.of("b"));
    assertThat(peer.knownLength("n2.1")).isEqualTo(1);
  }

  private long longestWayMillis(String to, long at, long echo, long waited) {
    Batch batch = new Batch("n2.1", "n2", to, 0, 0, at, echo, waited, 0, 0, List.of());
    return peer.maxTransitTime(batch, NOW).toMillis();
  }

  @Test
  void aBatchTookNoLongerThanTheRoundTripThatItEnds() {
    assertThat(longestWayMillis("n1.1", 7000, 9000, 800)).isEqualTo(200);
  }

  @Test
  void aFirstBatchIsTimedByTheClocksOfNodesThatStartedTogether() {
    assertThat(longestWayMillis("", 9900, 0, 9900)).isEqualTo(3100);
  }

  @Test
  void ofABatchToARestartedNodeNothingIsKnown() {
    assertThat(longestWayMillis("n1.0", 9900, 5000, 100)).isEqualTo(10_000);
    assertThat(longestWayMillis("", 15_000, 0, 15_000)).isEqualTo(10_000);
  }

  @Test
  void untilThePeerHasAnsweredWhichBoundsTheDifferenceOfTheClocks() {
    peer.recordHeader(new Batch("n2.1", "n2", "n1.1", 0, 0, 7000, 9800, 100, 0, 0, List.of()), NOW);
    assertThat(longestWayMillis("n1.0", 6000, 5000, 100)).isEqualTo(1100);
    // The tightest bound counts, for the clocks do not change.
    peer.recordHeader(new Batch("n2.1", "n2", "n1.1", 0, 0, 7000, 5000, 0, 0, 0, List.of()), NOW);
    assertThat(longestWayMillis("", 2000, 0, 2000)).isEqualTo(5100);
  }

  @Test
  void butAnotherLifeHasAnotherClock() {
    peer.recordHeader(new Batch("n2.0", "n2", "n1.1", 0, 0, 7000, 9800, 100, 0, 0, List.of()), NOW);
    assertThat(longestWayMillis("n1.0", 6900, 5000, 100)).isEqualTo(10_000);
  }

  @Test
  void whoSpeaksIsNotSilent() {
    assertThat(peer.timing().isSilent(Duration.ZERO, NOW)).isTrue();
    hear("n2.1");
    assertThat(peer.timing().isSilent(Duration.ZERO, NOW)).isFalse();
  }

  @Test
  void whoIsSentSomethingHasTimeToAnswer() {
    logs.appendOwn(Json.of("a"));
    assertThat(peer.timing().isQuiet(Duration.ZERO, NOW)).isTrue();
    batch(NOW);
    assertThat(peer.timing().isQuiet(Duration.ZERO, NOW)).isFalse();
    assertThat(peer.timing().isSilent(Duration.ZERO, NOW)).isFalse();
    // It owes an acknowledgement since then, whatever it is sent later.
    batch(NOW.multipliedBy(2));
    assertThat(peer.timing().isQuiet(Duration.ZERO, NOW.multipliedBy(2))).isFalse();
    assertThat(peer.timing().isSilent(Duration.ZERO, NOW.multipliedBy(2))).isTrue();
  }

  @Test
  void aQuestionIsSomethingSentButOwesNoAcknowledgement() {
    peer.prepareSyncRequest("n1", NOW);
    assertThat(peer.timing().isQuiet(Duration.ZERO, NOW)).isFalse();
    assertThat(peer.timing().isSilent(Duration.ZERO, NOW)).isTrue();
  }

  @Test
  void aBatchBringsWhatThePeerLacksAndAQuestionNothing() {
    logs.appendOwn(Json.of("a"));
    hear("n2.1");
    assertThat(peer.prepareSyncRequest("n1", NOW))
        .isEqualTo(new Batch("n1.1", "n1", "n2.1", 0, 0, 10_000, 7000, 0, 0, 0, List.of()));
    assertThat(peer.progress().needsBatch()).isTrue();
    Batch batch = batch(NOW.plusMillis(5));
    assertThat(batch)
        .isEqualTo(new Batch("n1.1", "n1", "n2.1", 0, 1, 10_005, 7000, 5, 30, 40, batch.log()));
    assertThat(batch.log()).extracting(Extent::name).containsExactly("n1.1");
    assertThat(peer.progress().needsBatch()).isFalse();
  }

  @Test
  void aLifeThatHasNotSpokenYetIsToldAllAndItsClockIsUnknown() {
    logs.appendOwn(Json.of("a"));
    hear("n2.1");
    peer.progress().recordAck(1);
    peer.progress()
        .recordApplied(new Batch("n2.1", "n2", "n1.1", 0, 5, 7000, 0, 0, 0, 0, List.of()));
    assertThat(peer.progress().advanceAck()).isFalse();
    assertThat(peer.progress().ack()).isEqualTo(5);
    logs.incarnations().observe("n2.2");
    Batch batch = batch(NOW);
    assertThat(batch.ack()).isZero();
    assertThat(batch.to()).isEqualTo("n2.2");
    assertThat(batch.echo()).isZero();
    assertThat(batch.log()).extracting(Extent::name).containsExactly("n1.1");
  }

  @Test
  void whatAFormerLifeBroughtIsNotAcknowledgedToTheNext() {
    Replica written = new Replica(new Incarnations("n1.1"), () -> false).trackDurability();
    Peer of = new Peer("n2", written, RttEstimator.roundTrip());
    of.recordHeader(of("n2.1", "n2", "n1.1", 0), NOW);
    written.append("n2.1", Json.of("b"));
    of.progress().recordApplied(new Batch("n2.1", "n2", "n1.1", 0, 5, 7000, 0, 0, 0, 0, List.of()));
    of.recordHeader(of("n2.2", "n2", "n1.1", 0), NOW);
    written.markDurable(1);
    assertThat(of.progress().advanceAck()).isFalse();
    assertThat(of.progress().ack()).isZero();
    assertThat(of.progress().version().lengths()).isEmpty();
  }
}
