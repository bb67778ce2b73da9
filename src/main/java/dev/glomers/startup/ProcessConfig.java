package dev.glomers.startup;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.config.ConfigTemplate;
import dev.glomers.config.RequiredProperties;
import dev.glomers.part.PartConfig;
import dev.glomers.part.PartProperties;
import dev.glomers.part.Parts;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.Installation;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SmallRyeConfigBuilderCustomizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Gives Quarkus the configuration of this process. The main method first selects the sources with
 * one of the static methods. Quarkus then finds this class as a service, and calls {@link
 * #configBuilder}.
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

  /** Selects the configuration that all parts share. */
  public static void selectForCommand(StartOptions options) {
    Parts parts = apply(options);
    select(() -> parts.sourcesOf(null));
  }

  /** Selects the configuration of the part that the arguments or else the profile names. */
  static void selectForNode(StartOptions options) {
    Parts parts = apply(options);
    select(() -> parts.sourcesOf(partOfNode(options, parts)));
  }

  private static Parts apply(StartOptions options) {
    CommandLineProperties.set(options.properties());
    Parts.setUserDirectory(options.partsDirectory());
    Parts parts = Parts.find();
    parts.files().checkVariables();
    if (Installation.isPackaged()) {
      // ConfigFiles reads .env, so Quarkus must not find that file in the directory user.dir.
      // Relative paths are not affected, because the JDK has already cached the original value.
      System.setProperty("user.dir", Installation.find().launchers().toString());
    }
    return parts;
  }

  /**
   * Reads the sources at once if the program is packaged, so that an error comes before any other
   * work. In dev mode and in tests the active profiles depend on Quarkus's launch mode, which is
   * known only once Quarkus is starting.
   */
  private static void select(Supplier<List<ConfigSource>> sources) {
    if (Installation.isPackaged()) {
      List<ConfigSource> alreadyRead = sources.get();
      SELECTED.set(() -> alreadyRead);
    } else {
      SELECTED.set(sources);
    }
  }

  /** Returns the part of a node, or null if {@code glomers.challenge} is set without a part. */
  private static @Nullable String partOfNode(StartOptions options, Parts parts) {
    String name = options.namedPart();
    if (name != null) {
      return parts.resolveName(name).orElseThrow(() -> new UserError(parts.describeUnknown(name)));
    }
    Optional<String> requested = parts.requestedByProfile();
    if (requested.isPresent() || parts.hasChallengeWithoutPart()) {
      return requested.orElse(null);
    }
    List<String> profiles = parts.requestedProfiles();
    UserError.throwUnless(
        profiles.isEmpty(),
        "no command is given, and quarkus.profile=%s names no part; see glomers parts"
            .formatted(String.join(",", profiles)));
    throw new UserError(
        options.otherArguments().isEmpty()
            ? "no command is given; see glomers --help"
            : "no part is given; see glomers node --help");
  }

  @Override
  public void configBuilder(SmallRyeConfigBuilder builder) {
    // Quarkus discovers customizers only while it builds the application, and then it reads the
    // project's files itself. At run time, generated code calls this class.
    boolean isBuildTime = builder.isAddDiscoveredCustomizers();
    if (isBuildTime) {
      PartProperties.configurationOf(List.of()).addSourcesTo(builder);
    } else {
      ConfigTemplate.record(builder);
      List<ConfigSource> sources = takeSelectedSources();
      RequiredProperties.deferProblems(PartProperties.configurationOf(sources).addTo(builder));
      if (setsUnmappedProperty(builder, sources)) {
        // Only the class index knows the names in @ConfigProperty, and reading it takes time.
        PartProperties.names().forEach(builder::withMappingIgnore);
      }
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
