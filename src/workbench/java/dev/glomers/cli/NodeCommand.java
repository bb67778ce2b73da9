package dev.glomers.cli;

import dev.glomers.part.Parts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The help text and the usage errors of {@code glomers node}. This class never starts a node: if
 * the arguments are valid, the main method starts the node without picocli.
 */
@Command(
    name = "node",
    customSynopsis = "glomers node [<part>] [options]",
    description = {
      "Run one node of a part's solution.",
      "The node exchanges messages on stdin and stdout until stdin ends. Maelstrom starts"
          + " this command through the launcher target/nodes/<part>."
    },
    footer = {
      "glomers node 1-echo",
      "maelstrom test -w echo --bin target/nodes/1-echo --node-count 1",
    })
final class NodeCommand implements Runnable {
  @Spec CommandSpec spec;

  @Mixin SolutionOption solution;

  @Parameters(
      paramLabel = "<part>",
      completionCandidates = PartArgument.class,
      description =
          "The part whose solution to run, such as 3d or 3d-broadcast. Default: the"
              + " part that Quarkus's profile names, for example in QUARKUS_PROFILE.")
  String part;

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), Parts.find().describeUnknown(part));
  }
}
