package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import dev.glomers.session.nodes.Budget;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the search divides its work between official seeds and drawn conditions. */
class SearchTest {
  private Ladder ladder;
  private Search search;

  /** Counts the same official run of the textbook solution until the budget is spent. */
  private int runOfficialSeeds(String number, Budget budget) throws IOException {
    Trial.Outcome outcome = runFirstOfficialTest(number, budget);
    search.beginOfficialSeeds();
    int count = 0;
    for (; count < ladder.furtherOfficial().size() && search.hasBudgetForOfficialRun(); count++) {
      search.count(outcome);
    }
    return count;
  }

  private Trial.Outcome runFirstOfficialTest(String number, Budget budget) throws IOException {
    Part part = Parts.find().get(number).with(Map.of(Solution.PROPERTY, "textbook"));
    NodesUnderTest.Simulated nodes = (unused, test) -> Simulation.of(part, test);
    try (TrialRunner runner = new TrialRunner(TestSpec.of(number).build(), part, nodes)) {
      ladder = runner.ladder();
      search = new Search(ladder, budget, Duration.ZERO);
      Trial.Outcome outcome = runner.run(ladder.official().get(0), Trace.NONE);
      search.count(outcome);
      return outcome;
    }
  }

  private List<Trial> nextRound() {
    return ladder.conditions().round(1).stream().filter(search::hasBudgetFor).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "3d", "4", "5b", "5c", "6b", "6c"})
  void everyClusterHasFurtherSeedsWithPipeDelays(String number) {
    Ladder ofPart = new Ladder(Parts.find().get(number));

    assertThat(ofPart.furtherOfficial())
        .hasSize(30)
        .allMatch(trial -> trial.test().get(TestOption.JITTER) > 0);
    assertThat(ofPart.official()).allMatch(trial -> trial.test().find(TestOption.JITTER).isEmpty());
  }

  @Test
  void seedsDoNotReplaceTheDrawnOverlaps() throws IOException {
    assertThat(runOfficialSeeds("3c", Budget.OF_BEANS)).isEqualTo(30);
    assertThat(nextRound()).hasSize(4).map(Trial::kind).contains(TrialKind.OVERLAP);
  }

  @Test
  void nodesThatCanAffordNoSeedKeepTheDrawnOverlaps() throws IOException {
    assertThat(runOfficialSeeds("3c", new Budget(1000, 20_000, 0, 0, 0, 0))).isZero();
    assertThat(nextRound()).map(Trial::kind).contains(TrialKind.OVERLAP);
  }
}
