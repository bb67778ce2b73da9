package dev.glomers.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.Storage;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.simulation.ForgetfulDisks;
import dev.glomers.simulation.ForgetfulDisks.Loss;
import dev.glomers.simulation.network.ActiveFaults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedDiskTest {
  private static final int SEEDS = 40;

  @Test
  void writeDoesNotOvertakeTheOpeningOfTheJournal() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Incarnation node = new Incarnation(newDisk(seed), new ForgetfulDisks(seed));
      CompletionStage<Void> appended = node.storage.append(List.of("a"));
      assertThat(node.awaitReplay()).isEmpty();
      assertThat(appended).isCompleted();
    }
  }

  @Test
  void appendSurvivesAKillOnlyIfAnEmptyReplacementBeforeItDoes() {
    Set<String> recovered = new HashSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      Incarnation node = new Incarnation(newDisk(seed), new ForgetfulDisks(seed));
      node.await(node.storage.append(List.of("a")));
      node.storage.replace(List.of());
      node.storage.append(List.of("b"));
      recovered.add(node.restart().awaitReplay());
    }
    assertThat(recovered).containsExactlyInAnyOrder("a", "", "b");
  }

  @ParameterizedTest
  @CsvSource({"MISSING, z", "OLDER_COPY, z abz cdz", "CUT_SHORT, z cz cdz"})
  void forgottenRecordsStayLostAndLaterRecordsSurvive(Loss loss, String possibleJournals) {
    Set<String> recovered = new HashSet<>();
    for (int seed = 0; seed < SEEDS; seed++) {
      ForgetfulDisks losses = new ForgetfulDisks(seed).atNextRestart("n0", loss);
      Incarnation first = new Incarnation(newDisk(seed), losses);
      first.await(first.storage.append(List.of("a", "b")));
      first.await(first.storage.replace(List.of("c", "d")));
      first.await(first.storage.append(List.of("e")));

      Incarnation second = first.restart();
      String remaining = second.awaitReplay();
      second.await(second.storage.append(List.of("z")));

      String journal = second.restart().awaitReplay();
      assertThat(journal).isEqualTo(remaining + "z");
      assertThat(losses.incidents()).hasSize(1);
      recovered.add(journal);
    }
    assertThat(recovered).containsExactlyInAnyOrder(possibleJournals.split(" ", -1));
  }

  private static SimulatedDisk newDisk(long seed) {
    return new SimulatedDisk(
        new SimulatedJournal(),
        new ActiveFaults(),
        new SplittableRandom(seed),
        reason -> {},
        line -> {});
  }

  /** A process that has begun to open its journal, in which each record is one letter. */
  private static final class Incarnation {
    private final TestScheduler scheduler = new TestScheduler();
    private final List<String> replayed = new ArrayList<>();
    private final SimulatedDisk disk;
    private final ForgetfulDisks losses;
    private final Storage storage;
    private final CompletionStage<Void> opened;

    Incarnation(SimulatedDisk disk, ForgetfulDisks losses) {
      this.disk = disk;
      this.losses = losses;
      storage = losses.apply(disk.storage(scheduler));
      opened = storage.open("n0", record -> replayed.add(record.as(String.class)));
    }

    void await(CompletionStage<Void> stage) {
      scheduler.advance(Duration.ofSeconds(1));
      assertThat(stage).isCompleted();
    }

    String awaitReplay() {
      await(opened);
      return String.join("", replayed);
    }

    Incarnation restart() {
      disk.onProcessKilled();
      return new Incarnation(disk, losses);
    }
  }
}
