package dev.glomers.workload.set;

import dev.glomers.history.History;
import dev.glomers.history.Latency;
import dev.glomers.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Reports what became of the elements in a run of {@code broadcast} or {@code g-set}, in the terms
 * of {@link SetChecker}. An element is <i>stale</i> if it is stable with a latency above zero, and
 * <i>never read</i> if it is neither stable nor lost. All lists are in ascending order.
 */
public final class SetStatistics {
  private SetStatistics() {}

  /** Adds the entries of Maelstrom's results for a finished run. */
  public static void addResults(
      Map<String, Object> results, History history, Map<String, Number> figures) {
    // Final operations run only at the nodes whose faults have ended. Like the checker, this
    // analysis ignores the other nodes, which need not converge.
    Set<String> healedNodes =
        history.operations().stream()
            .filter(Operation::isFinal)
            .map(Operation::node)
            .collect(Collectors.toSet());
    SetHistory setHistory = new SetHistory(history);
    List<ElementHistory> elements =
        setHistory.elementHistories(
            operation -> healedNodes.isEmpty() || healedNodes.contains(operation.node()));
    // Without final reads, an element that seems lost may still have been on its way.
    if (setHistory.reads().stream().anyMatch(Operation::isFinal)) {
      List<Integer> lost = select(elements, ElementHistory::isLost);
      results.put("lost-count", lost.size());
      results.put("lost", lost);
    }
    List<ElementHistory> stable = elements.stream().filter(ElementHistory::isStable).toList();
    List<Integer> stale = select(stable, element -> element.latencyNanos() > 0);
    List<Integer> neverRead = select(elements, element -> !element.isStable() && !element.isLost());
    results.put("stable-count", stable.size());
    results.put("stale-count", stale.size());
    results.put("stale", stale);
    results.put("never-read-count", neverRead.size());
    long[] nanos = stable.stream().mapToLong(ElementHistory::latencyNanos).sorted().toArray();
    Latency.of(nanos)
        .ifPresent(latency -> results.put("stable-latencies", quantileMillis(nanos[0], latency)));
    results.put("attempt-count", elements.size());
    results.put("never-read", neverRead);
  }

  private static List<Integer> select(
      List<ElementHistory> elements, Predicate<ElementHistory> condition) {
    return elements.stream().filter(condition).map(ElementHistory::element).toList();
  }

  private static Map<Number, Long> quantileMillis(long minNanos, Latency latency) {
    Map<Number, Long> quantiles = new LinkedHashMap<>();
    quantiles.put(0, minNanos);
    quantiles.put(0.5, latency.p50Nanos());
    quantiles.put(0.95, latency.p95Nanos());
    quantiles.put(0.99, latency.p99Nanos());
    quantiles.put(1, latency.maxNanos());
    quantiles.replaceAll((quantile, nanos) -> TimeUnit.NANOSECONDS.toMillis(nanos));
    return quantiles;
  }
}
