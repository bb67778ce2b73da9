package dev.glomers.workload.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * A directed graph whose vertices are the ids of transactions, and whose typed {@link Edge}s say
 * which transaction must precede which. Two vertices may be joined by several edges.
 */
public final class DependencyGraph {
  private final int vertexCount;
  private final List<Edge> edges = new ArrayList<>();

  /** Creates a graph without edges, whose vertices are 0 to {@code vertexCount - 1}. */
  public DependencyGraph(int vertexCount) {
    this.vertexCount = vertexCount;
  }

  /** Adds an edge, unless it is a loop: a transaction does not depend on itself. */
  public void add(Edge edge) {
    if (edge.from() != edge.to()) {
      edges.add(edge);
    }
  }

  public int vertexCount() {
    return vertexCount;
  }

  /** Returns the edges of the given types, in the order in which they were added. */
  List<Edge> edges(Set<Edge.Type> types) {
    return edges.stream().filter(edge -> types.contains(edge.type())).toList();
  }

  /** Builds a list of the edges that leave each vertex, most recently added edge first. */
  List<Deque<Edge>> edgesBySource() {
    List<Deque<Edge>> outgoing = new ArrayList<>();
    for (int vertex = 0; vertex < vertexCount; vertex++) {
      outgoing.add(new ArrayDeque<>(2));
    }
    edges.forEach(edge -> outgoing.get(edge.from()).addFirst(edge));
    return outgoing;
  }

  /** Builds the subgraph that has all vertices, but only the edges of the given types. */
  public Subgraph subgraph(Set<Edge.Type> types) {
    return new Subgraph(vertexCount, edges, types);
  }
}
