package dev.glomers.config;

import dev.glomers.part.Part;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.inject.ConfigProducerUtil;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Makes a property that has no default value required only in the parts that use it.
 *
 * <p>Quarkus checks the required properties of all beans when it starts. One application contains
 * many challenges, so a property that only one part sets would stop every other part. This class
 * postpones the check of a {@code @ConfigMapping} until a bean injects the mapping, and {@link
 * RequiredPropertyExtension} does the same for a {@code @ConfigProperty}.
 */
public final class RequiredProperties {
  /** The property whose value is the file that holds the selected part's own settings. */
  public static final String PART_FILE = "dev.glomers.part-file";

  /** The built-in mappings whose properties are optional, or are checked by {@link Part}. */
  private static final Set<String> NEVER_DEFERRED =
      Set.of("dev.glomers.node.NodeConfig", "dev.glomers.part.PartConfig");

  /** The problem of each mapping that was left out of the configuration of this process. */
  private static volatile Map<ConfigClass, ConfigurationException> deferred = Map.of();

  private RequiredProperties() {}

  /** Removes each mapping that cannot be built from the configuration of the starting process. */
  public static void deferIncompleteMappings(SmallRyeConfigBuilder builder, List<ConfigSource> sources) {
    Set<ConfigClass> mappings = builder.getMappingsBuilder().getMappings();
    deferred = findIncompleteMappings(mappings, sources);
    for (ConfigClass incomplete : deferred.keySet()) {
      mappings.remove(incomplete);
      ignorePropertiesOf(incomplete, builder);
    }
  }

  /** Keeps the properties of an omitted mapping from being rejected as unknown. */
  public static void ignorePropertiesOf(ConfigClass mapping, SmallRyeConfigBuilder builder) {
    mapping.getProperties().keySet().forEach(builder::withMappingIgnore);
  }

  /** Returns the mappings that cannot be built from these sources, each with its problem. */
  public static Map<ConfigClass, ConfigurationException> findIncompleteMappings(
      Collection<ConfigClass> mappings, List<ConfigSource> sources) {
    Map<ConfigClass, ConfigurationException> problems = new HashMap<>();
    // A node that has only the built-in mappings never pays for this second configuration.
    SmallRyeConfig trial = null;
    for (ConfigClass mapping : mappings) {
      if (mayRequireProperty(mapping)) {
        trial = trial == null ? QuarkusConfigBuilder.buildUnvalidated(sources) : trial;
        try {
          ConfigMappings.registerConfigProperties(trial, Set.of(mapping));
        } catch (ConfigValidationException invalid) {
          problems.put(mapping, describe(invalid, trial));
        }
      }
    }
    return problems;
  }

  private static boolean mayRequireProperty(ConfigClass mapping) {
    return !mapping.getPrefix().startsWith("quarkus")
        && !NEVER_DEFERRED.contains(mapping.getType().getName())
        && mapping.getProperties().containsValue(null);
  }

  /**
   * Returns the problem of the omitted mapping whose injection caused a failure, or the failure
   * itself if it has another cause. SmallRye Config itself says only that it knows no such mapping.
   */
  public static Throwable explain(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      for (Map.Entry<ConfigClass, ConfigurationException> entry : deferred.entrySet()) {
        if (cause instanceof NoSuchElementException
            && String.valueOf(cause.getMessage()).endsWith(entry.getKey().getType().getName())) {
          return entry.getValue();
        }
      }
    }
    return failure;
  }

  /**
   * Returns the value to inject for a {@code @ConfigProperty}.
   *
   * @throws ConfigurationException if the property is missing or malformed
   */
  public static Object valueOf(String name, Type type, String defaultValue, Config config) {
    try {
      boolean hasDefault = !defaultValue.equals(ConfigProperty.UNCONFIGURED_VALUE);
      return ConfigProducerUtil.getValue(name, type, hasDefault ? defaultValue : null, config);
    } catch (NoSuchElementException | IllegalArgumentException e) {
      throw new ConfigurationException(reword(String.valueOf(e.getMessage()), config));
    }
  }

  private static ConfigurationException describe(ConfigValidationException invalid, Config config) {
    List<String> problems = new ArrayList<>();
    for (int i = 0; i < invalid.getProblemCount(); i++) {
      problems.add(reword(invalid.getProblem(i).getMessage(), config));
    }
    return new ConfigurationException(String.join("; ", problems));
  }

  /** Rewords SmallRye Config's message about a missing property, to say where to set it. */
  private static String reword(String problem, Config config) {
    Matcher missing = Pattern.compile("SRCFG00014: The config property (\\S+) ").matcher(problem);
    if (!missing.find()) {
      return problem.replaceAll("[\\w.]+Exception: |SRCFG\\d+: ", "");
    }
    String file = config.getOptionalValue(PART_FILE, String.class).orElse(ConfigFiles.SHARED_FILE);
    return "the required property %s is not set; add it to %s".formatted(missing.group(1), file);
  }
}
