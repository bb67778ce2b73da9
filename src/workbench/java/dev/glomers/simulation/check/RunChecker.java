package dev.glomers.simulation.check;

import dev.glomers.history.Anomaly;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.client.Clients;
import dev.glomers.simulation.fault.FaultEffects;
import dev.glomers.simulation.world.InvariantChecker;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import dev.glomers.workload.Certainty;
import dev.glomers.workload.Findings;
import dev.glomers.workload.Workload;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.catalog.Trait;
import dev.glomers.workload.catalog.Workloads;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Applies the checks that the end of a run allows, and combines their findings into a {@link
 * CheckResults}. There is one method for each way in which a run can end.
 */
public final class RunChecker {
  private static final long NANOS_PER_MS = 1_000_000;

  /** If the real clock ran an event this late, the result warns that latencies may be inflated. */
  private static final long LAG_WARNING_MILLIS = 100;

  private final OfficialTest test;
  private final World world;
  private final Servers servers;
  private final Clients clients;
  private final ManualActions manualActions;

  public RunChecker(
      OfficialTest test,
      World world,
      Servers servers,
      Clients clients,
      ManualActions manualActions) {
    this.test = test;
    this.world = world;
    this.servers = servers;
    this.clients = clients;
    this.manualActions = manualActions;
  }

  /**
   * Applies all checks to a run whose history is complete.
   *
   * @param healedNodes the nodes for which the faults have ended, and which must be available
   * @param convergingNodes the nodes that the workload's checker requires to have converged
   */
  public CheckResults checkCompleteRun(Set<String> healedNodes, Set<String> convergingNodes) {
    OperationStats stats = new OperationStats(clients.history());
    boolean faultsHadEffect = new FaultEffects().add(world.faults().effectCounts()).hasAny();
    Findings liveness =
        new LivenessChecker(test, clients.workload(), stats, faultsHadEffect)
            .check(clients.history(), servers.endState(healedNodes));
    Findings workload = checkWorkload(convergingNodes);
    MaelstromVerdict verdict = applyMaelstromRules(stats).and(workload.maelstromVerdict());
    return combine(stats, List.of(), workload, liveness, verdict);
  }

  /**
   * Checks only the safety of a run that was stopped before its end.
   *
   * @param fatalAnomalies the anomaly that stopped the run, if there was one
   */
  public CheckResults checkAbortedRun(List<Anomaly> fatalAnomalies) {
    return combineWithoutLiveness(
        fatalAnomalies, checkWorkload(Set.of()), SkippedCheck.Simple.RUN_ENDED_EARLY);
  }

  /**
   * Checks a run whose clients stopped because a violation was certain, for the anomalies that need
   * no complete run.
   *
   * @param timeNanos the time at which the violation was found
   * @param fatalAnomalies the anomaly that stopped the run afterward, if there was one
   */
  public CheckResults checkRunThatEndedEarly(long timeNanos, List<Anomaly> fatalAnomalies) {
    Findings workload = checkWorkload(Set.of());
    workload.removeKinds(name -> AnomalyKinds.named(name).certainty() != Certainty.AT_ONCE);
    return combineWithoutLiveness(
        fatalAnomalies, workload, new SkippedCheck.EndedEarly(timeNanos / NANOS_PER_MS));
  }

  private Findings checkWorkload(Set<String> convergingNodes) {
    if (manualActions.sentRawRequests()) {
      return skipped(SkippedCheck.Simple.MANUAL_REQUESTS);
    }
    Findings findings =
        clients.workload().checker().check(clients.history(), servers.endState(convergingNodes));
    if (findings.anomalies().stream().map(Anomaly::kind).anyMatch(this::isExcused)) {
      findings.removeKinds(this::isExcused);
      findings.skip(SkippedCheck.Simple.SEQ_KV_WENT_BACK);
    }
    return findings;
  }

  /** Returns whether a bug of {@code seq-kv} may have caused a kind of anomaly in this run. */
  public boolean isExcused(String kind) {
    return servers.hasSeqKvGoneBackInTime() && AnomalyKinds.named(kind).isExcusedBySeqKv();
  }

