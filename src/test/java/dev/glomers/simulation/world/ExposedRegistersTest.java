package dev.glomers.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Inspectable;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.network.RegisterVersion;
import dev.glomers.simulation.network.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ExposedRegistersTest {
  /** A challenge whose registers cannot be read until it has started. */
  private static final class LateRegisters implements Challenge, Inspectable {
    private @Nullable Version version;

    @Override
    public void start(Cluster cluster, Handlers on) {
      version = new Version(Json.of(10), List.of(7L));
    }

    @Override
    public Set<Json> keys() {
      return Set.of();
    }

    @Override
    public Version version(Json key) {
      return Objects.requireNonNull(version);
    }
  }

  @Test
  void traceCanReadRegistersEvenBeforeTheChallengeHasStarted() {
    List<Function<Json, @Nullable RegisterVersion>> readers = new ArrayList<>();
    Trace trace =
        new Trace() {
          @Override
          public void exposedRegisters(
              long timeNanos, String node, Function<Json, @Nullable RegisterVersion> registers) {
            assertThat(registers.apply(Json.of(1))).isNull();
            readers.add(registers);
          }
        };
    Simulation.of(Tests.of("echo", 1, 0, 1, 0), unused -> new LateRegisters()).run(1, trace);
    assertThat(readers).hasSize(1);
    assertThat(readers.get(0).apply(Json.of(1)))
        .isEqualTo(new RegisterVersion(Json.of(10), List.of(7L)));
  }
}
