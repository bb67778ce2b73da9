package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Parts;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the one bar of a part, with a clock that the test advances. */
class PartProgressTest {
  private final List<Trial> official =
      new Ladder(Parts.find().get("3d"), /* isSimulated= */ false, /* canBePreempted= */ false)
          .official();
  private long nowNanos;

  private void advance(int seconds) {
    nowNanos += Duration.ofSeconds(seconds).toNanos();
  }

  @Test
  void timeOfRealProcessesSpansAllStages() {
    PartProgress progress = new PartProgress(/* isSimulated= */ false, () -> nowNanos);
    progress.expect(official.subList(0, 1));
    progress.expectAfterwards(official.subList(1, 2));
    progress.await(official.get(0), 0, Duration.ZERO);
    assertThat(progress.position().text()).isEqualTo("about 1:04 left, the official test");

    Trace run = progress.begin(official.get(0));
    run.phase(0, Trace.MAIN_PHASE);
    advance(16);
    assertThat(progress.position().text()).startsWith("about 0:48 left");

    advance(16);
    progress.end(official.get(0), run);
    assertThat(progress.position().text()).startsWith("about 0:32 left");
    assertThat(progress.position().fraction()).hasValue(0.5);
  }

  @Test
  void barNeverGoesBackWhenATestIsRepeated() {
    PartProgress progress = new PartProgress(/* isSimulated= */ false, () -> nowNanos);
    Trace run = progress.begin(official.get(0));
    advance(30);
    progress.end(official.get(0), run);
    double filled = progress.position().fraction().orElseThrow();

    progress.repeat(official.get(0));

    assertThat(progress.position().text()).startsWith("about 0:32 left");
    assertThat(progress.position().fraction()).hasValue(filled);
  }

  @Test
  void endOfAShortRunDoesNotEndTheFullRunBesideIt() {
    PartProgress progress = new PartProgress(/* isSimulated= */ false, () -> nowNanos);
    Trace shortRun = progress.begin(official.get(0));
    progress.begin(official.get(0));

    progress.end(official.get(0), shortRun);

    assertThat(progress.position().text()).startsWith("about 0:32 left");
  }

  @Test
  void speedOfASimulationAfterItsWarmUpPredictsTheRestAndTheSearch() {
    PartProgress progress = new PartProgress(/* isSimulated= */ true, () -> nowNanos);
    List<Trial> trials =
        Trial.withSeeds(TrialKind.OFFICIAL, "a test", Parts.find().get("3a").tests().get(0), 4);
    progress.expect(trials);
    simulate(trials.get(0), progress, /* seconds= */ 60);
    assertThat(progress.position().text()).doesNotContain("left");

    long messages = simulate(trials.get(1), progress, /* seconds= */ 5);
    progress.await(trials.get(2), /* searchWork= */ 2 * messages, Duration.ofMinutes(1));

    assertThat(progress.position().text()).startsWith("about 1:20 left");
  }

  /** Runs a trial with one fixed seed, so that all runs have the same number of messages. */
  private long simulate(Trial trial, PartProgress progress, int seconds) {
    Trace trace = progress.begin(trial);
    long messages = Simulation.of(Parts.find().get("3a"), trial.test()).run(1, trace).messages();
    advance(seconds);
    progress.end(trial, trace);
    return messages;
  }
}
