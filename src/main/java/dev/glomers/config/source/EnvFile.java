package dev.glomers.config.source;

import dev.glomers.support.text.Notice;
import dev.glomers.support.text.Secrets;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.ConfigValueConfigSource;
import io.smallrye.config.EnvConfigSource;
import java.util.Comparator;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@code .env} file, which other tools share, to a properties file with the same lines.
 *
 * <p>Quarkus reads {@code .env} as a properties file, in which quotes and {@code #} are part of a
 * value, and the user's own properties may rely on that. So only our settings, the variables of
 * Glomers and Quarkus, and the lines with {@code export} lose their quotes and comments. Such a
 * line never continues another line. Within one of our settings, a backslash escapes nothing.
 */
final class EnvFile {
  /** The groups capture the name, and the value in one of three forms. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          """
          \\h* (?: export \\h+ )? ([%\\w.-]+) \\h* = \\h*
          (?: "([^"]*)" | '([^']*)' | (.*?) )
          \\h* (?: (?<= \\h ) \\# .* )? \\z
          """,
          Pattern.COMMENTS | Pattern.DOTALL);

  /** Matches the end of a line that a properties file would continue on the next line. */
  private static final String FINAL_BACKSLASH = "(?<!\\\\)(\\\\\\\\)*\\\\\\z";

  /** Matches the backslash of a text such as C:&#92;users, which is no valid Unicode escape. */
  private static final String FALSE_ESCAPE = "(?<!\\\\)(\\\\\\\\)*\\\\(?=u(?!\\p{XDigit}{4}))";

  /** Finds a property by the name of its variable, as the source of the environment does. */
  static final class Source extends EnvConfigSource implements ConfigValueConfigSource {
    private static final long serialVersionUID = 1L;

    private final transient ConfigValueConfigSource file;

    Source(ConfigValueConfigSource file, int ordinal) {
      super(file.getProperties(), ordinal);
      this.file = file;
      Secrets.addEnvFile(file.getProperties());
    }

    @Override
    public String getName() {
      return file.getName();
    }

    @Override
    public @Nullable ConfigValue getConfigValue(String property) {
      String value = getValue(property);
      if (value == null) {
        return null;
      }
      // EnvConfigSource does not say which of the lines with this value it has matched.
      String variable = Secrets.toVariableName(property);
      ConfigValue line =
          getConfigValueProperties().values().stream()
              .filter(each -> value.equals(each.getValue()))
              .max(
                  Comparator.comparing(
                      each -> Secrets.toVariableName(each.getName()).equals(variable)))
              .orElseThrow();
      return line.withName(property).withConfigSourceOrdinal(getOrdinal());
    }

    @Override
    public Map<String, ConfigValue> getConfigValueProperties() {
      return file.getConfigValueProperties();
    }
  }

  private EnvFile() {}

  static String toProperties(String file, String text) {
    String[] lines = text.lines().toArray(String[]::new);
    for (int i = 0; i < lines.length; i++) {
      Matcher assignment = ASSIGNMENT.matcher(lines[i]);
      if (assignment.matches()
          && (Secrets.isOwnSetting(assignment.group(1))
              || lines[i].matches("(?s)\\h*(export\\h|(_\\w+_)?(GLOMERS|QUARKUS)_).*"))) {
        lines[i] = convert(assignment, file + ": line " + (i + 1));
        if (i > 0) {
          lines[i - 1] = lines[i - 1].replaceFirst(FINAL_BACKSLASH, "$0\\\\");
        }
      }
      lines[i] = lines[i].replaceAll(FALSE_ESCAPE, "$0\\\\");
    }
    return String.join("\n", lines);
  }

  private static String convert(Matcher assignment, String location) {
    String name = assignment.group(1);
    if (Secrets.PLAIN_VARIABLES.contains(name)) {
      if (System.getenv(name) == null) {
        Notice.printOnce("%s: ignored %s, which must be a real variable".formatted(location, name));
      }
      return "";
    }
    String line = assignment.replaceFirst("$1=$2$3$4");
    // As in a shell, a final backslash continues a value that has no quotes.
    String literalBackslash = assignment.group(4) == null ? "\\\\" : "\\\\(?=.)";
    return Secrets.isOwnSetting(name) ? line.replaceAll(literalBackslash, "$0$0") : line;
  }
}
