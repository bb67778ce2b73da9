package dev.glomers.simulation;

import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.simulation.check.CheckResults;
import dev.glomers.simulation.check.RunChecker;
import dev.glomers.simulation.check.SlowNetwork;
import dev.glomers.simulation.check.ViolationWatcher;
import dev.glomers.simulation.client.Clients;
import dev.glomers.simulation.fault.Nemesis;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.LatencyDistribution;
import dev.glomers.simulation.network.RandomStreams;
import dev.glomers.simulation.network.RealClock;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.CoverageTracker;
import dev.glomers.simulation.world.Platform;
import dev.glomers.simulation.world.ProtocolMonitor.AllNodesSilencedException;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.Violation;
import dev.glomers.simulation.world.World;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.evidence.CommonAnomalies;
import dev.glomers.workload.evidence.FailedOperation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One run of a test with one seed, from the start of the nodes to the verdict. The steps are:
 *
 * <ol>
 *   <li>Start the nodes, and send them {@code init} and the workload's set-up request.
 *   <li>Run the clients' operations and the faults until the time limit.
 *   <li>End the faults and the latency of a {@link SlowNetwork}, and give the nodes time to
 *       recover.
 *   <li>Run the final operations, and then the probes, which Maelstrom would not send.
 *   <li>Let the {@link RunChecker} judge the history, and collect the results in a {@link Run}.
 * </ol>
 *
 * <p>After {@link #endEarlyOn}, a certain violation cuts steps 2 to 4 short.
 *
 * <p>The way in which a run ends decides how much of it the checker can judge:
 *
 * <pre>
 * the run ends because              signal                       the checker judges it as
 * all steps are done                none                         complete
 * no node can send any more         AllNodesSilencedException    complete, without convergence
 * a node crashed or broke a rule    Violation                    aborted
 * the caller wants only a prefix    StopException                aborted
 * the history is certainly wrong    earlyEnd, and any of these   ended early
 * </pre>
 */
final class Execution {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /**
   * How long the clients go on after a certain violation. The first anomaly is not always the
   * gravest one.
   */
  private static final long GATHERING_NANOS = NANOS_PER_SECOND;

  /** The same after an anomaly that Maelstrom misses, which often hides a more serious one. */
  private static final long LONG_GATHERING_NANOS = 5 * NANOS_PER_SECOND / 2;

  /** How long a run that ends early then waits for the operations in flight. */
  private static final long WIND_DOWN_NANOS = NANOS_PER_SECOND / 2;

  private final OfficialTest test;
  private final Clock clock;
  private final CoverageTracker coverage;
  private final World world;
  private final Servers servers;
  private final Clients clients;
  private final Nemesis nemesis;
  private final InterventionRunner interventions;
  private final RunChecker checker;

  /** The nodes for which the faults end after the time limit, and which must then converge. */
  private final Set<String> healedNodes;

  /** The watcher for certain violations, or null if the run is not to end early. */
  private @Nullable ViolationWatcher watcher;

  /** The reason why the run is ending early, or null if it is not. */
  private @Nullable EarlyEnd earlyEnd;

  /** Whether the run is {@linkplain Simulation#probing a probe}, which gives no verdict. */
  boolean isProbe;

  /** Whether the nodes are {@linkplain Simulation#knowingOfLoop known to loop}. */
  boolean hasKnownLoop;

  /** The interventions whose times count from the start of the main phase. */
  private final List<Intervention> deferredInterventions = new ArrayList<>();

  private long mainPhaseLimitNanos = Long.MAX_VALUE;
  private OptionalLong finalOperationsLimitNanos = OptionalLong.empty();

  /** A certain violation, and the time at which the watcher found it. */
  private record EarlyEnd(Anomaly violation, long timeNanos) {}

  /** The numbers of messages that had been sent at some point of the run. */
  private record MessageCounts(long all, long betweenServers) {}

  /** Unwinds the event loop when the run reaches the time that {@link #stopAfter} has set. */
  private static final class StopException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  Execution(
      OfficialTest test, Platform platform, CoverageTracker coverage, long seed, Trace trace) {
    this.test = test;
    this.coverage = coverage;
    clock = platform.clock();
    LatencyDistribution latency = LatencyDistribution.of(test.latencyDist(), test.latency());
    RandomStreams random = new RandomStreams(seed);
    world = new World(test.nodeIds(), latency, clock, random, coverage, trace);
    if (test.find(TestOption.SIMPLE_OUTAGES).orElse(false)) {
      world.useSimpleOutages();
    }
    test.find(TestOption.JITTER).ifPresent(world.network()::setMaxJitterMillis);
    boolean seqKvWrapsAround = !test.find(TestOption.NO_WRAP_AROUND).orElse(false);
    servers = new Servers(world, platform.nodeFactory(world), seqKvWrapsAround);
    clients = new Clients(world, servers, test);
    List<String> killableNodes = Victims.of(test).drawNodes(world.nodeIds(), random.of("victims"));
    nemesis = new Nemesis(world, servers, test, killableNodes);
    interventions = new InterventionRunner(world, servers, clients);
    checker = new RunChecker(test, world, servers, clients, interventions);
    healedNodes = Heal.of(test).drawNodes(world.nodeIds(), random.of("core"));
    world.onEndlessLoop(this::abortIfLoopCausedTimeout);
  }

  private void abortIfLoopCausedTimeout() {
    Optional<Anomaly> timeout = findTimeoutInLoop();
    if (timeout.isPresent()) {
      throw new Violation(timeout.get());
    }
  }

  /**
   * Judges nodes that pass messages on in an endless loop. Without a fault, only the loop can have
   * kept a client waiting. After a fault, the usual checks decide.
   */
  private Optional<Anomaly> findTimeoutInLoop() {
    if (!nemesis.occurrences().isEmpty() || interventions.appliedAny() || isNetworkSlow()) {
      return Optional.empty();
    }
    return clients.history().operations().stream()
        .filter(operation -> operation.failedWith(ErrorCode.TIMEOUT) && !operation.isCrash())
        .findFirst()
        .map(FailedOperation.InEndlessLoop::new)
        .map(CommonAnomalies.UNANSWERED::toAnomaly);
  }

  /** Makes the run stop once all events up to and including the given time have run. */
  void stopAfter(long timeNanos) {
    clock.at(
        timeNanos + 1,
        () -> {
          throw new StopException();
        });
  }

  /** Makes the clients start no more operations once the final ones have taken this long. */
  void limitFinalOperations(long limitNanos) {
    finalOperationsLimitNanos = OptionalLong.of(limitNanos);
  }

  void limitMainPhase(long limitNanos) {
    mainPhaseLimitNanos = limitNanos;
  }

  void limitEventsPerSecond(long limit) {
    world.stormGuard().limitEventsPerSecond(limit);
  }

  void limitPreemption(long step, int count) {
    world.faults().limitPreemption(step, count);
  }

  void provokeWeaknesses() {
    clients.workload().provokeWeaknesses();
  }

  /** Makes the nodes report which of their code sends each message. */
  void recordOrigins(LongPredicate isDetailedAt) {
    world.recordOrigins(isDetailedAt);
  }

  void continueAfterBrokenInvariant() {
    world.invariantChecker().letRunContinue();
  }

  /** Makes the run end early once an anomaly of one of the selected kinds is certain. */
  void endEarlyOn(Predicate<String> isFatalKind) {
    Predicate<String> isWatchedKind = kind -> isFatalKind.test(kind) && !checker.isExcused(kind);
    watcher = new ViolationWatcher(test, world, servers, clients, isWatchedKind, this::windDown);
  }

  private void windDown(Anomaly violation) {
    if (interventions.sentRawRequests()) {
      return; // The checker does not know these requests, so its findings prove nothing.
    }
    earlyEnd = new EarlyEnd(violation, clock.nowNanos());
    nemesis.freeze();
    long gatheringNanos = violation.beyondMaelstrom() ? LONG_GATHERING_NANOS : GATHERING_NANOS;
    clock.after(gatheringNanos, clients::stop);
    stopAfter(clock.nowNanos() + gatheringNanos + WIND_DOWN_NANOS);
  }

  /** Schedules an intervention to take effect after all other events that have the same time. */
  void schedule(Intervention intervention) {
    if (clock instanceof RealClock) {
      deferredInterventions.add(intervention);
    } else {
      clock.at(intervention.timeNanos() + 1, () -> interventions.apply(intervention));
    }
  }

  /** Applies an intervention as soon as possible. On the real clock, any thread may call this. */
  void interveneNow(Intervention intervention) {
    intervention.validate(world.nodeIds());
    clock.post(() -> interventions.apply(intervention));
  }

  /** Executes the run, and returns its result with the history and the plan. */
  Run run() {
    Run result = runWithoutHistory();
    return result.withHistory(
        clients.history(), new Plan(nemesis.occurrences(), clients.issuedOperations()));
  }

  /** Executes the run, and returns its result without the history and the plan. */
  Run runWithoutHistory() {
    try {
      Run checked = runAndCheck();
      servers.nodes().forEach(node -> node.requireFairRun(checked.anomalies(), isProbe));
      Run run = findDoubt(checked).map(checked::withDoubt).orElse(checked);
      if (!run.valid()) {
        servers.requestThreadDumps();
      }
      return hasKnownLoop ? findTimeoutInLoop().map(run::with).orElse(run) : run;
    } finally {
      servers.close();
    }
  }

  private Optional<String> findDoubt(Run run) {
    return run.anomalies().stream()
        .filter(anomaly -> !anomaly.isWeakness())
        .min(Comparator.comparing(AnomalyKinds::gravityOf))
        .flatMap(
            failure ->
                servers.nodes().flatMap(node -> node.doubtAbout(failure).stream()).findFirst());
  }

  private Run runAndCheck() {
    try {
      return world.eventRunner().runMany(this::runToCompletion);
    } catch (Violation violation) {
      return checkAbortedRun(List.of(violation.anomaly()));
    } catch (AllNodesSilencedException e) {
      // No later operation could succeed, so the history is as good as complete. The nodes had no
      // chance to converge, however.
      return checkCompleteRun(messageCounts(), healedNodes, /* convergingNodes= */ Set.of());
    } catch (StopException e) {
      return checkAbortedRun(List.of());
    }
  }

  private Run runToCompletion() {
    new Startup(test, world, servers, clients).run();
    runMainPhase();
    // The message counts cover what Maelstrom would have run. Its test ends here unless the
    // workload has final operations.
    MessageCounts counts = messageCounts();
    // If a node stays down, the checker can require neither availability nor convergence, because
    // a replicated log may wait for that node.
    if (healedNodes.isEmpty() || servers.nodes().anyMatch(ServerNode::isPermanentlyDown)) {
      return checkCompleteRun(counts, Set.of(), Set.of());
    }
    healAndRecover();
    world.trace().phase(clock.nowNanos(), "last operations");
    finalOperationsLimitNanos.ifPresent(limitNanos -> clock.after(limitNanos, clients::stop));
    clients.runFinalOperations(healedNodes);
    if (clients.workload().hasFinalOperations()) {
      counts = messageCounts();
    }
    clients.runProbes(healedNodes);
    servers.nodes().forEach(ServerNode::onOperationsEnded);
    return checkCompleteRun(counts, healedNodes, healedNodes);
  }

  private void runMainPhase() {
    long timeLimitNanos = Math.min(test.timeLimit() * NANOS_PER_SECOND, mainPhaseLimitNanos);
    world.trace().phase(clock.nowNanos(), Trace.MAIN_PHASE);
    int maxStallMillis = test.find(TestOption.STALLS).orElse(0);
    world.network().stallSenders(maxStallMillis, clock.nowNanos() + timeLimitNanos);
    nemesis.start();
    deferredInterventions.forEach(
        each -> clock.after(each.timeNanos(), () -> interventions.apply(each)));
    clients.startMainPhase(timeLimitNanos);
    if (watcher != null) {
      watcher.start();
    }
    clock.runUntil(clock.nowNanos() + timeLimitNanos);
    nemesis.freeze();
    clients.awaitIdle();
  }

  private void healAndRecover() {
    world.trace().phase(clock.nowNanos(), Trace.RECOVERY_PHASE);
    interventions.undoAll();
    nemesis.heal(healedNodes);
    if (isNetworkSlow()) {
      world.network().minimizeLatency();
      clock.runUntil(clock.nowNanos() + world.network().nanosUntilDrained());
    }
    long recoveryNanos = Math.round(test.get(TestOption.RECOVERY) * NANOS_PER_SECOND);
    if (clients.workload().checksConvergence() || world.network().serverMessageCount() > 0) {
      clock.runUntil(clock.nowNanos() + recoveryNanos);
    } else {
      // The nodes never communicated, and have no state to catch up on. On the real clock it
      // is enough to wait until restarted nodes are ready.
      clock.runUntilSettled(recoveryNanos, servers::areAllNodesReady);
    }
  }

  private boolean isNetworkSlow() {
    return SlowNetwork.canCauseTimeouts(test, clients.workload());
  }

  private MessageCounts messageCounts() {
    return new MessageCounts(world.network().messageCount(), world.network().serverMessageCount());
  }

  private Run checkCompleteRun(
      MessageCounts counts, Set<String> availableNodes, Set<String> convergingNodes) {
    // If the last phase has ended during a wind-down, it has not run all of its operations.
    return earlyEnd == null
        ? toRun(checker.checkCompleteRun(availableNodes, convergingNodes), counts)
        : checkAbortedRun(List.of());
  }

  private Run checkAbortedRun(List<Anomaly> fatalAnomalies) {
    EarlyEnd end = earlyEnd;
    if (end == null) {
      return toRun(checker.checkAbortedRun(fatalAnomalies), messageCounts());
    }
    clients.abandonPendingOperations();
    Run run =
        toRun(checker.checkRunThatEndedEarly(end.timeNanos(), fatalAnomalies), messageCounts());
    // The search for a linearization may give up on the longer history.
    boolean hasLostViolation =
        run.valid() || (run.gravestAnomaly().isWeakness() && !end.violation().isWeakness());
    return hasLostViolation ? run.with(end.violation()) : run;
  }

  private Run toRun(CheckResults results, MessageCounts counts) {
    return new Run(
        world.random().seed(),
        results.anomalies(),
        results.skippedChecks(),
        results.figures(),
        results.latency(),
        results.operationCount(),
        counts.all,
        counts.betweenServers,
        results.availability(),
        new TreeMap<>(world.faults().effectCounts()),
        coverage.report(),
        world.logLines(),
        /* history= */ Optional.empty(),
        /* plan= */ Optional.empty(),
        results.maelstrom());
  }
}
