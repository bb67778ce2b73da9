package dev.glomers.cli;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.output.report.TestText;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.startup.StartOptions;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The options {@code --parts} and {@code -D}, which change the configuration. Their values are
 * needed before Quarkus starts, so {@link StartOptions} extracts them by hand. The picocli options
 * exist only so that every command accepts them and shows them in its help.
 */
final class ConfigOptions {
  static final String PROPERTY_OPTION = "-D";

  @Option(
      names = Parts.DIRECTORY_OPTION,
      paramLabel = "<directory>",
      scope = ScopeType.INHERIT,
      description =
          "A directory that defines your own parts, in files named"
              + " application-<part>.properties. Default: the environment variable "
              + Parts.DIRECTORY_VARIABLE
              + ".")
  @Nullable String directory;

  @Option(
      names = PROPERTY_OPTION,
      paramLabel = "<name=value>",
      mapFallbackValue = "",
      scope = ScopeType.INHERIT,
      description =
          "Set a configuration property. The value overrides all files and environment variables.")
  @Nullable Map<String, String> properties;

  /** Returns the options that set this command's properties, each preceded by a space. */
  static String propertiesAsCommandLine() {
    StringBuilder options = new StringBuilder();
    CommandLineProperties.get()
        .forEach(
            (name, value) ->
                options.append(
                    name.equals(Solution.PROPERTY)
                        ? " " + SolutionOption.NAME + " " + TestText.shellQuote(value)
                        : " " + TestText.shellQuote(PROPERTY_OPTION + name + "=" + value)));
    return options.toString();
  }
}
