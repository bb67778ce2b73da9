package dev.glomers.workload.transaction;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.Iterator;
import java.util.Set;

/**
 * The strongly connected components of a dependency graph. Two vertices are in the same component
 * if each is reachable from the other, so every cycle lies within one component.
 *
 * <p>This is the algorithm of Kosaraju and Sharir, which takes linear time. Both of its searches
 * use an explicit stack, because a path through a long history would overflow the call stack.
 *
 * @see <a href="https://doi.org/10.1016/0898-1221(81)90008-0">Sharir: A strong-connectivity
 *     algorithm</a>
 */
final class StrongComponents {
  private static final int UNASSIGNED = -1;

  /** Maps each vertex to the vertex that represents its component. */
  private final int[] roots;

  /** Computes the components that the edges of the given types form. */
  StrongComponents(DependencyGraph graph, Set<Edge.Type> types) {
    DependencyGraph reversed = new DependencyGraph(graph.vertexCount());
    for (Edge edge : graph.edges(types)) {
      reversed.add(new Edge(edge.to(), edge.from(), edge.type(), edge.key()));
    }
    roots = new int[graph.vertexCount()];
    Arrays.fill(roots, UNASSIGNED);

    for (int vertex : reversePostorder(graph, types)) {
      assignReachable(reversed, vertex);
    }
  }

  /** Returns whether both ends of an edge are in the same component. */
  boolean isWithinComponent(Edge edge) {
    return roots[edge.from()] == roots[edge.to()];
  }

  /** A vertex on the path of the depth-first search, with the edges still to follow from it. */
  private record Frame(int vertex, Iterator<Edge> remainingEdges) {}

  /** Returns all vertices, starting with the one that a depth-first search finishes last. */
  private static Deque<Integer> reversePostorder(DependencyGraph graph, Set<Edge.Type> types) {

    Deque<Integer> finished = new ArrayDeque<>();
    BitSet visited = new BitSet();
    Deque<Frame> path = new ArrayDeque<>();
    for (int start = 0; start < graph.vertexCount(); start++) {
      if (!visited.get(start)) {
        visited.set(start);
        path.push(new Frame(start, graph.edgesFrom(start).iterator()));
      }
      while (!path.isEmpty()) {
        Iterator<Edge> remainingEdges = path.element().remainingEdges();
        if (!remainingEdges.hasNext()) {
          finished.addFirst(path.pop().vertex());
          continue;
        }
        Edge edge = remainingEdges.next();
        if (types.contains(edge.type()) && !visited.get(edge.to())) {
          visited.set(edge.to());
          path.push(new Frame(edge.to(), graph.edgesFrom(edge.to()).iterator()));
        }
      }
    }
    return finished;
  }

  /** Adds to a root's component the unassigned vertices that it reaches in the reversed graph. */
  private void assignReachable(DependencyGraph reversed, int root) {
    Deque<Integer> pending = new ArrayDeque<>();
    pending.push(root);
    while (!pending.isEmpty()) {
      int vertex = pending.pop();
      if (roots[vertex] == UNASSIGNED) {
        roots[vertex] = root;
        reversed.edgesFrom(vertex).forEach(edge -> pending.push(edge.to()));
      }
    }
  }
}
