package dev.glomers.cli;

import dev.glomers.cli.sweep.UserError;
import dev.glomers.part.Part;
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
  @Spec CommandSpec spec;

  @Mixin SolutionOption solution;

  @Parameters(
      paramLabel = "<part>",
      completionCandidates = PartArgument.Completions.class,
      description = "The part whose configuration to show, such as 3d or 3d-broadcast.")
  String partName;

  @Override
  public void run() {
    List<Part> parts = PartArgument.resolve(partName);
    UserError.throwUnless(parts.size() == 1, "config shows only one part at a time");
    Part part = parts.get(0);

    PrintWriter out = spec.commandLine().getOut();
    List<String> profiles = new ArrayList<>(part.configuration().getProfiles());
    Collections.reverse(profiles);
    out.println("# Active profiles: " + String.join(",", profiles));

    List<ConfigValue> settings = new ArrayList<>(part.settings());
    settings.sort(
        Comparator.comparingInt(ConfigValue::getConfigSourceOrdinal)
            .reversed()
            .thenComparing(ConfigValue::getConfigSourceName)
            .thenComparing(ConfigValue::getName));
    String previousHeading = null;
    for (ConfigValue setting : settings) {
      String heading =
          "# %s (priority %d)"
              .formatted(describeSource(setting), Math.max(0, setting.getConfigSourceOrdinal()));
      if (!heading.equals(previousHeading)) {
        out.println();
        out.println(heading);
        previousHeading = heading;
      }
      String profile = setting.getProfile() == null ? "" : "%" + setting.getProfile() + ".";
      out.println(
          profile
              + setting.getName()
              + "="
              + Objects.requireNonNullElse(setting.getValue(), setting.getRawValue()));
    }
    out.flush();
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
