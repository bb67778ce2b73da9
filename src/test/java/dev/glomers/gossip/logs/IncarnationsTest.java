package dev.glomers.gossip.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;

class IncarnationsTest {
  private final Incarnations lives = new Incarnations("n1.1");

  @Example
  void theLatestLifeOfANodeIsTheOneWithTheGreatestNumber() {
    assertThat(lives.latestOf("n1")).isEqualTo("n1.1");
    assertThat(lives.latestOf("n2")).isNull();
    lives.observe("n2.2");
    lives.observe("n2.9");
    lives.observe("n2.5");
    lives.observe("n3.4");
    assertThat(lives.latest()).containsExactlyInAnyOrder("n1.1", "n2.9", "n3.4");
  }

  @Example
  void whoIsKnownByALaterLifeBecomesALaterOneStill() {
    assertThat(lives.supersede("n1.8", new SplittableRandom(1))).isTrue();
    assertThat(Incarnations.nodeOf(lives.own())).isEqualTo("n1");
    assertThat(Incarnations.isNewer(lives.own(), "n1.8")).isTrue();
    assertThat(lives.latestOf("n1")).isEqualTo(lives.own());
  }

  @Example
  void theLaterLifeIsLaterWhateverIsDrawn() {
    lives.supersede("n1.8", () -> 0);
    assertThat(lives.own()).isEqualTo("n1.9");
  }

  @Example
  void whoIsKnownByAnEarlierLifeOrNotAtAllStaysWhatItIs() {
    assertThat(lives.supersede("", new SplittableRandom(1))).isFalse();
    assertThat(lives.supersede("n1.0", new SplittableRandom(1))).isFalse();
    assertThat(lives.supersede("n2.9", new SplittableRandom(1))).isFalse();
    assertThat(lives.own()).isEqualTo("n1.1");
  }

  @Property(tries = 100)
  void aNameTellsTheNodeAndTheNumber(@ForAll String node, @ForAll @LongRange(min = 0) long number) {
    String life = Incarnations.name(node, number);
    assertThat(Incarnations.nodeOf(life)).isEqualTo(node);
    assertThat(Incarnations.numberOf(life)).isEqualTo(number);
  }

  @Property(tries = 100)
  void theGreaterNumberIsTheLaterLifeHoweverItIsSpelt(
      @ForAll @LongRange(min = 0) long one, @ForAll @LongRange(min = 0) long other) {
    assertThat(Incarnations.isNewer(Incarnations.name("n1", one), Incarnations.name("n1", other)))
        .isEqualTo(one > other);
  }

  @Example
  void aLifeIsNotLaterThanItself() {
    assertThat(Incarnations.isNewer("n1.5", "n1.5")).isFalse();
    assertThat(Incarnations.isNewer("n1.05", "n1.5")).isFalse();
  }
}
