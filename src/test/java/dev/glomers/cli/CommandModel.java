package dev.glomers.cli;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Builds picocli's model of the commands, with the options that {@link Main} adds. */
final class CommandModel {
  private CommandModel() {}

  static CommandLine root() {
    return new CommandLine(Glomers.class).addMixin("config", new ConfigOptions());
  }

  /** Returns the root command, followed by its subcommands in the order of the help. */
  static List<CommandSpec> commands() {
    CommandLine root = root();
    return Stream.concat(Stream.of(root), root.getSubcommands().values().stream())
        .map(CommandLine::getCommandSpec)
        .toList();
  }
}
