package dev.glomers.workload.transaction;

import static dev.glomers.workload.transaction.Edge.Type.RW;
import static dev.glomers.workload.transaction.Edge.Type.WR;
import static dev.glomers.workload.transaction.Edge.Type.WW;
import static dev.glomers.workload.transaction.TransactionAnomalies.G0;
import static dev.glomers.workload.transaction.TransactionAnomalies.G1C;
import static dev.glomers.workload.transaction.TransactionAnomalies.G2_ITEM;
import static dev.glomers.workload.transaction.TransactionAnomalies.G_NONADJACENT;
import static dev.glomers.workload.transaction.TransactionAnomalies.G_SINGLE;

import dev.glomers.history.SkippedCheck;
import dev.glomers.workload.Findings;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reports the cycles in a dependency graph that the consistency models forbid. {@link
 * TransactionAnomalies} defines the five shapes of cycle, under the names that Adya and Elle give
 * them. Elle adds {@code -item} to the names {@code G-single} and {@code G-nonadjacent}.
 */
public final class CycleCheck {
  private final Transactions transactions;
  private final DependencyGraph graph;
  private final ConsistencyModels models;
  private final Findings findings;

  /** The edges of each cycle reported so far. Several searches can find the same cycle. */
  private final Set<Set<Edge>> reportedCycles = new HashSet<>();

  public CycleCheck(
      Transactions transactions,
      DependencyGraph graph,
      ConsistencyModels models,
      Findings findings) {
    this.transactions = transactions;
    this.graph = graph;
    this.models = models;
    this.findings = findings;
  }

  public void check() {
    if (!models.forbids(G0.plain())) {
      findings.skip(SkippedCheck.Simple.NO_ISOLATION_MODEL);
      return;
    }
    Optional<Edge.Type> orderType = OrderEdges.requiredType(models);
    Set<Edge.Type> relevantTypes = EnumSet.of(WW, WR);
    orderType.ifPresent(relevantTypes::add);
    if (models.forbids(G_SINGLE.plain())) {
      relevantTypes.add(RW);
    }
    // The graph of a correct node has no cycle, so one pass replaces all the searches below.
    if (!graph.hasCycle(relevantTypes)) {
      return;
    }
    searchAllShapes(Set.of());
    orderType.ifPresent(type -> searchAllShapes(Set.of(type)));
  }

  /**
   * Searches for each of the five shapes of cycle that the models forbid.
   *
   * @param orderTypes the session or real-time edges that a cycle may contain as well
   */
  private void searchAllShapes(Set<Edge.Type> orderTypes) {
    Set<Edge.Type> allowedTypes = EnumSet.of(WW);
    allowedTypes.addAll(orderTypes);
    if (models.forbids(G0.through(orderTypes))) {
      report(CycleSearch.find(graph, WW, allowedTypes));
    }
    allowedTypes.add(WR);
    if (models.forbids(G1C.through(orderTypes))) {
      report(CycleSearch.find(graph, WR, allowedTypes));
    }
    if (models.forbids(G_NONADJACENT.through(orderTypes))) {
      report(CycleSearch.find(graph, RW, allowedTypes));
      // This search also finds a cycle if the bounded search above has missed a G-single.
      report(CycleSearch.findWithNonadjacentRw(graph, allowedTypes));
    } else if (models.forbids(G_SINGLE.through(orderTypes))) {
      report(CycleSearch.findExhaustively(graph, RW, allowedTypes));
    }
    allowedTypes.add(RW);
    if (models.forbids(G2_ITEM.through(orderTypes))) {
      report(CycleSearch.find(graph, RW, allowedTypes));
    }
  }

  private void report(List<List<Edge>> cycles) {
    for (List<Edge> cycle : cycles) {
      if (reportedCycles.add(Set.copyOf(cycle))) {
        // A search can return a cycle of a simpler shape than it asked for, so classify it again.
        Set<Edge.Type> types = cycle.stream().map(Edge::type).collect(Collectors.toSet());
        List<Edge> clearest = cycle.stream().map(this::clearestParallelEdge).toList();
        findings.add(shapeOf(cycle).through(types), Cycle.of(clearest, transactions));
      }
    }
  }

  /** Several observations can prove the same dependency. Selects the easiest one to verify. */
  private Edge clearestParallelEdge(Edge edge) {
    return graph.edgesFrom(edge.from()).stream()
        .filter(
            other ->
                other.to() == edge.to() && other.type() == edge.type() && other.key() == edge.key())
        .min(Comparator.comparing(other -> other.observation().kind()))
        .orElseThrow();
  }

  private static CycleKinds shapeOf(List<Edge> cycle) {
    long rwCount = count(cycle, RW);
    if (rwCount == 0) {
      return count(cycle, WR) == 0 ? G0 : G1C;
    }
    if (rwCount == 1) {
      return G_SINGLE;
    }
    return hasAdjacentRwEdges(cycle) ? G2_ITEM : G_NONADJACENT;
  }

  private static long count(List<Edge> cycle, Edge.Type type) {
    return cycle.stream().filter(edge -> edge.type() == type).count();
  }

  private static boolean hasAdjacentRwEdges(List<Edge> cycle) {
    for (int i = 0; i < cycle.size(); i++) {
      Edge next = cycle.get((i + 1) % cycle.size());
      if (cycle.get(i).type() == RW && next.type() == RW) {
        return true;
      }
    }
    return false;
  }
}
