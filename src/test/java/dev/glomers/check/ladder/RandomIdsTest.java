package dev.glomers.check.ladder;

import static dev.glomers.check.ladder.FactoryNodes.labelOf;
import static dev.glomers.check.ladder.FactoryNodes.summaryOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.glomers.history.History;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Simulation;
import dev.glomers.workload.uniqueids.IdSpace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a check knows IDs from a small random set, and tells them from all other IDs. */
class RandomIdsTest {
  @TempDir Path directory;

  private static Optional<IdSpace> estimate(IdHabits habit) {
    OfficialTest test = Parts.find().get("2").tests().get(0).but().timeLimit(8).build();
    History history = Simulation.of(test, habit.nodes()).run(1).history().orElseThrow();
    return IdSpace.estimate(history, 30_000);
  }

  private PartResult check(IdHabits habit) throws IOException {
    return new FactoryNodes(habit.nodes(), /* capsRate= */ false).check("2", directory);
  }

  @ParameterizedTest
  @CsvSource({
    "DRAWS_BELOW_A_BILLION, 1e9",
    "DRAWS_A_SIGNED_INT, 4.3e9",
    "DRAWS_EIGHT_HEX_DIGITS, 4.3e9",
    "DRAWS_AN_INT_BEFORE_THE_NODE, 12.9e9",
    "DRAWS_AN_INT_AFTER_THE_NODE, 12.9e9"
  })
  void estimateIsCloseToTheNumberOfValues(IdHabits habit, double valueCount) {
    assertThat(estimate(habit).orElseThrow().valueCount())
        .isCloseTo(valueCount, withinPercentage(35));
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.MATCH_ANY,
      names = {"COUNTS.*", "READS.*", "DRAWS_A_LONG", "DRAWS_A_UUID"})
  void idsThatCannotCollideByChanceAreNotSuspected(IdHabits habit) {
    assertThat(estimate(habit)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "SCRAMBLES_A_COUNTER",
        "REVERSES_THE_BITS_OF_A_COUNTER",
        "DRAWS_UNTIL_THE_ID_IS_NEW"
      })
  @Tag("long")
  void idsThatOnlyLookLikeIndependentDrawsPass(IdHabits habit) throws IOException {
    assertThat(labelOf(check(habit))).isEqualTo("PASSED");
  }

  @ParameterizedTest
  @EnumSource(names = {"DRAWS_AFTER_THE_SECOND", "DRAWS_AFTER_THE_MILLISECOND"})
  void smallRandomNumberAfterATimeIsSuspected(IdHabits habit) {
    assertThat(estimate(habit)).isPresent();
  }

  @Test
  @Tag("long")
  void idsThatCollideOnlyInAVeryLongRunAreAWeaknessWithTheirChance() throws IOException {
    PartResult result = check(IdHabits.DRAWS_SIX_LETTERS_OF_BASE_64);

    assertThat(labelOf(result)).isEqualTo("WEAK");
    assertThat(result.finding().orElseThrow().report().explanation().headline().sentence())
        .containsPattern("36 random bits.* about 0[.][5-8] %");
  }

  @Test
  @Tag("long")
  void idsOf32BitsFailInARunWithMoreIds() throws IOException {
    assertThat(summaryOf(check(IdHabits.DRAWS_A_SIGNED_INT)))
        .startsWith("a test with more IDs fails");
  }
}
