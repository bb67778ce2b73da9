package dev.glomers.injection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.config.ConfigChecks;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Storage;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.Wiring;
import io.quarkus.arc.All;
import io.quarkus.arc.profile.IfBuildProfile;
import io.quarkus.arc.profile.UnlessBuildProfile;
import io.quarkus.arc.properties.IfBuildProperty;
import io.quarkus.arc.properties.UnlessBuildProperty;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Test;

/**
 * Tests the behavior that only simulated nodes have. {@code SameAsArcQuarkusTest} covers CDI's
 * rules.
 */
@SuppressWarnings("NullAway.Init") // A qualifier implies @Inject.
class InjectorTest {
  private final Part part = Parts.find().get("1-echo");

  abstract static class Idle implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {}
  }

  @Singleton
  static class Helper {}

  static class Unannotated {
    @Inject Helper helper;
  }

  static class WithHelper extends Idle {
    @Inject Helper helper;
    @Inject Unannotated other;
  }

  @Test
  void eachIncarnationOfEachNodeHasItsOwnSingleton() {
    var cluster = new TestCluster<>(2, Wiring.of(part, WithHelper.class));
    WithHelper first = cluster.node(0).challenge();
    assertThat(cluster.node(0).bean(Helper.class))
        .isSameAs(first.helper)
        .isSameAs(first.other.helper)
        .isNotSameAs(cluster.node(1).bean(Helper.class));

    cluster.node(0).restart();
    assertThat(cluster.node(0).bean(Helper.class)).isNotSameAs(first.helper);
  }

  @Test
  void lookupOfABeanThatTheNodeLacksFails() {
    var cluster = new TestCluster<>(1, Wiring.of(part, WithHelper.class));
    assertThatThrownBy(() -> cluster.node(0).bean(String.class))
        .hasMessageContaining("0 singleton or application-scoped beans of type java.lang.String");
  }

  @Singleton
  @Alternative
  @Priority(1)
  static class FakeHelper extends Helper {}

  @Test
  void testBeanReplacesAHelper() {
    var cluster = new TestCluster<>(1, Wiring.of(part, WithHelper.class, FakeHelper.class));
    assertThat(cluster.node(0).challenge().helper).isInstanceOf(FakeHelper.class);
  }

  interface Variant {}

  static class WithVariants extends Idle {
    @Inject @All List<Variant> variants;

    @IfBuildProfile("prod")
    static class InProduction implements Variant {}

    @UnlessBuildProfile(anyOf = {"dev", "prod"})
    static class InTests implements Variant {}

    @IfBuildProperty(name = "my.variant", stringValue = "fast")
    static class Fast implements Variant {}

    @UnlessBuildProperty(name = "my.variant", stringValue = "fast")
    static class Slow implements Variant {}
  }

  @Test
  void buildConditionsSelectTheBeansOfAnOrdinaryBuild() {
    Part fast = part.with(Map.of("my.variant", "fast"));
    var wiring = Wiring.of(fast, WithVariants.class, WithVariants.class.getDeclaredClasses());
    assertThat(new TestCluster<>(1, wiring).node(0).challenge().variants)
        .hasExactlyElementsOfTypes(WithVariants.Fast.class, WithVariants.InProduction.class);
  }

  static class Configured extends Idle {
    @ConfigProperty(name = "my.sizes")
    List<Integer> sizes;

    @ConfigProperty String nameless;
    @Inject Config config;
  }

  @Test
  void propertiesComeFromThePartAndAreNotSharedByNodes() {
    Part configured =
        part.with(
            Map.of("my.sizes", "1,2", Configured.class.getCanonicalName() + ".nameless", "text"));
    var cluster = new TestCluster<>(2, Wiring.of(configured, Configured.class));
    Configured node = cluster.node(0).challenge();
    assertThat(node.sizes).containsExactly(1, 2).isNotSameAs(cluster.node(1).challenge().sizes);
    assertThat(node.nameless).isEqualTo("text");
    assertThat(node.config.getValue("my.sizes", String.class)).isEqualTo("1,2");
  }

  @Test
  void missingPropertyIsReportedBeforeTheRun() {
    Part configured = part.with(Map.of("my.sizes", "1"));
    assertThatThrownBy(() -> Wiring.of(configured, Configured.class))
        .hasMessageContaining("Configured.nameless");
  }

  static class LazyStorage extends Idle {
    @Inject Instance<Storage> storage;
  }

  static class DirectStorage extends Idle {
    @Inject Storage storage;
  }

  /** Creates a challenge on a node whose requests for storage are added to a list. */
  private <C extends Challenge> C createRecordingStorage(Class<C> type, List<Storage> requests) {
    Wiring<C> wiring = Wiring.of(part, type);
    return new TestCluster<>(
            1,
            node ->
                wiring.create(
                    new Collaborators(
                        node.bus(),
                        node.scheduler(),
                        () -> {
                          Storage storage = node.storage().get();
                          requests.add(storage);
                          return storage;
                        })))
        .node(0)
        .challenge();
  }

  @Test
  void storageIsRequestedOnceAtItsFirstUse() {
    List<Storage> requests = new ArrayList<>();
    LazyStorage node = createRecordingStorage(LazyStorage.class, requests);
    assertThat(requests).isEmpty();
    assertThat(node.storage.get()).isSameAs(node.storage.get());
    assertThat(requests).hasSize(1);
  }

  @Test
  void directlyInjectedStorageIsRequestedAtTheStart() {
    List<Storage> requests = new ArrayList<>();
    DirectStorage node = createRecordingStorage(DirectStorage.class, requests);
    assertThat(requests).containsExactly(node.storage);
  }

  static class Throwing extends Idle {
    @PostConstruct
    void load() {
      Integer.parseInt("x");
    }
  }

  @Test
  void exceptionAtTheStartEndsTheRunWithTheUsersLine() {
    Simulation simulation = Simulation.of(part.tests().get(0), Wiring.of(part, Throwing.class));
    assertThatThrownBy(() -> simulation.run(1))
        .hasMessageStartingWith(
            "glomers.challenge: a node cannot start: java.lang.NumberFormatException")
        .hasMessageMatching(".* at .*Throwing.load\\(InjectorTest.java:\\d+\\)");
  }

  static class Misconfigured extends Idle {
    Misconfigured() {
      ConfigChecks.requireAtLeast(1, 0, "glomers.my.size");
    }
  }

  @Test
  void errorAboutAPropertyKeepsItsMessage() {
    assertThatThrownBy(() -> new TestCluster<>(1, Wiring.of(part, Misconfigured.class)))
        .hasMessageStartingWith("glomers.my.size");
  }

  @RequestScoped
  static class UnusedBean {}

  @Singleton
  static class OtherChallenge extends Idle {
    @Inject Executor executor;

    void started(@Observes StartupEvent event) {
      throw new IllegalStateException("this challenge belongs to another part");
    }
  }

  @Test
  void problemsInUnusedBeansAndOtherChallengesDoNotMatter() {
    var wiring = Wiring.of(part, WithHelper.class, UnusedBean.class, OtherChallenge.class);
    assertThat(new TestCluster<>(1, wiring).node(0).challenge().helper).isNotNull();
  }

  @Singleton
  static class ObservingChallenge extends Idle {
    int starts;

    void started(@Observes StartupEvent event) {
      starts++;
    }
  }

  @Test
  void selectedChallengeObservesTheStart() {
    var cluster = new TestCluster<>(2, Wiring.of(part, ObservingChallenge.class));
    assertThat(cluster.node(1).challenge().starts).isEqualTo(1);
  }
}
