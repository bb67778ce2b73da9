package dev.glomers.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Echo;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.session.RunProgress.Position;
import dev.glomers.simulation.Simulation;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RunProgressTest {
  private long nowNanos;

  private RunProgress progressOf(OfficialTest.Builder test) {
    return new RunProgress(test.timeLimit(20).build(), () -> nowNanos);
  }

  private Position after(int seconds, RunProgress progress) {
    nowNanos += TimeUnit.SECONDS.toNanos(seconds);
    return progress.position();
  }

  @Test
  void positionFollowsTheClockThroughAllPhasesAndNeverReachesTheEnd() {
    RunProgress progress = progressOf(OfficialTest.of("broadcast"));
    assertThat(after(3, progress)).isEqualTo(new Position(0, 32, "starting nodes"));

    progress.phase(nowNanos, "faults");
    assertThat(after(7, progress)).isEqualTo(new Position(7, 32, "main phase"));
    assertThat(after(18, progress)).isEqualTo(new Position(20, 32, "main phase"));

    progress.phase(nowNanos, "recovery");
    assertThat(after(4, progress)).isEqualTo(new Position(24, 32, "recovery"));

    progress.phase(nowNanos, "last operations");
    assertThat(after(60, progress)).isEqualTo(new Position(31, 32, "final operations"));
  }

  @Test
  void positionOfASimulatedRunFollowsItsVirtualClock() {
    OfficialTest test = OfficialTest.of("echo").nodeCount(1).timeLimit(20).build();
    RunProgress progress = new RunProgress(test, /* nanoTime= */ null);

    Simulation.of(test, node -> new Echo()).until(TimeUnit.SECONDS.toNanos(20)).run(1, progress);

    assertThat(progress.position().seconds()).isBetween(1L, 19L);
    assertThat(progress.describe().text()).matches("main phase, \\d+ of 22 simulated s");
  }

  @Test
  void noRecoveryIsPlannedIfTheRunWillSkipIt() {
    OfficialTest.Builder neverHealed = OfficialTest.of("broadcast").with(TestOption.HEAL, "none");

    assertThat(progressOf(OfficialTest.of("echo")).position().plannedSeconds()).isEqualTo(22);
    assertThat(progressOf(neverHealed).position().plannedSeconds()).isEqualTo(22);
  }
}
