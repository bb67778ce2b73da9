package dev.glomers.config;

import dev.glomers.config.source.FileNames;
import dev.glomers.config.source.Ordinals;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SysPropConfigSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sorts the values of a configuration by where they come from.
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
      // A key for an inactive profile still has its prefix here.
      if (!property.startsWith("%") && isSetByUser(property)) {
        settings.putIfAbsent(property, config.getConfigValue(property));
      }
    }
    return List.copyOf(settings.values());
  }

  private boolean isSetByUser(String property) {
    ConfigValue value = config.getConfigValue(property);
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
        value.getConfigSourceName().matches("SysPropConfigSource|EnvConfigSource.*|.*\\.env");
    return !isSharedWithOtherPrograms
        || property.startsWith("quarkus.")
        || CommandLineProperties.get().containsKey(property);
  }

  /**
   * Returns the declared properties whose values do not follow from the project's files and the
   * given profile. They come from an additional profile, the working directory or a higher source.
   */
  public Map<String, String> overridesOf(String profile) {
    int minOrdinal = Ordinals.ofTranslation(Ordinals.WORKING_DIRECTORY);
    List<String> additionalProfiles = new ArrayList<>(config.getProfiles());
    additionalProfiles.removeAll(List.of(profile, LaunchMode.PROD_PROFILE));
    Map<String, String> overrides = new TreeMap<>();
    for (ConfigValue value : declaredSettings()) {
      if (value.getConfigSourceOrdinal() >= minOrdinal
          || additionalProfiles.stream().anyMatch(additional -> comesFrom(additional, value))) {
        overrides.put(value.getName(), value.getValue());
      }
    }
    return overrides;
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
