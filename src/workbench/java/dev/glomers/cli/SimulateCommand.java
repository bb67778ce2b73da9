package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.config.CommandLineProperties;
import dev.glomers.session.simulate.ReplaySession;
import dev.glomers.session.simulate.SimulateSession;
import dev.glomers.spec.SavedFailure;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.sweep.SweepPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code glomers simulate}, which runs tests in the deterministic simulator. */
@Command(
    name = "simulate",
    customSynopsis = "glomers simulate <part|all> [options] [-- <argument>...]",
    description = {
      "Run a part's official test in the simulator.",
      "Nodes, clients and network all run on a virtual clock, and a seed determines the whole"
          + " run. The nodes are the beans of your Quarkus project, Glomers' own solutions,"
          + " or the program that you name with --go,"
          + " --cargo or --bin."
          + " Options that Maelstrom also has mean the same here. For"
          + " broadcast and g-set, the reported latency is the time that a value takes to reach"
          + " all nodes; otherwise it is the latency of operations. On Ctrl-C, the command prints"
          + " the results so far."
    },
    footer = {
      "glomers simulate all",
      "glomers simulate 3d --seeds 1000",
      "glomers simulate 4 --go ./cmd/counter --seeds 100",
      "glomers simulate 3c --cargo . --bin broadcast --seeds 100",
      "glomers simulate 3d --nemesis partition --report report.html",
      "glomers simulate 4 --nemesis partition,kill --seed 7 --trace trace.jsonl",
      "glomers simulate all --seed random --budget 8h --json >sweep.jsonl",
    })
final class SimulateCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "<part|all>",
      completionCandidates = PartArgument.class,
      description =
          "A part, such as 3d; a challenge, such as 3, whose parts run until one fails;"
              + " or 'all' to run every part in turn.")
  @Nullable String part;

  @Parameters(
      index = "1..*",
      paramLabel = "<argument>",
      description = ProgramOptions.ARGUMENTS_HELP)
  List<String> moduleArguments = List.of();

  @Mixin ProgramOptions programOptions;

  @Mixin TestOptions testOptions;

  @Mixin SweepOptions sweep;

  @Mixin OutputOptions output;

  @InGroup(OptionGroup.OUTPUT)
  @Option(names = "--log-stderr", description = "Print the nodes' log of one seed on stderr.")
  boolean logStderr;

  @InGroup(OptionGroup.FAILURE)
  @Option(names = "--replay", paramLabel = "<file>", description = "Rerun a saved failure.")
  @Nullable Path replayFile;

  @InGroup(OptionGroup.FAILURE)
  @Option(
      names = "--save",
      paramLabel = "<file>",
      description = "Where to save the shrunk failure, for --replay. Default: a temporary file.")
  @Nullable Path saveFile;

  @InGroup(OptionGroup.FAILURE)
  @Option(
      names = "--shrink",
      paramLabel = "<time>",
      converter = TimeConverter.class,
      description =
          "How long to search for a smaller run that fails in the same way. With 0s,"
              + " nothing is shrunk or saved. Default: 60s.")
  Duration shrinkBudget = SimulateSession.DEFAULT_SHRINK_BUDGET;

  @Override
  public Integer call() throws IOException {
    SweepPlan plan = sweep.toPlan();
    SimulateSession.Settings settings =
        new SimulateSession.Settings(
            plan, output.toFiles(), output.json, logStderr, shrinkBudget, saveFile);
    if (replayFile == null) {
      UserProgram program = programOptions.toProgram(moduleArguments);
      TestSpec.Builder test = TestSpec.of(PartArgument.require(part)).program(program);
      return SimulateSession.run(withOptions(test, plan), settings).code();
    }
    // The file names the part, so even the first positional argument belongs to the module.
    List<String> arguments =
        Stream.concat(Stream.ofNullable(part), moduleArguments.stream()).toList();
    SavedFailure saved = SavedFailure.read(replayFile);
    TestSpec.Builder test = saved.toSpec(programOptions.toProgram(arguments)).but();
    return ReplaySession.run(replayFile, saved, withOptions(test, plan), settings).code();
  }

  /** Adds the options and properties of the command line to a test. */
  private TestSpec withOptions(TestSpec.Builder test, SweepPlan plan) {
    testOptions.addTo(test);
    sweep.addTo(test, plan);
    return test.properties(CommandLineProperties.get()).build();
  }
}
