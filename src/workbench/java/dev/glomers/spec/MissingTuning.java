package dev.glomers.spec;

import dev.glomers.config.source.FileNames;
import dev.glomers.config.source.Ordinals;
import dev.glomers.config.source.Tuning;
import dev.glomers.part.CourseParts;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import io.smallrye.config.ConfigValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Finds the properties that a part's file lists in {@code tuned-properties}, but for which the part
 * has only the default. That happens to a copy of a part's file under a new name, because the
 * values stay under the prefix of the original part. It also happens if a value's line is mistyped.
 */
public record MissingTuning(Parts catalog) {
  /** Returns one warning for each such property, with the line that the user should add. */
  public List<String> warnings(Part part) {
    List<String> warnings = new ArrayList<>();
    for (ConfigSource file : filesOf(part.name())) {
      for (String property : Tuning.listedIn(file)) {
        ConfigValue value = part.configuration().getConfigValue(property);
        if (value.getValue() == null || value.getConfigSourceOrdinal() < Ordinals.OFFICIAL_TEST) {
          warnings.add(warningOf(part.name(), property));
        }
      }
    }
    return warnings;
  }

  private String warningOf(String part, String property) {
    Optional<String> original = guessOriginal(part, property);
    return "%s has no value for %s, which its file lists in tuned-properties; add %%%s.%s=%s to %s%s"
        .formatted(
            part,
            property,
            part,
            property,
            original.flatMap(name -> tuningOf(name, property)).orElse("<value>"),
            UnusedSettings.shorten(
                catalog.files().projectFileOf(part).resolveSibling(FileNames.SHARED).toString()),
            original.map(name -> " to tune it like " + name).orElse(""));
  }

  /** Returns the part from which a part was probably copied, among those that tune a property. */
  private Optional<String> guessOriginal(String part, String property) {
    // An official part is no copy, and the value of another part may exceed its limits.
    if (CourseParts.NAMES.contains(part)) {
      return Optional.empty();
    }
    Map<String, String> ownLines = linesOf(part);
    return catalog.names().stream()
        .filter(name -> tuningOf(name, property).isPresent())
        .max(Comparator.comparingLong(name -> countEqualLines(ownLines, linesOf(name))));
  }

  private Optional<String> tuningOf(String part, String property) {
    return catalog.files().sharedSources().stream()
        .filter(source -> source.getValue("%" + part + "." + property) != null)
        .max(Comparator.comparingInt(ConfigSource::getOrdinal))
        .map(source -> source.getValue("%" + part + "." + property));
  }

  private static long countEqualLines(Map<String, String> first, Map<String, String> second) {
    return first.entrySet().stream().filter(second.entrySet()::contains).count();
  }

  private Map<String, String> linesOf(String part) {
    Map<String, String> lines = new HashMap<>();
    filesOf(part).forEach(file -> lines.putAll(file.getProperties()));
    return lines;
  }

  private List<ConfigSource> filesOf(String part) {
    return catalog.files().readProfiles(List.of(part));
  }
}
