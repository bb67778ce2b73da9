package dev.glomers.config.required;

import dev.glomers.config.source.FileNames;
import dev.glomers.config.source.ValueLines;
import dev.glomers.support.error.ErrorReport;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigValidationException;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.inject.ConfigProducerUtil;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Checks the properties that have no default value, and says in which file to set a missing one.
 */
public final class RequiredProperties {
  /** The property that names the file to which the user should add a missing property. */
  public static final String FILE_TO_EDIT = "dev.glomers.part-file";

  private RequiredProperties() {}

  /**
   * Removes each mapping that a builder could not build, and returns the removed mappings.
   *
   * @param withoutMappings builds a configuration with the builder's values, to try a mapping on
   */
  public static OmittedMappings omitIncompleteMappings(
      SmallRyeConfigBuilder builder, Supplier<SmallRyeConfig> withoutMappings) {
    Map<ConfigClass, String> problems = new HashMap<>();
    Set<ConfigClass> mappings = builder.getMappingsBuilder().getMappings();
    // A node that has only the built-in mappings never pays for this second configuration.
    SmallRyeConfig trial = null;
    for (ConfigClass mapping : List.copyOf(mappings)) {
      if (mayRequireProperty(mapping)) {
        trial = trial == null ? withoutMappings.get() : trial;
        try {
          ConfigMappings.registerConfigProperties(trial, Set.of(mapping));
        } catch (ConfigValidationException invalid) {
          problems.put(mapping, describe(invalid, trial));
          mappings.remove(mapping);
          // Without their mapping, these properties would be rejected as unknown.
          mapping.getProperties().keySet().forEach(builder::withMappingIgnore);
        }
      }
    }
    return new OmittedMappings(problems);
  }

  private static boolean mayRequireProperty(ConfigClass mapping) {
    return !mapping.getPrefix().startsWith("quarkus")
        && !NeverDeferred.class.isAssignableFrom(mapping.getType())
        && mapping.getProperties().containsValue(null);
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

  private static String describe(ConfigValidationException invalid, Config config) {
    List<String> problems = new ArrayList<>();
    for (int i = 0; i < invalid.getProblemCount(); i++) {
      problems.add(reword(invalid.getProblem(i).getMessage(), config));
    }
    return String.join("; ", problems);
  }

  /** Rewords SmallRye Config's message about a missing property, to say where to set it. */
  private static String reword(String problem, Config config) {
    Matcher missing = Pattern.compile("SRCFG00014: The config property (\\S+) ").matcher(problem);
    if (!missing.find()) {
      ErrorReport.Problem reworded = ErrorReport.rewordConfigProblem(problem);
      return new ValueLines(config).addTo(reworded.message(), reworded.property());
    }
    String file = config.getOptionalValue(FILE_TO_EDIT, String.class).orElse(FileNames.SHARED);
    return "the required property %s is not set; add it to %s".formatted(missing.group(1), file);
  }
}
