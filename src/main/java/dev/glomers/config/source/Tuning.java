package dev.glomers.config.source;

import io.smallrye.config.ConfigValue;
import io.smallrye.config.ConfigValueConfigSource;
import io.smallrye.config.MapBackedConfigValueConfigSource;
import io.smallrye.config.common.MapBackedConfigSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Lets a part's file keep its tuning in the shared file, beside the tuning of the other parts. The
 * part's file lists the names in {@code tuned-properties}, and the shared file has the values under
 * the prefix {@code %part.}.
 *
 * <p>Unlike other keys with that prefix, the listed keys belong to the part's file. They rank just
 * below it, and a user's file that replaces the part's file does not inherit them.
 */
public final class Tuning {
  private static final String LIST = "tuned-properties";

  /** Stands between the file and the profile in the name of a source. */
  static final String UNDER = " under %";

  private Tuning() {}

  /**
   * Moves a profile's tuning from the shared files into sources of its own.
   *
   * @param sources the shared files and the profiles' files
   * @param inEffect the profile's file among the sources, if that file exists
   * @param original the project's file, which {@code inEffect} either is or replaces
   */
  static void apply(List<ConfigSource> sources, String profile, Path inEffect, Path original) {
    for (ConfigSource file : List.copyOf(sources)) {
      if (file.getName().equals(inEffect.toString())) {
        // A user's copy of the project's directory has its own tuning, which takes precedence.
        List<String> missing = new ArrayList<>(listedIn(file));
        for (Path neighbor : List.of(inEffect, original)) {
          Path shared = neighbor.resolveSibling(FileNames.SHARED);
          Map<String, ConfigValue> values = remove(sources, shared, profile, missing);
          if (missing.removeAll(values.keySet())) {
            sources.add(source(shared + UNDER + profile, values, file.getOrdinal() - 1));
          }
        }
      }
    }
    if (!inEffect.equals(original) && Files.exists(original)) {
      List<String> replaced = listedIn(ConfigFile.read(original).toSource(0));
      remove(sources, original.resolveSibling(FileNames.SHARED), profile, replaced);
    }
  }

  /**
   * Removes the tuning from the source in which Quarkus's build records the shared file. Despite
   * its low priority, a {@code %part.} key there would hide the {@code %prod.} key of every other
   * source.
   */
  public static ConfigSource withoutRecordedCopy(ConfigSource source) {
    if (!source.getName().equals("Runtime Values")) {
      return source;
    }
    Map<String, String> values = new HashMap<>(source.getProperties());
    values.keySet().removeIf(key -> key.startsWith("%") && key.contains(".glomers."));
    return new MapBackedConfigSource(source.getName(), values, source.getOrdinal()) {};
  }

  /** Removes a profile's keys for some properties from a file's source, and returns the values. */
  private static Map<String, ConfigValue> remove(
      List<ConfigSource> sources, Path file, String profile, List<String> properties) {
    Map<String, ConfigValue> removed = new HashMap<>();
    for (int index = 0; index < sources.size(); index++) {
      if (sources.get(index) instanceof ConfigValueConfigSource source
          && source.getName().equals(file.toString())) {
        Map<String, ConfigValue> rest = new HashMap<>(source.getConfigValueProperties());
        for (String property : properties) {
          ConfigValue value = rest.remove("%" + profile + "." + property);
          if (value != null) {
            removed.put(
                property, value.withName(property).withConfigSourceName(file + UNDER + profile));
          }
        }
        sources.set(index, source(source.getName(), rest, source.getOrdinal()));
      }
    }
    return removed;
  }

  private static ConfigSource source(String name, Map<String, ConfigValue> values, int ordinal) {
    return new MapBackedConfigValueConfigSource(name, values, ordinal) {};
  }

  /** Returns the names that a profile's file lists in {@code tuned-properties}. */
  public static List<String> listedIn(ConfigSource profileFile) {
    String list = Objects.requireNonNullElse(profileFile.getValue(LIST), "");
    List<String> names = new ArrayList<>(List.of(list.replace(" ", "").split(",")));
    names.remove("");
    return names;
  }
}
