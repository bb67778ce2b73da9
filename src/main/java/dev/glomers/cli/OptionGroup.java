package dev.glomers.cli;

import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The options that stand under one heading in a command's help. A group affects only the help.
 * Picocli's {@code @ArgGroup} can print headings too, but it also changes how options are parsed.
 *
 * <p>Add each new option to a group in {@link #of}, or {@code HelpTest} fails.
 *
 * @param note a paragraph that applies to all options of the group, or an empty string
 * @param names the long names of the options, with the most commonly used option first
 */
record OptionGroup(String heading, String note, List<String> names) {
  static final OptionGroup TEST =
      group(
              "Test options",
              "--node-count --nodes --time-limit --rate --concurrency --latency --latency-dist"
                  + " --topology --availability --consistency-models --key-count --max-txn-length"
                  + " --max-writes-per-key --no-wrap-around")
          .withNote(
              "Test and fault options override the part's official test. A default applies only if"
                  + " the official test does not set the option either.");

  static final OptionGroup FAULTS =
      group(
          "Fault options",
          "--nemesis --nemesis-interval --victims --heal --recovery --faults --operations");

  private static final OptionGroup GENERAL = group("General options", "--parts -D --help");

  private static final OptionGroup SOLUTION = group("Solution options", "--solution");

  private static final OptionGroup SIMULATED_NODE = group("Node options", "--go --bin --solution");

  private static final String ONE_FILE_PER_TEST =
      " If several tests run, each test's name is added to the file names.";

  /** Returns the groups of a command in the order in which its help shows them. */
  static List<OptionGroup> of(CommandSpec command) {
    return switch (command.name()) {
      case "glomers" -> List.of(group("General options", "--parts -D --help --version"));
      case "simulate" ->
          List.of(
              SIMULATED_NODE,
              TEST,
              FAULTS,
              group(
                  "Sweep options",
                  "--seed --seeds --budget --fail-fast --swarm --until-marked --reconcile --shard"),
              group("Output options", "--report --trace --history --json --log-stderr")
                  .withNote(
                      "The output files and the log show the first invalid seed, or else the first"
                          + " seed over a limit, or else the first seed."
                          + ONE_FILE_PER_TEST),
              group("Failure options", "--replay --save --shrink"),
              GENERAL);
      case "test" ->
          List.of(
              group("Program options", "--bin --go --solution --workload"),
              TEST,
              group("Node name options", "--node --nodes-file"),
              FAULTS.withNote(
                  "Only the simulator can inject the faults "
                      + String.join(", ", Fault.idsWhere(fault -> !fault.worksOn(NodeKind.PROCESS)))
                      + "."),
              group("Run options", "--seed --test-count --run-to-end --shrink"),
              group(
                      "Output options",
                      "--report --trace --history --json --log-stderr --log-net-send"
                          + " --log-net-recv")
                  .withNote("The output files show the last run of a test." + ONE_FILE_PER_TEST),
              group("Store options", "--store --no-store"),
              group("Visualizer options", "--watch --port --host"),
              GENERAL);
      case "watch" ->
          List.of(
              SIMULATED_NODE,
              group("Run options", "--seed --do --replay"),
              TEST,
              FAULTS,
              group("Visualizer options", "--at --port --host"),
              GENERAL);
      case "maelstrom" ->
          List.of(SOLUTION, group("Maelstrom options", "--maelstrom --goals --attempts"), GENERAL);
      case "serve" ->
          List.of(group("Server options", "--store --port --host --maelstrom"), GENERAL);
      case "config", "node" -> List.of(SOLUTION, GENERAL);
      default -> List.of(GENERAL);
    };
  }

  /** Creates a group without a note, from option names that are separated by spaces. */
  private static OptionGroup group(String heading, String names) {
    return new OptionGroup(heading, "", List.of(names.split(" ")));
  }

  private OptionGroup withNote(String newNote) {
    return new OptionGroup(heading, newNote, names);
  }

  /** Looks up this group's options in a command that has this group. */
  List<OptionSpec> optionsIn(CommandSpec command) {
    return names.stream().map(command::findOption).toList();
  }
}
