package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.check.ladder.StoredLog.Commit;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Simulation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that Kafka's test with more clients finds a commit that overwrites a higher offset. */
class RacingCommitsTest {
  private final Ladder ladder = new Ladder(Parts.find().get("5b"));
  private final HarderTests harderTests = new HarderTests(ladder);
  private final Trial trial = harderTests.trials(new Transcript()).get(0);

  @Test
  void readFollowedByAWriteIsFound() {
    assertThat(kindsOf(Commit.READ_THEN_WRITE, trial.seed())).contains("commit-went-back");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void verdictDoesNotDependOnTheSeed(Commit commit) {
    for (long seed = 1; seed <= 20; seed++) {
      if (commit == Commit.COMPARE_AND_SET) {
        assertThat(kindsOf(commit, seed)).as("seed %d", seed).isEmpty();
      } else {
        assertThat(kindsOf(commit, seed)).as("seed %d", seed).contains("commit-went-back");
      }
    }
  }

  @Test
  void nodesThatCanBePreemptedGetTheTestBesideTheirTestWithInterleaving() {
    Ladder ofModules =
        new Ladder(Parts.find().get("5b"), /* isSimulated= */ true, /* canBePreempted= */ true);

    assertThat(new HarderTests(ofModules).trials(new Transcript()))
        .contains(trial)
        .anyMatch(Trial::looksForRace);
  }

  /** The failure of this repetition fails the part, so Maelstrom must be able to cause it. */
  @Test
  void repetitionWithoutHardshipHasTheOfficialKeysAndAssignments() {
    assertThat(harderTests.withoutHardship(trial).test().but().without(TestOption.JITTER).build())
        .isEqualTo(ladder.brief().test().but().rate(ladder.lastOfficialTest().rate()).build());
  }

  private List<String> kindsOf(Commit commit, long seed) {
    return Simulation.of(trial.test(), node -> new StoredLog(node.store("lin-kv"), commit))
        .run(seed)
        .anomalies()
        .stream()
        .map(Anomaly::kind)
        .toList();
  }
}
