package dev.glomers.check.ladder;

import dev.glomers.check.ladder.Trial.Outcome;
import dev.glomers.check.ladder.Trial.RealRun;
import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Operation;
import dev.glomers.output.files.OutputWriter;
import dev.glomers.output.page.Recording;
import dev.glomers.output.store.NodeLogs;
import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.session.nodes.Interference;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.spec.SavedModule;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.UserError;
import dev.glomers.support.files.Directories;
import dev.glomers.sweep.Sweep;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Runs single trials of one part, and hides most differences between simulated and real nodes.
 * Several threads may run trials at the same time. Closing the runner deletes the nodes' logs.
 */
final class TrialRunner implements AutoCloseable {
  private static final long MAX_LOG_BYTES_PER_NODE = 16 << 20;

  /** Gives the messages of a bounded loop enough time that the virtual clock gets on. */
  private static final int JITTER_OF_LOOPS_MILLIS = 40;

  /** In this time, a node can make about 200,000 calls in a row despite the delays of pipes. */
  private static final double PATIENT_SECONDS = 180;

  /** A single message that circulates without latency exceeds this. */
  private static final int STORM_LIMIT_FOR_FIRST_SECOND = 4500;

  /** Flooding 25 nodes in part 3d needs a third of this. Real processes can take over. */
  private static final int STORM_LIMIT_FOR_SMALL_TESTS = 15_000;

  private final TestSpec spec;
  private final Part part;
  private final NodesUnderTest nodes;
  private final Ladder ladder;
  private final TrialJudge judge;
  private final UnconfirmedRuns unconfirmedRuns = new UnconfirmedRuns();
  private final Pursuit pursuit;
  private final PartProgress progress = new PartProgress();
  private final FloodWarning floodWarning;

  /** Owns the logs of real processes. */
  private final CleanupScope scope;

  /** The run that shows a bounded loop of the simulated nodes, once a trial has found one. */
  private Optional<Outcome> busyLoop = Optional.empty();

  /**
   * Creates a runner.
   *
   * @param spec names the part and its program, for the commands that repeat a trial
   */
  TrialRunner(TestSpec spec, Part part, NodesUnderTest nodes) {
    this.part = part;
    this.nodes = nodes;
    this.spec =
        spec.but()
            .runner(isSimulated() ? TestSpec.Runner.SIMULATOR : TestSpec.Runner.PROCESSES)
            .build();
    ladder = new Ladder(part, isSimulated(), nodes.canBePreempted());
    judge = new TrialJudge(part, ladder);
    pursuit = new Pursuit(ladder);
    floodWarning = new FloodWarning(part.name());
    scope = CleanupScope.open();
  }

  NodesUnderTest nodes() {
    return nodes;
  }

  Ladder ladder() {
    return ladder;
  }

  /** Returns the record to which this runner adds each of its runs. */
  UnconfirmedRuns unconfirmedRuns() {
    return unconfirmedRuns;
  }

  /** Returns the pursuit to which this runner shows each of its runs. */
  Pursuit pursuit() {
    return pursuit;
  }

  PartProgress progress() {
    return progress;
  }

  boolean isSimulated() {
    return nodes instanceof NodesUnderTest.Simulated;
  }

  boolean runsBeans() {
    return spec.program() == null;
  }

  boolean simulatesRust() {
    return isSimulated()
        && spec.program() != null
        && spec.program().kind() == UserProgram.Kind.CARGO;
  }

  /** Returns the simulation of a test. The nodes must be simulated. */
  Simulation simulationOf(OfficialTest test) {
    // A broken invariant is only a weakness, which must not hide a later failure.
    return ((NodesUnderTest.Simulated) nodes)
        .simulation(part, test)
        .continuingAfterBrokenInvariant();
  }

  /**
   * Returns the simulation that runs a trial, which has jitter once the nodes are known to loop.
   */
  Simulation simulationOf(Trial trial) {
    OfficialTest test = trial.test();
    Simulation simulation =
        busyLoop.isEmpty()
            ? simulationOf(test)
            : simulationOf(test.but().with(TestOption.JITTER, JITTER_OF_LOOPS_MILLIS).build())
                .knowingOfLoop();
    return simulation.limitingEventsPerSecond(stormLimit(trial));
  }

