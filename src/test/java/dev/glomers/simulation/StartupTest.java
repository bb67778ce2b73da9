package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.page.RunAddress;
import dev.glomers.output.page.SimulatedRun;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.TestSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StartupTest {
  private static final long FIFTH_NANOS = 200_000_000;

  /** The times of the nodes' starts, and of the deliveries of each type of message. */
  private final Map<String, List<Long>> timesByEvent = new HashMap<>();

  private Run runWithStartupOfOneSecond() {
    Part part = Parts.find().get("3b");
    OfficialTest test =
        part.tests().get(0).but().timeLimit(1).with(TestOption.STARTUP, 1000).build();
    return Simulation.of(part, test)
        .run(
            1,
            new Trace() {
              @Override
              public void changed(long timeNanos, String node, String transition) {
                timesOf(transition).add(timeNanos);
              }

              @Override
              public void delivered(long timeNanos, Packet packet) {
                timesOf(packet.message().type()).add(timeNanos);
              }
            });
  }

  private List<Long> timesOf(String event) {
    return timesByEvent.computeIfAbsent(event, unused -> new ArrayList<>());
  }

  @Test
  void nodesAreLaunchedAtDifferentMomentsBeforeTheFirstInit() {
    runWithStartupOfOneSecond();

    assertThat(timesOf("started"))
        .hasSize(5)
        .doesNotHaveDuplicates()
        .allMatch(time -> time < FIFTH_NANOS);
    assertThat(Collections.min(timesOf("init"))).isGreaterThan(FIFTH_NANOS);
  }

  @Test
  void topologyReachesTheNodesAtDifferentMomentsBeforeTheFirstOperation() {
    runWithStartupOfOneSecond();

    assertThat(timesOf("topology"))
        .hasSize(5)
        .doesNotHaveDuplicates()
        .allMatch(time -> time <= Collections.min(timesOf("broadcast")));
  }

  @Test
  void verdictOfMaelstromIsStillPredicted() {
    assertThat(runWithStartupOfOneSecond().passesMaelstrom()).isTrue();
  }

  @Test
  void officialLimitsStillApply() {
    assertThat(TestSpec.of("3d").option(TestOption.STARTUP, "750").build().isOfficial()).isTrue();
  }

  @Test
  void visualizerAppliesTheLimitsToo() {
    RunAddress address = RunAddress.parse("v=2&part=3d&seed=1&startup=750");

    assertThat(SimulatedRun.of(address, Parts.find()::get).official()).isTrue();
  }
}
