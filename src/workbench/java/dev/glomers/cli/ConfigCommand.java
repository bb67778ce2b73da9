package dev.glomers.cli;

import dev.glomers.output.report.ConfigReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.part.Part;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.UserError;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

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
    ConfigReport.print(parts.get(0), Console.stdout());
  }
}
