package dev.glomers.part;

import dev.glomers.part.Figures.Figure;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValidationException.Problem;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.common.MapBackedConfigSource;
import io.smallrye.config.inject.ConfigProducerUtil;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * One stage of a Gossip Glomers challenge, such as 3d, with its configuration: the solution to run,
 * the solution's settings, and the official test with its limits.
 *
 * <p>The configuration is the same that a node process of the part reads. It has four layers, and
 * each layer overrides those before it: the file shared by all parts, the part's own file,
 * environment variables, and system properties.
 *
 * @param name the full name of the part, such as {@code 3d-broadcast}
 * @param sources the configuration files and any overrides added by {@link #with}; environment
 *     variables and system properties apply without being listed here
 */
public record Part(String name, List<ConfigSource> sources) {
  private static final String FIRST_TEST_PREFIX = PartConfig.PREFIX + ".";
  private static final String SECOND_TEST_PREFIX = PartConfig.PREFIX + ".again.";

  /** The priority of the properties given to {@link #with}, above that of every other source. */
  private static final int OVERRIDE_ORDINAL = 1000;

  /**
   * The difference in priority between consecutive files. The gap leaves an ordinal just below each
   * file for the translations of that file's deprecated properties.
   */
  private static final int FILE_ORDINAL_STEP = 2;

  /** Returns the name of the solution that the part's nodes run, such as {@code broadcast}. */
  public String challenge() {
    return configBuilder()
        .build()
        .getOptionalValue("glomers.challenge", String.class)
        .orElse("none");
  }

  /**
   * Returns the official Maelstrom tests of this part. There is one test, unless properties under
   * {@code glomers.part.again} describe a second test as a variation of the first.
   *
   * @throws ConfigValidationException if a property is unknown or invalid; the message names it
   */
  public List<OfficialTest> tests() {
    SmallRyeConfig config = buildValidated(configBuilder());
    String workload = config.getConfigMapping(PartConfig.class).workload();
    try {
      OfficialTest first = readOptions(OfficialTest.of(workload), FIRST_TEST_PREFIX, config);
      OfficialTest second = readOptions(first.but(), SECOND_TEST_PREFIX, config);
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

  /** Returns the consistency models that the solution guarantees beyond the official test's. */
  public List<String> extraConsistencyModels() {
    return config(PartConfig.class).keeps().orElse(List.of()).stream().map(String::strip).toList();
  }

  /** Returns the performance limits that the official challenge sets for this part. */
  public Figures limit() {
    return toFigures(config(PartConfig.class).limit());
  }

  /** Returns the performance goals that this project sets for its own solution of the part. */
  public Figures goal() {
    return toFigures(config(PartConfig.class).goal());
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
   */
  public <C> C config(Class<C> mapping) {
    return buildValidated(configBuilder().withMapping(mapping)).getConfigMapping(mapping);
  }

  /** Returns the whole configuration that a node of this part has, including {@code quarkus.*}. */
  public SmallRyeConfig configuration() {
    return buildValidated(configBuilder());
  }

  /**
   * Returns the value that a node of this part injects for a {@code @ConfigProperty}.
   *
   * @param type the type of the injection point, such as {@code Optional<Duration>}
   * @param defaultValue the annotation's {@code defaultValue}
   */
  public Object property(String name, Type type, String defaultValue) {
    return ConfigProducerUtil.getValue(name, type, defaultValue, configuration());
  }

  /** Returns a copy of this part in which the given properties override all other sources. */
  public Part with(Map<String, String> properties) {
    List<ConfigSource> extended = new ArrayList<>(sources);
    extended.add(new MapBackedConfigSource("the address", properties, OVERRIDE_ORDINAL) {});
    return new Part(name, extended);
  }

  /**
   * Returns the value of every {@code glomers.*} property, without expanding expressions such as
   * <code>${glomers.durability}</code>. A property that has no value maps to the empty string.
   */
  public Map<String, String> rawProperties() {
    SmallRyeConfig config = buildValidated(configBuilder());
    Map<String, String> rawValues = new TreeMap<>();
    for (String property : propertyNames()) {
      String rawValue = config.getConfigValue(property).getRawValue();
      rawValues.put(property, Objects.requireNonNullElse(rawValue, ""));
    }
    return rawValues;
  }

  /**
   * Returns the {@code glomers.*} properties that are set outside the files: by an environment
   * variable, a system property or {@link #with}. They are needed to reproduce a run elsewhere.
   */
  public Map<String, String> overridden() {
    // The translation of a deprecated environment variable ranks one below the environment.
    int minOrdinal = EnvConfigSource.ORDINAL - 1;
    SmallRyeConfig config = buildValidated(configBuilder());
    Map<String, String> overrides = new TreeMap<>();
    for (String property : propertyNames()) {
      ConfigValue value = config.getConfigValue(property);
      if (value.getValue() != null && value.getConfigSourceOrdinal() >= minOrdinal) {
        overrides.put(property, value.getValue());
      }
    }
    return overrides;
  }

  /** Returns the names of all {@code glomers.*} properties, except the deprecated ones. */
  static List<String> propertyNames() {
    Stream<String> mappedNames =
        ClassIndex.annotatedBy(ConfigMapping.class).stream()
            .map(ConfigClass::configClass)
            .flatMap(mapping -> ConfigMappings.getProperties(mapping).keySet().stream());
    return Stream.concat(testOptionPropertyNames(), mappedNames).toList();
  }

  /** Returns the names of the properties that set the options of the first and the second test. */
  private static Stream<String> testOptionPropertyNames() {
    return TestOption.ALL.stream()
        .flatMap(option -> Stream.of(option.name(), option.name() + "[*]"))
        .flatMap(suffix -> Stream.of(FIRST_TEST_PREFIX + suffix, SECOND_TEST_PREFIX + suffix));
  }

  /**
   * Builds the configuration with every {@link ConfigMapping} of the project, so that a misspelled
   * property is rejected here just as it is when a node process starts.
   */
  private static SmallRyeConfig buildValidated(SmallRyeConfigBuilder builder) {
    ClassIndex.annotatedBy(ConfigMapping.class).forEach(builder::withMapping);
    testOptionPropertyNames().forEach(builder::withMappingIgnore);
    return builder.build();
  }

  private SmallRyeConfigBuilder configBuilder() {
    return LegacyProperties.addTo(new SmallRyeConfigBuilder())
        // The default is the thread's context class loader, which is a different loader on the
        // worker threads that simulate many seeds in parallel.
        .forClassLoader(Part.class.getClassLoader())
        .addDefaultInterceptors()
        .addSystemSources()
        .addDiscoveredConverters()
        .withSources(sources);
  }

  /**
   * Reads properties files into a mutable list of configuration sources. A later file overrides an
   * earlier file, and environment variables and system properties override all files.
   */
  static List<ConfigSource> readSources(List<Path> files) {
    int ordinal = PropertiesConfigSource.DEFAULT_ORDINAL;
    List<ConfigSource> sources = new ArrayList<>();
    for (Path file : files) {
      ordinal += FILE_ORDINAL_STEP;
      // PropertiesConfigSource is avoided, because its constructor spends 5 % of a node's startup
      // time on formatting the name of the source.
      sources.add(new MapBackedConfigSource(file.toString(), readProperties(file), ordinal) {});
    }
    return sources;
  }

  private static Map<String, String> readProperties(Path file) {
    Properties properties = new Properties();
    try (Reader text = TextFiles.open(file)) {
      properties.load(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (IllegalArgumentException e) {
      String message =
          file
              + ": a backslash followed by u starts a Unicode escape; write two backslashes instead";
      throw new ConfigValidationException(new Problem[] {new Problem(message)});
    }
    Map<String, String> values = new HashMap<>();
    for (String name : properties.stringPropertyNames()) {
      values.put(name, properties.getProperty(name).strip());
    }
    return values;
  }

  @Override
  public String toString() {
    return name;
  }
}
