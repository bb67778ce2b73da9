package dev.glomers.cli;

import dev.glomers.part.PartSources;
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

  @Option(
      names = PartSources.DIRECTORY_OPTION,
      paramLabel = "<directory>",
      scope = ScopeType.INHERIT,
      description =
          "A directory that defines your own parts, in files named"
              + " application-<part>.properties. Default: the environment variable "
              + PartSources.DIRECTORY_VARIABLE
              + ".")
  @Nullable String directory;

  @Option(
      names = "-D",
      paramLabel = "<name=value>",
      mapFallbackValue = "",
      scope = ScopeType.INHERIT,
      description = "Set a configuration property.")
  @Nullable Map<String, String> properties;
}
