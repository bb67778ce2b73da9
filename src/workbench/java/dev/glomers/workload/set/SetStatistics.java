package dev.glomers.workload.set;

import dev.glomers.history.History;
import dev.glomers.history.Operation;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What became of the elements in a run of {@code broadcast} or {@code g-set}, in the terms of
 * {@link SetChecker}. All lists are in ascending order.
 *
 * @param attemptCount the number of elements that clients tried to add
 * @param stableLatenciesNanos the latency of each stable element
 * @param stale the stable elements whose latency is above zero
 * @param lost the known elements that the last read lacks
 * @param neverRead the elements that are neither stable nor lost
 * @param hasFinalReads whether any read succeeded after the nodes had time to converge
 */
public record SetStatistics(
    int attemptCount,
    List<Long> stableLatenciesNanos,
    List<Integer> stale,
    List<Integer> lost,
    List<Integer> neverRead,
    boolean hasFinalReads) {
  /** Analyzes the history of a finished run. */
  public static SetStatistics of(History history) {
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
    return new SetStatistics(
        elements.size(),
        elements.stream()
            .filter(ElementHistory::isStable)
            .map(ElementHistory::latencyNanos)
            .sorted()
            .toList(),
        select(elements, element -> element.isStable() && element.latencyNanos() > 0),
        select(elements, ElementHistory::isLost),
        select(elements, element -> !element.isStable() && !element.isLost()),
        setHistory.reads().stream().anyMatch(Operation::isFinal));
  }

  private static List<Integer> select(
      List<ElementHistory> elements, Predicate<ElementHistory> condition) {
    return elements.stream().filter(condition).map(ElementHistory::element).toList();
  }
}
