package dev.glomers.part;

import dev.glomers.config.Configuration;
import dev.glomers.config.DeclaredProperties;
import dev.glomers.config.ThreadConfig;
import dev.glomers.config.ValueOrigins;
import dev.glomers.config.required.RequiredProperties;
import dev.glomers.config.source.Ordinals;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Secrets;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.common.MapBackedConfigSource;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * One stage of a Gossip Glomers challenge, such as 3d, with its configuration: the solution to run,
 * the solution's settings, and the official test with its limits.
 *
 * <p>The configuration is the one that Quarkus gives to a node process of the part. It is read when
 * it is first needed, and several threads may use it.
 *
 * <p>The browser has no configuration files, so {@code PartPatches} in {@code src/browser} replaces
 * the methods of this class that read them. If you change such a method, change its patch too.
 */
public final class Part implements ThreadConfig.Owner {
  private final String name;
  private final List<ConfigSource> files;
  private final Map<String, String> givenProperties;
  private @Nullable Configuration configuration;
  private @Nullable List<String> secrets;

  /**
   * Creates a part. {@link Parts#get} is the usual way to obtain one.
   *
   * @param name the full name of the part, such as {@code 3d-broadcast}
   * @param files the configuration files; environment variables and system properties apply without
   *     being listed here
   */
  public Part(String name, List<ConfigSource> files) {
    this(name, files, Map.of());
  }

  private Part(String name, List<ConfigSource> files, Map<String, String> givenProperties) {
    this.name = name;
    this.files = files;
    this.givenProperties = givenProperties;
  }

  synchronized Configuration load() {
    if (configuration == null) {
      List<ConfigSource> sources = new ArrayList<>(files);
      sources.add(new MapBackedConfigSource("the test", givenProperties, Ordinals.OVERRIDES) {});
      configuration = PartProperties.configurationOf(sources);
    }
    return configuration;
  }

  /** Reads from the configuration, and adds the lines of the refused values to a failure. */
  private <T> T read(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (RuntimeException e) {
      throw InvalidPartException.explain(load(), e);
    }
  }

  private Optional<String> readUnvalidated(String property) {
    return read(() -> load().readUnvalidated(property));
  }

  /** Returns the full name of the part, such as {@code 3d-broadcast}. */
  public String name() {
    return name;
  }

