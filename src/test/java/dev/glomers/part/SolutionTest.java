package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SolutionTest {
  private static Part part(String name, String solution) {
    return Parts.find().get(name).with(Map.of(Solution.PROPERTY, solution));
  }

  @ParameterizedTest
  @CsvSource({"tuned, broadcast", "'', broadcast", "textbook, textbook-retries", "g-set, g-set"})
  void solutionSelectsTheChallenge(String solution, String challenge) {
    assertThat(part("3c", solution).challenge()).isEqualTo(challenge);
  }

  @Test
  void otherSolutionsFaceTheSameTestsAndLimits() {
    Part textbook = part("3d", "textbook");

    assertThat(textbook.tests()).isEqualTo(part("3d", "tuned").tests());
    assertThat(textbook.limit().values())
        .hasSize(3)
        .isEqualTo(part("3d", "tuned").limit().values());
  }

  @Test
  void goalsApplyOnlyToTheTunedSolution() {
    assertThat(part("6c", "tuned").goal().values()).isNotEmpty();
    assertThat(part("6c", "textbook").goal().values()).isEmpty();
  }

  @Test
  void extraConsistencyModelsApplyOnlyToTheTunedSolution() {
    assertThat(part("6c", "tuned").extraConsistencyModels()).isNotEmpty();
    assertThat(part("6c", "textbook-local-txn").extraConsistencyModels()).isEmpty();
  }

  /** A saved failure must not pin the challenge too, or {@code --solution} could not replace it. */
  @Test
  void onlyTheChoiceItselfCountsAsOverridden() {
    assertThat(part("3c", "textbook").overridden())
        .isEqualTo(Map.of(Solution.PROPERTY, "textbook"));
  }

  @Test
  void partWithoutATextbookSolutionSaysSo() {
    assertThat(part("lin-kv", "textbook").lacksSelectedSolution()).isTrue();
    assertThat(part("lin-kv", "tuned").lacksSelectedSolution()).isFalse();
  }
}
