package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.config.CommandLineProperties;
import dev.glomers.output.page.LiveRun;
import dev.glomers.output.page.VisualizerHtml;
import dev.glomers.output.page.VisualizerServer;
import dev.glomers.session.process.Observers;
import dev.glomers.session.process.ProcessSession;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.TestSpec.Mode;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import io.quarkus.runtime.Quarkus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code glomers test}, which tests any program as real processes on the real clock. It
 * accepts the command line of {@code maelstrom test}, with the exceptions in {@link JepsenOptions}.
 */
@Command(
    name = "test",
    customSynopsis = "glomers test [<part>] [options] [-- <argument>...]",
    description = {
      "Test any program that speaks Maelstrom's protocol.",
      "The nodes run as real processes on the real clock, with the simulator's network,"
          + " clients, faults and checkers. The options of maelstrom test work here too."
    },
    footer = {
      "glomers test 3d --bin ./my-node",
      "glomers test 3 --bin ./my-node",
      "glomers test 4 --go ./cmd/counter",
      "glomers test -w broadcast --bin ./my-node --node-count 5 --time-limit 20",
      "glomers test -w g-set --bin ./my-node --nemesis kill --report report.html",
      "glomers test -w echo --bin python3 -- /home/me/echo.py",
    })
final class TestCommand implements Callable<Integer> {
  private static final Duration DEFAULT_SHRINK_BUDGET = Duration.ofSeconds(60);

  @Mixin TargetOptions target;

  @Mixin TestOptions testOptions;

  @Mixin NodeNameOptions nodeNameOptions;

  @Mixin ListenOptions listenOptions;

  @Mixin OutputOptions outputOptions;

  @Mixin StoreOptions storeOptions;

  @Mixin JepsenOptions jepsenOptions;

  @InGroup(OptionGroup.RUN)
  @Option(
      names = "--test-count",
      paramLabel = "<n>",
      defaultValue = "1",
      description =
          "How many times to run each test, with consecutive seeds, stopping at its first"
              + " failure. Default: ${DEFAULT-VALUE}.")
  int runsPerTest;

  @InGroup(OptionGroup.RUN)
  @Option(
      names = "--seed",
      paramLabel = "<n>",
      description = "The seed that generates the operations and faults. Default: a random seed.")
  @Nullable Long seed;

  @InGroup(OptionGroup.RUN)
  @Option(
      names = "--do",
      paramLabel = "<action>",
      description =
          "Intervene as in glomers watch, but at a time in seconds after the clients have"
              + " begun.")
  List<String> interventions = List.of();

  @InGroup(OptionGroup.RUN)
  @Option(
      names = "--run-to-end",
      description =
          "Run the whole test even after it is certain to fail. By default, a test ends within"
              + " seconds of a safety violation, except with --watch.")
  boolean runToEnd;

  @InGroup(OptionGroup.OUTPUT)
  @Option(names = "--log-stderr", description = "Print the nodes' stderr.")
  boolean logStderr;

  @InGroup(OptionGroup.OUTPUT)
  @Option(
      names = "--log-net-send",
      description = "Print each message on stderr when it is sent, in the format of --trace.")
  boolean logNetSend;

  @InGroup(OptionGroup.OUTPUT)
  @Option(
      names = "--log-net-recv",
      description = "Print the id of each message on stderr when it is delivered.")
  boolean logNetRecv;

  @InGroup(OptionGroup.VISUALIZER)
  @Option(names = "--watch", description = "Show the run live in the visualizer.")
  boolean watch;

  @InGroup(OptionGroup.RUN)
  @Option(
      names = "--shrink",
      paramLabel = "<time>",
      converter = TimeConverter.class,
      description =
          "Roughly how long to search for a smaller test that fails in the same way, with --go"
              + " or --cargo"
              + " first in the simulator. Default: 60s, or 0s (no search) with --json or --watch.")
  @Nullable Duration shrinkBudget;

  @Override
  public Integer call() throws IOException {
    jepsenOptions.rejectUnsupported();
    UserError.throwUnless(watch || !listenOptions.isGiven(), "--host and --port require --watch");
    LiveRun liveRun = watch ? new LiveRun() : null;
    ProcessSession.Settings settings = toSettings(liveRun);
    TestSpec test = toTest();
    if (liveRun == null) {
      return ProcessSession.run(test, settings).code();
    }
    try (VisualizerServer server =
        listenOptions.toAddress().listen(VisualizerHtml.forLiveRun(), liveRun)) {
      Notice.print(server.url());
      ExitStatus status = ProcessSession.run(test, settings);
      Notice.print("the visualizer stays available until Ctrl-C: " + server.url());
      Quarkus.waitForExit();
      return status.code();
    }
  }

  private TestSpec toTest() {
    TestSpec.Builder test = target.toTest().interventions(interventions);
    testOptions.addTo(test);
    nodeNameOptions.addTo(test);
    if (seed != null) {
      test.seed(seed);
    }
    return test.modeIf(runToEnd, Mode.RUN_TO_END).properties(CommandLineProperties.get()).build();
  }

  private ProcessSession.Settings toSettings(@Nullable LiveRun liveRun) {
    UserError.throwUnless(runsPerTest > 0, "--test-count must be positive");
    Duration defaultBudget = outputOptions.json || watch ? Duration.ZERO : DEFAULT_SHRINK_BUDGET;
    return new ProcessSession.Settings(
        runsPerTest,
        outputOptions.toFiles(),
        storeOptions.toStore(),
        outputOptions.json,
        new Observers(logStderr, logNetSend, logNetRecv, liveRun),
        Objects.requireNonNullElse(shrinkBudget, defaultBudget));
  }
}
