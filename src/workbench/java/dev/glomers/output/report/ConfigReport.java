package dev.glomers.output.report;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.spec.UnusedSettings;
import dev.glomers.spec.UnusedSettings.Overridden;
import io.smallrye.config.ConfigValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * Prints the settings of a part as a properties file, for {@code glomers config}. Each setting
 * stands under a comment that names its source, and the sources are sorted by priority. A comment
 * after a setting shows each different value that a file has for it.
 */
public final class ConfigReport {
  private static final String COMMENT = "# ";

  private ConfigReport() {}

  public static void print(Part part, Console out) {
    List<String> profiles = new ArrayList<>(part.configuration().getProfiles());
    Collections.reverse(profiles);
    printComment("Active profiles: " + String.join(",", profiles), out);

    List<ConfigValue> settings = new ArrayList<>(part.settings());
    settings.sort(
        Comparator.comparingInt(ConfigValue::getConfigSourceOrdinal)
            .reversed()
            .thenComparing(ConfigValue::getConfigSourceName)
            .thenComparing(ConfigValue::getName));
    List<Overridden> overridden = new UnusedSettings(Parts.find()).overriddenIn(part);
    String previousHeading = null;
    for (ConfigValue setting : settings) {
      String heading =
          "%s (priority %d)"
              .formatted(describeSource(setting), Math.max(0, setting.getConfigSourceOrdinal()));
      if (!heading.equals(previousHeading)) {
        out.println("");
        printComment(heading, out);
        previousHeading = heading;
      }
      String profile = setting.getProfile() == null ? "" : "%" + setting.getProfile() + ".";
      printProperty(profile + setting.getName() + "=" + setting.getValue(), out);
      for (Overridden other : overridden) {
        if (other.winner().getName().equals(setting.getName())) {
          printComment("instead of " + other.setting(), out);
        }
      }
    }
  }

  private static void printComment(String text, Console out) {
    Layout layout = new Layout(Layout.current().width() - COMMENT.length());
    layout.wrap("", 0, text).forEach(line -> out.println(COMMENT + line));
  }

  /**
   * Prints a property. A long one continues after a backslash, as in a properties file, which
   * ignores the indent of the next line. Lines break after a comma or a slash if they can.
   */
  private static void printProperty(String property, Console out) {
    int width = Layout.current().width();
    String rest = property;
    String indent = "";
    while (Layout.columns(indent + rest) > width) {
      String fitting = Layout.longestPrefix(rest, width - indent.length() - 1);
      int end = Math.max(fitting.lastIndexOf(','), fitting.lastIndexOf('/')) + 1;
      String line = end > 0 ? fitting.substring(0, end) : fitting;
      out.println(indent + line + "\\");
      rest = rest.substring(line.length());
      // A space at the start of a line counts only if it is escaped.
      indent = rest.startsWith(" ") ? "  \\" : "  ";
    }
    out.println(indent + rest);
  }

  /** Returns the name of a value's source, in words that do not assume SmallRye Config's terms. */
  private static String describeSource(ConfigValue setting) {
    String source = setting.getConfigSourceName();
    return switch (source) {
      case "SysPropConfigSource" -> "system properties and -D";
      case "EnvConfigSource" -> "environment variables";
      case "Runtime Values" -> "defaults recorded by the build";
      case "DefaultValuesConfigSource" -> "defaults in the code";
      default -> {
        String file = source.replaceFirst("^\\w+ConfigSource\\[source=(?:file:)?(.*)]$", "$1");
        yield UnusedSettings.shorten(file);
      }
    };
  }
}
