package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.output.page.RunAddress;
import dev.glomers.part.Part;
import dev.glomers.session.watch.WatchSession;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.SavedFailure;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code glomers watch}, which serves the visualizer for a simulated run. The fragment
 * of the printed URL is the run's {@link RunAddress}: the part, seed, options and injected faults
 * that determine the run.
 */
@Command(
    name = "watch",
    customSynopsis = "glomers watch <part|url> [options] [-- <argument>...]",
    description = {
      "Show a simulated run in the browser.",
      "The command starts the visualizer's web server and prints a URL. In the visualizer"
          + " you can step through the run, change its speed, rewind it, and click to kill nodes"
          + " or partition links. The URL records everything that you do. Stop the server with"
          + " Ctrl-C."
    },
    footer = {
      "glomers watch 3c",
      "glomers watch 4 --go ./cmd/counter",
      "glomers watch 3d --nemesis kill --seed 7",
      "glomers watch 4 --do '3.5 kill n0' --do '4 cut n1 n2' --at 3.4",
      "glomers watch 'http://127.0.0.1:1234/.../#part=3c-broadcast&v=6&seed=7'",
    })
@InGroup(OptionGroup.RUN)
final class WatchCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "<part|url>",
      completionCandidates = PartArgument.class,
      description = "A part, such as 3d, or a URL from the visualizer, to reopen that run.")
  @Nullable String partOrUrl;

  @Option(
      names = "--seed",
      paramLabel = "<n>",
      description = "The seed that determines the run. Default: 1.")
  @Nullable Long seed;

  @Parameters(
      index = "1..*",
      paramLabel = "<argument>",
      description = ProgramOptions.ARGUMENTS_HELP)
  List<String> moduleArguments = List.of();

  @Mixin ProgramOptions programOptions;

  @Mixin TestOptions testOptions;

  @Option(
      names = "--do",
      paramLabel = "<action>",
      description =
          "Intervene at a time in seconds, as in '2.5 kill n1'. May be repeated. The verbs"
              + " are kill, start, pause and resume (a node); cut and mend (partition and heal one"
              + " link, or all links of a node); lose (drop the next message from one node to"
              + " another); and ask (send a node a client request). A link that 'cut n0 n1' has"
              + " cut stays cut after 'mend n0'.")
  List<String> interventions = List.of();

  @InGroup(OptionGroup.VISUALIZER)
  @Option(
      names = "--at",
      paramLabel = "<s>",
      description =
          "The time in the run, in seconds, at which the visualizer opens. Default: the"
              + " start, or the sequence diagram if the run fails.")
  @Nullable String startTime;

  @Option(
      names = "--replay",
      paramLabel = "<file>",
      description = "Instead of a part, show a failure that glomers simulate saved.")
  @Nullable Path replayFile;

  @Mixin ListenOptions listenOptions;

  @Override
  public Integer call() throws IOException {
    UserProgram program = programOptions.toProgram(moduleArguments);
    SavedFailure saved = replayFile == null ? null : SavedFailure.read(replayFile);
    RunAddress address;
    if (saved == null) {
      address = addressOfArgument();
    } else {
      saved.versionWarning(List.of()).ifPresent(Notice::print);
      TestSpec test = saved.toSpec(program);
      program = test.program();
      address = withOptions(RunAddress.of(test).setStartTime("failure"));
    }
    WatchSession.run(address, program, saved, listenOptions.toAddress(), Quarkus::waitForExit);
    return ExitStatus.OK.code();
  }

  /** Returns the address of the part or the URL on the command line, with the options applied. */
  RunAddress addressOfArgument() {
    String argument = PartArgument.require(partOrUrl);
    if (!argument.contains("#")) {
      Part part = PartSelector.lookUpOne(argument);
      PartSelector.requireSolution(part);
      return withOptions(RunAddress.of(part.name()));
    }
    try {
      return withOptions(RunAddress.parse(argument.substring(argument.indexOf('#') + 1)));
    } catch (IllegalArgumentException e) {
      throw new UserError("invalid percent-encoding in the URL: " + argument);
    }
  }

  /** The properties of {@code -D} are not added here. They reach the address through the part. */
  private RunAddress withOptions(RunAddress address) {
    TestSpec.Builder changes =
        TestSpec.of(address.part())
            .properties(programOptions.solution.asProperties())
            .interventions(interventions);
    testOptions.addTo(changes);
    if (seed != null) {
      changes.seed(seed);
    }
    address.apply(changes.build());
    return startTime == null ? address : address.setStartTime(startTime);
  }
}
