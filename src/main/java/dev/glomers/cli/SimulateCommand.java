package dev.glomers.cli;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.guest.module.ModuleReplay;
import dev.glomers.guest.module.ModuleSource;
import dev.glomers.guest.module.UserModule;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.world.StallMonitor;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.sweep.SavedFailure;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.ToIntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * The command {@code glomers simulate}, which runs tests in the deterministic simulator. This class
 * handles {@code --replay}; {@link SimulateSession} does the rest of the work.
 */
@Command(
    name = "simulate",
    customSynopsis = "glomers simulate <part|all> [options] [-- <argument>...]",
    description = {
      "Run a part's official test in the simulator.",
      "Nodes, clients and network all run on a virtual clock, and a seed determines the whole"
          + " run. The nodes are this project's Java solutions, or your own with --go or --bin."
          + " Options that Maelstrom also has mean the same here. For"
          + " broadcast and g-set, the reported latency is the time that a value takes to reach"
          + " all nodes; otherwise it is the latency of operations. On Ctrl-C, the command prints"
          + " the results so far."
    },
    footer = {
      "glomers simulate all",
      "glomers simulate 3d --seeds 1000",
      "glomers simulate 4 --go ./cmd/counter --seeds 100",
      "glomers simulate 3d --nemesis partition --report report.html",
      "glomers simulate 4 --nemesis partition,kill --seed 7 --trace trace.jsonl",
      "glomers simulate all --seed random --budget 8h --json >sweep.jsonl",
    })
final class SimulateCommand implements Callable<Integer> {
  private static final String REPLAY = "--replay";

  @Spec CommandSpec spec;

  @Mixin SimulateOptions options;

  @Mixin TestOptions testOptions;

  @Mixin SolutionOption solution;

  @Override
  public Integer call() throws Exception {
    if (options.failure.replayFile != null) {
      return replay(options.failure.replayFile).code();
    }
    Optional<ModuleSource> source = options.module.source(options.moduleArguments);
    if (source.isEmpty()) {
      return runUnlessStuck(newSession(new SimulatedNodes.Solutions())).code();
    }
    PartArgument.resolve(options.part.name); // A mistyped part should not wait for the build.
    try (UserModule module = new UserModule(source.get())) {
      return newSession(new SimulatedNodes.OwnModule(module, test -> 0)).run().code();
    }
  }

  private SimulateSession newSession(SimulatedNodes nodes) {
    return new SimulateSession(options, testOptions, nodes, spec.commandLine());
  }

  private ExitStatus replay(Path file) throws Exception {
    SavedFailure saved = SavedFailure.read(file);
    Map<String, String> properties = new HashMap<>(saved.properties());
    properties.keySet().removeAll(CommandLineProperties.get().keySet());
    properties.forEach(System::setProperty);
    try {
      // Parsing again overwrites the fields of the mixins that the session reads.
      spec.root().commandLine().parseArgs(argumentsForReplay(saved));
      options.failure.replayFile = file; // The saved arguments have replaced this option.
      Optional<ModuleSource> source =
          options.module.sourceForReplayOf(saved, options.moduleArguments);
      return source.isEmpty() ? replaySolution(saved) : replayModule(saved, source.get());
    } finally {
      properties.keySet().forEach(System::clearProperty);
    }
  }

  private ExitStatus replaySolution(SavedFailure saved) throws Exception {
    SimulateSession session = newSession(new SimulatedNodes.Solutions());
    try {
      return runUnlessStuck(session);
    } finally {
      warnAboutVersion(saved, session);
    }
  }

  private ExitStatus replayModule(SavedFailure saved, ModuleSource source) throws Exception {
    try (UserModule module = new UserModule(source)) {
      // A sweep tries other seeds instead of other timings.
      Optional<ModuleReplay> inexact =
          ModuleReplay.ifInexact(saved, module).filter(unused -> !options.sweep.isSweep());
      ToIntFunction<OfficialTest> variation =
          test -> inexact.map(replay -> replay.findFailingVariation(test)).orElse(0);
      SimulateSession session = newSession(new SimulatedNodes.OwnModule(module, variation));
      ExitStatus status = session.run();
      Optional<ModuleReplay> changed = inexact.filter(ModuleReplay::hasModuleChanged);
      if (changed.isPresent() && status != ExitStatus.ERROR) {
        PrintWriter out = options.json ? spec.commandLine().getErr() : spec.commandLine().getOut();
        out.println();
        Layout.current()
            .paragraph("", changed.get().conclusion(session.lastAnomalies()))
            .forEach(out::println);
        out.flush();
      }
      warnAboutVersion(saved, session);
      return status;
    }
  }

  private static void warnAboutVersion(SavedFailure saved, SimulateSession session) {
    saved
        .versionWarning(session.lastAnomalies())
        .ifPresent(warning -> System.err.println("glomers: " + warning));
  }

  /**
   * Runs the session on another thread, and abandons that thread if a node waits in a way that
   * cannot be interrupted. The {@link StallMonitor} has printed the node's line by then.
   */
  private static ExitStatus runUnlessStuck(SimulateSession session) throws Exception {
    FutureTask<ExitStatus> task = new FutureTask<>(session::run);
    Runnable abandon = () -> task.cancel(/* mayInterruptIfRunning= */ false);
    StallMonitor.addStuckListener(abandon);
    try {
      Thread thread = new Thread(task, "session");
      thread.setDaemon(true);
      thread.start();
      return task.get();
    } catch (CancellationException e) {
      System.err.println("glomers: the simulation cannot continue, because a node is blocked");
      return ExitStatus.TEST_FAILED;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof Exception cause ? cause : e;
    } finally {
      StallMonitor.removeStuckListener(abandon);
    }
  }

  /** Returns the user's command line, with the saved arguments in place of {@code --replay}. */
  private String[] argumentsForReplay(SavedFailure saved) {
    List<String> arguments = new ArrayList<>(spec.commandLine().getParseResult().originalArgs());
    arguments.removeIf(argument -> argument.startsWith(REPLAY + "="));
    int replayIndex = arguments.indexOf(REPLAY);
    if (replayIndex >= 0) {
      arguments.subList(replayIndex, replayIndex + 2).clear();
    }
    arguments.addAll(arguments.indexOf(spec.name()) + 1, saved.arguments());
    return arguments.toArray(String[]::new);
  }
}
