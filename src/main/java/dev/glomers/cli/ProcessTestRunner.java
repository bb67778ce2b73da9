package dev.glomers.cli;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.Explanation;
import dev.glomers.explanation.Transcript;
import dev.glomers.guest.process.ProcessPlatform;
import dev.glomers.guest.trial.Program;
import dev.glomers.guest.trial.ShrinkableFailure;
import dev.glomers.guest.trial.TestRunner;
import dev.glomers.limits.SizeLimits;
import dev.glomers.output.page.LiveRun;
import dev.glomers.output.page.Recording;
import dev.glomers.output.terminal.Progress;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import dev.glomers.sweep.TestCase;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Runs the tests of one {@code glomers test} command on real processes, one run at a time, and
 * explains each failure.
 */
final class ProcessTestRunner {
  private static final long RANDOM_SEED_BOUND = 1_000_000;

  private final ProcessOptions options;
  private final OutputWriter writer;
  private final LiveRun liveRun;
  private final PrintWriter out;

  /** Whether a run was invalid without a single operation, which means its nodes never started. */
  private boolean nodesFailedToStart;

  private final Map<Sweep, ShrinkableFailure> failures = new LinkedHashMap<>();

  /**
   * Creates a runner.
   *
   * @param liveRun the connection to the visualizer, which shows each run and can inject faults
   * @param out the destination of the JSON lines
   */
  ProcessTestRunner(ProcessOptions options, OutputWriter writer, LiveRun liveRun, PrintWriter out) {
    this.options = options;
    this.writer = writer;
    this.liveRun = liveRun;
    this.out = out;
  }

  /** Returns whether some nodes never started, or a requested file could not be written. */
  boolean hadError() {
    return nodesFailedToStart || writer.hasFailed();
  }

  /** Returns the failed run of each sweep that did not pass, in the order of the sweeps. */
  Map<Sweep, ShrinkableFailure> failures() {
    return failures;
  }

  /**
   * Runs the sweep's test with consecutive seeds, until a run fails or {@code --test-count} runs
   * have passed, and adds the results to the sweep.
   *
   * @param fileSuffix the text to add to the names of the output files
   */
  void run(Sweep sweep, Program program, String fileSuffix) throws IOException {
    SizeLimits.requireFeasible(sweep.testCase().test());
    long firstSeed =
        options.seed == null
            ? ThreadLocalRandom.current().nextLong(RANDOM_SEED_BOUND)
            : options.seed;
    while (sweep.runCount() < options.runsPerTest && sweep.passed()) {
      Transcript transcript = new Transcript();
      Run run = runSeed(sweep, program, firstSeed + sweep.runCount(), transcript, fileSuffix);
      sweep.add(run.withoutHistory());
      sweep.recordPeerTraffic(transcript);
      Explainer.explain(run, transcript, sweep.limits())
          .ifPresent(explanation -> rememberFailure(sweep, program, run, explanation));
      if (options.json) {
        out.println(SweepLine.of(sweep, run).toJson());
        out.flush();
      }
    }
  }

  private Run runSeed(
      Sweep sweep, Program program, long seed, Transcript transcript, String fileSuffix)
      throws IOException {
    TestCase testCase = sweep.testCase();
    Recording recording = sweep.newRecording(seed);
    liveRun.switchTo(recording);
    RunProgress progress = new RunProgress(testCase.test(), System::nanoTime);
    try (ProcessPlatform platform = program.newPlatform(options.logStderr);
        Progress display = Progress.start(testCase.name())) {
      display.follow(progress::describe);
      Simulation simulation =
          newSimulation(testCase, platform).directed(liveRun::setInterventionHandler);
      Trace visualizer = options.watch ? recording.trace() : Trace.NONE;
      Trace observers = Trace.all(progress, messageLog(), transcript, visualizer);
      Run run =
          writer.runAndStore(
              sweep,
              seed,
              fileSuffix,
              platform,
              files -> simulation.run(seed, Trace.all(observers, files)));
      if (options.watch) {
        recording.finish(run, sweep.isOfficial());
        writer.updateIfFailed(sweep, run, recording, /* rewriteFiles= */ () -> {});
      }
      return run;
    }
  }

  private Simulation newSimulation(TestCase testCase, ProcessPlatform platform) {
    Simulation simulation = Simulation.of(testCase.test(), platform);
    return options.runToEnd || options.watch ? simulation : simulation.endingEarly(kind -> true);
  }

  private void rememberFailure(Sweep sweep, Program program, Run run, Explanation explanation) {
    nodesFailedToStart |= run.operations() == 0 && !run.valid();
    // The shrinker compares explanations, so its runs end as this run did. They go on past other
    // kinds of anomalies, which may appear before the kind that the shrinker looks for.
    TestRunner runner =
        run.endedEarlyAt().isPresent()
            ? program.endingEarlyOn(explanation.headline().kind())
            : program;
    failures.put(sweep, new ShrinkableFailure(sweep.testCase(), runner, run, explanation));
  }

  /** Returns a trace that logs messages to stderr, if the options request that. */
  private Trace messageLog() {
    Trace messageLog = new JsonLinesTrace(System.err::println);
    return new Trace() {
      @Override
      public void sent(long timeNanos, Packet packet) {
        if (options.logNetSend) {
          messageLog.sent(timeNanos, packet);
        }
      }

      @Override
      public void delivered(long timeNanos, Packet packet) {
        if (options.logNetRecv) {
          messageLog.delivered(timeNanos, packet);
        }
      }
    };
  }
}
