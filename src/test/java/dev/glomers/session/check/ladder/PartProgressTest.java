package dev.glomers.session.check.ladder;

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

    progress.begin(official.get(0)).phase(0, Trace.MAIN_PHASE);
    advance(16);
    assertThat(progress.position().text()).startsWith("about 0:48 left");

    advance(16);
    progress.end(official.get(0));
    assertThat(progress.position().text()).startsWith("about 0:32 left");
    assertThat(progress.position().fraction()).hasValue(0.5);
  }

  @Test
  void barNeverGoesBackWhenATestIsRepeated() {
    PartProgress progress = new PartProgress(/* isSimulated= */ false, () -> nowNanos);
    progress.begin(official.get(0));
    advance(30);
    progress.end(official.get(0));
    double filled = progress.position().fraction().orElseThrow();

    progress.begin(official.get(0));

    assertThat(progress.position().text()).startsWith("about 0:32 left");
    assertThat(progress.position().fraction()).hasValue(filled);
  }

  @Test
  void speedOfASimulationSoFarPredictsTheRestAndTheSearch() {
    PartProgress progress = new PartProgress(/* isSimulated= */ true, () -> nowNanos);
    Ladder ladder = new Ladder(Parts.find().get("3a"));
    List<Trial> trials = Trial.withSeeds("a test", ladder.lastOfficialTest(), 4);
    progress.expect(trials);

    Simulation simulation = Simulation.of(Parts.find().get("3a"), ladder.lastOfficialTest());
    long messages = simulation.run(1, progress.begin(trials.get(0))).messages();
    advance(5);
    progress.end(trials.get(0));
    progress.await(trials.get(1), /* searchWork= */ 2 * messages, Duration.ofMinutes(1));

    assertThat(progress.position().text()).startsWith("about 1:25 left");
  }
}
