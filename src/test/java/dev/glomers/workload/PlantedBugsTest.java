package dev.glomers.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Suite;
import dev.glomers.challenge.Echo;
import dev.glomers.consensus.RaftBugs;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Row;
import dev.glomers.explanation.corpus.Bug;
import dev.glomers.part.Figures;
import dev.glomers.simulation.Exposures;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Simulation;
import dev.glomers.workload.PlantedBug.Expectation;
import dev.glomers.workload.counter.CounterBugs;
import dev.glomers.workload.echo.EchoBugs;
import dev.glomers.workload.kafka.KafkaBugs;
import dev.glomers.workload.linkv.LinKvBugs;
import dev.glomers.workload.listappend.ListAppendBugs;
import dev.glomers.workload.rwregister.RwRegisterBugs;
import dev.glomers.workload.set.BroadcastBugs;
import dev.glomers.workload.set.SetBugs;
import dev.glomers.workload.uniqueids.UniqueIdsBugs;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the checkers detect every deliberately broken node, and accept correct nodes. */
class PlantedBugsTest {
  private static Exposures exposures;

  @BeforeAll
  static void readExposures() throws IOException {
    exposures = new Exposures("checkers");
  }

  /** Returns the planted bugs and the control cases of all workloads. */
  static List<PlantedBug> bugs() {
    return Stream.of(
            EchoBugs.planted(),
            UniqueIdsBugs.planted(),
            BroadcastBugs.planted(),
            SetBugs.planted(),
            CounterBugs.planted(),
            KafkaBugs.planted(),
            RwRegisterBugs.planted(),
            LinKvBugs.planted(),
            ListAppendBugs.planted(),
            DiskBugs.planted(),
            RaftBugs.planted())
        .flatMap(List::stream)
        .toList();
  }

  static Stream<PlantedBug> brokenNodes() {
    return bugs().stream().filter(bug -> !bug.isControl());
  }

  static Stream<PlantedBug> correctNodes() {
    return bugs().stream().filter(PlantedBug::isControl);
  }

  @ParameterizedTest
  @MethodSource("brokenNodes")
  void checkersCatchEachBugInItsSmallestTest(PlantedBug bug) throws IOException {
    exposures.assertExposed(bug.name(), bug.simulation().test(), bug::assertIsJudgedAsExpected);
  }

  static Stream<PlantedBug> brokenNodesWithFaults() {
    return brokenNodes().filter(bug -> !bug.simulation().test().nemesis().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("brokenNodesWithFaults")
  @Tag("long")
  void explanationOfAFailureThatNeedsAFaultShowsOne(PlantedBug bug) {
    exposures.run(
        bug.name(),
        bug.simulation().test(),
        (test, seed) -> {
          Simulation simulation = bug.simulation().testing(test);
          Plan withoutFaults =
              new Plan(List.of(), simulation.run(seed).plan().orElseThrow().operations());
          boolean needsFault = simulation.testing(withoutFaults.applyTo(test)).run(seed).valid();
          List<Row> rows = Explainer.explain(simulation, seed, Figures.NONE).orElseThrow().rows();
          return assertThat(rows)
              .matches(all -> !needsFault || all.stream().anyMatch(PlantedBugsTest::showsFault));
        });
  }

  private static boolean showsFault(Row row) {
    return row instanceof Row.FaultEdge
        || row instanceof Row.NodeEvent
        || row.text().matches(".*(DROPPED|NOT DELIVERED|only now).*");
  }

  @ParameterizedTest
  @MethodSource("correctNodes")
  void checkersAcceptCorrectNodes(PlantedBug control) {
    control.assertIsJudgedAsExpected(control.simulation().test(), 1);
  }

  /** The two tests above run every bug and every control case, each with one known seed. */
  static List<PlantedBug> sampleOfBugs() {
    return Suite.sample(40, bugs());
  }

  @ParameterizedTest
  @MethodSource("sampleOfBugs")
  @Tag("long")
  void checkersReportTheExpectedAnomaliesInEnoughSeeds(PlantedBug bug) {
    assertThat(bug.runAndCollectMisses())
        .as("the anomalies of the seeds that did not report %s", bug.expectation().description())
        .hasSizeLessThanOrEqualTo(bug.allowedMisses());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 15, 20})
  void plantedBugThatNoSeedExposesFailsBothChecks(int minHits) {
    Simulation correct = Runs.simulation("echo", 1, 1, unused -> new Echo());
    PlantedBug bug = new PlantedBug("no bug", correct, Expectation.anyOf("lost"), minHits);
    assertThat(bug.runAndCollectMisses()).hasSizeGreaterThan(bug.allowedMisses());
    assertThatThrownBy(() -> bug.assertIsJudgedAsExpected(correct.test(), 1))
        .hasMessageContaining("any of [lost]");
  }

  @Test
  void plantedBugNamesAreUniqueAndTheTableHasNoOthers() throws IOException {
    assertThat(bugs()).extracting(PlantedBug::name).doesNotHaveDuplicates();
    exposures.assertHasOnly(brokenNodes().map(PlantedBug::name).toList());
  }

  @Test
  void listOfWeaknessesNamesOnlyBugsThatExist() {
    assertThat(Weaknesses.bugs())
        .isSubsetOf(Stream.concat(brokenNodes(), Bug.all()).map(Object::toString).toList());
  }
}
