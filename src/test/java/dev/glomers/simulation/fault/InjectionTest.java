package dev.glomers.simulation.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.glomers.simulation.network.ActiveFaults.Hazard;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.RandomStreams;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CoverageTracker;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the text with which a fault describes itself in the trace. */
class InjectionTest {
  @ParameterizedTest
  @CsvSource({"LOSS, LOSS", "FAILING_SYNC, SYNC_FAILURE"})
  void descriptionStatesTheProbabilityThatIsInForce(Fault fault, Hazard hazard) {
    Injection.Target target = clusterWithoutNodes();
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 20; i++) {
      String description = fault.injection().start().apply(target, random);

      assertThat(description).matches("(0\\.\\d|\\d+) % of .*");
      double percentage = Double.parseDouble(description.substring(0, description.indexOf(' ')));
      assertThat(percentage)
          .as(description)
          .isCloseTo(100 * target.faults().probability(hazard), withinPercentage(1));
    }
  }

  private static Injection.Target clusterWithoutNodes() {
    World world =
        new World(
            /* nodeIds= */ List.of(),
            unused -> 0,
            new Clock(),
            new RandomStreams(1),
            new CoverageTracker(/* enabled= */ false),
            Trace.NONE);
    Servers servers =
        new Servers(
            world,
            id -> {
              throw new AssertionError("unexpected node " + id);
            },
            /* seqKvWrapsAround= */ true);
    return new Injection.Target(world, servers, List.of());
  }
}
