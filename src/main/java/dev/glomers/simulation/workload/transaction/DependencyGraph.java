package dev.glomers.simulation.workload.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * A directed graph whose vertices are the ids of transactions, and whose typed {@link Edge}s say
 * which transaction must precede which. Two vertices may be joined by several edges.
 */
public final class DependencyGraph {
  private final List<Edge> edges = new ArrayList<>();

  /** The outgoing edges of each vertex, most recently added first. */
  private final List<Deque<Edge>> outgoing = new ArrayList<>();

  /** Creates a graph without edges, whose vertices are 0 to {@code vertexCount - 1}. */
  public DependencyGraph(int vertexCount) {
    for (int vertex = 0; vertex < vertexCount; vertex++) {
      outgoing.add(new ArrayDeque<>(2));
    }
  }

  /** Adds an edge, unless it is a loop: a transaction does not depend on itself. */
  public void add(Edge edge) {
    if (edge.from() != edge.to()) {
      edges.add(edge);
      outgoing.get(edge.from()).addFirst(edge);
    }
  }

  public int vertexCount() {
    return outgoing.size();
  }

  /** Returns the edges that leave a vertex, most recently added first. */
  public Collection<Edge> edgesFrom(int vertex) {
    return outgoing.get(vertex);
  }

  /** Returns the edges of the given types, in the order in which they were added. */
  List<Edge> edges(Set<Edge.Type> types) {
    return edges.stream().filter(edge -> types.contains(edge.type())).toList();
  }

  /**
   * Sorts the vertices so that all edges of the given types point forward (Kahn's algorithm).
   * Vertices that lie on a cycle of such edges, or are reachable from one, are left out.
   */
  public List<Integer> topologicalOrder(Set<Edge.Type> types) {
    int[] inDegrees = new int[vertexCount()];
    for (Edge edge : edges(types)) {
      inDegrees[edge.to()]++;
    }
    List<Integer> order = new ArrayList<>();
    for (int vertex = 0; vertex < vertexCount(); vertex++) {
      if (inDegrees[vertex] == 0) {
        order.add(vertex);
      }
    }
    // The list is also the work queue: it grows while the loop runs.
    for (int i = 0; i < order.size(); i++) {
      for (Edge edge : edgesFrom(order.get(i))) {
        if (types.contains(edge.type()) && --inDegrees[edge.to()] == 0) {
          order.add(edge.to());
        }
      }
    }
    return order;
  }

  /** Returns whether the edges of the given types form a cycle. Takes linear time. */
  boolean hasCycle(Set<Edge.Type> types) {
    return topologicalOrder(types).size() < vertexCount();
  }
}
