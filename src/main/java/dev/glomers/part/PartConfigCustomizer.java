package dev.glomers.part;

import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Adds the configuration files of the selected part to the configuration with which Quarkus starts
 * a process. A simulated node gets the same sources, through {@link Part}. Quarkus finds this class
 * as a service.
 */
public final class PartConfigCustomizer implements SmallRyeConfigBuilderCustomizer {
  /** The catalog that the main method has read, with the part to run, or null for a command. */
  private record Selection(Parts parts, @Nullable String part) {}

  /** The selection for the next start. The field is static because Quarkus creates this object. */
  private static final AtomicReference<@Nullable Selection> NEXT = new AtomicReference<>();

  /** Selects the configuration for the next start of Quarkus. */
  static void select(Parts parts, @Nullable String part) {
    NEXT.set(new Selection(parts, part));
  }

  @Override
  public void configBuilder(SmallRyeConfigBuilder builder) {
    if (builder instanceof QuarkusConfigBuilder) {
      return;
    }
    // A node rejects unknown properties, and it has no mapping for those that describe the test.
    builder.withMappingIgnore(PartConfig.PREFIX + ".**");
    LegacyProperties.addTo(builder);
    // Quarkus discovers customizers only while it builds the application, and then it reads the
    // project's files itself. At run time, generated code calls this class.
    if (!builder.isAddDiscoveredCustomizers()) {
      Selection selection = NEXT.getAndSet(null);
      if (selection == null) {
        // The main method does not run in a @QuarkusTest, so only the profile can select a part.
        Parts parts = Parts.find();
        selection = new Selection(parts, parts.requestedByProfile().orElse(null));
      }
      List<ConfigSource> sources = selection.parts().sourcesOf(selection.part());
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
