package dev.glomers.part;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.config.ConfigFile;
import dev.glomers.config.ConfigFiles;
import dev.glomers.config.LegacyProperties;
import dev.glomers.config.PropertyNames;
import dev.glomers.config.QuarkusConfigBuilder;
import dev.glomers.config.RequiredProperties;
import dev.glomers.part.Figures.Figure;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValidationException.Problem;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.SysPropConfigSource;
import io.smallrye.config.common.MapBackedConfigSource;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * One stage of a Gossip Glomers challenge, such as 3d, with its configuration: the solution to run,
 * the solution's settings, and the official test with its limits.
 *
 * <p>The configuration is the one that Quarkus gives to a node process of the part. It is read when
 * it is first needed, and several threads may use it.
 */
public final class Part {
  /** The priority of the properties given to {@link #with}, above that of every other source. */
  private static final int OVERRIDE_ORDINAL = 1000;

  private final String name;
  private final List<ConfigSource> sources;
  private @Nullable Validated validated;
  private @Nullable SmallRyeConfig unvalidated;

  /** A configuration, with the problem of each mapping that the configuration had to omit. */
  private record Validated(
      SmallRyeConfig config, Map<ConfigClass, ConfigurationException> incompleteMappings) {}

  /**
   * Creates a part. {@link Parts#get} is the usual way to obtain one.
   *
   * @param name the full name of the part, such as {@code 3d-broadcast}
   * @param sources the configuration files and any overrides; environment variables and system
   *     properties apply without being listed here
   */
  public Part(String name, List<ConfigSource> sources) {
    this.name = name;
    this.sources = sources;
  }

  /** Returns the full name of the part, such as {@code 3d-broadcast}. */
  public String name() {
    return name;
  }

  /** Returns the configuration files, and any overrides that {@link #with} has added. */
  public List<ConfigSource> sources() {
    return sources;
  }

  /** Returns the name of the challenge that the part's nodes run, such as {@code broadcast}. */
  public String challenge() {
    return readUnvalidated(ConfigFile.CHALLENGE).orElse(ConfigFile.NO_CHALLENGE);
  }

  /** Returns the user's choice of a solution, which determines the {@link #challenge}. */
  public Solution solution() {
    return readUnvalidated(Solution.PROPERTY).map(Solution::new).orElse(Solution.TUNED);
  }

  /** Returns the name of the challenge that is the part's textbook solution, if it has one. */
  public Optional<String> textbookChallenge() {
    return readUnvalidated(Solution.TEXTBOOK_PROPERTY);
  }

  /** Returns whether the textbook solution is selected, although this part has none. */
  public boolean lacksSelectedSolution() {
    return solution().equals(Solution.TEXTBOOK) && textbookChallenge().isEmpty();
  }

  /**
   * Reads one property without validating the others, so that a part with an invalid property can
   * still be listed.
   */
  private synchronized Optional<String> readUnvalidated(String property) {
    if (unvalidated == null) {
      unvalidated = QuarkusConfigBuilder.buildUnvalidated(sources);
    }
    return unvalidated.getOptionalValue(property, String.class);
  }

  /**
   * Returns the official Maelstrom tests of this part. There is one test, unless properties under
   * {@code glomers.part.again} describe a second test as a variation of the first.
   *
   * @throws ConfigValidationException if a property is unknown or invalid; the message names it
   */
  public List<OfficialTest> tests() {
    SmallRyeConfig config = configuration();
    String workload = config(PartConfig.class).workload();
    try {
      OfficialTest first =
          readOptions(OfficialTest.of(workload), PropertyNames.FIRST_TEST_PREFIX, config);
      OfficialTest second = readOptions(first.but(), PropertyNames.SECOND_TEST_PREFIX, config);
      return second.equals(first) ? List.of(first) : List.of(first, second);
    } catch (IllegalArgumentException e) {
      throw new ConfigValidationException(new Problem[] {new Problem(e.getMessage())});
    }
  }

  /** Sets each test option that the configuration has under the prefix, and builds the test. */
  private static OfficialTest readOptions(
      OfficialTest.Builder test, String prefix, SmallRyeConfig config) {
    for (TestOption<?> option : TestOption.ALL) {
      // Reading every option as a list also accepts the indexed form, such as nemesis[0]=kill.
      config
          .getOptionalValues(prefix + option.name(), String.class)
          .ifPresent(elements -> test.read(option, String.join(",", elements)));
    }
    return test.build();
  }

