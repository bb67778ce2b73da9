package dev.glomers.workload.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * A directed graph whose vertices are the ids of transactions, and whose typed {@link Edge}s say
 * which transaction must precede which. Two vertices may be joined by several edges.
 */
public final class DependencyGraph {
  /** The edges that leave each vertex, most recently added edge first. */
  private final List<Deque<Edge>> outgoing = new ArrayList<>();

  /** Creates a graph without edges, whose vertices are 0 to {@code vertexCount - 1}. */
  DependencyGraph(int vertexCount) {
    for (int vertex = 0; vertex < vertexCount; vertex++) {
      outgoing.add(new ArrayDeque<>(2));
    }
  }

  /** Adds an edge, unless it is a loop: a transaction does not depend on itself. */
  public void add(Edge edge) {
    if (edge.from() != edge.to()) {
      outgoing.get(edge.from()).addFirst(edge);
    }
  }

  int vertexCount() {
    return outgoing.size();
  }

  /** Returns the edges that leave a vertex, newest first. The caller must not modify them. */
  public Collection<Edge> edgesFrom(int vertex) {
    return outgoing.get(vertex);
  }

  /** Returns the edges of the given types. Those from one vertex are in the order of addition. */
  List<Edge> edges(Set<Edge.Type> types) {
    List<Edge> selected = new ArrayList<>();
    for (Deque<Edge> edges : outgoing) {
      for (Edge edge : edges) {
        if (types.contains(edge.type())) {
          selected.add(edge);
        }
      }
    }
    Collections.reverse(selected);
    return selected;
  }

  /**
   * Sorts the vertices so that all edges of the given types point forward (Kahn's algorithm).
   * Vertices that lie on a cycle of such edges, or are reachable from one, are left out.
   */
  public List<Integer> topologicalOrder(Set<Edge.Type> types) {
    int[] inDegrees = new int[vertexCount()];
    for (Deque<Edge> edges : outgoing) {
      for (Edge edge : edges) {
        if (types.contains(edge.type())) {
          inDegrees[edge.to()]++;
        }
      }
    }
    List<Integer> order = new ArrayList<>();
    for (int vertex = 0; vertex < vertexCount(); vertex++) {
      if (inDegrees[vertex] == 0) {
        order.add(vertex);
      }
    }
    // The sorted vertices are also the work queue, which grows while the loop runs.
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
