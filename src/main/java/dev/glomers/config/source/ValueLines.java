package dev.glomers.config.source;

import io.smallrye.config.ConfigValue;
import io.smallrye.config.Expressions;
import io.smallrye.config.PropertiesConfigSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Finds the lines from which a configuration takes a value. The defaults count as no lines. */
public record ValueLines(Config config) {
  /**
   * Puts the line of a property before a message about its value, and adds the lines to which the
   * value refers. If no file sets the property itself, the first of those lines takes its place.
   */
  public String addTo(String message, @Nullable String property) {
    String result = null;
    for (Map.Entry<String, String> line : linesOf(property).entrySet()) {
      result =
          result == null
              ? line.getValue() + ": " + message
              : "%s (%s is from %s)".formatted(result, line.getKey(), line.getValue());
    }
    return result == null ? message : result;
  }

  /** Returns the locations of a property and then of those to which it refers, by their names. */
  public Map<String, String> linesOf(@Nullable String property) {
    List<String> names = new ArrayList<>(property == null ? List.of() : List.of(property));
    Map<String, String> lines = new LinkedHashMap<>();
    for (int index = 0; index < names.size(); index++) {
      String name = names.get(index);
      ConfigValue value =
          Expressions.withoutExpansion(() -> (ConfigValue) config.getConfigValue(name));
      if (value.getLineNumber() > 0 && value.getSourceOrdinal() > Ordinals.DEFAULTS) {
        lines.put(value.getNameProfiled(), locationOf(value));
      }
      Matcher reference =
          Pattern.compile("\\$\\{([^:${}]+)[:}]").matcher(String.valueOf(value.getValue()));
      while (reference.find()) {
        if (!names.contains(reference.group(1))) {
          names.add(reference.group(1));
        }
      }
    }
    return lines;
  }

  /** Returns the file and the line of a value. */
  public static String locationOf(ConfigValue value) {
    String file = value.getSourceName().split(Tuning.UNDER, 2)[0];
    // SmallRye Config miscounts the lines of the files that it reads itself, if they end in CRLF.
    return file.startsWith(PropertiesConfigSource.NAME)
        ? file
        : file + ": line " + value.getLineNumber();
  }
}
