package dev.glomers.cli;

import java.io.PrintWriter;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The command {@code glomers generate-completion}, which prints a shell completion script. */
@Command(
    name = "generate-completion",
    customSynopsis = "glomers generate-completion [options]",
    description = {
      "Print a tab completion script for bash and zsh.",
      "The script completes commands, options and parts."
    },
    footer = "source <(glomers generate-completion)")
final class CompletionCommand implements Runnable {
  @Spec CommandSpec spec;

  @Override
  public void run() {
    CommandLine root = spec.root().commandLine();
    PrintWriter out = spec.commandLine().getOut();
    out.print(AutoComplete.bash(root.getCommandName(), root));
    out.flush();
  }
}
