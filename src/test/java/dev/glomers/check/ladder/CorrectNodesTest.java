package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Suite;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.nodes.BusyMachine;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.workload.freedom.CorrectNode;
import dev.glomers.workload.freedom.CorrectNodes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that no node fails a part for using a freedom that the challenges leave. */
class CorrectNodesTest {
  /** The nodes that disregard our advice, with their weaknesses. All others have no anomaly. */
  private static final Map<String, Set<String>> WEAKNESSES =
      Map.of(
          "counter-reads-go-back", Set.of("went-back"),
          "kafka-lists-lower-offset", Set.of("commit-went-back", "lost-commit"),
          "kafka-last-commit-wins", Set.of("commit-went-back", "lost-commit"),
          "kafka-commits-per-node", Set.of("lost-commit"),
          "txn-arrival-order", Set.of("diverged"),
          "txn-arbitrary-write-order", Set.of("ignored-write"));

  private static final Set<String> ONE_NODE_PARTS = Set.of("1", "3a", "5a", "6a");

  static Stream<Arguments> nodesAndParts() {
    return CorrectNodes.all().stream()
        .flatMap(node -> node.parts().stream().map(part -> Arguments.of(node, part)));
  }

  /** A check searches many seeds, so the quick suite checks only the parts with a single node. */
  static Stream<Arguments> nodesAndPartsToCheck() {
    return Suite.choose(
        nodesAndParts().filter(arguments -> ONE_NODE_PARTS.contains(arguments.get()[1])),
        nodesAndParts());
  }

  @ParameterizedTest(name = "{0} in {1}")
  @MethodSource("nodesAndPartsToCheck")
  void checkPassesThePart(CorrectNode node, String number, @TempDir Path directory)
      throws Exception {
    // In the long profile, officialTestsFindAtMostTheKnownWeaknesses covers the official rates.
    boolean capsRate = Suite.choose(true, true, false);
    PartResult result = new FactoryNodes(node.nodes(), capsRate).check(number, directory);

    assertThat(result.verdict().allowsProgress())
        .as("%s%n%s%n%s", node, node.freedom(), result)
        .isTrue();
  }

  @ParameterizedTest(name = "{0} in {1}")
  @MethodSource("nodesAndParts")
  @Tag("long")
  void drawnConditionsCauseNoFailure(CorrectNode node, String number) {
    assertNeverBlocked(new FactoryNodes(node.nodes()), Parts.find().get(number));
  }

  /** Wrong data fails a part even in a short run, so a short recovery must never cause any. */
  @ParameterizedTest(name = "{0} in {1}")
  @MethodSource("nodesAndParts")
  @Tag("long")
  void shortRunsShowNoCertainFailure(CorrectNode node, String number) {
    Part part = Parts.find().get(number);
    Ladder ladder = new Ladder(part, /* isSimulated= */ false, /* canBePreempted= */ false);
    for (Trial trial : ladder.small()) {
      Simulation shortRun =
          ShortRun.shorten(new FactoryNodes(node.nodes()).simulation(part, trial.test()));
      for (int offset = 0; offset < Suite.choose(1, 1, 8); offset++) {
        Run run = shortRun.run(trial.seed() + offset);
        assertThat(BusyMachine.hasWrongData(run))
            .as("%s, seed %d: %s", trial.description(), run.seed(), run.anomalies())
            .isFalse();
      }
    }
  }

  static void assertNeverBlocked(NodesUnderTest.Simulated nodes, Part part) {
    Ladder ladder = new Ladder(part);
    List<Trial> trials =
        LongStream.iterate(0, round -> round + 1)
            .boxed()
            .flatMap(round -> ladder.conditions().round(round).stream())
            .limit(Suite.seeds(200))
            .toList();
    for (Trial trial : trials) {
      Run run = nodes.simulation(part, trial.test()).run(trial.seed());
      assertThat(new TrialJudge(part, ladder).judge(trial, run, new Transcript()).anomalies())
          .as("%s: %s", part, trial)
          .allMatch(Anomaly::isWeakness);
    }
  }

  /** The quick suite runs each node only in the last of its parts. */
  static Stream<Arguments> nodesAndOfficialParts() {
    return Suite.choose(
        CorrectNodes.all().stream()
            .map(node -> Arguments.of(node, node.parts().get(node.parts().size() - 1))),
        nodesAndParts());
  }

  @ParameterizedTest(name = "{0} in {1}")
  @MethodSource("nodesAndOfficialParts")
  void officialTestsFindAtMostTheKnownWeaknesses(CorrectNode node, String number) {
    Part part = Parts.find().get(number);
    Set<String> known = WEAKNESSES.getOrDefault(node.name(), Set.of());
    for (Trial trial : new Ladder(part).official()) {
      Simulation simulation = new FactoryNodes(node.nodes()).simulation(part, trial.test());
      Figures limits =
          new Ladder(part).indexInPart(trial.test()) >= 0 ? part.limit() : Figures.NONE;
      LongStream.rangeClosed(1, Suite.choose(1, 1, 50))
          .parallel()
          .mapToObj(simulation::runWithoutHistory)
          .forEach(
              run -> {
                assertThat(run.anomalies())
                    .as("%s, seed %d", node, run.seed())
                    .allMatch(anomaly -> anomaly.isWeakness() && known.contains(anomaly.kind()));
                assertThat(run.measured().overLimit(limits))
                    .as("%s, seed %d", node, run.seed())
                    .isEmpty();
              });
    }
  }
}
