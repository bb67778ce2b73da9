package dev.glomers.simulation;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.CurrentPart;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.FaultOptions;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CoverageTracker;
import dev.glomers.simulation.world.Platform;
import dev.glomers.workload.catalog.Workloads;
import dev.glomers.workload.evidence.CommonAnomalies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Maelstrom test against simulated nodes, in virtual time, and checks the result.
 *
 * <pre>{@code
 * OfficialTest test =
 *     OfficialTest.of("broadcast")
 *         .nodeCount(5)
 *         .timeLimit(20)
 *         .nemesis(List.of("partition"))
 *         .build();
 * Simulation simulation =
 *     Simulation.of(test, node -> new MyBroadcast(node.bus(), node.scheduler()));
 * for (long seed = 1; seed <= 100; seed++) {
 *   assertThat(simulation.run(seed).anomalies()).isEmpty();
 * }
 * }</pre>
 *
 * <p>On the virtual clock, the same test, nodes and seed always give the same run. A simulation is
 * immutable: methods such as {@link #healing} return a modified copy, and several threads can run
 * different seeds at the same time.
 *
 * <p>A program can rely on these methods, which come first in the source: {@link #of(Part,
 * OfficialTest)}, {@link #of(OfficialTest, NodeFactory)}, {@link #healing}, {@link #recovering},
 * {@link #withoutWrapAround}, {@link #killing} and {@link #run(long)}. The others are public only
 * because Glomers' own commands call them from other packages.
 */
public final class Simulation {
  private final OfficialTest test;
  private final Platform platform;

  // The following fields are assigned only on a fresh copy, before that copy is returned.

  /** Consistency models that the solution claims to satisfy, beyond those that the test names. */
  private List<String> extraConsistencyModels = List.of();

  /** The part whose configuration the nodes have, or null if they belong to no part. */
  private @Nullable Part part;

  private boolean recordsCoverage;
  private List<Intervention> interventions = List.of();

  /** Is given, at the start of each run, a callback that applies interventions to that run. */
  private Consumer<Consumer<Intervention>> director = unused -> {};

  /** Applies the remaining options to each run. */
  private Consumer<Execution> setUp = execution -> {};

  private Simulation(OfficialTest test, Platform platform) {
    FaultOptions.validate(test, platform.faults());
    Workloads.named(test.workload()); // Throws if the workload does not exist.
    this.test = test;
    this.platform = platform;
  }

  /**
   * Creates a simulation of the solution for one part (one stage of a challenge, such as 3d). The
   * part supplies the challenge class and its configuration.
   *
   * @throws NoSuchElementException if the part's challenge or the test's workload does not exist,
   *     or if the challenge uses a feature of CDI that the simulator lacks
   */
  public static Simulation of(Part part, OfficialTest test) {
    return of(test, Wiring.nodeFactory(part))
        .modifiedCopy(
            copy -> {
              copy.part = part;
              copy.extraConsistencyModels = part.extraConsistencyModels();
            });
  }

  /** Creates a simulation whose nodes run the challenges that a factory creates. */
  public static Simulation of(OfficialTest test, NodeFactory nodes) {
    return of(test, new SimulatedPlatform(nodes))
        .modifiedCopy(copy -> copy.part = Wiring.partOf(nodes));
  }

  /** Returns a copy in which the faults end, at the time limit, only for the selected nodes. */
  public Simulation healing(Heal nodes) {
    return withOption(TestOption.HEAL, nodes.toString());
  }

  /**
   * Returns a copy with a different recovery time. This is the time between the end of the faults
   * and the final operations, within which the nodes must converge. Maelstrom allows 10 s.
   */
  public Simulation recovering(Duration recoveryTime) {
    return withOption(TestOption.RECOVERY, recoveryTime.toNanos() / 1e9);
  }

  /**
   * Returns a copy whose {@code seq-kv} store does not reproduce a bug of Maelstrom's. That store
   * keeps its last 32 versions, and may serve a node that lags further behind an older version than
   * the node has already read. In the copy, such a node reads the oldest version that is kept.
   */
  public Simulation withoutWrapAround() {
    return withOption(TestOption.NO_WRAP_AROUND, true);
  }

  /** Returns a copy in which the {@code kill} fault kills only the selected nodes. */
  public Simulation killing(Victims victims) {
    return withOption(TestOption.VICTIMS, victims.toString());
  }

  /**
   * Runs the test with one seed, and returns the result of all checks. If an endless loop of
   * messages or timers keeps Java nodes from reaching the time limit, the run ends with the anomaly
   * {@code storm}.
   *
   * @throws java.util.concurrent.CancellationException if the calling thread is interrupted
   * @throws dev.glomers.simulation.world.CannotSimulateException if the run has no verdict, because
   *     the nodes use something that the simulator does not control, such as another thread
   */
  public Run run(long seed) {
    return run(seed, Trace.NONE);
  }

  // The API ends here. The other public methods are internal, and may change in any release.

  /** Creates a simulation with a platform's nodes and clock, such as processes in real time. */
  public static Simulation of(OfficialTest test, Platform platform) {
    return new Simulation(test, platform);
  }

  /**
   * Returns a copy that records which coverage points the nodes reach. A coverage point is a named
   * condition that a node declares through {@link dev.glomers.runtime.Invariants#reaches}. Each run
   * reports the result in {@link Run#situations}.
   */
  public Simulation marking() {
    return modifiedCopy(copy -> copy.recordsCoverage = true);
  }

  /**
   * Returns a copy whose nodes report the source line that sends each message to {@link
   * Trace#writes}. That makes a run slower, but never changes it.
   */
  public Simulation withOrigins() {
    return withDetailsOnlyAt(timeNanos -> true);
  }

  /**
   * Returns a copy {@linkplain #withOrigins with origins} whose Java nodes take stack traces and
   * expose their fields only at some times, in nanoseconds. At other times they report the cause of
   * each message, which costs little.
   */
  public Simulation withDetailsOnlyAt(LongPredicate times) {
    return withSetUp(execution -> execution.recordOrigins(times));
  }

  /**
   * Returns a copy whose runs go on after a node has broken one of its own invariants. Such a run
   * has that anomaly, and also shows whether the clients notice the bug.
   */
  public Simulation continuingAfterBrokenInvariant() {
    return withSetUp(Execution::continueAfterBrokenInvariant);
  }

  /**
   * Returns a copy that applies these manual interventions, in addition to the test's own faults.
   * An intervention whose time is after the end of the faults is ignored.
   *
   * @throws IllegalArgumentException if an intervention names a node that does not exist, or has a
   *     malformed request body
   */
  public Simulation with(List<Intervention> interventions) {
    interventions.forEach(intervention -> intervention.validate(test.nodeIds()));
    return modifiedCopy(copy -> copy.interventions = List.copyOf(interventions));
  }

  /**
   * Returns a copy that accepts interventions while it runs. This is meant for platforms with a
   * real clock.
   *
   * @param director is given a callback at the start of each run. The callback applies an
   *     intervention immediately, and on a real clock any thread may call it.
   */
  public Simulation directed(Consumer<Consumer<Intervention>> director) {
    return modifiedCopy(copy -> copy.director = director);
  }

  /** Returns a copy whose runs stop after all events up to and including the given time. */
  public Simulation until(long timeNanos) {
    return withSetUp(execution -> execution.stopAfter(timeNanos));
  }

  /** Returns a copy whose main phase is cut short, even to less than a second. */
  public Simulation limitingMainPhase(Duration limit) {
    return withSetUp(execution -> execution.limitMainPhase(limit.toNanos()));
  }

  /**
   * Returns a copy whose clients give up their final operations after a time. A correct node that
   * is slow may then have anomalies.
   */
  public Simulation limitingFinalOperations(Duration limit) {
    return withSetUp(execution -> execution.limitFinalOperations(limit.toNanos()));
  }

  /**
   * Returns a copy whose runs end with the anomaly {@code storm} once one second has more messages
   * between servers, or more events in Java nodes, than a limit. This can stop correct nodes too.
   */
  public Simulation limitingEventsPerSecond(int limit) {
    return withSetUp(execution -> execution.limitEventsPerSecond(limit));
  }

  /**
   * Returns a copy whose runs preempt no more threads once a step of a WebAssembly node has had
   * some number of preemptions, or has ended. Until then, a run is the same as without the limit.
   */
  public Simulation limitingPreemption(long step, int count) {
    return withSetUp(execution -> execution.limitPreemption(step, count));
  }

  /**
   * Returns a copy whose clients end with probes that provoke a weakness, such as a commit of a
   * lower offset. No command can repeat such a run, so this suits real processes.
   */
  public Simulation provokingWeaknesses() {
    return withSetUp(Execution::provokeWeaknesses);
  }

  /**
   * Returns a simulation that only finds out which requests the nodes know. A node may exit on any
   * other request, so such an exit is no failure that the platform would have to vouch for.
   */
  public Simulation probing() {
    return withSetUp(execution -> execution.isProbe = true);
  }

  /**
   * Returns a copy for nodes that an earlier run has shown to pass messages on without a pause. A
   * timeout that no fault explains is then the anomaly {@code unanswered}.
   */
  public Simulation knowingOfLoop() {
    return withSetUp(execution -> execution.hasKnownLoop = true);
  }

  /**
   * Returns a copy whose runs end soon after a violation is certain, which means that no
   * continuation of the run could be valid. The clients then start no more operations, and the
   * nodes get one more second to finish their work. Such a run is checked for safety only, and
   * {@link Run#endedEarlyAt} tells when it ended.
   *
   * @param isFatalKind selects the kinds of anomalies that end the run once they are certain
   */
  public Simulation endingEarly(Predicate<String> isFatalKind) {
    return withSetUp(execution -> execution.endEarlyOn(isFatalKind));
  }

  /**
   * Returns a copy that runs the same nodes in another test. Options that Maelstrom lacks, such as
   * those of {@link #healing} and {@link #killing}, carry over unless the other test sets them.
   */
  public Simulation testing(OfficialTest other) {
    return copyWith(other.after(test));
  }

  /**
   * Describes each construct in a part's beans that the simulator runs differently than a real
   * process does, in a way that could change the verdict.
   */
  public List<String> limitsOfSimulator() {
    return platform instanceof SimulatedPlatform simulated
        ? Wiring.limitsOf(simulated.nodes)
        : List.of();
  }

  /** Describes a call in a part's beans that can make two runs of one seed differ. */
  public Optional<String> unseededCall() {
    return platform instanceof SimulatedPlatform simulated
        ? Wiring.unseededCallOf(simulated.nodes)
        : Optional.empty();
  }

  /** Returns the settings of the test, such as its workload, cluster size and faults. */
  public OfficialTest test() {
    return test;
  }

  /** Runs the test with one seed, and reports every event to a trace as it happens. */
  public Run run(long seed, Trace trace) {
    return execute(() -> prepare(seed, trace).run());
  }

  /** Returns the same result as {@code run(seed).withoutHistory()}, without building the plan. */
  public Run runWithoutHistory(long seed) {
    return execute(() -> prepare(seed, Trace.NONE).runWithoutHistory());
  }

  private Run execute(Supplier<Run> execution) {
    Run run =
        CurrentPart.callWith(
            part,
            () ->
                platform instanceof SimulatedPlatform simulated
                    ? simulated.runWithCaveats(execution)
                    : execution.get());
    return failIfMaelstromObjects(run);
  }

  /**
   * Fails a run for an objection of Maelstrom that the checkers have not excused. A run that has
   * failed anyway keeps its own anomalies, which explain more.
   */
  private static Run failIfMaelstromObjects(Run run) {
    List<String> objections = new ArrayList<>(run.maelstrom().sentences());
    for (SkippedCheck check : run.skippedChecks()) {
      if (check instanceof SkippedCheck.NoSuccess excused) {
        objections.removeAll(MaelstromVerdict.noSuccess(excused.operation()).sentences());
      }
    }
    if (objections.isEmpty() || !run.anomalies().stream().allMatch(Anomaly::isWeakness)) {
      return run;
    }
    return run.with(CommonAnomalies.REJECTED.toAnomaly(new Evidence.Text(objections.get(0))));
  }

  private Execution prepare(long seed, Trace trace) {
    CoverageTracker coverage = new CoverageTracker(recordsCoverage);
    Execution execution = new Execution(testWithExtraModels(), platform, coverage, seed, trace);
    // Events with equal times run in the order of scheduling, so a stop has to come first.
    setUp.accept(execution);
    interventions.forEach(execution::schedule);
    director.accept(execution::interveneNow);
    return execution;
  }

  /** Adds the solution's extra consistency models to the test, unless the test names no model. */
  private OfficialTest testWithExtraModels() {
    List<String> models = test.consistencyModels();
    if (models.isEmpty()) {
      return test;
    }
    List<String> allModels =
        Stream.concat(models.stream(), extraConsistencyModels.stream()).toList();
    return test.but().consistencyModels(allModels).build();
  }

  private <T> Simulation withOption(TestOption<T> option, T value) {
    return copyWith(test.but().with(option, value).build());
  }

  private Simulation withSetUp(Consumer<Execution> step) {
    return modifiedCopy(copy -> copy.setUp = setUp.andThen(step));
  }

  private Simulation modifiedCopy(Consumer<Simulation> modification) {
    Simulation copy = copyWith(test);
    modification.accept(copy);
    return copy;
  }

  private Simulation copyWith(OfficialTest newTest) {
    Simulation copy = new Simulation(newTest, platform);
    copy.extraConsistencyModels = extraConsistencyModels;
    copy.part = part;
    copy.recordsCoverage = recordsCoverage;
    copy.interventions = interventions;
    copy.director = director;
    copy.setUp = setUp;
    return copy;
  }
}