  private static Findings skipped(SkippedCheck check) {
    Findings findings = new Findings();
    findings.skip(check);
    return findings;
  }

  /** Applies the rules that Maelstrom has for every workload, if they can be applied to the run. */
  private MaelstromVerdict applyMaelstromRules(OperationStats stats) {
    boolean hasSameOutcomes = !world.protocolMonitor().hasRejectedReplyThatMaelstromAccepts();
    // Which messages a silenced node loses depends on timing, which would differ in Maelstrom.
    boolean isComparable =
        hasSameOutcomes
            && MaelstromRules.supports(test)
            && !manualActions.appliedAny()
            && !world.protocolMonitor().isAnyNodeSilenced();
    MaelstromVerdict verdict =
        isComparable ? MaelstromRules.checkAvailability(test, stats) : MaelstromVerdict.UNKNOWN;
    if (hasSameOutcomes) {
      verdict = MaelstromRules.checkSuccesses(stats).and(verdict);
    }
    // Maelstrom runs the final operations of a slow network with its latency, and we do not.
    Workload workload = clients.workload();
    if (SlowNetwork.canCauseTimeouts(test, workload) && workload.hasFinalOperations()) {
      verdict = verdict.and(MaelstromVerdict.UNKNOWN);
    }
    // The set-up precedes all faults, except those that a user injects by hand.
    return manualActions.injectedFaults() ? verdict : verdict.and(clients.setUpVerdict());
  }

  private CheckResults combineWithoutLiveness(
      List<Anomaly> fatalAnomalies, Findings workload, SkippedCheck reason) {
    OperationStats stats = new OperationStats(clients.history());
    return combine(stats, fatalAnomalies, workload, skipped(reason), MaelstromVerdict.UNKNOWN);
  }

  private CheckResults combine(
      OperationStats stats,
      List<Anomaly> fatalAnomalies,
      Findings workload,
      Findings liveness,
      MaelstromVerdict maelstrom) {
    // Protocol violations come first, because they often cause the other anomalies.
    List<Anomaly> anomalies = new ArrayList<>(world.protocolMonitor().findings().anomalies());
    anomalies.addAll(fatalAnomalies);
    world.invariantChecker().brokenInvariant().ifPresent(anomalies::add);
    anomalies.addAll(workload.anomalies());
    anomalies.addAll(liveness.anomalies());
    workload.slowestValue().ifPresent(clients.history()::setSlowestValue);
    return new CheckResults(
        List.copyOf(anomalies),
        skippedChecks(workload, liveness),
        figures(workload, liveness),
        Workloads.of(test).has(Trait.OWN_LATENCY)
            ? workload.latency()
            : workload.latency().or(stats::latency),
        stats.operationCount(),
        stats.availability(),
        maelstrom);
  }

  private List<SkippedCheck> skippedChecks(Findings workload, Findings liveness) {
    List<SkippedCheck> skipped = new ArrayList<>(workload.skippedChecks());
    skipped.addAll(liveness.skippedChecks());
    skipped.addAll(world.invariantChecker().skippedChecks());
    long maxLagMillis = world.clock().maxLagNanos() / NANOS_PER_MS;
    if (maxLagMillis >= LAG_WARNING_MILLIS) {
      skipped.add(new SkippedCheck.MachineOverloaded(maxLagMillis));
    }
    return skipped;
  }

  private Map<String, Number> figures(Findings workload, Findings liveness) {
    Map<String, Number> figures = new LinkedHashMap<>(workload.figures());
    figures.putAll(world.protocolMonitor().findings().figures());
    figures.putAll(liveness.figures());
    // A node that is cut off from the quorum cannot avoid timeouts.
    if (!Workloads.of(test).has(Trait.NEEDS_QUORUM)) {
      figures.putAll(Timeouts.toFigures(clients.history()));
    }
    InvariantChecker invariants = world.invariantChecker();
    if (invariants.checkCount() > 0) {
      figures.put("checked-events", invariants.checkCount());
      figures.put("fully-checked-events", invariants.fullCheckCount());
    }
    return figures;
  }
}
