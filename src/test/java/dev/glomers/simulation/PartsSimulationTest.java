package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.simulation.search.DeterminismCheck;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates the solution of every part (every stage of every challenge). To run more seeds than the
 * long profile does, use {@code glomers simulate all --seeds 1000}.
 */
class PartsSimulationTest {
  private static final int OFFICIAL_SEEDS = Suite.seeds(2);

  private static final int MAX_PARTITIONED_SEEDS = 100;

  /** Bounds the number of seeds times the number of nodes, because large clusters run slowly. */
  private static final int SEED_BUDGET = 500;

  /** The cap on operations per second in partitioned runs, so that each run takes milliseconds. */
  private static final double MAX_RATE = 20;

  static List<Part> parts() {
    return Parts.find().withWorkload();
  }

  @ParameterizedTest
  @MethodSource("parts")
  void solutionPassesItsOfficialTestsWithinThePerformanceLimits(Part part) {
    for (OfficialTest test : part.tests()) {
      Simulation simulation = Simulation.of(part, Tests.affordable(part, test));
      for (int seed = 0; seed < OFFICIAL_SEEDS; seed++) {
        Run run = simulation.run(seed);
        assertThat(run.anomalies()).as("seed %d", seed).isEmpty();
        assertThat(run.measured().overLimit(part.limit())).as("seed %d", seed).isEmpty();
      }
    }
  }

  @ParameterizedTest
  @MethodSource("parts")
  void solutionIsValidUnderPartitionsAndItsTraceIsRepeatable(Part part) {
    Simulation simulation = partitioned(part);
    Run run = simulation.run(1);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.effects()).containsKey("partition: started");
    assertThat(DeterminismCheck.findDivergence(simulation, 1)).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("parts")
  @Tag("long")
  void solutionIsValidUnderPartitionsInManySeeds(Part part) {
    Simulation simulation = partitioned(part);
    int seeds = Math.min(MAX_PARTITIONED_SEEDS, SEED_BUDGET / part.tests().get(0).nodeCount());
    assertThat(Tests.invalidRuns(simulation, Suite.seeds(seeds))).isEmpty();
  }

  /**
   * A solution's timeouts for requests to a service must not rely on the official test's latency.
   */
  @ParameterizedTest
  @CsvSource({"4, 499", "4, 500", "4, 1000", "5b, 499", "5b, 500", "5b, 1000"})
  void solutionThatUsesAServiceIsValidAtHighLatencies(String name, int latency) {
    Part part = FixedTuning.part(name);
    OfficialTest test = part.tests().get(0);
    Simulation simulation =
        Simulation.of(part, Tests.of(test.workload(), test.nodeCount(), 100, latency));
    assertThat(Tests.invalidRuns(simulation, Suite.seeds(20))).isEmpty();
  }

  private static Simulation partitioned(Part part) {
    return Simulation.of(part, partitioned(part.tests().get(0)));
  }

  private static OfficialTest partitioned(OfficialTest test) {
    return test.but()
        .rate(Math.min(MAX_RATE, test.rate()))
        .timeLimit(Suite.choose(Math.min(8, test.timeLimit()), test.timeLimit()))
        .nemesis(List.of("partition"))
        .nemesisInterval(2)
        .build();
  }
}
