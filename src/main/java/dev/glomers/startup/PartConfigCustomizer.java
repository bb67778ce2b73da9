package dev.glomers.startup;

import dev.glomers.config.LegacyProperties;
import dev.glomers.config.PropertyNames;
import dev.glomers.config.QuarkusConfigBuilder;
import dev.glomers.config.RequiredProperties;
import dev.glomers.config.SolutionInterceptor;
import dev.glomers.part.CurrentPartInterceptor;
import dev.glomers.part.Part;
import dev.glomers.part.PartConfig;
import dev.glomers.part.Parts;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.util.ArrayList;
import java.util.List;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Adds the configuration files of the selected part to the configuration with which Quarkus starts
 * a process. A simulated node gets the same sources, through {@link Part}. Quarkus finds this class
 * as a service.
 */
public final class PartConfigCustomizer implements SmallRyeConfigBuilderCustomizer {
  /**
   * The prefix of the textbook solutions' properties, which no mapping declares. They are always
   * set, so looking them up in the class index would slow down the start of every node.
   */
  private static final String TEXTBOOK_PREFIX = "glomers.textbook";

  @Override
  public void configBuilder(SmallRyeConfigBuilder builder) {
    if (builder instanceof QuarkusConfigBuilder) {
      return;
    }
    // A node rejects unknown properties, and it has no mapping for those that describe the test.
    builder.withMappingIgnore(PartConfig.PREFIX + ".**");
    builder.withMappingIgnore(TEXTBOOK_PREFIX + ".**");
    LegacyProperties.addTo(builder)
        .withInterceptors(new SolutionInterceptor(), new CurrentPartInterceptor());
    // Quarkus discovers customizers only while it builds the application, and then it reads the
    // project's files itself. At run time, generated code calls this class.
    if (!builder.isAddDiscoveredCustomizers()) {
      List<ConfigSource> sources = Parts.takeSourcesOfStartingProcess();
      builder.withSources(sources);
      RequiredProperties.deferIncompleteMappings(builder, sources);
      if (setsUnmappedProperty(builder, sources)) {
        // Only the class index knows the names in @ConfigProperty, and reading it takes time.
        PropertyNames.all().forEach(builder::withMappingIgnore);
      }
    }
  }

  /** Returns whether a {@code glomers.*} property is set that Quarkus might reject as unknown. */
  private static boolean setsUnmappedProperty(
      SmallRyeConfigBuilder builder, List<ConfigSource> sources) {
    List<String> names = new ArrayList<>(System.getProperties().stringPropertyNames());
    for (ConfigSource source : sources) {
      names.addAll(source.getPropertyNames());
    }
    for (String name : names) {
      String withoutProfile = name.startsWith("%") ? name.substring(name.indexOf('.') + 1) : name;
      if (withoutProfile.startsWith("glomers.")
          && !withoutProfile.startsWith(PartConfig.PREFIX)
          && !withoutProfile.startsWith(TEXTBOOK_PREFIX)
          && !builder.getDefaultValues().containsKey(withoutProfile)) {
        return true;
      }
    }
    return false;
  }

  /** Runs after Quarkus's own customizers, which register the configuration mappings. */
  @Override
  public int priority() {
    return Integer.MAX_VALUE;
  }
}
