package dev.glomers.spec;

import static io.smallrye.config.ProfileConfigSourceInterceptor.activeName;

import dev.glomers.config.source.ConfigFile;
import dev.glomers.config.source.FileNames;
import dev.glomers.config.source.Ordinals;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.support.text.Secrets;
import dev.glomers.support.text.Spelling;
import dev.glomers.support.text.TextResources;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.Expressions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Finds the settings in configuration files that are meant for a part, but have no effect on it.
 */
public final class UnusedSettings {
  /** One assignment in a file. The key includes any prefix such as {@code %3d-broadcast.}. */
  public record Setting(String file, String key, String value) {
    @Override
    public String toString() {
      return key + "=" + conceal(file, key, value) + " in " + shorten(file);
    }
  }

  /** A setting, and the different value that a part has instead. */
  public record Overridden(Setting setting, ConfigValue winner) {}

  private final Parts catalog;
  private final List<Setting> sharedSettings;

  /** The project's shared file as it was when the program was built. */
  private final ConfigSource builtInTuning =
      new ConfigFile(FileNames.SHARED, TextResources.read("/dev/glomers/parts/" + FileNames.SHARED))
          .toSource(0);

  public UnusedSettings(Parts catalog) {
    this.catalog = catalog;
    sharedSettings = settingsIn(catalog.files().sharedSources());
  }

  /** Returns the settings of all files, except the defaults, whose values a part does not have. */
  public List<Overridden> overriddenIn(Part part) {
    List<String> profiles = part.configuration().getProfiles();
    List<Setting> settings = new ArrayList<>(sharedSettings);
    settings.addAll(settingsIn(catalog.files().readProfiles(profiles)));
    List<Overridden> result = new ArrayList<>();
    for (Setting setting : settings) {
      String property = activeName(setting.key(), profiles);
      // A key for an inactive profile keeps its prefix.
      if (!property.startsWith("%")) {
        // Another tool's variable may refer to itself, as in PATH=${PATH}:bin.
        ConfigValue winner =
            Expressions.withoutExpansion(() -> part.configuration().getConfigValue(property));
        if (winner.getRawValue() != null && !winner.getRawValue().equals(setting.value())) {
          result.add(new Overridden(setting, winner));
        }
      }
    }
    return result;
  }

  /** Returns one warning for each setting that unexpectedly has no effect on some of the parts. */
  public List<String> warnings(List<Part> parts) {
    Map<Setting, Map<String, String>> reasons = new LinkedHashMap<>();
    for (Part part : parts) {
      reasonsIn(part)
          .forEach(
              (setting, reason) ->
                  reasons
                      .computeIfAbsent(setting, unused -> new LinkedHashMap<>())
                      .put(part.name(), reason));
    }
    List<String> warnings = new ArrayList<>();
    reasons.forEach(
        (setting, byPart) ->
            warnings.add(
                "%s has no effect on %s: %s%s"
                    .formatted(
                        setting,
                        String.join(", ", byPart.keySet()),
                        byPart.size() > 1 ? "for example, " : "",
                        byPart.values().iterator().next())));
    return warnings;
  }

  private Map<Setting, String> reasonsIn(Part part) {
    Map<Setting, String> reasons = new LinkedHashMap<>();
    for (Overridden overridden : overriddenIn(part)) {
      if (!isExpected(overridden, part)) {
        reasons.put(overridden.setting(), reasonFor(overridden));
      }
    }
    for (Setting setting : sharedSettings) {
      if (misnames(setting.key(), part)) {
        reasons.put(setting, "write the part's full name, %" + part.name());
      }
    }
    return reasons;
  }

  private static String reasonFor(Overridden overridden) {
    ConfigValue winner = overridden.winner();
    String source = winner.getConfigSourceName();
    if (winner.getConfigSourceOrdinal() < Ordinals.OFFICIAL_TEST) {
      return "the part's file does not list the property in tuned-properties";
    }
    boolean isSameFile = source.startsWith(overridden.setting().file());
    return (isSameFile ? "another line of " : "")
        + shorten(source)
        + " sets "
        + conceal(source, winner.getNameProfiled(), winner.getRawValue());
  }

  private static String conceal(String file, String key, String value) {
    return file.endsWith(".env") ? Secrets.concealVariable(key, value) : value;
  }

  /** Returns whether the user evidently wants the override, so that a warning would be noise. */
  private boolean isExpected(Overridden overridden, Part part) {
    Setting setting = overridden.setting();
    ConfigValue winner = overridden.winner();
    String source = winner.getConfigSourceName();
    boolean isForThisRun = winner.getConfigSourceOrdinal() >= EnvConfigSource.ORDINAL;
    boolean refinesSameFile =
        source.equals(setting.file())
            && winner.getProfile() != null
            && !setting.key().startsWith("%" + winner.getProfile() + ".");
    // Options and further profiles exist to vary a part's solution and its test.
    boolean variesPart =
        (winner.getName().equals("glomers.challenge") && !part.solution().equals(Solution.TUNED))
            || (winner.getName().matches("glomers\\.(challenge|part\\..*)")
                && !sharedSettings.contains(setting));
    // A build includes the user's edits, so a conflict with the part's file beside it always
    // counts.
    boolean replacesBuiltInTuning =
        setting.key().startsWith("%")
            && setting.value().equals(builtInTuning.getValue(setting.key()))
            && !source.startsWith(setting.file())
            && !source.equals(setting.file().replace(FileNames.SHARED, FileNames.of(part.name())));
    return isForThisRun
        || refinesSameFile
        || variesPart
        || replacesBuiltInTuning
        || !part.declares(winner.getName());
  }

  /** Returns whether a key's prefix has the part's number, or a misspelling of the part's name. */
  private boolean misnames(String key, Part part) {
    if (!key.startsWith("%") || !key.contains(".")) {
      return false;
    }
    String number = numberOf(part.name());
    for (String profile : key.substring(1, key.indexOf('.')).split(",", -1)) {
      if (!part.configuration().getProfiles().contains(profile)
          && numberOf(profile).equalsIgnoreCase(number)
          && (profile.equalsIgnoreCase(number)
              || Spelling.closestMatch(profile, List.of(part.name())).isPresent())
          && !catalog.names().contains(profile)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the number with which a profile's name begins, such as 3d, or else an empty string. */
  private static String numberOf(String profile) {
    return profile.matches("\\d.*") ? profile.split("[-_]", -1)[0] : "";
  }

  private static List<Setting> settingsIn(List<ConfigSource> sources) {
    Set<Setting> settings = new LinkedHashSet<>();
    for (ConfigSource source : sources) {
      if (source.getOrdinal() > Ordinals.DEFAULTS) {
        settings.addAll(settingsIn(source));
      }
    }
    return List.copyOf(settings);
  }

  /** Reads a properties file again, because its source hides a key that is set twice. */
  private static List<Setting> settingsIn(ConfigSource source) {
    String file = source.getName();
    if (source instanceof EnvConfigSource || !Files.isRegularFile(Path.of(file))) {
      return new TreeMap<>(source.getProperties())
          .entrySet().stream()
              .map(each -> new Setting(file, each.getKey(), each.getValue()))
              .toList();
    }
    return ConfigFile.read(Path.of(file)).parse().stream()
        .map(each -> new Setting(file, each.getName(), each.getValue()))
        .toList();
  }

  /** Returns a path below the working directory as a relative path. */
  public static String shorten(String file) {
    String workingDirectory = Path.of("").toAbsolutePath() + "/";
    return file.startsWith(workingDirectory) ? file.substring(workingDirectory.length()) : file;
  }
}
