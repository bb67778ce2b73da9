package dev.glomers.gossip.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
    assertThat(logs.add(A)).isEqualTo(new Arrival("n1.1", 1));
    logs.take("n2.1", B);
    assertThat(logs.add(C)).isEqualTo(new Arrival("n1.1", 2));
    assertThat(logs.durableCount()).isEqualTo(3);
    assertThat(List.of(logs.arrival(0), logs.arrival(1), logs.arrival(2)))
        .containsExactly(new Arrival("n1.1", 1), new Arrival("n2.1", 1), new Arrival("n1.1", 2));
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
    assertThat(logs.lacking(logs.version(Map.of()), 0))
        .containsExactly(new Extent("n1.1", 0, List.of(A, B)), new Extent("n2.1", 0, List.of(C)));
    assertThat(logs.lacking(logs.version(Map.of("n1.1", 1, "n2.1", 1)), 0))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
    assertThat(logs.lacking(logs.version(Map.of("n1.1", 2, "n2.1", 7)), 0)).isEmpty();
  }

  @Test
  void whatIsAskedForAgainHasWhatCameMeanwhile() {
    logs.add(A);
    VersionVector none = logs.version(Map.of());
    assertThat(logs.lacking(none, 0)).isEqualTo(List.of(new Extent("n1.1", 0, List.of(A))));
    logs.add(B);
    assertThat(logs.lacking(none, 0)).isEqualTo(List.of(new Extent("n1.1", 0, List.of(A, B))));
    assertThat(logs.lacking(logs.version(Map.of("n1.1", 1)), 0))
        .isEqualTo(List.of(new Extent("n1.1", 1, List.of(B))));
  }

  @Test
  void whatIsDroppedKeepsItsPlaceAndIsLeftOutAtTheBeginning() {
    List.of(A, B, C).forEach(dropping::add);
    dropping.lacking(dropping.version(Map.of()), 0);
    dropping.drop("n1.1", 2);
    assertThat(dropping.lacking(dropping.version(Map.of()), 0))
        .containsExactly(new Extent("n1.1", 0, List.of(A)), new Extent("n1.1", 2, List.of(C)));
    dropping.drop("n1.1", 1);
    assertThat(dropping.lacking(dropping.version(Map.of()), 0))
        .isEqualTo(List.of(new Extent("n1.1", 2, List.of(C))));
    dropping.drop("n1.1", 3);
    assertThat(dropping.lacking(dropping.version(Map.of()), 0))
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
    assertThat(dropping.lacking(dropping.version(Map.of()), 0))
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
    assertThat(written.lacking(written.version(Map.of()), 0))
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
    assertThat(written.lacking(written.version(Map.of()), 0))
        .isEqualTo(List.of(new Extent("n1.1", 0, List.of(A))));
    assertThat(written.own(0)).containsExactly(new Extent("n1.1", 1, List.of(B)));
    written.durable(2);
    assertThat(written.lacking(written.version(Map.of()), 0))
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
    assertThat(logs.arrival(1).isItem()).isTrue();
    assertThat(logs.arrival(2)).isEqualTo(Arrival.stable("n1.1", 2));
  }

  @Test
  void whatIsStableBeyondAVersionIsToldUntilItIsKnown() {
    logs.add(A);
    logs.take("n2.1", B);
    logs.stable("n1.1", 1);
    logs.stable("n2.1", 1);
    VersionVector has = logs.version(Map.of("n1.1", 1));
    Extent item = new Extent("n2.1", 0, List.of(B));
    Extent stable = new Extent("=n2.1", 1, List.of());
    assertThat(logs.lacking(has, 0))
        .containsExactly(item, new Extent("=n1.1", 1, List.of()), stable);
    has.raise(Arrival.stable("n1.1", 1));
    assertThat(logs.lacking(has, 0)).containsExactly(item, stable);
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
    assertThat(written.own(0)).containsExactly(new Extent("n1.1", 0, List.of(A)));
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
