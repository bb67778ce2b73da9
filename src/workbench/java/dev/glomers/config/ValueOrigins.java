package dev.glomers.config;

import dev.glomers.config.source.FileNames;
import dev.glomers.config.source.Ordinals;
import dev.glomers.support.text.Secrets;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.common.expression.Expression;
import io.smallrye.common.expression.Expression.Flag;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SysPropConfigSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sorts the values of a configuration by where they come from. All returned values are meant to be
 * shown or stored, so they have references in place of {@link Secrets}.
 *
 * @param declared the names of the properties that the application declares
 */
public record ValueOrigins(SmallRyeConfig config, Set<String> declared) {
  /**
   * Returns each declared property that has a value, and each other property that the user has set
   * for this application, sorted by name. Each value names its source.
   */
  public List<ConfigValue> settings() {
    Map<String, ConfigValue> settings = new TreeMap<>();
    declaredSettings().forEach(value -> settings.put(value.getName(), value));
    for (String property : config.getPropertyNames()) {
      // Another tool's variable may be impossible to expand, as in PATH=${PATH}:bin.
      ConfigValue raw = Expressions.withoutExpansion(() -> config.getConfigValue(property));
      // A key for an inactive profile still has its prefix here.
      if (!property.startsWith("%") && isSetByUser(property, raw)) {
        settings.putIfAbsent(property, isVariable(raw) ? raw : config.getConfigValue(property));
      }
    }
    return settings.values().stream().map(value -> value.withValue(conceal(value))).toList();
  }

  private static boolean isSetByUser(String property, ConfigValue value) {
    int ordinal = value.getConfigSourceOrdinal();
    if (ordinal == Ordinals.OVERRIDES) {
      return true;
    }
    // Other high ordinals belong to the list of profiles, and to values fixed by the build.
    if (ordinal <= Ordinals.DEFAULTS || ordinal > SysPropConfigSource.ORDINAL) {
      return false;
    }
    // The environment and the JVM's properties are full of entries for other purposes.
    boolean isSharedWithOtherPrograms =
        isVariable(value) || value.getConfigSourceName().equals(SysPropConfigSource.NAME);
    return !isSharedWithOtherPrograms
        || property.startsWith("quarkus.")
        || CommandLineProperties.get().containsKey(property);
  }

  /**
   * Returns the declared properties whose values do not follow from the project's files and the
   * given profile. They come from an additional profile, the working directory or a higher source,
   * or they refer to a variable.
   */
  public Map<String, String> overridesOf(String profile) {
    List<String> additionalProfiles = new ArrayList<>(config.getProfiles());
    additionalProfiles.removeAll(List.of(profile, LaunchMode.PROD_PROFILE));
    Map<String, String> overrides = new TreeMap<>();
    for (ConfigValue value : declaredSettings()) {
      String concealed = conceal(value);
      if (value.getConfigSourceOrdinal() >= Ordinals.WORKING_DIRECTORY
          || !withReferences(value).equals(value.getValue())
          || additionalProfiles.stream().anyMatch(additional -> comesFrom(additional, value))) {
        // A property such as API_KEY must not refer to itself. In lower case, the reference finds
        // only the variable.
        boolean isCycle = concealed.equals("${" + value.getName() + "}");
        overrides.put(value.getName(), isCycle ? concealed.toLowerCase(Locale.ROOT) : concealed);
      }
    }
    return overrides;
  }

  /** Returns the value as we may show it. Our own settings are never secrets. */
  private String conceal(ConfigValue value) {
    boolean isPublic = Secrets.isOwnSetting(value.getName()) && value.getValue() != null;
    return isPublic ? value.getValue() : withReferences(value);
  }

  /** Returns a value whose expressions are expanded, except for the references to secrets. */
  private String withReferences(ConfigValue value) {
    String raw = Objects.requireNonNullElse(value.getRawValue(), "${" + value.getName() + "}");
    String expanded = Objects.requireNonNullElse(value.getValue(), raw);
    if (isVariable(value)) {
      return Secrets.concealVariable(value.getNameProfiled(), expanded);
    } else if (expanded.equals(raw)) {
      return expanded;
    }
    // These are the flags and the escape with which SmallRye Config expands a value.
    Flag[] flags = {Flag.LENIENT_SYNTAX, Flag.NO_TRIM, Flag.NO_SMART_BRACES, Flag.DOUBLE_COLON};
    return Expression.compile(raw.replace("\\$", "$$"), flags)
        .evaluate(
            (reference, text) -> {
              ConfigValue target = config.getConfigValue(reference.getKey());
              if (target.getValue() == null && reference.hasDefault()) {
                reference.expandDefault();
              } else {
                text.append(conceal(target));
              }
            });
  }

  private static boolean isVariable(ConfigValue value) {
    return String.valueOf(value.getConfigSourceName()).matches("EnvConfigSource.*|.*\\.env");
  }

  private static boolean comesFrom(String profile, ConfigValue value) {
    return profile.equals(value.getProfile())
        || value.getConfigSourceName().endsWith("%" + profile)
        || value.getConfigSourceName().contains(FileNames.of(profile));
  }

  private List<ConfigValue> declaredSettings() {
    return declared.stream()
        .map(config::getConfigValue)
        .filter(value -> value.getValue() != null)
        .toList();
  }
}
