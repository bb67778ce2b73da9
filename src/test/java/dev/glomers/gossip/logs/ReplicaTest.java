package dev.glomers.gossip.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Arrival.StabilityNotice;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.TestInvariants;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplicaTest {
  private static final Json A = Json.of("a");
  private static final Json B = Json.of("b");
  private static final Json C = Json.of("c");

  private final Replica replica = new Replica(new Incarnations("n1.1"), () -> false);

  /** A replica whose application drops items that later items replace. */
  private final Replica dropping = new Replica(new Incarnations("n1.1"), () -> true);

  /** Returns the payload of a batch from the replica to a peer with the given version vector. */
  private static List<Extent> missing(Replica source, VersionVector peerVersion) {
    return Encoding.encode(source.missingFrom(peerVersion, 0));
  }

  @Test
  void ownAndReceivedItemsAreListedInArrivalOrder() {
    assertThat(replica.appendOwn(A)).isEqualTo(new Item("n1.1", 1, A));
    replica.addIfNew(new Item("n2.1", 1, B));
    assertThat(replica.appendOwn(C)).isEqualTo(new Item("n1.1", 2, C));
    assertThat(replica.durableCount()).isEqualTo(3);
    assertThat(replica.arrivalsAfter(0))
        .containsExactly(new Item("n1.1", 1, A), new Item("n2.1", 1, B), new Item("n1.1", 2, C));
    assertThat(replica.length("n1.1")).isEqualTo(2);
    assertThat(replica.length("n3.1")).isZero();
    assertThat(replica.encodeDurableVersion()).isEqualTo(Map.of("n1.1", 2, "n2.1", 1));
    assertThat(replica.logNames()).containsExactly("n1.1", "n2.1");
  }

  @Test
  void missingFromReturnsItemsBeyondPeersVersionVector() {
    replica.appendOwn(A);
    replica.appendOwn(B);
    replica.addIfNew(new Item("n2.1", 1, C));
    assertThat(missing(replica, new VersionVector()))
        .containsExactly(new Extent("n1.1", 0, List.of(A, B)), new Extent("n2.1", 0, List.of(C)));
    assertThat(
            Encoding.encode(
                replica.missingFrom(Encoding.decodeVersion(Map.of("n1.1", 1, "n2.1", 1)), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
    assertThat(
            Encoding.encode(
                replica.missingFrom(Encoding.decodeVersion(Map.of("n1.1", 2, "n2.1", 7)), 0)))
        .isEmpty();
  }

  @Test
  void missingFromIncludesItemsAddedSincePreviousCall() {
    replica.appendOwn(A);
    VersionVector emptyVersion = new VersionVector();
    assertThat(missing(replica, emptyVersion))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A))));
    replica.appendOwn(B);
    assertThat(missing(replica, emptyVersion))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A, B))));
    assertThat(missing(replica, Encoding.decodeVersion(Map.of("n1.1", 1))))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
  }

  @Test
  void droppedItemsAreOmittedUnlessLastInTheirLog() {
    List.of(A, B, C).forEach(dropping::appendOwn);
    dropping.missingFrom(new VersionVector(), 0);
    dropping.drop("n1.1", 2);
    assertThat(missing(dropping, new VersionVector()))
        .containsExactly(new Extent("n1.1", 0, List.of(A)), new Extent("n1.1", 2, List.of(C)));
    dropping.drop("n1.1", 1);
    assertThat(missing(dropping, new VersionVector()))
        .isEqualTo(List.of(new Extent("n1.1", 2, List.of(C))));
    dropping.drop("n1.1", 3);
    assertThat(missing(dropping, new VersionVector()))
        .isEqualTo(List.of(new Extent("n1.1", 2, List.of(Json.NULL))));
    assertThat(dropping.length("n1.1")).isEqualTo(3);
    assertThat(dropping.durableCount()).isEqualTo(3);
  }

  @Test
  void gapsAreFilledOnlyIfApplicationDropsItems() {
    Item third = new Item("n2.1", 3, A);
    assertThatThrownBy(() -> replica.addIfNew(third))
        .hasMessage("gap in log n2.1: expected item 1 but received item 3");
    assertThat(dropping.addIfNew(third)).isTrue();
    assertThat(dropping.addIfNew(third)).isFalse();
    assertThat(dropping.addIfNew(new Item("n2.1", 1, B))).isFalse();
    assertThat(dropping.length("n2.1")).isEqualTo(3);
    assertThat(missing(dropping, new VersionVector()))
        .isEqualTo(List.of(new Extent("n2.1", 2, List.of(A))));
  }

  @Test
  void peersSeeOnlyDurableArrivals() {
    replica.trackDurability();
    replica.addIfNew(new Item("n2.1", 1, A));
    replica.appendOwn(A);
    replica.addIfNew(new Item("n2.1", 2, B));
    assertThat(replica.encodeDurableVersion()).isEmpty();
    assertThat(replica.markDurable(2)).isTrue();
    assertThat(replica.markDurable(2)).isFalse();
    assertThat(replica.markDurable(1)).isFalse();
    assertThat(replica.encodeDurableVersion()).isEqualTo(Map.of("n2.1", 1, "n1.1", 1));
    assertThat(missing(replica, new VersionVector()))
        .containsExactly(new Extent("n2.1", 0, List.of(A)), new Extent("n1.1", 0, List.of(A)));
    assertThat(replica.durableCount()).isEqualTo(2);
    assertThat(replica.arrivalCount()).isEqualTo(3);
    assertThat(replica.length("n2.1")).isEqualTo(2);
  }

  @Test
  void droppedItemStaysVisibleToPeersUntilItsReplacementIsDurable() {
    dropping.trackDurability();
    dropping.appendOwn(A);
    dropping.markDurable(1);
    dropping.appendOwn(B);
    dropping.drop("n1.1", 1);
    assertThat(missing(dropping, new VersionVector()))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A))));
    dropping.markDurable(2);
    assertThat(missing(dropping, new VersionVector()))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
  }

  @Test
  void gapTakesNoMemory() {
    dropping.addIfNew(new Item("n2.1", 1_000_000_000, A));
    assertThat(dropping.arrivalCount()).isEqualTo(1_000_000_000);
    assertThat(dropping.storedCount()).isOne();
  }

  @Test
  void droppedItemsOfInterleavedLogsAndOldNoticesAreForgotten() {
    Replica small = new Replica(new Incarnations("n1.1"), () -> true, /* minSweepThreshold= */ 10);
    for (int position = 1; position <= 1000; position++) {
      for (String log : List.of("n1.1", "n2.1")) {
        small.addIfNew(new Item(log, position, A));
        small.markStable(log, position);
        if (position > 1) {
          small.drop(log, position - 1);
        }
      }
      assertThat(small.storedCount()).isLessThanOrEqualTo(11);
    }
    assertThat(small.arrivalsAfter(0)).hasSize(4);
  }

  @Test
  void markStableAddsNoticeOnlyWhenStableLengthGrows() {
    replica.appendOwn(A);
    replica.appendOwn(B);
    assertThat(replica.stableLength("n1.1")).isZero();
    assertThat(replica.markStable("n1.1", 2)).isTrue();
    assertThat(replica.markStable("n1.1", 2)).isFalse();
    assertThat(replica.markStable("n1.1", 1)).isFalse();
    assertThat(replica.stableLength("n1.1")).isEqualTo(2);
    assertThat(replica.durableCount()).isEqualTo(3);
    assertThat(replica.arrivalsAfter(1).get(0)).isInstanceOf(Item.class);
    assertThat(replica.arrivalsAfter(2)).containsExactly(new StabilityNotice("n1.1", 2));
  }

  @Test
  void stabilityNoticeIsMissingUntilPeersVersionVectorContainsIt() {
    replica.appendOwn(A);
    replica.addIfNew(new Item("n2.1", 1, B));
    replica.markStable("n1.1", 1);
    replica.markStable("n2.1", 1);
    VersionVector peerVersion = Encoding.decodeVersion(Map.of("n1.1", 1));
    Extent item = new Extent("n2.1", 0, List.of(B));
    Extent notice = new Extent("=n2.1", 1, List.of());
    assertThat(missing(replica, peerVersion))
        .containsExactly(item, new Extent("=n1.1", 1, List.of()), notice);
    peerVersion.include(new StabilityNotice("n1.1", 1));
    assertThat(missing(replica, peerVersion)).containsExactly(item, notice);
  }

  @Test
  void firstItemOfLogRevealsItsIncarnation() {
    replica.addIfNew(new Item("n2.5", 1, A));
    assertThat(replica.incarnations().latestOf("n2")).isEqualTo("n2.5");
  }

  @Test
  void eachItemIsReportedToInvariantCheckerOnce() {
    TestInvariants invariants = new TestInvariants();
    replica.appendOwn(A);
    replica.markStable("n1.1", 1);
    replica.checkInvariants(invariants);
    replica.addIfNew(new Item("n2.1", 1, B));
    replica.checkInvariants(invariants);
    assertThat(invariants.sequenceItems()).containsExactly("n1.1: \"a\"", "n2.1: \"b\"");
    assertThat(invariants.violatedConditions()).isEmpty();
    assertThat(invariants.monotonicValues())
        .isEqualTo(Map.of("the number of items and stability notices held", 3L));
  }

  @Test
  void onlyPositionsAreReportedToInvariantCheckerIfItemsCanBeDropped() {
    TestInvariants invariants = new TestInvariants();
    dropping.appendOwn(A);
    dropping.appendOwn(B);
    dropping.checkInvariants(invariants);
    assertThat(invariants.sequenceItems()).containsExactly("n1.1: 1", "n1.1: 2");
  }

  @Test
  void stabilityNoticeBeyondEndOfLogViolatesInvariant() {
    TestInvariants invariants = new TestInvariants();
    replica.appendOwn(A);
    replica.markStable("n1.1", 2);
    replica.checkInvariants(invariants);
    assertThat(invariants.violatedConditions()).contains("the node holds every stable item");
  }
}
