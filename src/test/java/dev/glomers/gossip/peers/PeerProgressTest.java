package dev.glomers.gossip.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Encoding;
import dev.glomers.gossip.logs.Extent;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.protocol.Json;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerProgressTest {
  private static final Duration NOW = Duration.ofSeconds(1);

  private final Replica logs = new Replica(new Incarnations("n1.1"), () -> false);
  private final PeerProgress knowledge = new PeerProgress(logs);

  @BeforeEach
  void twoOfThisNodeAndOneOfAnotherAreHere() {
    logs.appendOwn(Json.of("a"));
    logs.append("n3.1", Json.of("b"));
    logs.appendOwn(Json.of("c"));
  }

  private static Batch bringing(Extent... log) {
    return new Batch("n2.1", "n1", "n1.1", 0, 9, 1, 0, 0, 0, 0, List.of(log));
  }

  private static Batch ending(int end) {
    return new Batch("n2.1", "n1", "n1.1", 0, end, 1, 0, 0, 0, 0, List.of());
  }

  private static Extent run(String origin, int count) {
    return new Extent(origin, 0, List.of(Json.of(1), Json.of(2), Json.of(3)).subList(0, count));
  }

  @Test
  void whoHasSaidNothingLacksAll() {
    assertThat(knowledge.isBehind()).isTrue();
    assertThat(knowledge.needsBatch()).isTrue();
    assertThat(knowledge.aheadSince()).isEmpty();
    assertThat(knowledge.hasAckedAllSent()).isTrue();
  }

  @Test
  void anAcknowledgementIsANumberInTheOrderInWhichThingsCame() {
    knowledge.recordAck(2);
    assertThat(knowledge.version().lengths()).isEqualTo(Map.of("n1.1", 1, "n3.1", 1));
    assertThat(knowledge.isBehind()).isTrue();
    knowledge.recordAck(1);
    assertThat(knowledge.version().lengths()).isEqualTo(Map.of("n1.1", 1, "n3.1", 1));
    knowledge.recordAck(3);
    assertThat(knowledge.version().lengths()).isEqualTo(Map.of("n1.1", 2, "n3.1", 1));
    assertThat(knowledge.isBehind()).isFalse();
  }

  @Test
  void nobodyAcknowledgesMoreThanThereIs() {
    knowledge.recordAck(99);
    assertThat(knowledge.isBehind()).isFalse();
    logs.appendOwn(Json.of("d"));
    assertThat(knowledge.isBehind()).isTrue();
  }

  @Test
  void whoIsToldAllIsToldNoMoreUntilThereIsMore() {
    knowledge.recordSent();
    assertThat(knowledge.needsBatch()).isFalse();
    assertThat(knowledge.hasAckedAllSent()).isFalse();
    knowledge.recordAck(3);
    assertThat(knowledge.hasAckedAllSent()).isTrue();
    logs.appendOwn(Json.of("d"));
    assertThat(knowledge.needsBatch()).isTrue();
    assertThat(knowledge.hasAckedAllSent()).isTrue();
  }

  @Test
  void whoIsToTellAgainIsUntold() {
    knowledge.recordSent();
    knowledge.requestBatch();
    assertThat(knowledge.needsBatch()).isTrue();
    knowledge.recordSent();
    assertThat(knowledge.needsBatch()).isFalse();
  }

  @Test
  void whatOneSendsItHas() {
    knowledge.sent(bringing(run("n1.1", 2), run("n3.1", 1)), true, NOW);
    assertThat(knowledge.version().lengths()).isEqualTo(Map.of("n1.1", 2, "n3.1", 1));
    assertThat(knowledge.isBehind()).isFalse();
    assertThat(knowledge.aheadSince()).isEmpty();
  }

  @Test
  void whatOneSaysToBeStableItNeedNotBeTold() {
    logs.markStable("n3.1", 1);
    knowledge.recordAck(3);
    assertThat(knowledge.isBehind()).isTrue();
    knowledge.sent(bringing(new Extent("=n3.1", 1, List.of())), true, NOW);
    assertThat(knowledge.isBehind()).isFalse();
  }

  @Test
  void whoIsAheadIsNotCoveredUntilAllIsHere() {
    knowledge.recordVersion(Encoding.decodeVersion(Map.of("n1.1", 1, "n3.1", 2)), NOW);
    assertThat(knowledge.version().length("n3.1")).isEqualTo(2);
    assertThat(knowledge.aheadSince()).isPresent();
    logs.append("n3.1", Json.of("d"));
    assertThat(knowledge.aheadSince()).isEmpty();
  }

  @Test
  void whatIsSentAndNotTakenInMakesOneAhead() {
    knowledge.sent(bringing(run("n2.1", 3)), false, NOW);
    assertThat(knowledge.aheadSince()).isPresent();
    for (int i = 0; i < 3; i++) {
      logs.append("n2.1", Json.of(i));
    }
    assertThat(knowledge.aheadSince()).isEmpty();
  }

  @Test
  void howMuchIsTakenOfWhatOneHasDoesNotFall() {
    knowledge.recordApplied(ending(5));
    knowledge.recordApplied(ending(3));
    assertThat(knowledge.advanceAck()).isFalse();
    assertThat(knowledge.ack()).isEqualTo(5);
  }

  @Test
  void whatItBroughtIsAcknowledgedOnceThatIsDurable() {
    Replica written = new Replica(new Incarnations("n1.1"), () -> false).trackDurability();
    PeerProgress of = new PeerProgress(written);
    written.append("n2.1", Json.of(2));
    of.recordApplied(bringing(run("n2.1", 1)));
    assertThat(of.advanceAck()).isFalse();
    assertThat(of.ack()).isZero();
    written.markDurable(1);
    assertThat(of.advanceAck()).isTrue();
    assertThat(of.advanceAck()).isFalse();
    assertThat(of.ack()).isEqualTo(9);
  }

  @Test
  void whatItIsSaidToHaveIsMissingFromThenOnUntilItIsHere() {
    knowledge.recordVersion(Encoding.decodeVersion(Map.of("n9.1", 1)), NOW);
    knowledge.recordVersion(Encoding.decodeVersion(Map.of("n9.1", 1)), NOW.plusSeconds(1));
    assertThat(knowledge.aheadSince()).contains(NOW);
    logs.append("n9.1", Json.of(1));
    assertThat(knowledge.aheadSince()).isEmpty();
  }
}