  /** Returns the kinds of faults that the part's solution tolerates, such as {@code partition}. */
  public List<String> toleratedFaults() {
    return config(PartConfig.class).withstands().stream().map(String::strip).toList();
  }

  /**
   * Returns the consistency models that the tuned solution guarantees beyond the official test's.
   * The list is empty if another {@link #solution} is selected.
   */
  public List<String> extraConsistencyModels() {
    if (!solution().equals(Solution.TUNED)) {
      return List.of();
    }
    return config(PartConfig.class).keeps().orElse(List.of()).stream().map(String::strip).toList();
  }

  /** Returns the performance limits that the official challenge sets for this part. */
  public Figures limit() {
    return toFigures(config(PartConfig.class).limit());
  }

  /**
   * Returns the performance goals that this project sets for its tuned solution of the part. There
   * are none if another {@link #solution} is selected.
   */
  public Figures goal() {
    return solution().equals(Solution.TUNED)
        ? toFigures(config(PartConfig.class).goal())
        : Figures.NONE;
  }

  private static Figures toFigures(PartConfig.Bounds bounds) {
    Map<Figure, Double> figures = new EnumMap<>(Figure.class);
    bounds.msgsPerOp().ifPresent(bound -> figures.put(Figure.MSGS_PER_OP, bound));
    bounds.latencyMedian().ifPresent(bound -> figures.put(Figure.LATENCY_MEDIAN, toMillis(bound)));
    bounds.latencyMax().ifPresent(bound -> figures.put(Figure.LATENCY_MAX, toMillis(bound)));
    bounds.worstLag().ifPresent(bound -> figures.put(Figure.WORST_LAG, toMillis(bound)));
    return new Figures(figures);
  }

  private static double toMillis(Duration duration) {
    return duration.toNanos() / 1e6;
  }

  /**
   * Returns the part's settings as an instance of a {@link ConfigMapping} interface.
   *
   * @throws ConfigValidationException if a property is unknown or invalid; the message names it
   * @throws ConfigurationException if the part does not set a property that the mapping requires
   */
  public <C> C config(Class<C> mapping) {
    ConfigClass requested = ConfigClass.configClass(mapping);
    // A mapping that is declared in a test is not in the index of the application's classes.
    Validated result =
        PropertyNames.mappings().contains(requested) ? validated() : validate(List.of(requested));
    ConfigurationException problem = result.incompleteMappings().get(requested);
    if (problem != null) {
      throw new ConfigurationException(String.valueOf(problem.getMessage()));
    }
    return result.config().getConfigMapping(mapping);
  }

  /**
   * Returns the whole configuration that a node of this part has, including {@code quarkus.*}.
   *
   * @throws ConfigValidationException if a property is unknown or invalid; the message names it
   */
  public SmallRyeConfig configuration() {
    return validated().config();
  }

  /**
   * Returns the value that a node of this part injects for a {@code @ConfigProperty}.
   *
   * @param type the type of the injection point, such as {@code Optional<Duration>}
   * @param defaultValue the annotation's {@code defaultValue}
   * @throws ConfigurationException if the property is missing or malformed
   */
  public Object property(String name, Type type, String defaultValue) {
    return RequiredProperties.valueOf(name, type, defaultValue, configuration());
  }

  /** Returns whether a {@code @ConfigMapping} or a {@code @ConfigProperty} has this property. */
  public boolean declares(String property) {
    return PropertyNames.all().contains(property);
  }

  /** Returns a copy of this part in which the given properties override all other sources. */
  public Part with(Map<String, String> properties) {
    List<ConfigSource> extended = new ArrayList<>(sources);
    extended.add(new MapBackedConfigSource("the address", properties, OVERRIDE_ORDINAL) {});
    return new Part(name, extended);
  }

