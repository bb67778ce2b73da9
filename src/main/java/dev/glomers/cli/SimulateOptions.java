package dev.glomers.cli;

import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code glomers simulate}, except those that change the test itself. */
final class SimulateOptions {
  @Mixin PartArgument part;

  @Parameters(index = "1..*", paramLabel = "<argument>", description = ModuleOptions.ARGUMENTS_HELP)
  List<String> moduleArguments = List.of();

  @Mixin ModuleOptions module;

  @Mixin SweepOptions sweep;

  @Mixin OutputOptions output;

  @Mixin FailureOptions failure;

  @Option(
      names = "--reconcile",
      description =
          "Check that the nodes are deterministic: run each seed twice more, and fail if the runs"
              + " differ.")
  boolean checkDeterminism;

  @Option(
      names = "--json",
      description = "Instead of a table, print one line of JSON for each run as soon as it ends.")
  boolean json;

  @Option(
      names = "--log-stderr",
      description = "Print the nodes' log of one seed on stderr, with the time of each line.")
  boolean logStderr;
}
