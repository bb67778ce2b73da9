package dev.glomers.config;

import dev.glomers.support.index.ClassIndex;
import dev.glomers.support.text.Spelling;
import io.smallrye.config.common.utils.StringUtil;
import java.io.PrintStream;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects misspelled {@code GLOMERS_*} environment variables, which SmallRye Config would silently
 * ignore.
 */
public final class EnvironmentVariables {
  private static final String PREFIX = "GLOMERS_";

  /** The variables that this program reads directly, and that correspond to no property. */
  private static final List<String> NON_PROPERTY_VARIABLES = List.of("GLOMERS_PARTS");

  /**
   * Frequently used variables that are accepted without a lookup. Listing all properties loads the
   * {@link ClassIndex}, which would take a third of a node's startup time.
   */
  private static final List<String> COMMON_VARIABLES =
      List.of("GLOMERS_DATA_DIR", "GLOMERS_DURABILITY", "GLOMERS_CHALLENGE");

  private EnvironmentVariables() {}

  /**
   * Checks each variable name that begins with {@code GLOMERS_}. A name that resembles no property
   * may belong to the user's own scripts, so it only causes a warning.
   *
   * @throws IllegalArgumentException if a name looks like a misspelling of a property
   */
  public static void check(Collection<String> variables, PrintStream warnings) {
    for (String variable : variables) {
      String name = toVariableName(variable);
      // The source of a .env file lists each variable a second time, as a property with dots.
      if (name.startsWith(PREFIX)
          && variable.indexOf('.') < 0
          && !COMMON_VARIABLES.contains(name)
          && !NON_PROPERTY_VARIABLES.contains(name)) {
        Optional<String> closest = Spelling.closestMatch(name, knownVariables());
        if (closest.isEmpty()) {
          warnings.println("glomers: " + variable + " matches no property and is ignored");
        } else if (!closest.get().equals(name)) {
          throw new IllegalArgumentException(
              variable + ": no such property; did you mean " + closest.get() + "?");
        }
      }
    }
  }

  private static List<String> knownVariables() {
    return Stream.concat(PropertyNames.all().stream(), LegacyProperties.names().stream())
        .map(EnvironmentVariables::toVariableName)
        .toList();
  }

  /** Converts a name such as {@code glomers.data-dir} to the form {@code GLOMERS_DATA_DIR}. */
  static String toVariableName(String name) {
    return StringUtil.replaceNonAlphanumericByUnderscores(name).toUpperCase(Locale.ROOT);
  }
}
