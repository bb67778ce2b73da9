package dev.glomers.workload.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;

/**
 * A search for a few short cycles of a given shape in a dependency graph. The cycles are examples
 * to show to the user, so {@link #find} makes a bounded number of attempts and takes linear time.
 *
 * <p>The first attempt already finds a cycle if one exists, provided that the type of the first
 * edge is also allowed for the other edges. Otherwise only {@link #findExhaustively} is certain to.
 */
final class CycleSearch {
  /** The maximum number of cycles that one search returns. */
  private static final int MAX_CYCLES = 8;

  /** The maximum number of vertices from which one search tries to find a cycle. */
  private static final int MAX_ATTEMPTS = 256;

  private final DependencyGraph graph;

  private final Edge.Type firstType;
  private final Set<Edge.Type> otherTypes;
  private final StrongComponents components;

  /** The vertices of the cycles found so far, which further cycles must avoid. */
  private final BitSet usedVertices = new BitSet();

  private CycleSearch(DependencyGraph graph, Edge.Type firstType, Set<Edge.Type> otherTypes) {
    this.graph = graph;
    this.firstType = firstType;
    this.otherTypes = otherTypes;
    this.components = new StrongComponents(graph, union(firstType, otherTypes));
  }

  /**
   * Returns up to {@link #MAX_CYCLES} cycles that share no vertex.
   *
   * @param firstType the type of each cycle's first edge
   * @param otherTypes the types that the remaining edges may have
   */
  static List<List<Edge>> find(
      DependencyGraph graph, Edge.Type firstType, Set<Edge.Type> otherTypes) {
    return new CycleSearch(graph, firstType, otherTypes).findCycles(MAX_ATTEMPTS);
  }

  /** Searches as {@link #find} does, but from every vertex, which can take quadratic time. */
  static List<List<Edge>> findExhaustively(
      DependencyGraph graph, Edge.Type firstType, Set<Edge.Type> otherTypes) {
    return new CycleSearch(graph, firstType, otherTypes).findCycles(graph.vertexCount());
  }

  /**
   * Returns cycles that start with an rw edge and in which no rw edge directly follows another.
   *
   * <p>The search runs on a graph that has a twin of every vertex. Each rw edge leads to the twin
   * of its target. A twin has the outgoing edges of its original except for the rw edges, so no
   * path can take two rw edges in a row.
   *
   * @param otherTypes the types, other than rw, that the edges may have
   */
  static List<List<Edge>> findWithNonadjacentRw(DependencyGraph graph, Set<Edge.Type> otherTypes) {
    Set<Edge.Type> allTypes = union(Edge.Type.RW, otherTypes);
    int size = graph.vertexCount();
    // The twin of vertex v is v + size.
    DependencyGraph doubled = new DependencyGraph(2 * size);
    for (Edge edge : graph.edges(allTypes)) {
      if (edge.type() == Edge.Type.RW) {
        doubled.add(withEnds(edge, edge.from(), edge.to() + size));
      } else {
        doubled.add(edge);
        doubled.add(withEnds(edge, edge.from() + size, edge.to()));
      }
    }
    List<List<Edge>> cycles = new ArrayList<>();
    for (List<Edge> cycle : find(doubled, Edge.Type.RW, allTypes)) {
      cycles.add(
          cycle.stream()
              .map(edge -> withEnds(edge, edge.from() % size, edge.to() % size))
              .toList());
    }
    return cycles;
  }

  private List<List<Edge>> findCycles(int maxAttempts) {
    List<List<Edge>> cycles = new ArrayList<>();
    int attempts = 0;
    for (int start = 0; start < graph.vertexCount(); start++) {
      if (cycles.size() == MAX_CYCLES || attempts == maxAttempts) {
        break;
      }
      if (!usedVertices.get(start) && canStartCycle(start)) {
        attempts++;
        List<Edge> cycle = shortestCycleFrom(start);
        if (!cycle.isEmpty()) {
          cycles.add(cycle);
          cycle.forEach(edge -> usedVertices.set(edge.from()));
        }
      }
    }
    return cycles;
  }

  /** Returns whether an edge of the first type leads from a vertex into its own component. */
  private boolean canStartCycle(int vertex) {
    return graph.edgesFrom(vertex).stream()
        .anyMatch(edge -> edge.type() == firstType && components.isWithinComponent(edge));
  }

  /** Searches breadth-first for the shortest cycle from a vertex; the result is empty if none. */
  private List<Edge> shortestCycleFrom(int start) {
    Map<Integer, Edge> reachedBy = new HashMap<>();
    Queue<Integer> queue = new ArrayDeque<>(List.of(start));
    while (!queue.isEmpty() && !reachedBy.containsKey(start)) {
      int vertex = queue.remove();
      for (Edge edge : graph.edgesFrom(vertex)) {
        boolean hasAllowedType =
            vertex == start ? edge.type() == firstType : otherTypes.contains(edge.type());
        if (hasAllowedType
            && components.isWithinComponent(edge)
            && !usedVertices.get(edge.to())
            && !reachedBy.containsKey(edge.to())) {
          reachedBy.put(edge.to(), edge);
          queue.add(edge.to());
        }
      }
    }
    // Walk backward from the edge that returned to the start. Removing each edge ends the walk
    // when it arrives at the start again.
    Deque<Edge> cycle = new ArrayDeque<>();
    for (Edge edge = reachedBy.remove(start); edge != null; edge = reachedBy.remove(edge.from())) {
      cycle.addFirst(edge);
    }
    return List.copyOf(cycle);
  }

  private static Edge withEnds(Edge edge, int from, int to) {
    return new Edge(from, to, edge.type(), edge.key(), edge.observation());
  }

  private static Set<Edge.Type> union(Edge.Type type, Set<Edge.Type> otherTypes) {
    Set<Edge.Type> types = EnumSet.of(type);
    types.addAll(otherTypes);
    return types;
  }
}
