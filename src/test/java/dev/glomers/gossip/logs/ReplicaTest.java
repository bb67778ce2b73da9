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

  private final Replica logs = new Replica(new Incarnations("n1.1"), () -> false);
  private final Replica dropping = new Replica(new Incarnations("n1.1"), () -> true);

  @Test
  void whatIsAddedAndTakenIsHereInTheOrderInWhichItCame() {
    assertThat(logs.appendOwn(A)).isEqualTo(new Item("n1.1", 1, A));
    logs.append("n2.1", B);
    assertThat(logs.appendOwn(C)).isEqualTo(new Item("n1.1", 2, C));
    assertThat(logs.durableCount()).isEqualTo(3);
    assertThat(List.of(logs.arrival(0), logs.arrival(1), logs.arrival(2)))
        .containsExactly(new Item("n1.1", 1, A), new Item("n2.1", 1, B), new Item("n1.1", 2, C));
    assertThat(logs.length("n1.1")).isEqualTo(2);
    assertThat(logs.length("n3.1")).isZero();
    assertThat(logs.encodeDurableVersion()).isEqualTo(Map.of("n1.1", 2, "n2.1", 1));
    assertThat(logs.logNames()).containsExactly("n1.1", "n2.1");
  }

  @Test
  void sinceAVersionThereIsWhatIsBeyondIt() {
    logs.appendOwn(A);
    logs.appendOwn(B);
    logs.append("n2.1", C);
    assertThat(Encoding.encode(logs.missingFrom(Encoding.decodeVersion(Map.of()), 0)))
        .containsExactly(new Extent("n1.1", 0, List.of(A, B)), new Extent("n2.1", 0, List.of(C)));
    assertThat(
            Encoding.encode(
                logs.missingFrom(Encoding.decodeVersion(Map.of("n1.1", 1, "n2.1", 1)), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
    assertThat(
            Encoding.encode(
                logs.missingFrom(Encoding.decodeVersion(Map.of("n1.1", 2, "n2.1", 7)), 0)))
        .isEmpty();
  }

  @Test
  void whatIsAskedForAgainHasWhatCameMeanwhile() {
    logs.appendOwn(A);
    VersionVector none = Encoding.decodeVersion(Map.of());
    assertThat(Encoding.encode(logs.missingFrom(none, 0)))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A))));
    logs.appendOwn(B);
    assertThat(Encoding.encode(logs.missingFrom(none, 0)))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A, B))));
    assertThat(Encoding.encode(logs.missingFrom(Encoding.decodeVersion(Map.of("n1.1", 1)), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
  }

  @Test
  void whatIsDroppedKeepsItsPlaceAndIsLeftOutAtTheBeginning() {
    List.of(A, B, C).forEach(dropping::appendOwn);
    dropping.missingFrom(Encoding.decodeVersion(Map.of()), 0);
    dropping.drop("n1.1", 2);
    assertThat(Encoding.encode(dropping.missingFrom(Encoding.decodeVersion(Map.of()), 0)))
        .containsExactly(new Extent("n1.1", 0, List.of(A)), new Extent("n1.1", 2, List.of(C)));
    dropping.drop("n1.1", 1);
    assertThat(Encoding.encode(dropping.missingFrom(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 2, List.of(C))));
    dropping.drop("n1.1", 3);
    assertThat(Encoding.encode(dropping.missingFrom(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 2, List.of(Json.NULL))));
    assertThat(dropping.length("n1.1")).isEqualTo(3);
    assertThat(dropping.durableCount()).isEqualTo(3);
  }

  @Test
  void whatIsLeftOutIsSkippedOnlyWhereItemsAreDropped() {
    assertThatThrownBy(() -> logs.fillGap("n2.1", 1)).hasMessageContaining("n2.1: items before 1");
    dropping.fillGap("n2.1", 2);
    dropping.fillGap("n2.1", 1);
    assertThat(dropping.length("n2.1")).isEqualTo(2);
    dropping.append("n2.1", A);
    assertThat(Encoding.encode(dropping.missingFrom(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n2.1", 2, List.of(A))));
  }

  @Test
  void othersAreToldNothingThatIsNotDurable() {
    Replica written = new Replica(new Incarnations("n1.1"), () -> false).trackDurability();
    written.append("n2.1", A);
    written.appendOwn(A);
    written.append("n2.1", B);
    assertThat(written.encodeDurableVersion()).isEmpty();
    assertThat(written.markDurable(2)).isTrue();
    assertThat(written.markDurable(2)).isFalse();
    assertThat(written.markDurable(1)).isFalse();
    assertThat(written.encodeDurableVersion()).isEqualTo(Map.of("n2.1", 1, "n1.1", 1));
    assertThat(Encoding.encode(written.missingFrom(Encoding.decodeVersion(Map.of()), 0)))
        .containsExactly(new Extent("n2.1", 0, List.of(A)), new Extent("n1.1", 0, List.of(A)));
    assertThat(written.durableCount()).isEqualTo(2);
    assertThat(written.arrivalCount()).isEqualTo(3);
    assertThat(written.length("n2.1")).isEqualTo(2);
  }

  @Test
  void whatIsReplacedIsToldUntilWhatReplacesItIsDurable() {
    Replica written = new Replica(new Incarnations("n1.1"), () -> true).trackDurability();
    written.appendOwn(A);
    written.markDurable(1);
    written.appendOwn(B);
    written.drop("n1.1", 1);
    assertThat(Encoding.encode(written.missingFrom(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A))));
    assertThat(Encoding.encode(written.ownItemsAfter(0)))
        .containsExactly(new Extent("n1.1", 1, List.of(B)));
    written.markDurable(2);
    assertThat(Encoding.encode(written.missingFrom(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
  }

  @Test
  void whatIsStableIsNewsOnce() {
    logs.appendOwn(A);
    logs.appendOwn(B);
    assertThat(logs.stableLength("n1.1")).isZero();
    assertThat(logs.markStable("n1.1", 2)).isTrue();
    assertThat(logs.markStable("n1.1", 2)).isFalse();
    assertThat(logs.markStable("n1.1", 1)).isFalse();
    assertThat(logs.stableLength("n1.1")).isEqualTo(2);
    assertThat(logs.durableCount()).isEqualTo(3);
    assertThat(logs.arrival(1)).isInstanceOf(Item.class);
    assertThat(logs.arrival(2)).isEqualTo(new StabilityNotice("n1.1", 2));
  }

  @Test
  void whatIsStableBeyondAVersionIsToldUntilItIsKnown() {
    logs.appendOwn(A);
    logs.append("n2.1", B);
    logs.markStable("n1.1", 1);
    logs.markStable("n2.1", 1);
    VersionVector has = Encoding.decodeVersion(Map.of("n1.1", 1));
    Extent item = new Extent("n2.1", 0, List.of(B));
    Extent stable = new Extent("=n2.1", 1, List.of());
    assertThat(Encoding.encode(logs.missingFrom(has, 0)))
        .containsExactly(item, new Extent("=n1.1", 1, List.of()), stable);
    has.include(new StabilityNotice("n1.1", 1));
    assertThat(Encoding.encode(logs.missingFrom(has, 0))).containsExactly(item, stable);
  }

  @Test
  void whatIsHereTellsOfTheLifeThatAddedIt() {
    logs.append("n2.5", A);
    assertThat(logs.incarnations().latestOf("n2")).isEqualTo("n2.5");
  }

  @Test
  void whatAnotherReplacesIsNoneOfThisNodes() {
    Replica written = new Replica(new Incarnations("n1.1"), () -> true).trackDurability();
    written.appendOwn(A);
    written.append("n2.1", B);
    written.append("n2.1", C);
    written.drop("n2.1", 1);
    assertThat(Encoding.encode(written.ownItemsAfter(0)))
        .containsExactly(new Extent("n1.1", 0, List.of(A)));
  }

  @Test
  void eachItemIsClaimedOnceToBeTheSameOnAllNodes() {
    TestInvariants claims = new TestInvariants();
    logs.appendOwn(A);
    logs.markStable("n1.1", 1);
    logs.invariants(claims);
    logs.append("n2.1", B);
    logs.invariants(claims);
    assertThat(claims.items()).containsExactly("n1.1: \"a\"", "n2.1: \"b\"");
    assertThat(claims.broken()).isEmpty();
    assertThat(claims.grown()).isEqualTo(Map.of("how much is here", 3L));
  }

  @Test
  void whereItemsAreDroppedOnlyTheirPlacesAreTheSame() {
    TestInvariants claims = new TestInvariants();
    dropping.appendOwn(A);
    dropping.appendOwn(B);
    dropping.invariants(claims);
    assertThat(claims.items()).containsExactly("n1.1: 1", "n1.1: 2");
  }

  @Test
  void whatIsStableAndNotHereIsAMistake() {
    TestInvariants claims = new TestInvariants();
    logs.appendOwn(A);
    logs.markStable("n1.1", 2);
    logs.invariants(claims);
    assertThat(claims.broken()).contains("what is stable is here");
  }
}
