package dev.glomers.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Echo;
import dev.glomers.consensus.RaftBugs;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.workload.PlantedBug.Expectation;
import dev.glomers.simulation.workload.kafka.KafkaBugs;
import dev.glomers.simulation.workload.linkv.LinKvBugs;
import dev.glomers.simulation.workload.listappend.ListAppendBugs;
import dev.glomers.simulation.workload.rwregister.RwRegisterBugs;
import dev.glomers.simulation.workload.set.BroadcastBugs;
import dev.glomers.simulation.workload.set.SetBugs;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the checkers detect every deliberately broken node, and accept correct nodes. */
class PlantedBugsTest {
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

  @ParameterizedTest
  @MethodSource("bugs")
  void checkersReportTheExpectedAnomaliesForEachPlantedBug(PlantedBug bug) {
    assertThat(bug.runAndCollectMisses())
        .as("the anomalies of the seeds that did not report %s", bug.expectation().description())
        .hasSizeLessThanOrEqualTo(bug.allowedMisses());
  }

  /**
   * The cases with {@code maxHits} 1 cover mutation testing, which stops at the first detection.
   */
  @ParameterizedTest
  @CsvSource({"1, 1", "15, 1", "20, 1", "15, 20", "20, 20"})
  void plantedBugThatNoSeedExposesFailsItsCheck(int minHits, int maxHits) {
    Simulation correct = Runs.simulation("echo", 1, 1, unused -> new Echo());
    PlantedBug bug = new PlantedBug("no bug", correct, Expectation.anyOf("lost"), minHits);
    assertThat(bug.runAndCollectMisses(maxHits)).hasSizeGreaterThan(bug.allowedMisses());
  }

  @Test
  void plantedBugNamesAreUnique() {
    assertThat(bugs()).extracting(PlantedBug::name).doesNotHaveDuplicates();
  }
}
