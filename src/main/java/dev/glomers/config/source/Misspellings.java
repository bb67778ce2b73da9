package dev.glomers.config.source;

import static dev.glomers.support.text.Secrets.toVariableName;

import dev.glomers.support.error.InvalidSettingException;
import dev.glomers.support.text.Secrets;
import dev.glomers.support.text.Spelling;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Finds the settings that are meant for one of our properties, but that SmallRye Config would
 * ignore silently. SmallRye Config itself rejects an unknown property that begins with {@code
 * glomers.}. It misses a misspelled environment variable, and a line whose very beginning is wrong,
 * such as {@code Glomers.durability=disk} or {@code set GLOMERS_DURABILITY=disk}.
 */
public final class Misspellings {
  private static final String PREFIX = "glomers";

  /**
   * Matches the variables of removed properties. They resemble no current property, and a node that
   * ignored them could be less durable than its user believes.
   */
  private static final String REMOVED_VARIABLES =
      "GLOMERS_(BROADCAST_(INTERVAL|GUARD|ACKNOWLEDGE|(ACK|CATCH_UP)_DELAY|REPLY_TIMEOUT)"
          + "|(BROADCAST_RETRY|TXN_RETRY|TXN_FLUSH|COUNTER)_INTERVAL|COUNTER_ACKNOWLEDGE"
          + "|KAFKA_(LOG|LIN_KV_.+|REPLICATED_.+)|SERVICE_TIMEOUT)";

  private final Supplier<Set<String>> properties;

  /**
   * Creates a checker.
   *
   * @param properties lists the names of all properties; is called only for a suspicious name
   */
  public Misspellings(Supplier<Set<String>> properties) {
    this.properties = properties;
  }

  /**
   * Returns a warning for each {@code GLOMERS_*} variable that resembles no property. Such a
   * variable may belong to the user's own scripts.
   *
   * @throws IllegalArgumentException if a name looks like a misspelling of a property
   */
  List<String> checkVariables(Collection<String> variables) {
    List<String> warnings = new ArrayList<>();
    // The source of a .env file lists each variable a second time, as a property with dots.
    Set<String> checked = new HashSet<>();
    for (String variable : new TreeSet<>(variables)) {
      // The variable of a profile begins with the profile's name, as in _3D_BROADCAST_GLOMERS_.
      String name = toVariableName(variable);
      if (name.startsWith("_")) {
        name = name.substring(name.indexOf("_GLOMERS_") + 1);
      }
      if (!name.startsWith("GLOMERS_") || !checked.add(name)) {
        continue;
      }
      // An index such as [0] is written _0_ in a variable, and is declared as [*].
      String declaredName = name.replaceAll("_\\d+_(?=_|$)", toVariableName("[*]"));
      if (Secrets.isOwnSetting(declaredName)) {
        continue;
      }
      List<String> known = properties.get().stream().map(Secrets::toVariableName).toList();
      if (known.contains(declaredName)) {
        continue;
      }
      String advice = Spelling.suggest(declaredName, known);
      if (!advice.isEmpty() || name.matches(REMOVED_VARIABLES)) {
        throw new InvalidSettingException(variable + ": no such property" + advice);
      }
      warnings.add(variable + " matches no property and is ignored");
    }
    return warnings;
  }

  /** Returns a warning for each key of a {@code -D} option whose very beginning is wrong. */
  List<String> checkOptions(Collection<String> keys) {
    List<String> warnings = new ArrayList<>();
    for (String key : keys) {
      if (!key.startsWith(PREFIX + ".")) {
        intendedProperty(key)
            .ifPresent(
                name -> warnings.add("-D%s is ignored; did you mean %s?".formatted(key, name)));
      }
    }
    return warnings;
  }

  /**
   * Returns a warning for each line of a file that only resembles a setting, or that only seems to
   * continue on the next line.
   */
  List<String> checkLines(ConfigFile file) {
    // Converts a name to the form in which the file's configuration source compares keys.
    UnaryOperator<String> toKey =
        file.isEnvFile() ? Secrets::toVariableName : UnaryOperator.identity();
    String correctStart = toKey.apply(PREFIX + ".");
    List<String> warnings = new ArrayList<>();
    for (ConfigFile.Line line : file.lines()) {
      String text = line.text().strip();
      if (ConfigFile.continues(text) && line.text().matches("(?s).*\\\\\\h+")) {
        warnings.add(
            "%s, line %d does not continue on the next line: remove the blank after its backslash"
                .formatted(file.name(), line.number() + text.lines().count() - 1));
      }
      String key = keyOf(text);
      if (toKey.apply(key).startsWith(correctStart)) {
        continue;
      }
      Optional<String> intendedKey = intendedProperty(key).map(toKey);
      if (intendedKey.isPresent()) {
        warnings.add(
            "%s, line %d is ignored: '%s' is not a property; did you mean %s?"
                .formatted(file.name(), line.number(), key, intendedKey.get()));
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
  private Optional<String> intendedProperty(String key) {
    String lastWord = key.substring(Math.max(key.lastIndexOf(' '), key.lastIndexOf(':')) + 1);
    String name = lastWord.toLowerCase(Locale.ROOT).replace('_', '.');
    int dot = name.indexOf('.');
    if (dot < 0 || !resemblesPrefix(name.substring(0, dot))) {
      return Optional.empty();
    }
    Map<String, String> propertiesByVariable = new LinkedHashMap<>();
    for (String property : properties.get()) {
      if (!property.endsWith("[*]")) {
        propertiesByVariable.put(toVariableName(property), property);
      }
    }
    String variable = toVariableName(PREFIX + name.substring(dot));
    return Spelling.closestMatch(variable, propertiesByVariable.keySet())
        .map(propertiesByVariable::get);
  }

  /**
   * Two edits of {@link #PREFIX} leave one of its three pieces intact. Looking for a piece first
   * spares a node's start the edit distance from the key of every line, such as {@code quarkus}.
   */
  private static boolean resemblesPrefix(String word) {
    return (word.contains("gl") || word.contains("om") || word.contains("ers"))
        && Spelling.closestMatch(word, List.of(PREFIX)).isPresent();
  }
}
