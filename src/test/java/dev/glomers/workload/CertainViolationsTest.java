package dev.glomers.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the anomalies that are called certain during a run with the verdict on the whole run.
 *
 * <p>By default this test samples the planted bugs, with one seed. After a change to a checker, run
 * it with {@code -Dcertainty-stride=1 -Dcertainty-seeds=10}.
 */
class CertainViolationsTest {
  private static final int STRIDE =
      Integer.getInteger("certainty-stride", Suite.choose(128, 64, 16));
  private static final int SEEDS = Integer.getInteger("certainty-seeds", 1);

  static List<PlantedBug> bugs() {
    List<PlantedBug> all = PlantedBugsTest.bugs();
    return IntStream.range(0, all.size()).filter(i -> i % STRIDE == 0).mapToObj(all::get).toList();
  }

  static List<Part> parts() {
    return Parts.find().withWorkload().stream().map(Part::name).map(FixedTuning::part).toList();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void anomalyThatIsCertainInAPrefixRemainsInTheWholeRun(PlantedBug bug) {
    for (int seed = 1; seed <= SEEDS; seed++) {
      Set<String> certainKinds = kindsCertainInAnyPrefix(bug.simulation(), seed);
      if (certainKinds.isEmpty()) {
        continue;
      }
      Set<String> finalKinds = Runs.anomalyKinds(bug.simulation().run(seed));
      for (String kind : certainKinds) {
        assertThat(finalKinds)
            .as("seed %d, in which %s was certain", seed, kind)
            .anyMatch(finalKind -> finalKind.matches(laterNamesOf(kind)));
      }
      Run early = bug.simulation().endingEarly(kind -> true).run(seed);
      assertThat(early.endedEarlyAt()).isPresent();
      assertThat(Runs.anomalyKinds(early))
          .isNotEmpty()
          .noneMatch(kind -> kind.matches("lost(-write|-append|-add|-commit)?|missing|diverged"))
          .doesNotContain("unseen", "unreached", "unanswered", "never-ok", "availability");
    }
  }

  @ParameterizedTest
  @MethodSource("parts")
  void correctSolutionIsNeverStoppedUnderTheFaultsThatItTolerates(Part part) {
    OfficialTest official = part.tests().get(0);
    OfficialTest test =
        official
            .but()
            .nodeCount(Math.min(5, official.nodeCount()))
            .rate(20)
            .timeLimit(8)
            .nemesis(part.toleratedFaults())
            .nemesisInterval(2)
            .build();
    for (int seed = 1; seed <= SEEDS; seed++) {
      assertThat(kindsCertainInAnyPrefix(Simulation.of(part, test), seed))
          .as("seed %d", seed)
          .isEmpty();
    }
  }

  /** Runs a seed to its end, and collects the kinds at which the run could have ended early. */
  private static Set<String> kindsCertainInAnyPrefix(Simulation simulation, long seed) {
    Set<String> kinds = new TreeSet<>();
    simulation
        .endingEarly(
            kind -> {
              kinds.add(kind);
              return false;
            })
        .run(seed);
    return kinds;
  }

  /** Returns a pattern for the kinds under which a longer history may report the same violation. */
  private static String laterNamesOf(String kind) {
    if (kind.matches("(G0|G1c|G-single|G-nonadjacent|G2-item).*")) {
      // The search reports only some of the cycles, and a transaction in flight may abort.
      return "G.*|cyclic-versions|incompatible-order";
    }
    return switch (kind) {
      case "nonlinearizable-refusal" -> "nonlinearizable(-refusal)?";
      case "never-sent" -> "never-sent|G1c-realtime";
      case "nonmonotonic-send" -> "nonmonotonic-send|duplicate|G1a";
      case "causal", "read-your-writes", "fractured-read" ->
          "causal|read-your-writes|fractured-read|G1.*";
      default -> kind;
    };
  }
}
