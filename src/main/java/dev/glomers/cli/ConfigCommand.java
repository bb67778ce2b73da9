package dev.glomers.cli;

import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.UserError;
import io.smallrye.config.ConfigValue;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code glomers config}, which shows where each setting of a part comes from. */
@Command(
    name = "config",
    customSynopsis = "glomers config <part> [options]",
    description = {
      "Show a part's properties and where they are set.",
      "The output lists each property under the source that supplies its value. A source"
          + " overrides the sources below it."
    },
    footer = {"glomers config 3d", "glomers config 3d -Dglomers.gossip.interval=100ms"})
final class ConfigCommand implements Runnable {
  private static final String COMMENT = "# ";

  @Spec CommandSpec spec;

  @Mixin SolutionOption solution;

  @Parameters(
      paramLabel = "<part>",
      completionCandidates = PartArgument.class,
      description = "The part whose configuration to show, such as 3d or 3d-broadcast.")
  String partName;

  @Override
  public void run() {
    List<Part> parts = PartSelector.select(TestSpec.of(partName).build());
    UserError.throwUnless(parts.size() == 1, "config shows only one part at a time");
    Part part = parts.get(0);

    PrintWriter out = spec.commandLine().getOut();
    List<String> profiles = new ArrayList<>(part.configuration().getProfiles());
    Collections.reverse(profiles);
    printComment("Active profiles: " + String.join(",", profiles), out);

    List<ConfigValue> settings = new ArrayList<>(part.settings());
    settings.sort(
        Comparator.comparingInt(ConfigValue::getConfigSourceOrdinal)
            .reversed()
            .thenComparing(ConfigValue::getConfigSourceName)
            .thenComparing(ConfigValue::getName));
    String previousHeading = null;
    for (ConfigValue setting : settings) {
      String heading =
          "%s (priority %d)"
              .formatted(describeSource(setting), Math.max(0, setting.getConfigSourceOrdinal()));
      if (!heading.equals(previousHeading)) {
        out.println();
        printComment(heading, out);
        previousHeading = heading;
      }
      String profile = setting.getProfile() == null ? "" : "%" + setting.getProfile() + ".";
      String value = Objects.requireNonNullElse(setting.getValue(), setting.getRawValue());
      printProperty(profile + setting.getName() + "=" + value, out);
    }
    out.flush();
  }

  private static void printComment(String text, PrintWriter out) {
    Layout layout = new Layout(Layout.current().width() - COMMENT.length());
    layout.wrap("", 0, text).forEach(line -> out.println(COMMENT + line));
  }

  /**
   * Prints a property. A long one continues after a backslash, as in a properties file, which
   * ignores the indent of the next line. Lines break after a comma or a slash if they can.
   */
  private static void printProperty(String property, PrintWriter out) {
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
    String workingDirectory = Path.of("").toAbsolutePath() + "/";
    return switch (source) {
      case "SysPropConfigSource" -> "system properties and -D";
      case "EnvConfigSource" -> "environment variables";
      case "Runtime Values" -> "defaults recorded by the build";
      case "DefaultValuesConfigSource" -> "defaults in the code";
      default -> {
        String file = source.replaceFirst("^\\w+ConfigSource\\[source=(?:file:)?(.*)]$", "$1");
        yield file.startsWith(workingDirectory) ? file.substring(workingDirectory.length()) : file;
      }
    };
  }
}