  /** Returns the name of the challenge that the part's nodes run, such as {@code broadcast}. */
  public String challenge() {
    return readUnvalidated(Solution.CHALLENGE_PROPERTY).orElse(Solution.NO_CHALLENGE);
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

  /** Returns whether the part names a workload, without which it has no {@link #tests}. */
  public boolean hasWorkload() {
    return readUnvalidated(PartConfig.WORKLOAD).isPresent();
  }

  /**
   * Returns the official Maelstrom tests of this part. There is one test, unless properties under
   * {@code glomers.part.again} describe a second test as a variation of the first.
   *
   * @throws ConfigValidationException if a property is unknown or invalid; the message names it
   * @throws UserError if the part has no workload
   */
  public List<OfficialTest> tests() {
    Optional<String> workload = config(PartConfig.class).workload();
    UserError.throwUnless(
        workload.isPresent(),
        "%s has no workload; to test it, add %%%s.%s=<workload> to application.properties"
            .formatted(name, name, PartConfig.WORKLOAD));
    return read(() -> TestProperties.readTests(workload.orElseThrow(), configuration()));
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
    return TestProperties.toFigures(config(PartConfig.class).limit());
  }

  /**
   * Returns the performance goals that this project sets for its tuned solution of the part. There
   * are none if another {@link #solution} is selected.
   */
  public Figures goal() {
    return solution().equals(Solution.TUNED)
        ? TestProperties.toFigures(config(PartConfig.class).goal())
        : Figures.NONE;
  }

  /**
   * Returns the part's settings as an instance of a {@link ConfigMapping} interface.
   *
   * @throws ConfigValidationException if a property is unknown or invalid; the message names it
   * @throws ConfigurationException if the part does not set a property that the mapping requires
   */
  public <C> C config(Class<C> mapping) {
    return read(() -> load().mapping(mapping));
  }

  /**
   * Returns the whole configuration that a node of this part has, including {@code quarkus.*}.
   *
   * @throws ConfigValidationException if a property is unknown or invalid; the message names it
   */
  @Override
  public SmallRyeConfig configuration() {
    return read(load()::values);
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

  /** Returns whether the application declares a property of this name. */
  public boolean declares(String property) {
    return PartProperties.names().contains(property);
  }

  /**
   * Returns a copy of this part in which the given properties override all other sources, and those
   * of earlier calls. A property has the same effect here as in a {@code -D} option.
   *
   * @throws UserError if a property refers to a variable that is not set. The property would
   *     otherwise get its default, and a saved failure would seem to be fixed.
   */
  public Part with(Map<String, String> properties) {
    Map<String, String> merged = new TreeMap<>(givenProperties);
    merged.putAll(properties);
    Part changed = new Part(name, files, Collections.unmodifiableMap(merged));
    properties.forEach(changed::requireVariables);
    return changed;
  }

  /** Throws a {@link UserError} if a property's value refers to a variable that is not set. */
  public void requireVariables(String property, String value) {
    for (Matcher variable = Pattern.compile("\\$\\{(\\w+)}").matcher(value); variable.find(); ) {
      UserError.throwUnless(
          readUnvalidated(variable.group(1)).isPresent(),
          "this run takes %s from the variable %s, which is not set"
              .formatted(property, Secrets.toVariableName(variable.group(1))));
    }
  }

  /** Returns the properties that were given to {@link #with}. */
  public Map<String, String> givenProperties() {
    return givenProperties;
  }

  /**
   * Returns the value of every declared property, without expanding expressions such as <code>
   * ${glomers.durability}</code>. A property that has no value maps to the empty string, unless
   * only a {@code @ConfigProperty} declares it; then the property is left out.
   */
  public Map<String, String> rawProperties() {
    List<String> injectedByName = DeclaredProperties.ofInjectionPoints();
    Map<String, String> rawValues = new TreeMap<>();
    for (String property : PartProperties.names()) {
      String rawValue = configuration().getConfigValue(property).getRawValue();
      if (rawValue != null || !injectedByName.contains(property)) {
        rawValues.put(property, Objects.requireNonNullElse(rawValue, ""));
      }
    }
    return rawValues;
  }

  /**
   * Returns each declared property that has a value, and each other property that the user has set
   * for this application, with the source of its value. A reference stands in place of a secret.
   */
  public List<ConfigValue> settings() {
    return read(new ValueOrigins(configuration(), PartProperties.names())::settings);
  }

  /**
   * Returns the declared properties whose values do not follow from the project's files and the
   * part's name. They come from the environment, the working directory, the user's directory of
   * parts, an additional profile or {@link #with}, and are needed to reproduce a run elsewhere. A
   * reference such as <code>${MY_API_KEY}</code> stands in place of a secret.
   */
  public Map<String, String> overridden() {
    Map<String, String> overrides =
        new ValueOrigins(configuration(), PartProperties.names()).overridesOf(name);
    if (PartSources.userDirectory() != null && PartSources.ofProject().names().contains(name)) {
      // The user's file may lack a line of the file that it replaces, so only a comparison finds
      // all changes.
      Part replaced = new Part(name, PartSources.ofProject().sourcesOf(name));
      Map<String, String> changed = rawProperties();
      changed.entrySet().removeAll(replaced.rawProperties().entrySet());
      changed.forEach(overrides::putIfAbsent);
    }
    return overrides;
  }

  /** Returns the values that the user's properties take from variables, and their elements. */
  public synchronized List<String> secrets() {
    if (secrets == null) {
      Stream<String> ofReferences =
          overridden().entrySet().stream()
              .filter(property -> property.getValue().contains("${"))
              .flatMap(property -> readUnvalidated(property.getKey()).stream());
      secrets =
          Stream.concat(ofReferences, PartProperties.names().stream().flatMap(Secrets::valuesFor))
              // A variable may also hold a map, as in a=1;b=2.
              .flatMap(
                  value -> Stream.concat(Stream.of(value), Stream.of(value.split("(^|;)[^;=]+=+"))))
              .flatMap(Secrets::withElements)
              // The conversion to a number drops leading zeros.
              .map(value -> value.replaceFirst("^0+(?=\\d+$)", ""))
              .filter(value -> !value.isEmpty())
              .toList();
    }
    return secrets;
  }

  @Override
  public String toString() {
    return name;
  }
}
