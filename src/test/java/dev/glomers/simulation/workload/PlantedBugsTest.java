package dev.glomers.simulation.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Echo;
import dev.glomers.consensus.RaftBugs;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.workload.PlantedBug.Finding;
import dev.glomers.simulation.workload.kafka.KafkaBugs;
import dev.glomers.simulation.workload.linkv.LinKvBugs;
import dev.glomers.simulation.workload.listappend.ListAppendBugs;
import dev.glomers.simulation.workload.set.BroadcastBugs;
import dev.glomers.simulation.workload.set.SetBugs;
import dev.glomers.simulation.workload.txn.TxnBugs;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The proof that the checkers find planted bugs, and report nothing in sound nodes. */
class PlantedBugsTest {
  static List<PlantedBug> bugs() {
    return Stream.of(
            EchoBugs.planted(),
            UniqueIdsBugs.planted(),
            BroadcastBugs.planted(),
            SetBugs.planted(),
            CounterBugs.planted(),
            KafkaBugs.planted(),
            TxnBugs.planted(),
            LinKvBugs.planted(),
            ListAppendBugs.planted(),
            DiskBugs.planted(),
            RaftBugs.planted())
        .flatMap(List::stream)
        .toList();
  }

  @ParameterizedTest
  @MethodSource("bugs")
  void everyBugIsCaught(PlantedBug bug) {
    assertThat(bug.missed())
        .as("what was found instead of %s", bug.finding().words())
        .hasSizeLessThanOrEqualTo(bug.allowedMisses());
  }

  /** Mutation testing requires only one seed to show a bug. */
  @ParameterizedTest
  @CsvSource({"1, 1", "15, 1", "20, 1", "15, 20", "20, 20"})
  void aBugThatNoSeedShowsIsMissedTooOften(int least, int maxHits) {
    Simulation sound = Runs.simulation("echo", 1, 1, with -> new Echo());
    PlantedBug bug = new PlantedBug("no bug", sound, Finding.any("lost"), least);
    assertThat(bug.missed(maxHits)).hasSizeGreaterThan(bug.allowedMisses());
  }

  @Test
  void everyBugHasANameOfItsOwn() {
    assertThat(bugs()).extracting(PlantedBug::name).doesNotHaveDuplicates();
  }
}