  /**
   * Returns the value of every declared property, without expanding expressions such as <code>
   * ${glomers.durability}</code>. A property that has no value maps to the empty string, unless
   * only a {@code @ConfigProperty} declares it; then the property is left out.
   */
  public Map<String, String> rawProperties() {
    List<String> injectedByName = PropertyNames.ofInjectionPoints();
    Map<String, String> rawValues = new TreeMap<>();
    for (String property : PropertyNames.all()) {
      String rawValue = configuration().getConfigValue(property).getRawValue();
      if (rawValue != null || !injectedByName.contains(property)) {
        rawValues.put(property, Objects.requireNonNullElse(rawValue, ""));
      }
    }
    return rawValues;
  }

  /**
   * Returns each declared property that has a value, and each other property that the user has set
   * for this application, with the source of its value.
   */
  public List<ConfigValue> settings() {
    Map<String, ConfigValue> settings = new TreeMap<>();
    declaredSettings().forEach(value -> settings.put(value.getName(), value));
    for (String property : configuration().getPropertyNames()) {
      // A key for an inactive profile still has its prefix here.
      if (!property.startsWith("%") && isSetByUser(property)) {
        settings.putIfAbsent(property, configuration().getConfigValue(property));
      }
    }
    return List.copyOf(settings.values());
  }

  private boolean isSetByUser(String property) {
    ConfigValue value = configuration().getConfigValue(property);
    int ordinal = value.getConfigSourceOrdinal();
    // Higher ordinals belong to the list of profiles, and to values fixed by the build.
    if (ordinal <= LegacyProperties.DEFAULTS_ORDINAL || ordinal > SysPropConfigSource.ORDINAL) {
      return false;
    }
    // The environment and the JVM's properties are full of entries for other purposes.
    boolean isSharedWithOtherPrograms =
        value.getConfigSourceName().matches("SysPropConfigSource|EnvConfigSource.*|.*\\.env");
    return !isSharedWithOtherPrograms
        || property.startsWith("quarkus.")
        || CommandLineProperties.get().containsKey(property);
  }

  private List<ConfigValue> declaredSettings() {
    return PropertyNames.all().stream()
        .map(configuration()::getConfigValue)
        .filter(value -> value.getValue() != null)
        .toList();
  }

  /**
   * Returns the declared properties whose values do not follow from the project's files and the
   * part's name. They come from the environment, the working directory, an additional profile or
   * {@link #with}, and are needed to reproduce a run elsewhere.
   */
  public Map<String, String> overridden() {
    // The translation of a deprecated property ranks one below the property's own source.
    int minOrdinal = ConfigFiles.WORKING_DIRECTORY_ORDINAL - 1;
    List<String> additionalProfiles = new ArrayList<>(configuration().getProfiles());
    additionalProfiles.removeAll(List.of(name, LaunchMode.PROD_PROFILE));
    Map<String, String> overrides = new TreeMap<>();
    for (ConfigValue value : declaredSettings()) {
      if (value.getConfigSourceOrdinal() >= minOrdinal
          || additionalProfiles.stream().anyMatch(profile -> comesFrom(profile, value))) {
        overrides.put(value.getName(), value.getValue());
      }
    }
    return overrides;
  }

  private static boolean comesFrom(String profile, ConfigValue value) {
    return profile.equals(value.getProfile())
        || value.getConfigSourceName().contains(ConfigFiles.fileName(profile));
  }

  private synchronized Validated validated() {
    if (validated == null) {
      validated = validate(List.of());
    }
    return validated;
  }

  /**
   * Builds the configuration with every {@link ConfigMapping} of the application, so that a
   * misspelled property is rejected here just as it is when a node process starts.
   */
  private Validated validate(List<ConfigClass> additionalMappings) {
    List<ConfigClass> mappings = new ArrayList<>(PropertyNames.mappings());
    mappings.addAll(additionalMappings);
    var incomplete = RequiredProperties.findIncompleteMappings(mappings, sources);
    mappings.removeAll(incomplete.keySet());

    SmallRyeConfigBuilder builder = new QuarkusConfigBuilder(sources, mappings);
    incomplete.keySet().forEach(mapping -> RequiredProperties.ignorePropertiesOf(mapping, builder));
    PropertyNames.ofTestOptions().forEach(builder::withMappingIgnore);
    PropertyNames.ofInjectionPoints().forEach(builder::withMappingIgnore);
    return new Validated(builder.build(), incomplete);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Part part && name.equals(part.name) && sources.equals(part.sources);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return name;
  }
}
