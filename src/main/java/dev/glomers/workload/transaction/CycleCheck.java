package dev.glomers.workload.transaction;

import static dev.glomers.workload.transaction.Edge.Type.REAL_TIME;
import static dev.glomers.workload.transaction.Edge.Type.RW;
import static dev.glomers.workload.transaction.Edge.Type.SESSION;
import static dev.glomers.workload.transaction.Edge.Type.WR;
import static dev.glomers.workload.transaction.Edge.Type.WW;

import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.workload.ConsistencyModels;
import dev.glomers.workload.Findings;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the cycles in a dependency graph that the consistency models forbid. The anomalies have
 * the names that Adya and Elle give them:
 *
 * <ul>
 *   <li>{@code G0} (write cycle): a cycle of ww edges.
 *   <li>{@code G1c} (circular information flow): a cycle of ww and wr edges, with at least one wr
 *       edge.
 *   <li>{@code G-single} (read skew): a cycle with exactly one rw edge. Elle calls it {@code
 *       G-single-item}.
 *   <li>{@code G-nonadjacent}: a cycle with several rw edges, no two of which are adjacent. Elle
 *       calls it {@code G-nonadjacent-item}.
 *   <li>{@code G2-item} (such as write skew): a cycle with two adjacent rw edges.
 * </ul>
 *
 * <p>The name has the suffix {@code -realtime} if the cycle also contains a real-time edge, or
 * {@code -process} if it contains a session edge.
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
    if (!models.forbids("G0")) {
      findings.skip(SkippedCheck.Simple.NO_ISOLATION_MODEL);
      return;
    }
    Optional<Edge.Type> orderType = OrderEdges.requiredType(models);
    Set<Edge.Type> relevantTypes = EnumSet.of(WW, WR);
    orderType.ifPresent(relevantTypes::add);
    if (models.forbids("G-single")) {
      relevantTypes.add(RW);
    }
    // The graph of a correct node has no cycle, so one pass replaces all the searches below.
    if (!graph.subgraph(relevantTypes).hasCycle()) {
      return;
    }
    searchAllShapes("", Set.of());
    orderType.ifPresent(
        type -> searchAllShapes(type == SESSION ? "-process" : "-realtime", Set.of(type)));
  }

  /**
   * Searches for each of the five shapes of cycle that the models forbid.
   *
   * @param suffix the suffix of the anomalies' names
   * @param orderTypes the session or real-time edges that a cycle may contain as well
   */
  private void searchAllShapes(String suffix, Set<Edge.Type> orderTypes) {
    Set<Edge.Type> allowedTypes = EnumSet.of(WW);
    allowedTypes.addAll(orderTypes);
    if (models.forbids("G0" + suffix)) {
      report(CycleSearch.find(graph, WW, allowedTypes));
    }
    allowedTypes.add(WR);
    if (models.forbids("G1c" + suffix)) {
      report(CycleSearch.find(graph, WR, allowedTypes));
    }
    if (models.forbids("G-nonadjacent" + suffix)) {
      report(CycleSearch.find(graph, RW, allowedTypes));
      // This search also finds a cycle if the bounded search above has missed a G-single.
      report(CycleSearch.findWithNonadjacentRw(graph, allowedTypes));
    } else if (models.forbids("G-single" + suffix)) {
      report(CycleSearch.findExhaustively(graph, RW, allowedTypes));
    }
    allowedTypes.add(RW);
    if (models.forbids("G2-item" + suffix)) {
      report(CycleSearch.find(graph, RW, allowedTypes));
    }
  }

  private void report(List<List<Edge>> cycles) {
    for (List<Edge> cycle : cycles) {
      if (reportedCycles.add(Set.copyOf(cycle))) {
        // A search can return a cycle of a simpler shape than it asked for, so classify it again.
        findings.add(shapeOf(cycle) + suffixOf(cycle), Cycle.of(cycle, transactions));
      }
    }
  }

  private static String shapeOf(List<Edge> cycle) {
    long rwCount = count(cycle, RW);
    if (rwCount == 0) {
      return count(cycle, WR) == 0 ? "G0" : "G1c";
    }
    if (rwCount == 1) {
      return "G-single";
    }
    return hasAdjacentRwEdges(cycle) ? "G2-item" : "G-nonadjacent";
  }

  private static String suffixOf(List<Edge> cycle) {
    if (count(cycle, REAL_TIME) > 0) {
      return "-realtime";
    }
    return count(cycle, SESSION) > 0 ? "-process" : "";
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
