package dev.glomers.config;

import java.util.regex.Pattern;

/**
 * Translates the shell's syntax in a {@code .env} file, which Quarkus reads as a properties file.
 *
 * <p>In a properties file, quotes and {@code #} are part of a value, and the user's own properties
 * may rely on that. The translation therefore covers only the lines that begin with {@code export},
 * and the variables of Glomers and Quarkus.
 */
final class ShellAssignments {
  /** Captures the name, and the value in one of three forms. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          """
          ^ \\h* (?: export \\h+ | (?= GLOMERS_ | QUARKUS_ ) )
          (\\w+) \\h* = \\h*
          (?: "([^"\\v]*)" | '([^'\\v]*)' | (.*?) )
          (?: \\h+ \\# .* | \\h* ) $
          """,
          Pattern.COMMENTS | Pattern.MULTILINE);

  private ShellAssignments() {}

  /** Removes {@code export}, the quotes around a value, and a comment after a value. */
  static String toProperties(String envFile) {
    return ASSIGNMENT.matcher(envFile).replaceAll("$1=$2$3$4");
  }
}
