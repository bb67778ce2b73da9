package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.EnginePool;
import dev.glomers.guest.wasm.WasmPlatform;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.world.CannotSimulateException;
import java.io.IOException;
import org.junit.jupiter.api.Test;

@Requires({Tool.GO, Tool.NODE})
class PollingGuardTest {
  private static Run runWithTicker(int nodeCount, String interval) throws IOException {
    try (EnginePool engines = GoNodes.engines("polling-echo", interval)) {
      return Simulation.of(Tests.of("echo", nodeCount, 10, 2, 0), new WasmPlatform(engines))
          .run(1, new PollingGuard());
    }
  }

  @Test
  void nodesThatPollEveryMillisecondAreNotSimulated() {
    assertThatThrownBy(() -> runWithTicker(5, "1ms"))
        .isInstanceOf(CannotSimulateException.class)
        .hasMessageContaining("a ticker with a longer period");
  }

  @Test
  void largestClusterWithAQuickTickerIsSimulated() throws IOException {
    assertThat(runWithTicker(25, "10ms").valid()).isTrue();
  }
}
