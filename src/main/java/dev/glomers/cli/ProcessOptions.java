package dev.glomers.cli;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code glomers test} that choose the runs of each test and what they print. */
final class ProcessOptions {
  @Option(
      names = "--test-count",
      paramLabel = "<n>",
      defaultValue = "1",
      description =
          "How many times to run each test, with consecutive seeds, stopping at its first"
              + " failure. Default: ${DEFAULT-VALUE}.")
  int runsPerTest;

  @Option(
      names = "--seed",
      paramLabel = "<n>",
      description =
          "The seed that generates the operations and faults. The timing of real processes"
              + " still varies from run to run. Default: a random seed.")
  @Nullable Long seed;

  @Option(
      names = "--run-to-end",
      description =
          "Run the whole test even after it is certain to fail. By default, a test ends within"
              + " seconds of a safety violation, except with --watch.")
  boolean runToEnd;

  @Option(
      names = "--log-stderr",
      description = "Print the nodes' stderr, with the node's name before each line.")
  boolean logStderr;

  @Option(
      names = "--log-net-send",
      description = "Print each message on stderr when it is sent, in the format of --trace.")
  boolean logNetSend;

  @Option(
      names = "--log-net-recv",
      description = "Print the id of each message on stderr when it is delivered.")
  boolean logNetRecv;

  @Option(
      names = "--watch",
      description =
          "Show the run live in the visualizer, where you can click to kill nodes and"
              + " partition links. Its URL is printed and stays available until Ctrl-C.")
  boolean watch;

  @Option(
      names = "--json",
      description = "Instead of a table, print one line of JSON for each run as soon as it ends.")
  boolean json;
}
