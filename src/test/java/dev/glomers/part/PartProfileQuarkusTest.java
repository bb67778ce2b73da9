package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.startup.ProcessConfig;
import io.quarkus.arc.Unremovable;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import io.smallrye.config.ConfigMapping;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Starts Quarkus with the profile of a part. The nested beans require properties that are not set,
 * as the challenges of other parts may, so the start alone shows that they do not stop Quarkus.
 */
@Tag("long")
@QuarkusTest
@TestProfile(PartProfileQuarkusTest.Part3d.class)
class PartProfileQuarkusTest {
  private static final String PART_FILE = "config/application-3d-broadcast.properties";

  @Inject Config config;
  @Inject Instance<Object> beans;

  public static class Part3d implements QuarkusTestProfile {
    @Override
    public String getConfigProfile() {
      return "3d-broadcast";
    }

    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of("present.sizes", "1,2", "glomers.gossip.guard", "7ms");
    }
  }

  @Dependent
  @Unremovable
  static class NeedsPresentProperties {
    final Duration interval;

    @Inject
    @ConfigProperty(name = "present.sizes")
    List<Integer> sizes;

    NeedsPresentProperties(@ConfigProperty(name = "glomers.gossip.interval") Duration interval) {
      this.interval = interval;
    }
  }

  @Dependent
  @Unremovable
  static class NeedsAbsentProperty {
    @ConfigProperty(name = "absent.size")
    int size;
  }

  @ConfigMapping(prefix = "absent.mapping")
  interface AbsentConfig {
    String name();
  }

  @Dependent
  @Unremovable
  static class NeedsAbsentMapping {
    @Inject AbsentConfig config;
  }

  @Test
  void simulatedPartHasTheConfigurationOfTheRunningApplication() {
    Config simulated = Parts.find().get("3d").configuration();
    assertThat(config.getValue("glomers.gossip.guard", String.class)).isEqualTo("7ms");
    for (String property : PartProperties.names()) {
      // Only a simulation has the defaults of the properties that describe the test.
      if (!property.equals("glomers.part.withstands")) {
        assertThat(simulated.getConfigValue(property).getValue())
            .as(property)
            .isEqualTo(config.getConfigValue(property).getValue());
      }
    }
  }

  @Test
  void staticLookupInASimulatedNodeSeesThatNodesPart() {
    Supplier<String> limit =
        () -> ConfigProvider.getConfig().getValue("glomers.part.limit.msgs-per-op", String.class);
    assertThat(CurrentPart.callWith(Parts.find().get("3e"), limit)).isEqualTo("20");
    assertThat(limit.get()).isEqualTo("30");
  }

  @Test
  void requiredPropertiesThatThePartSetsAreInjected() {
    NeedsPresentProperties bean = beans.select(NeedsPresentProperties.class).get();
    assertThat(bean.interval)
        .isEqualTo(
            Parts.find()
                .get("3d")
                .configuration()
                .getValue("glomers.gossip.interval", Duration.class));
    assertThat(bean.sizes).containsExactly(1, 2);
  }

  @Test
  void missingPropertyFailsOnlyTheBeanThatInjectsIt() {
    assertThatThrownBy(() -> beans.select(NeedsAbsentProperty.class).get())
        .rootCause()
        .hasMessageContainingAll("absent.size", PART_FILE);
  }

  @Test
  void incompleteMappingFailsOnlyTheBeanThatInjectsIt() {
    assertThatThrownBy(() -> beans.select(NeedsAbsentMapping.class).get())
        .extracting(ProcessConfig::explain)
        .asString()
        .contains("absent.mapping.name", PART_FILE);
  }
}
