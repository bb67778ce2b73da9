package dev.glomers.startup;

import dev.glomers.config.ConfigTemplate;
import dev.glomers.config.required.OmittedMappings;
import dev.glomers.part.PartConfig;
import dev.glomers.part.PartProperties;
import dev.glomers.part.Parts;
import dev.glomers.support.index.StartMode;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Gives Quarkus the configuration of this process. The main method first calls {@link #select}.
 * Quarkus then finds this class as a service, and calls {@link #configBuilder}. Quarkus creates the
 * instance itself, so static fields carry the sources to it and the omitted mappings back.
 *
 * <p>Quarkus builds a configuration in four situations:
 *
 * <pre>
 * situation          the part is chosen by   the files are read
 * the Maven build    nothing: it has none    by Quarkus itself
 * a packaged start   the main method         in select, before Quarkus starts
 * dev mode           the main method         in configBuilder, once the profiles are known
 * a QuarkusTest      the test's profile      in configBuilder; no main method runs
 * </pre>
 */
public final class ProcessConfig implements SmallRyeConfigBuilderCustomizer {
  /**
   * The prefixes of the properties that a process accepts without a check. No mapping of a node has
   * them, and most parts set some, so a lookup in the class index would slow down every start.
   */
  private static final List<String> UNCHECKED_PREFIXES =
      List.of(PartConfig.PREFIX + ".", "glomers.textbook.");

  /** The sources that the main method has selected, until Quarkus has read them. */
  private static final AtomicReference<@Nullable Supplier<List<ConfigSource>>> SELECTED =
      new AtomicReference<>();

  /** The mappings that {@link #configBuilder} has left out of the configuration. */
  private static volatile OmittedMappings omittedMappings = OmittedMappings.NONE;

  /**
   * Selects the sources that {@link #configBuilder} will add: those of a node's part, or for a
   * command those that all parts share.
   *
   * @throws IllegalArgumentException if an environment variable is misspelled
   */
  public static void select(StartOptions options, StartMode mode) {
    Parts parts = Parts.find();
    parts.files().checkVariables();
    Supplier<List<ConfigSource>> sources =
        () -> parts.sourcesOf(options.runsNode() ? options.partOfNode(parts) : null);
    if (mode.isPackaged()) {
      // Read the files at once, so that an error comes before any other work.
      List<ConfigSource> alreadyRead = sources.get();
      SELECTED.set(() -> alreadyRead);
    } else {
      // In dev mode and in tests the active profiles depend on Quarkus's launch mode, which is
      // known only once Quarkus is starting.
      SELECTED.set(sources);
    }
  }

  /** Returns a failure that names the missing property, if one has caused the given failure. */
  public static Throwable explain(Throwable failure) {
    return omittedMappings.explain(failure);
  }

  @Override
  public void configBuilder(SmallRyeConfigBuilder builder) {
    // Quarkus discovers customizers only while it builds the application, and then it reads the
    // project's files itself. At run time, generated code calls this class.
    boolean isBuildTime = builder.isAddDiscoveredCustomizers();
    if (isBuildTime) {
      PartProperties.configurationOf(List.of()).addSourcesTo(builder);
    } else {
      addSelectedSources(builder);
    }
    for (String prefix : UNCHECKED_PREFIXES) {
      builder.withMappingIgnore(prefix + "**");
    }
    builder.withInterceptors(new CurrentPartInterceptor());
  }

  /** Runs after Quarkus's own customizers, which register the configuration mappings. */
  @Override
  public int priority() {
    return Integer.MAX_VALUE;
  }

  private static void addSelectedSources(SmallRyeConfigBuilder builder) {
    ConfigTemplate.record(builder);
    List<ConfigSource> sources = takeSelectedSources();
    omittedMappings =
        PartProperties.configurationOf(sources).addToAndOmitIncompleteMappings(builder);
    if (setsUnmappedProperty(builder, sources)) {
      // Only the class index knows the names in @ConfigProperty, and reading it takes time.
      PartProperties.names().forEach(builder::withMappingIgnore);
    }
  }

  private static List<ConfigSource> takeSelectedSources() {
    Supplier<List<ConfigSource>> selected = SELECTED.getAndSet(null);
    if (selected != null) {
      return selected.get();
    }
    // The main method does not run in a @QuarkusTest, so only the profile can select a part.
    Parts parts = Parts.find();
    return parts.sourcesOf(parts.requestedByProfile().orElse(null));
  }

  /** Returns whether a {@code glomers.*} property is set that Quarkus might reject as unknown. */
  private static boolean setsUnmappedProperty(
      SmallRyeConfigBuilder builder, List<ConfigSource> sources) {
    List<String> keys = new ArrayList<>(System.getProperties().stringPropertyNames());
    for (ConfigSource source : sources) {
      keys.addAll(source.getPropertyNames());
    }
    for (String key : keys) {
      String name = key.startsWith("%") ? key.substring(key.indexOf('.') + 1) : key;
      if (name.startsWith("glomers.")
          && !builder.getDefaultValues().containsKey(name)
          && UNCHECKED_PREFIXES.stream().noneMatch(name::startsWith)) {
        return true;
      }
    }
    return false;
  }
}
