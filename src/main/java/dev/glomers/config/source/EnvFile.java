package dev.glomers.config.source;

import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.Secrets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts a {@code .env} file, which other tools share, to a properties file with the same lines.
 * A value of ours that only a shell could read is refused.
 *
 * <p>Quarkus reads {@code .env} as a properties file, in which quotes and {@code #} are part of a
 * value, and the user's own properties may rely on that. So only the lines that begin with {@code
 * export}, and the variables of Glomers and Quarkus, lose their quotes and comments.
 */
final class EnvFile {
  /** The groups capture the name, and the value in one of three forms. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          """
          ^ \\h* (?: export \\h+ | (?= (?: _\\w+_ )? (?: GLOMERS_ | QUARKUS_ ) ) )
          (\\w+) \\h* = \\h*
          (?: "([^"]*)" | '([^']*)' | (.*?) )
          \\h* (?: (?<= \\h ) \\# .* )? \\z
          """,
          Pattern.COMMENTS | Pattern.DOTALL);

  /** Matches what a shell would expand or unescape, apart from the expressions of Quarkus. */
  private static final Pattern SHELL_SYNTAX =
      Pattern.compile("^\\w+=~|`|\\\\.|(?<!\\$)\\$[\\w(]|\\$\\{\\w+:?[-=?+]");

  /** Matches the backslash of a text such as C:&#92;users, which is no valid Unicode escape. */
  private static final Pattern FALSE_ESCAPE =
      Pattern.compile("(?<!\\\\)\\\\(?=u(?!\\p{XDigit}{4}))");

  private EnvFile() {}

  static String toProperties(String file, String text) {
    String[] lines = text.lines().toArray(String[]::new);
    for (int i = 0; i < lines.length; i++) {
      boolean followsBackslash = i > 0 && lines[i - 1].matches("(?s).*(?<!\\\\)\\\\(\\\\\\\\)*");
      // The backslash may also end a Windows path, which has no blank before or after it.
      boolean isContinuation =
          followsBackslash && (lines[i - 1].endsWith(" \\") || lines[i].matches("(?s)\\h.*"));
      Matcher assignment = ASSIGNMENT.matcher(lines[i]);
      if (assignment.matches() && !isContinuation) {
        lines[i] = convert(assignment, file + ": line " + (i + 1));
        if (followsBackslash) {
          lines[i - 1] += "\\";
        }
      }
      lines[i] = FALSE_ESCAPE.matcher(lines[i]).replaceAll("$0$0");
    }
    return String.join("\n", lines);
  }

  private static String convert(Matcher assignment, String location) {
    String name = assignment.group(1);
    boolean isSingleQuoted = assignment.group(3) != null;
    String line = assignment.replaceFirst("$1=$2$3$4");
    // A shell that has read the file has set a real variable, which overrides the line.
    boolean isOverridden = System.getenv(name) != null;
    if (Secrets.PLAIN_VARIABLES.contains(name)) {
      if (!isOverridden) {
        Notice.printOnce("%s: ignored %s, which must be a real variable".formatted(location, name));
      }
      return "";
    }
    if (Secrets.isOwnSetting(name)
        && !isSingleQuoted
        && !isOverridden
        && SHELL_SYNTAX.matcher(line).find()) {
      throw new UserError(
          "%s: no shell reads %s, so write its plain value, or use ${NAME} or ${NAME:default}"
              .formatted(location, name));
    }
    return line;
  }
}
