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
    description = "Print a bash and zsh script for tab completion of commands, options and parts.",
    footerHeading = "%nExample:%n",
    footer = "  source <(glomers generate-completion)")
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
