package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the one bar of a part. */
class PartProgressTest {
  private final List<Trial> trials =
      Trial.withSeeds(TrialKind.SMALL, "a small test", OfficialTest.of("echo").build(), 10);
  private final PartProgress progress = new PartProgress();

  @Test
  void textCountsTheTestsAndTheBarShowsTheShareThatHasEnded() {
    progress.expect(trials.subList(0, 4));

    trials.subList(0, 3).forEach(progress::begin);

    assertThat(progress.position().text()).isEqualTo("test 3, a small test");
    assertThat(progress.position().fraction()).hasValue(0.5);
  }

  @Test
  void barNeverGoesBackWhenMoreTestsAreExpected() {
    trials.subList(0, 2).forEach(progress::begin);

    progress.expect(trials.subList(2, 10));
    progress.begin(trials.get(2));

    assertThat(progress.position().fraction()).hasValue(0.5);
  }

  @Test
  void barIsNotFullWhileAnUnexpectedTestRuns() {
    trials.forEach(progress::begin);

    assertThat(progress.position().fraction()).hasValue(0.9);
  }
}
