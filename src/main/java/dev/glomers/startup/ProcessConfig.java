package dev.glomers.startup;

import dev.glomers.config.ConfigTemplate;
import dev.glomers.config.Configuration;
import dev.glomers.config.required.OmittedMappings;
import dev.glomers.config.source.Ordinals;
import dev.glomers.config.source.Tuning;
import dev.glomers.part.PartConfig;
import dev.glomers.part.PartProperties;
import dev.glomers.part.PartSources;
import dev.glomers.support.error.UserError;
import dev.glomers.support.index.StartMode;
import dev.glomers.support.installation.Packaging;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.Shipped;
import dev.glomers.support.text.Spelling;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
 *
 * <p>The installed command selects no sources in a user's project. It lacks the project's classes,
 * which declare further properties, so it leaves the configuration to the project's build.
 */
public final class ProcessConfig implements SmallRyeConfigBuilderCustomizer {
  /**
   * The prefixes of the properties that Quarkus must not reject, because no mapping of a node has
   * them. A node warns of an unknown name among them, and a command rejects it when it reads a
   * part.
   */
  private static final List<String> UNCHECKED_PREFIXES =
      List.of(PartConfig.PREFIX + ".", "glomers.textbook.");

  /** Our own properties with those prefixes. A node accepts them without the class index. */
  private static final List<String> UNCHECKED_PROPERTIES =
      Shipped.properties().map("glomers."::concat).filter(ProcessConfig::isUnchecked).toList();

  /**
   * Makes a native executable log as the JVM does. Its logger has already captured stdout, which a
   * node needs for its messages. And it would warn that the part's profile is not the build's.
   */
  private static final Map<String, String> NATIVE_LOGGING =
      Map.of(
          "quarkus.log.console.stderr", "true",
          "quarkus.log.category.\"io.quarkus.runtime.configuration.ConfigRecorder\".level",
              "ERROR");

  /** The sources that the main method has selected, until Quarkus has read them. */
  private static final AtomicReference<@Nullable Supplier<List<ConfigSource>>> SELECTED =
      new AtomicReference<>();

  /** The mappings that {@link #configBuilder} has left out of the configuration. */
  private static volatile OmittedMappings omittedMappings = OmittedMappings.NONE;

  /** The configuration that {@link #configBuilder} has added. */
  private static volatile @Nullable Configuration configuration;

  private static volatile boolean hasNoCommand;

  /**
   * Selects the sources that {@link #configBuilder} will add: those of a node's part, or for a
   * command those that all parts share.
   *
   * @throws IllegalArgumentException if an environment variable is misspelled
   */
  public static void select(StartOptions options, StartMode mode) {
    if (!options.runsNode() && !mode.hasProject() && Workbench.load().isInProject()) {
      SELECTED.set(List::of);
      return;
    }
    PartSources parts = PartSources.find();
    Supplier<List<ConfigSource>> sources =
        () ->
            options.runsNode() ? readAndCheckSourcesOfNode(options, parts) : parts.sourcesOf(null);
    if (mode.isPackaged()) {
      // Read the files at once, so that an error comes before any other work.
      List<ConfigSource> alreadyRead = sources.get();
      SELECTED.set(() -> alreadyRead);
    } else {
      // In dev mode and in tests the active profiles depend on Quarkus's launch mode, which is
      // known only once Quarkus is starting.
      hasNoCommand = false;
      SELECTED.set(
          () -> {
            try {
              return sources.get();
            } catch (StartOptions.NoCommandException e) {
              hasNoCommand = true;
              return parts.sourcesOf(null);
            }
          });
    }
  }

  /**
   * Returns whether Quarkus has started although nothing selects a command or a node. This happens
   * only in dev mode and in tests, because a packaged start finds out in {@link #select}.
   */
  static boolean hasNoCommand() {
    return hasNoCommand;
  }

  private static List<ConfigSource> readAndCheckSourcesOfNode(
      StartOptions options, PartSources parts) {
    List<ConfigSource> sources = parts.sourcesOf(options.partOfNode(parts));
    List<ConfigSource> propertiesFiles = new ArrayList<>(sources);
    // The names in a .env file have been checked as variables.
    propertiesFiles.removeIf(source -> source instanceof EnvConfigSource);
    for (String name : propertiesToCheck(propertiesFiles)) {
      if (isUnchecked(name)
          && !PartProperties.names().contains(name.replaceFirst("\\[\\d+]$", "[*]"))) {
        String suggestion = Spelling.suggest(name, PartProperties.names());
        Notice.printOnce("ignored the unknown property " + name + suggestion);
      }
    }
    return sources;
  }

  private static boolean isUnchecked(String property) {
    return UNCHECKED_PREFIXES.stream().anyMatch(property::startsWith);
  }

  /** Adds the lines of the refused values to a failure of a node, or of Quarkus's start. */
  public static Throwable explain(Throwable failure) {
    Optional<String> message =
        configuration == null ? Optional.empty() : configuration.explain(failure);
    return message.isPresent() ? new UserError(message.get()) : explainMissingMapping(failure);
  }

  /** Returns a failure that names the faulty property, if a bean has lacked a mapping. */
  public static Throwable explainMissingMapping(Throwable failure) {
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
    builder.getSources().replaceAll(Tuning::withoutRecordedCopy);
    ConfigTemplate.record(builder);
    if (Packaging.isNative()) {
      builder.withSources(new PropertiesConfigSource(NATIVE_LOGGING, "native", Ordinals.OVERRIDES));
    }
    List<ConfigSource> sources = takeSelectedSources();
    if (sources.isEmpty()) {
      // A -D option may name a property of the project. Each part rejects unknown names later.
      builder.withMappingIgnore("glomers.**");
    }
    Set<String> toCheck = propertiesToCheck(sources);
    // Quarkus's build has recorded the project's config/, which a training run does not select.
    toCheck.addAll(propertiesToCheck(builder.getSources()));
    configuration = PartProperties.configurationOf(sources);
    omittedMappings = configuration.addToAndOmitIncompleteMappings(builder);
    if (!builder.getDefaultValues().keySet().containsAll(toCheck)) {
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
    PartSources parts = PartSources.find();
    return parts.sourcesOf(parts.requestedByProfile().orElse(null));
  }

  /** Returns the {@code glomers.*} properties that are set, except our unchecked properties. */
  static Set<String> propertiesToCheck(List<ConfigSource> sources) {
    List<String> keys = new ArrayList<>(System.getProperties().stringPropertyNames());
    for (ConfigSource source : sources) {
      keys.addAll(source.getPropertyNames());
    }
    Set<String> names = new TreeSet<>();
    for (String key : keys) {
      String name = key.startsWith("%") ? key.substring(key.indexOf('.') + 1) : key;
      if (name.startsWith("glomers.")) {
        names.add(name);
      }
    }
    names.removeAll(UNCHECKED_PROPERTIES);
    return names;
  }
}
