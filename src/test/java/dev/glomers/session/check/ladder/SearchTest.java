package dev.glomers.session.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how the search divides its work between official seeds and drawn conditions. */
class SearchTest {
  private Ladder ladder;
  private Search search;

  /** Counts the same official run of the textbook solution until the later rounds would begin. */
  private int runOfficialSeeds(String number, Search.Budget budget) throws IOException {
    Trial.Outcome outcome = runFirstOfficialTest(number, budget);
    search.beginOfficialSeeds();
    int count = 0;
    for (; count < ladder.furtherOfficial().size() && search.hasBudgetForOfficialRun(); count++) {
      search.count(outcome);
    }
    search.beginLaterRounds();
    return count;
  }

  private Trial.Outcome runFirstOfficialTest(String number, Search.Budget budget)
      throws IOException {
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

  @Test
  void manySeedsReplaceTheDrawnPartitions() throws IOException {
    assertThat(runOfficialSeeds("3c", Search.Budget.OF_BEANS)).isEqualTo(30);
    assertThat(nextRound()).hasSize(2).noneMatch(Trial::hasPartitions);
  }

  @Test
  void fewSeedsLeaveTheDrawnPartitions() throws IOException {
    Search.Budget tight = new Search.Budget(20_000, 20_000, 0, 0, 0);

    assertThat(runOfficialSeeds("3c", tight)).isBetween(1, 5);
    assertThat(nextRound()).hasSize(2).allMatch(Trial::hasPartitions);
  }

  @Test
  void estimateCountsTheWorkThatSmallRunsNeedAndNotTheWholeBudget() throws IOException {
    long work = runFirstOfficialTest("3a", Search.Budget.OF_BEANS).run().messages();

    assertThat(search.workLeft()).isBetween(29 * work, 32 * work);
  }
}
