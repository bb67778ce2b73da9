package dev.glomers.injection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.glomers.challenge.textbook.Echo;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.injection.InjectorTest.Idle;
import dev.glomers.injection.resolution.InjectionException;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Store;
import dev.glomers.simulation.Wiring;
import io.quarkus.arc.WithCaching;
import io.smallrye.config.ConfigMapping;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the simulator refuses what it cannot reproduce, before any node exists. The classes
 * that are nested in a challenge are its beans. The simulator does not inspect the code of this
 * package, so it assumes that every field is read.
 */
class RefusalTest {
  private final Part part = Parts.find().get("1-echo");

  interface Service {}

  abstract static class NeedsService extends Idle {
    @Inject Service service;
  }

  static class Unsatisfied extends NeedsService {}

  static class Ambiguous extends NeedsService {
    static class First implements Service {}

    static class Second implements Service {}
  }

  static class Scoped extends NeedsService {
    @RequestScoped
    static class PerRequest implements Service {}
  }

  static class Selected extends NeedsService {
    @Alternative
    static class ByProperty implements Service {}
  }

  static class UnknownStore extends Idle {
    @Inject
    @Store("my-kv")
    Provider<KvClient> kv;
  }

  static class Managed extends Idle {
    @Inject BeanManager manager;
  }

  static class Threaded extends Idle {
    @Inject ExecutorService executor;
  }

  static class Caching extends Idle {
    @Inject @WithCaching Instance<Service> service;
  }

  static class Prefixed extends Idle {
    @Inject
    @ConfigMapping(prefix = "other")
    GossipConfig config;
  }

  @Singleton
  static class SingletonCycle extends Idle {
    @Inject Partner partner;

    @Singleton
    static class Partner {
      @Inject SingletonCycle back;
    }
  }

  @ApplicationScoped
  static class ConstructorCycle extends Idle {
    ConstructorCycle(Peer partner) {}

    @ApplicationScoped
    static class Peer {
      @Inject ConstructorCycle back;
    }
  }

  static Stream<Arguments> refusals() {
    return Stream.of(
        arguments(Unsatisfied.class, "field .*NeedsService.service needs .*Service, but"),
        arguments(Ambiguous.class, "ambiguous between .*First and .*Second"),
        arguments(Scoped.class, "PerRequest uses @RequestScoped.*; use @Singleton"),
        arguments(UnknownStore.class, "kv needs @Store\\(\"my-kv\"\\) .*KvClient"),
        arguments(Managed.class, "Managed.manager uses BeanManager"),
        arguments(Threaded.class, "executor uses ExecutorService.*; inject the Scheduler"),
        arguments(Caching.class, "uses @WithCaching"),
        arguments(Prefixed.class, "uses a prefix of its own"),
        arguments(SingletonCycle.class, "Partner depend on each other; inject a Provider"),
        arguments(ConstructorCycle.class, "depend on each other through a constructor"));
  }

  @ParameterizedTest
  @MethodSource("refusals")
  void refusalIsOneLineThatNamesTheCause(Class<? extends Challenge> challenge, String cause) {
    assertThatThrownBy(() -> Wiring.of(part, challenge, challenge.getDeclaredClasses()))
        .isInstanceOf(NoSuchElementException.class)
        .hasMessageMatching("glomers.challenge: .*" + cause + ".*");
  }

  @Test
  void alternativeThatAPropertySelectsIsRefused() {
    Part selecting = part.with(Map.of("quarkus.arc.selected-alternatives", "ByProperty"));
    assertThatThrownBy(() -> Wiring.of(selecting, Selected.class, Selected.ByProperty.class))
        .hasMessageContaining("enable an alternative with @Priority");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dev.glomers.challenge.textbook.Echo",
        "Echo",
        "org.other.Bean, dev.glomers.challenge.textbook.*",
        "dev.glomers.challenge.**"
      })
  void beanThatAPropertyExcludesIsRefused(String patterns) {
    Part excluding = part.with(Map.of("quarkus.arc.exclude-types", patterns));
    assertThatThrownBy(() -> Wiring.of(excluding, Echo.class))
        .hasMessageContaining("Echo uses quarkus.arc.exclude-types")
        .isInstanceOfSatisfying(
            InjectionException.class, refusal -> assertThat(refusal.isLimitOfSimulator()).isTrue());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Ech", "LocalLog", "dev.glomers.challenge.*", "org.other.**"})
  void exclusionOfOtherBeansIsNotRefused(String patterns) {
    Part excluding = part.with(Map.of("quarkus.arc.exclude-types", patterns));
    assertThatNoException().isThrownBy(() -> Wiring.of(excluding, Echo.class));
  }
}
