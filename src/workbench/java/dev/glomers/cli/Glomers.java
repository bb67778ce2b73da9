package dev.glomers.cli;

import dev.glomers.support.installation.BuildVersion;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The root picocli command, which lists the subcommands. A node bypasses it. */
@Command(
    name = "glomers",
    customSynopsis = "glomers <command> [options]",
    description = {
      "Solutions to the Gossip Glomers distributed systems challenges, a deterministic"
          + " simulator, and a tester for your own solutions.",
      "Run glomers <command> --help for the options of a command."
    },
    versionProvider = Glomers.class,
    // The help lists the commands in this order, which must follow CommandGroup.
    subcommands = {
      InitCommand.class,
      CheckCommand.class,
      SimulateCommand.class,
      WatchCommand.class,
      TestCommand.class,
      MaelstromCommand.class,
      PartsCommand.class,
      ConfigCommand.class,
      MergeCommand.class,
      ServeCommand.class,
      NodeCommand.class,
      CompletionCommand.class,
    },
    footer = {
      "glomers init quarkus my-nodes",
      "glomers check --watch",
      "glomers simulate all",
      "glomers test -w echo --bin ./my-node",
      "glomers watch 3c",
      "glomers maelstrom 3d",
    })
final class Glomers implements IVersionProvider {
  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help.")
  boolean help;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version and the Git commit.")
  boolean version;

  @Override
  public String[] getVersion() {
    return new String[] {"glomers " + BuildVersion.text()};
  }
}
