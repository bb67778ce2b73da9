package dev.glomers.part;

import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.util.List;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Adds the configuration files of the selected part to Quarkus's configuration, so that a node
 * process sees the same settings as {@link Part} does. Quarkus finds this class as a service.
 */
public final class PartConfigCustomizer implements SmallRyeConfigBuilderCustomizer {
  /** The sources to add. The field is static because Quarkus instantiates this class itself. */
  private static volatile List<ConfigSource> sources = List.of();

  /** Sets the sources to add. Must be called before Quarkus starts. */
  static void setSources(List<ConfigSource> newSources) {
    sources = newSources;
  }

  @Override
  public void configBuilder(SmallRyeConfigBuilder builder) {
    // A node rejects unknown properties, and it has no mapping for those that describe the test.
    builder.withMappingIgnore(PartConfig.PREFIX + ".**");
    LegacyProperties.addTo(builder).withSources(sources);
  }
}