  /** Returns the module that a saved failure has to record. The nodes must be simulated. */
  Optional<SavedModule> savedModule() {
    return ((NodesUnderTest.Simulated) nodes).toSaved();
  }

  /**
   * Runs a trial.
   *
   * @throws UserError if the run allows no verdict
   */
  Outcome run(Trial trial, Trace listener) throws IOException {
    // On a slow machine, real processes make too few commits for a race, so a probe commits a lower
    // Kafka offset on purpose.
    Outcome outcome =
        run(
            trial,
            listener,
            ladder.isOfficial(trial) ? Simulation::provokingWeaknesses : UnaryOperator.identity());
    unconfirmedRuns.addFullRun(outcome);
    return outcome;
  }

  /** Runs a trial of real processes as a {@link ShortRun}. */
  Outcome runShort(Trial trial, Trace listener) throws IOException {
    Outcome outcome = run(trial, listener, ShortRun::shorten);
    unconfirmedRuns.addShortRun(outcome);
    return outcome;
  }

  private Outcome run(Trial trial, Trace listener, UnaryOperator<Simulation> adjustRealRun)
      throws IOException {
    Outcome outcome;
    if (nodes instanceof NodesUnderTest.Real processes) {
      Predicate<String> isFatalKind = AnomalyKinds.failuresOf(trial.test().workload());
      outcome =
          runProcesses(
              processes,
              simulation -> adjustRealRun.apply(simulation.endingEarly(isFatalKind)),
              trial,
              listener);
    } else {
      outcome = runSimulated(trial, listener, /* mayEndEarly= */ ladder.shouldEndEarly(trial));
    }
    pursuit.note(outcome);
    return outcome;
  }

  private Outcome runSimulated(Trial trial, Trace listener, boolean mayEndEarly)
      throws IOException {
    Transcript transcript = new Transcript();
    UnansweredRequests unanswered = new UnansweredRequests();
    Run run = simulate(trial, Trace.all(transcript, unanswered, listener), mayEndEarly);
    if (StormProbe.endedInStorm(run)) {
      return judgeStorm(trial, listener);
    }
    Optional<Trial> undelayed = judge.withoutPipeDelays(trial, run, transcript);
    Predicate<Operation> mustSucceed = each -> each.isFinal() || trial.test().share() > 0;
    if (undelayed.isPresent() && !isStuck(trial, run, unanswered, mustSucceed)) {
      return runSimulated(undelayed.get(), listener, mayEndEarly);
    }
    if (run.endedEarlyAt().isPresent()) {
      // No command repeats an early end, but a lower time limit gives the same beginning.
      Trial beginning = trial.lasting((int) run.endedEarlyAt().get().toSeconds() + 1);
      for (Trial repetition : List.of(beginning, trial)) {
        Outcome outcome = runSimulated(repetition, listener, /* mayEndEarly= */ false);
        if (outcome.hasFailed()) {
          return outcome;
        }
      }
      // The nodes depend on something that no seed controls, so only this run has their failure.
    }
    return toOutcome(trial, judge.judge(trial, run, transcript), transcript, unanswered);
  }

  /** Returns whether a request that has timed out in a run never gets a reply. */
  boolean hasStuckRequest(Outcome outcome) {
    return isStuck(outcome.trial(), outcome.run(), outcome.unanswered(), operation -> true);
  }

  /**
   * Distinguishes stuck requests from slow ones, among the types of some operations that have timed
   * out. A slow request gets its reply if the same run has a much longer recovery. Real processes
   * cannot repeat a run, so they have to reply within its usual recovery.
   */
  private boolean isStuck(
      Trial trial, Run run, UnansweredRequests unanswered, Predicate<Operation> isRelevant) {
    List<String> failedTypes =
        run.history().orElseThrow().operations().stream()
            .filter(Operation::timedOut)
            .filter(isRelevant)
            .map(Operation::failedRequestType)
            .toList();
    if (!unanswered.hasAnyOf(failedTypes)) {
      return false;
    } else if (!isSimulated()) {
      return true;
    }
    OfficialTest patient = trial.test().but().with(TestOption.RECOVERY, PATIENT_SECONDS).build();
    UnansweredRequests stillUnanswered = new UnansweredRequests();
    simulate(trial.withTest(patient), stillUnanswered, /* mayEndEarly= */ false);
    return stillUnanswered.hasAnyOf(failedTypes);
  }

