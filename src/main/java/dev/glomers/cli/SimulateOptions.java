package dev.glomers.cli;

import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The arguments of {@code glomers simulate}, except those that change the test itself. */
final class SimulateOptions {
  @Mixin PartArgument part;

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
