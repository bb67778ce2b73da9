package dev.glomers.cli;

import dev.glomers.maelstrom.Maelstrom;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that locates Maelstrom, for a command that cannot work without it. */
final class MaelstromOption {
  @Option(
      names = "--maelstrom",
      paramLabel = "<file>",
      description =
          "The maelstrom script, or its directory. Default: the environment variable"
              + " MAELSTROM, or else the script on the PATH.")
  Optional<Path> location = Optional.empty();

  Maelstrom find() {
    return find(location);
  }

  static Maelstrom find(Optional<Path> location) {
    return Maelstrom.find(location, System.getenv())
        .orElseThrow(
            () ->
                new UserError(
                    "Maelstrom was not found: unpack release 0.2.4 from"
                        + " https://github.com/jepsen-io/maelstrom/releases/tag/v0.2.4 and name it"
                        + " with --maelstrom or the variable MAELSTROM, or put it on the PATH;"
                        + " glomers simulate works without Maelstrom"));
  }
}
