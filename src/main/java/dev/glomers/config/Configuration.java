package dev.glomers.config;

import dev.glomers.config.required.OmittedMappings;
import dev.glomers.config.required.RequiredProperties;
import dev.glomers.config.source.ChallengeDefaults;
import dev.glomers.config.source.ValueLines;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.ErrorReport.Problem;
import dev.glomers.support.text.Spelling;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.runtime.configuration.QuarkusConfigBuilderCustomizer;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * The values that follow from a list of sources, the environment and the system properties. They
 * are read when they are first needed, and several threads may use them.
 */
public final class Configuration {
  private final List<ConfigSource> sources;
  private final ConfigSourceInterceptor interceptor;
  private final Supplier<Set<String>> knownProperties;
  private @Nullable SmallRyeConfig unvalidated;
  private @Nullable Validated validated;

  /** A configuration, with the mappings that it had to omit. */
  private record Validated(SmallRyeConfig config, OmittedMappings omittedMappings) {}

  /**
   * Creates a configuration.
   *
   * @param interceptor may change any value that the sources supply
   * @param knownProperties lists the names that validation accepts, even if no mapping has them
   */
  public Configuration(
      List<ConfigSource> sources,
      ConfigSourceInterceptor interceptor,
      Supplier<Set<String>> knownProperties) {
    this.sources = sources;
    this.interceptor = interceptor;
    this.knownProperties = knownProperties;
  }

  /**
   * Adds this configuration to a builder, and removes each mapping that lacks a required property.
   * For example, a user's challenge may require {@code sum.interval}, which only its own part sets.
   * Without the removal, no other part could start.
   *
   * @return the removed mappings
   */
  public OmittedMappings addToAndOmitIncompleteMappings(SmallRyeConfigBuilder builder) {
    addSourcesTo(builder);
    return RequiredProperties.omitIncompleteMappings(builder, this::buildUnvalidated);
  }

  /** Adds the sources, the interceptors and the challenges' own defaults to a builder. */
  public SmallRyeConfigBuilder addSourcesTo(SmallRyeConfigBuilder builder) {
    builder.withInterceptors(interceptor, new NumberInterceptor(this::lines));
    return builder.withSources(new ChallengeDefaults()).withSources(sources);
  }

  private SmallRyeConfig buildUnvalidated() {
    return addSourcesTo(ConfigTemplate.newBuilder()).build();
  }

  /** Reads one property, even if other properties are unknown or invalid. */
  public synchronized Optional<String> readUnvalidated(String property) {
    if (unvalidated == null) {
      unvalidated = buildUnvalidated();
    }
    return unvalidated.getOptionalValue(property, String.class);
  }

  /**
   * Returns the user's message for a failure that this configuration's properties have caused, with
   * their lines. Returns empty if the failure concerns no property.
   */
  public Optional<String> explain(Throwable failure) {
    List<Problem> problems = ErrorReport.problemsOf(failure);
    List<String> faulty =
        problems.stream().map(Problem::property).filter(Objects::nonNull).toList();
    if (faulty.isEmpty()) {
      return Optional.empty();
    }
    ValueLines lines = lines();
    List<String> messages = new ArrayList<>();
    for (Problem problem : problems) {
      String property = problem.property();
      String origin = lines.linesOf(property).keySet().stream().findFirst().orElse(property);
      // A property that only copies a faulty value is no further mistake.
      if (Objects.equals(origin, property) || !faulty.contains(origin)) {
        String message = problem.message();
        if (problem.isUnknown() && property != null) {
          message += adviceOnUnknown(property, lines);
        }
        messages.add(lines.addTo(message, property));
      }
    }
    return Optional.of(String.join("; ", messages));
  }

  private String adviceOnUnknown(String property, ValueLines lines) {
    String source =
        lines.linesOf(property).isEmpty()
            ? ", set in " + lines.config().getConfigValue(property).getSourceName()
            : "";
    return source + Spelling.suggest(property, knownProperties.get());
  }

  /** Returns the lines of the values, even if the values are invalid. */
  public ValueLines lines() {
    try {
      return new ValueLines(
          ConfigTemplate.newBuilder().withInterceptors(interceptor).withSources(sources).build());
    } catch (RuntimeException faultyLocations) {
      // This builder loads no file that smallrye.config.locations names.
      SmallRyeConfigBuilder builder =
          new SmallRyeConfigBuilder().withCustomizers(new QuarkusConfigBuilderCustomizer());
      return new ValueLines(
          builder.addDefaultInterceptors().addSystemSources().withSources(sources).build());
    }
  }

  /**
   * Returns all values.
   *
   * @throws ConfigValidationException if a property is unknown or invalid; the message names it
   */
  public SmallRyeConfig values() {
    return validated().config();
  }

  /**
   * Returns the values as an instance of a {@link ConfigMapping} interface.
   *
   * @throws ConfigValidationException if a property is unknown or invalid; the message names it
   * @throws ConfigurationException if a property that the mapping requires is not set
   */
  public <C> C mapping(Class<C> type) {
    ConfigClass mapping = ConfigClass.configClass(type);
    // A mapping that is declared in a test is not in the index of the application's classes.
    Validated result =
        DeclaredProperties.mappings().contains(mapping) ? validated() : validate(List.of(mapping));
    result.omittedMappings().requireNotOmitted(mapping);
    return result.config().getConfigMapping(type);
  }

  private synchronized Validated validated() {
    if (validated == null) {
      validated = validate(List.of());
    }
    return validated;
  }

  /**
   * Builds the configuration with every mapping of the application, so that a misspelled property
   * is rejected here just as it is when a process starts.
   */
  private Validated validate(List<ConfigClass> additionalMappings) {
    SmallRyeConfigBuilder builder = ConfigTemplate.newBuilder();
    DeclaredProperties.mappings().forEach(builder::withMapping);
    additionalMappings.forEach(builder::withMapping);
    knownProperties.get().forEach(builder::withMappingIgnore);
    OmittedMappings omittedMappings = addToAndOmitIncompleteMappings(builder);
    return new Validated(builder.build(), omittedMappings);
  }
}
