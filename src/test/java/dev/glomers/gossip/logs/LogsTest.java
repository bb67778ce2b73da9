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

class LogsTest {
  private static final Json A = Json.of("a");
  private static final Json B = Json.of("b");
  private static final Json C = Json.of("c");

  private final Logs logs = new Logs(new Lives("n1.1"), () -> false);
  private final Logs dropping = new Logs(new Lives("n1.1"), () -> true);

  @Test
  void whatIsAddedAndTakenIsHereInTheOrderInWhichItCame() {
    assertThat(logs.add(A)).isEqualTo(new Item("n1.1", 1, A));
    logs.take("n2.1", B);
    assertThat(logs.add(C)).isEqualTo(new Item("n1.1", 2, C));
    assertThat(logs.durableCount()).isEqualTo(3);
    assertThat(List.of(logs.arrival(0), logs.arrival(1), logs.arrival(2)))
        .containsExactly(new Item("n1.1", 1, A), new Item("n2.1", 1, B), new Item("n1.1", 2, C));
    assertThat(logs.length("n1.1")).isEqualTo(2);
    assertThat(logs.length("n3.1")).isZero();
    assertThat(logs.durableEnds()).isEqualTo(Map.of("n1.1", 2, "n2.1", 1));
    assertThat(logs.names()).containsExactly("n1.1", "n2.1");
  }