  /**
   * Looks for endless forwarding, which would make the trials slow. Without latency, such
   * forwarding shows within the first few requests, whatever its fan-out.
   */
  Optional<Outcome> findEarlyStorm() {
    Trial trial = ladder.tiny();
    Run firstSecond =
        simulationOf(trial.test().but().latency(0).with(TestOption.HEAL, "none").build())
            .limitingEventsPerSecond(STORM_LIMIT_FOR_FIRST_SECOND)
            .run(trial.seed(), newPollingGuard());
    // The timers of beans count towards the limit too, but they are no sign of forwarding.
    boolean hasFewMessages = firstSecond.serverMessages() < STORM_LIMIT_FOR_FIRST_SECOND / 10;
    if (!StormProbe.endedInStorm(firstSecond) || (runsBeans() && hasFewMessages)) {
      return Optional.empty();
    }
    progress.showActivity("testing whether a flood of messages ends");
    StormProbe probe = StormProbe.run(simulationOf(trial.test()), runsBeans(), trial.seed());
    return probe.findUnboundedGrowth().map(run -> toOutcome(trial, probe, run));
  }

  private Outcome toOutcome(Trial trial, StormProbe probe, Run run) {
    return toOutcome(trial.withTest(probe.test), run, probe.transcript, new UnansweredRequests());
  }

  private Outcome toOutcome(
      Trial trial, Run run, Transcript transcript, UnansweredRequests unanswered) {
    Sweep sweep = newSweep(trial.test());
    sweep.add(run);
    return new Outcome(trial, sweep, run, transcript, unanswered, Optional.empty());
  }

  /** Returns the weakness that a trial has found if the nodes exchange messages without a pause. */
  Optional<Outcome> busyLoop() {
    return busyLoop;
  }

  /**
   * Decides a trial whose nodes have flooded each other. Traffic or timers that grow without bound
   * fail the trial. A bounded loop is a weakness, and this trial and all later ones then run with
   * jitter.
   *
   * @throws CannotSimulateException if the traffic is only too heavy for the simulator
   */
  private Outcome judgeStorm(Trial trial, Trace listener) throws IOException {
    if (runsBeans()) {
      Optional<Run> pileUp =
          StormProbe.findMultiplyingTimers(simulationOf(trial.test()), trial.seed());
      if (pileUp.isPresent()) {
        return toOutcome(trial, pileUp.get(), new Transcript(), new UnansweredRequests());
      }
    }
    if (busyLoop.isEmpty()) {
      StormProbe probe = StormProbe.run(simulationOf(trial.test()), runsBeans(), trial.seed());
      Optional<Run> growth = probe.findUnboundedGrowth();
      if (growth.isPresent()) {
        return toOutcome(trial, probe, growth.get());
      }
      busyLoop = probe.findBusyLoop().map(run -> toOutcome(trial, probe, run));
      if (busyLoop.isPresent()) {
        return run(trial, listener);
      }
    }
    throw new CannotSimulateException(
        "the nodes handled more than %,d messages or timers in one second."
            .formatted(stormLimit(trial)));
  }

  private Run simulate(Trial trial, Trace trace, boolean mayEndEarly) {
    Simulation simulation = simulationOf(trial);
    if (mayEndEarly) {
      simulation = simulation.endingEarly(AnomalyKinds.failuresOf(trial.test().workload()));
    }
    return simulation.run(trial.seed(), Trace.all(trace, newPollingGuard()));
  }

  /** A node that polls is slow to simulate, so real processes take over if they can. */
  private Trace newPollingGuard() {
    return nodes.canBeBuiltNatively() ? new PollingGuard() : Trace.NONE;
  }

