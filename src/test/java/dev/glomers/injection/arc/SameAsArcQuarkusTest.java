package dev.glomers.injection.arc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.injection.arc.Features.Probe;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.Wiring;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Creates the same beans with Quarkus and with the simulator, and compares what they observe. */
@QuarkusTest
class SameAsArcQuarkusTest {
  @Inject Instance<Probe> realProbes;

  /** Gives a simulated node the probes. The class has no scope, so Quarkus ignores it. */
  record ProbedChallenge(Instance<Probe> probes) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {}
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Initialization",
        "Scopes",
        "ClientProxies",
        "Resolution",
        "Lookups",
        "Producers",
        "Events",
        "QuarkusBeans"
      })
  void simulatedBeansObserveTheSameAsRealBeans(String name) throws ClassNotFoundException {
    Class<? extends Probe> probe =
        Class.forName(Features.class.getName() + "$" + name).asSubclass(Probe.class);
    Wiring<ProbedChallenge> wiring =
        Wiring.of(
            Parts.find().get("1-echo"), ProbedChallenge.class, Features.class.getDeclaredClasses());
    Instance<Probe> simulatedProbes = new TestCluster<>(1, wiring).node(0).challenge().probes();

    assertThat(simulatedProbes.select(probe).get().observe())
        .isNotEmpty()
        .isEqualTo(realProbes.select(probe).get().observe());
  }
}