  @Test
  void sinceAVersionThereIsWhatIsBeyondIt() {
    logs.add(A);
    logs.add(B);
    logs.take("n2.1", C);
    assertThat(Encoding.encode(logs.lacking(Encoding.decodeVersion(Map.of()), 0)))
        .containsExactly(new Extent("n1.1", 0, List.of(A, B)), new Extent("n2.1", 0, List.of(C)));
    assertThat(
            Encoding.encode(logs.lacking(Encoding.decodeVersion(Map.of("n1.1", 1, "n2.1", 1)), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
    assertThat(
            Encoding.encode(logs.lacking(Encoding.decodeVersion(Map.of("n1.1", 2, "n2.1", 7)), 0)))
        .isEmpty();
  }

  @Test
  void whatIsAskedForAgainHasWhatCameMeanwhile() {
    logs.add(A);
    VersionVector none = Encoding.decodeVersion(Map.of());
    assertThat(Encoding.encode(logs.lacking(none, 0)))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A))));
    logs.add(B);
    assertThat(Encoding.encode(logs.lacking(none, 0)))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A, B))));
    assertThat(Encoding.encode(logs.lacking(Encoding.decodeVersion(Map.of("n1.1", 1)), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
  }

  @Test
  void whatIsDroppedKeepsItsPlaceAndIsLeftOutAtTheBeginning() {
    List.of(A, B, C).forEach(dropping::add);
    dropping.lacking(Encoding.decodeVersion(Map.of()), 0);
    dropping.drop("n1.1", 2);
    assertThat(Encoding.encode(dropping.lacking(Encoding.decodeVersion(Map.of()), 0)))
        .containsExactly(new Extent("n1.1", 0, List.of(A)), new Extent("n1.1", 2, List.of(C)));
    dropping.drop("n1.1", 1);
    assertThat(Encoding.encode(dropping.lacking(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 2, List.of(C))));
    dropping.drop("n1.1", 3);
    assertThat(Encoding.encode(dropping.lacking(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 2, List.of(Json.NULL))));
    assertThat(dropping.length("n1.1")).isEqualTo(3);
    assertThat(dropping.durableCount()).isEqualTo(3);
  }

  @Test
  void whatIsLeftOutIsSkippedOnlyWhereItemsAreDropped() {
    assertThatThrownBy(() -> logs.skip("n2.1", 1)).hasMessageContaining("n2.1: items before 1");
    dropping.skip("n2.1", 2);
    dropping.skip("n2.1", 1);
    assertThat(dropping.length("n2.1")).isEqualTo(2);
    dropping.take("n2.1", A);
    assertThat(Encoding.encode(dropping.lacking(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n2.1", 2, List.of(A))));
  }

  @Test
  void othersAreToldNothingThatIsNotDurable() {
    Logs written = new Logs(new Lives("n1.1"), () -> false).awaitWrites();
    written.take("n2.1", A);
    written.add(A);
    written.take("n2.1", B);
    assertThat(written.durableEnds()).isEmpty();
    assertThat(written.durable(2)).isTrue();
    assertThat(written.durable(2)).isFalse();
    assertThat(written.durable(1)).isFalse();
    assertThat(written.durableEnds()).isEqualTo(Map.of("n2.1", 1, "n1.1", 1));
    assertThat(Encoding.encode(written.lacking(Encoding.decodeVersion(Map.of()), 0)))
        .containsExactly(new Extent("n2.1", 0, List.of(A)), new Extent("n1.1", 0, List.of(A)));
    assertThat(written.durableCount()).isEqualTo(2);
    assertThat(written.count()).isEqualTo(3);
    assertThat(written.length("n2.1")).isEqualTo(2);
  }

  @Test
  void whatIsReplacedIsToldUntilWhatReplacesItIsDurable() {
    Logs written = new Logs(new Lives("n1.1"), () -> true).awaitWrites();
    written.add(A);
    written.durable(1);
    written.add(B);
    written.drop("n1.1", 1);
    assertThat(Encoding.encode(written.lacking(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A))));
    assertThat(Encoding.encode(written.own(0))).containsExactly(new Extent("n1.1", 1, List.of(B)));
    written.durable(2);
    assertThat(Encoding.encode(written.lacking(Encoding.decodeVersion(Map.of()), 0)))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
  }

  @Test
  void whatIsStableIsNewsOnce() {
    logs.add(A);
    logs.add(B);
    assertThat(logs.stable("n1.1")).isZero();
    assertThat(logs.stable("n1.1", 2)).isTrue();
    assertThat(logs.stable("n1.1", 2)).isFalse();
    assertThat(logs.stable("n1.1", 1)).isFalse();
    assertThat(logs.stable("n1.1")).isEqualTo(2);
    assertThat(logs.durableCount()).isEqualTo(3);
    assertThat(logs.arrival(1)).isInstanceOf(Item.class);
    assertThat(logs.arrival(2)).isEqualTo(new StabilityNotice("n1.1", 2));
  }

  @Test
  void whatIsStableBeyondAVersionIsToldUntilItIsKnown() {
    logs.add(A);
    logs.take("n2.1", B);
    logs.stable("n1.1", 1);
    logs.stable("n2.1", 1);
    VersionVector has = Encoding.decodeVersion(Map.of("n1.1", 1));
    Extent item = new Extent("n2.1", 0, List.of(B));
    Extent stable = new Extent("=n2.1", 1, List.of());
    assertThat(Encoding.encode(logs.lacking(has, 0)))
        .containsExactly(item, new Extent("=n1.1", 1, List.of()), stable);
    has.include(new StabilityNotice("n1.1", 1));
    assertThat(Encoding.encode(logs.lacking(has, 0))).containsExactly(item, stable);
  }

  @Test
  void whatIsHereTellsOfTheLifeThatAddedIt() {
    logs.take("n2.5", A);
    assertThat(logs.lives().latest("n2")).isEqualTo("n2.5");
  }

  @Test
  void whatAnotherReplacesIsNoneOfThisNodes() {
    Logs written = new Logs(new Lives("n1.1"), () -> true).awaitWrites();
    written.add(A);
    written.take("n2.1", B);
    written.take("n2.1", C);
    written.drop("n2.1", 1);
    assertThat(Encoding.encode(written.own(0))).containsExactly(new Extent("n1.1", 0, List.of(A)));
  }

  @Test
  void eachItemIsClaimedOnceToBeTheSameOnAllNodes() {
    TestInvariants claims = new TestInvariants();
    logs.add(A);
    logs.stable("n1.1", 1);
    logs.invariants(claims);
    logs.take("n2.1", B);
    logs.invariants(claims);
    assertThat(claims.items()).containsExactly("n1.1: \"a\"", "n2.1: \"b\"");
    assertThat(claims.broken()).isEmpty();
    assertThat(claims.grown()).isEqualTo(Map.of("how much is here", 3L));
  }

  @Test
  void whereItemsAreDroppedOnlyTheirPlacesAreTheSame() {
    TestInvariants claims = new TestInvariants();
    dropping.add(A);
    dropping.add(B);
    dropping.invariants(claims);
    assertThat(claims.items()).containsExactly("n1.1: 1", "n1.1: 2");
  }

  @Test
  void whatIsStableAndNotHereIsAMistake() {
    TestInvariants claims = new TestInvariants();
    logs.add(A);
    logs.stable("n1.1", 2);
    logs.invariants(claims);
    assertThat(claims.broken()).contains("what is stable is here");
  }
}