  /** Real processes can take over a small test at little cost. */
  private int stormLimit(Trial trial) {
    boolean isCheap =
        nodes.canBeBuiltNatively()
            && ladder.small().contains(trial)
            && !ladder.conditions().firstRound().contains(trial);
    return isCheap ? STORM_LIMIT_FOR_SMALL_TESTS : nodes.budget().stormLimit();
  }

  /** A real run cannot be repeated, so all that a report may need is recorded at once. */
  private Outcome runProcesses(
      NodesUnderTest.Real processes,
      UnaryOperator<Simulation> adjustment,
      Trial trial,
      Trace listener)
      throws IOException {
    Transcript transcript = new Transcript();
    UnansweredRequests unanswered = new UnansweredRequests();
    Sweep sweep = newSweep(trial.test());
    Trace trace = Trace.all(transcript, listener, floodWarning.watchRun(trial.test().nodeCount()));
    Recording recording = OutputWriter.newLimitedRecording(sweep.testCase(), trial.seed());
    Path logDirectory = scope.newDirectory();
    Run run;
    // A log that cannot be written must not affect the verdict.
    try (NodeLogs logs = new NodeLogs(logDirectory, MAX_LOG_BYTES_PER_NODE, (file, e) -> {})) {
      run =
          processes
              .runner(adjustment, logs::tee)
              .run(trial.test(), trial.seed(), Trace.all(trace, unanswered, recording.trace()));
    }
    Run judged = judge.judge(trial, run, transcript);
    sweep.add(judged);

    RealRun realRun = new RealRun(recording, logDirectory);
    Outcome outcome =
        new Outcome(trial, sweep, judged, transcript, unanswered, Optional.of(realRun));
    if (judged.valid() && !outcome.hasFailed()) {
      Directories.deleteTree(logDirectory); // No report will need these logs.
    }
    return outcome;
  }

  /** The part's limits apply only to the sweep of an official test. */
  Sweep newSweep(OfficialTest test) {
    int index = ladder.indexInPart(test);
    if (index >= 0) {
      TestSpec official = spec.but().optionsOf(test, List.of(part.tests().get(index))).build();
      return new Sweep(TestCase.allOf(official, part).get(index));
    }
    TestSpec changed = spec.withOutsideSettings(part).but().optionsOf(test, part.tests()).build();
    return new Sweep(new TestCase(changed, part, part.name(), test), /* official= */ false);
  }

  @Override
  public void close() {
    scope.close();
  }

  /**
   * Returns whether a run may have its anomalies only because of the clusters beside it. All other
   * runs must have ended.
   */
  boolean mayBeDisturbed(Outcome outcome) throws IOException {
    if (!(nodes instanceof NodesUnderTest.Real real) || ShortRun.lacksHandler(outcome.run())) {
      return false;
    }
    Interference interference = new Interference(real, outcome.trial().test());
    try {
      // A single run settles the common case of a bug that every test shows.
      boolean isOwnBug =
          ShortRun.isCertainFailure(outcome) && interference.recursAlone(outcome.run());
      return !isOwnBug && interference.exists();
    } catch (UserError noVerdict) {
      Tasks.throwIfCanceled();
      return false;
    }
  }

  /**
   * Checks that a run of real processes says something about the nodes.
   *
   * @throws BuildFailure if the program has exited at its start, and does so without any input too
   */
  void requireStartedProgram(Outcome outcome) throws IOException {
    Run run = outcome.run();
    if (run.operations() == 0
        && !run.valid()
        && run.gravestAnomaly().evidence() instanceof ProtocolViolation.Exited exited
        && nodes.exitsWithoutInput()) {
      String hint = Explainer.explain(run, outcome.transcript(), Figures.NONE).orElseThrow().hint();
      throw new BuildFailure(
          "the program cannot start, whatever it receives. %s. %s"
              .formatted(exited.summary().replaceFirst("[.]$", ""), hint)
              .strip()
              .replaceFirst("[.]$", ""),
          String.join("\n", exited.stderr().context()));
    }
  }
}
