package dev.glomers.simulation.check;

import dev.glomers.history.Anomaly;
import dev.glomers.history.History;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.client.Clients;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.world.ProtocolMonitor;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.Certainty;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.catalog.Workloads;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Checks a run repeatedly while it is in progress, until a violation is {@linkplain Certainty
 * certain}.
 *
 * <p>Each check applies the workload's checker to a snapshot of the whole history. On the real
 * clock the checker runs on another thread, so that the clients and the network keep their timing.
 */
public final class ViolationWatcher {
  private static final long INTERVAL_NANOS = 250_000_000;

  /**
   * The pause after a check of the history, as a multiple of that check's duration. The checks
   * therefore take at most a third of one core from the nodes.
   */
  private static final int PAUSE_FACTOR = 2;

  private static final int EVENTS_OF_LONG_HISTORY = 1000;

  private final OfficialTest test;
  private final Clock clock;
  private final ProtocolMonitor protocolMonitor;
  private final Servers servers;
  private final Clients clients;
  private final Predicate<String> isWatchedKind;
  private final Consumer<Anomaly> onViolation;

  /** The number of invocations and completions in the latest snapshot of the history. */
  private int checkedEventCount;

  /** The time at which the next check of the history may begin; infinite during a check. */
  private long nextCheckNanos;

  private boolean finished;

  /**
   * Creates a watcher, which does nothing before {@link #start}.
   *
   * @param isWatchedKind selects the kinds of anomalies to look for
   * @param onViolation is called at most once, on the simulation's thread
   */
  public ViolationWatcher(
      OfficialTest test,
      World world,
      Servers servers,
      Clients clients,
      Predicate<String> isWatchedKind,
      Consumer<Anomaly> onViolation) {
    this.test = test;
    this.clock = world.clock();
    this.protocolMonitor = world.protocolMonitor();
    this.servers = servers;
    this.clients = clients;
    this.isWatchedKind = isWatchedKind;
    this.onViolation = onViolation;
  }

  public void start() {
    clock.after(INTERVAL_NANOS, this::poll);
  }

  private void poll() {
    reportFirstWatched(protocolMonitor.findings().anomalies());
    if (finished) {
      return;
    }
    if (clock.nowNanos() >= nextCheckNanos && clients.history().eventCount() > checkedEventCount) {
      checkHistory();
    }
    clock.after(INTERVAL_NANOS, this::poll);
  }

  private void checkHistory() {
    long startNanos = clock.nowNanos();
    History history = clients.history().snapshot();
    Checker checker = clients.workload().checker();
    EndState state = stateSoFar();
    checkedEventCount = history.eventCount();
    nextCheckNanos = Long.MAX_VALUE;
    clock.compute(
        () -> checker.check(history, state).anomalies(),
        anomalies -> {
          nextCheckNanos = timeOfNextCheck(startNanos);
          reportFirstWatched(anomalies.stream().filter(this::isCertain).toList());
        });
  }

  /**
   * A check takes no time on the virtual clock. There, the pauses between the checks of a long
   * history double, and the checks stop once the clock shows half of the time limit.
   */
  private long timeOfNextCheck(long startNanos) {
    long nowNanos = clock.nowNanos();
    if (nowNanos > startNanos || checkedEventCount <= EVENTS_OF_LONG_HISTORY) {
      return nowNanos + PAUSE_FACTOR * (nowNanos - startNanos);
    }
    long doubledNanos = 2 * nowNanos;
    return doubledNanos < TimeUnit.SECONDS.toNanos(test.timeLimit()) / 2
        ? doubledNanos
        : Long.MAX_VALUE;
  }

  private boolean isCertain(Anomaly anomaly) {
    AnomalyCatalog catalog = Workloads.of(test).anomalies();
    return catalog.find(anomaly.kind()).orElseThrow().isCertain(anomaly, test);
  }

  /** Returns a state that requires no convergence, and hides the nodes, which are still running. */
  private EndState stateSoFar() {
    EndState state = servers.endState(Set.of());
    Map<String, Challenge> opaqueNodes = new LinkedHashMap<>(state.nodes());
    opaqueNodes.replaceAll((id, node) -> (cluster, handlers) -> {});
    return new EndState(state.core(), opaqueNodes, state.killTimesNanos(), state.durableNodes());
  }

  private void reportFirstWatched(List<Anomaly> certainAnomalies) {
    for (Anomaly anomaly : certainAnomalies) {
      if (!finished && isWatchedKind.test(anomaly.kind())) {
        finished = true;
        onViolation.accept(anomaly);
      }
    }
  }
}
