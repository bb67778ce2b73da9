package dev.glomers.gossip.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;

class IncarnationsTest {
  private final Incarnations incarnations = new Incarnations("n1.1");

  @Example
  void latestIncarnationOfNodeIsTheHighestNumberedOneObserved() {
    assertThat(incarnations.latestOf("n1")).isEqualTo("n1.1");
    assertThat(incarnations.latestOf("n2")).isNull();
    incarnations.observe("n2.2");
    incarnations.observe("n2.9");
    incarnations.observe("n2.5");
    incarnations.observe("n3.4");
    assertThat(incarnations.latest()).containsExactlyInAnyOrder("n1.1", "n2.9", "n3.4");
  }

  @Example
  void supersedeRenamesOwnIncarnationAboveTheNumberThatPeerKnows() {
    assertThat(incarnations.supersede("n1.8", new SplittableRandom(1))).isTrue();
    assertThat(Incarnations.nodeOf(incarnations.own())).isEqualTo("n1");
    assertThat(Incarnations.isNewer(incarnations.own(), "n1.8")).isTrue();
    assertThat(incarnations.latestOf("n1")).isEqualTo(incarnations.own());
  }

  @Example
  void supersedeChoosesHigherNumberEvenIfRandomPartIsZero() {
    incarnations.supersede("n1.8", () -> 0);
    assertThat(incarnations.own()).isEqualTo("n1.9");
  }

  /** Among a million numbers, a thousand random choices have less than one collision on average. */
  @Example
  void incarnationsThatSupersedeTheSameNumberAlmostNeverChooseTheSameName() {
    SplittableRandom random = new SplittableRandom(1);
    Set<String> names = new HashSet<>();
    for (int restart = 0; restart < 1000; restart++) {
      Incarnations restarted = new Incarnations("n1.1");
      restarted.supersede("n1.8", random);
      names.add(restarted.own());
    }
    assertThat(names).hasSizeGreaterThan(995);
  }

  @Example
  void supersedeIgnoresEmptyOlderAndForeignIncarnations() {
    assertThat(incarnations.supersede("", new SplittableRandom(1))).isFalse();
    assertThat(incarnations.supersede("n1.0", new SplittableRandom(1))).isFalse();
    assertThat(incarnations.supersede("n2.9", new SplittableRandom(1))).isFalse();
    assertThat(incarnations.own()).isEqualTo("n1.1");
  }

  @Property(seed = "1")
  void incarnationNameRoundTripsNodeAndNumber(
      @ForAll String node, @ForAll @LongRange(min = 0) long number) {
    String incarnation = Incarnations.name(node, number);
    assertThat(Incarnations.nodeOf(incarnation)).isEqualTo(node);
    assertThat(Incarnations.numberOf(incarnation)).isEqualTo(number);
  }

  @Property(seed = "1")
  void incarnationsAreComparedNumericallyNotAlphabetically(
      @ForAll @LongRange(min = 0) long number, @ForAll @LongRange(min = 0) long otherNumber) {
    assertThat(
            Incarnations.isNewer(
                Incarnations.name("n1", number), Incarnations.name("n1", otherNumber)))
        .isEqualTo(number > otherNumber);
  }

  @Example
  void incarnationIsNotNewerThanOneWithEqualNumber() {
    assertThat(Incarnations.isNewer("n1.5", "n1.5")).isFalse();
    assertThat(Incarnations.isNewer("n1.05", "n1.5")).isFalse();
  }
}
