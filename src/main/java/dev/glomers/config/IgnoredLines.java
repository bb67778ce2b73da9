package dev.glomers.config;

import static dev.glomers.config.EnvironmentVariables.toVariableName;

import dev.glomers.support.text.Spelling;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Finds the lines of a configuration file that are meant to set one of our properties, but do not.
 *
 * <p>An unknown name that begins with {@code glomers.} or {@code GLOMERS_} is rejected elsewhere.
 * If the beginning of the line is wrong, however, the line seems to belong to another program, and
 * nothing reads it. Examples are {@code Glomers.durability=disk} and {@code set
 * GLOMERS_DURABILITY=disk}.
 */
final class IgnoredLines {
  private static final String PREFIX = "glomers";

  private IgnoredLines() {}

  /** Returns a warning for each such line of a properties file. */
  static List<String> inPropertiesFile(String text, String fileName) {
    return find(text, fileName, UnaryOperator.identity());
  }

  /** Returns a warning for each such line of a {@code .env} file. */
  static List<String> inEnvFile(String text, String fileName) {
    return find(text, fileName, EnvironmentVariables::toVariableName);
  }

  /**
   * Returns the warnings for a file of either kind.
   *
   * @param toKey converts a name to the form in which the file's configuration source compares keys
   */
  private static List<String> find(String text, String fileName, UnaryOperator<String> toKey) {
    List<String> warnings = new ArrayList<>();
    List<String> lines = text.lines().map(String::strip).toList();
    String correctStart = toKey.apply(PREFIX + ".");
    for (int index = 0; index < lines.size(); index++) {
      String line = lines.get(index);
      boolean isCommentOrContinuation =
          line.startsWith("#")
              || line.startsWith("!")
              || (index > 0 && lines.get(index - 1).endsWith("\\"));
      String key = keyOf(line);
      if (isCommentOrContinuation || toKey.apply(key).startsWith(correctStart)) {
        continue;
      }
      Optional<String> intendedKey = intendedProperty(key).map(toKey);
      if (intendedKey.isPresent()) {
        warnings.add(
            "%s, line %d is ignored: '%s' is not a property; did you mean %s?"
                .formatted(fileName, index + 1, key, intendedKey.get()));
      }
    }
    return warnings;
  }

  /** Returns the text before the value of a line, without a prefix such as {@code %dev.}. */
  private static String keyOf(String line) {
    int separator = line.indexOf('=');
    if (separator < 0) {
      separator = line.indexOf(':');
    }
    String key = separator < 0 ? line : line.substring(0, separator).strip();
    return key.startsWith("%") ? key.substring(key.indexOf('.') + 1) : key;
  }

  /** Returns the property that the last word of a key resembles, in any case and punctuation. */
  private static Optional<String> intendedProperty(String key) {
    String lastWord = key.substring(Math.max(key.lastIndexOf(' '), key.lastIndexOf(':')) + 1);
    String name = lastWord.toLowerCase(Locale.ROOT).replace('_', '.');
    // Listing all properties would slow down a node's start, so most keys must stop here.
    int dot = name.indexOf('.');
    if (dot < 0 || Spelling.closestMatch(name.substring(0, dot), List.of(PREFIX)).isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> propertiesByVariable = new LinkedHashMap<>();
    for (String property : PropertyNames.all()) {
      if (!property.endsWith("[*]")) {
        propertiesByVariable.put(toVariableName(property), property);
      }
    }
    String variable = toVariableName(PREFIX + name.substring(dot));
    return Spelling.closestMatch(variable, propertiesByVariable.keySet())
        .map(propertiesByVariable::get);
  }
}
