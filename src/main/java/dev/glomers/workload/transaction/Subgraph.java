package dev.glomers.workload.transaction;

import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The part of a {@link DependencyGraph} that consists of the edges of some types, stored as the
 * successors of each vertex. Edges that are added to the graph later are not part of the subgraph.
 */
public final class Subgraph {
  /** For each vertex, the targets of its outgoing edges, most recently added edge first. */
  private final int[][] successors;

  Subgraph(int vertexCount, List<Edge> edges, Set<Edge.Type> types) {
    int[] freeSlots = new int[vertexCount];
    for (Edge edge : edges) {
      if (types.contains(edge.type())) {
        freeSlots[edge.from()]++;
      }
    }
    successors = new int[vertexCount][];
    for (int vertex = 0; vertex < vertexCount; vertex++) {
      successors[vertex] = new int[freeSlots[vertex]];
    }
    for (Edge edge : edges) {
      if (types.contains(edge.type())) {
        int slot = --freeSlots[edge.from()];
        successors[edge.from()][slot] = edge.to();
      }
    }
  }

  /** Returns the target of each edge that leaves a vertex. The caller must not change the array. */
  public int[] successorsOf(int vertex) {
    return successors[vertex];
  }

  /**
   * Sorts the vertices so that all edges point forward (Kahn's algorithm). Vertices that lie on a
   * cycle, or are reachable from one, are left out.
   */
  public int[] topologicalOrder() {
    int[] inDegrees = new int[successors.length];
    for (int[] targets : successors) {
      for (int target : targets) {
        inDegrees[target]++;
      }
    }
    int[] order = new int[successors.length];
    int sortedCount = 0;
    for (int vertex = 0; vertex < successors.length; vertex++) {
      if (inDegrees[vertex] == 0) {
        order[sortedCount++] = vertex;
      }
    }
    // The sorted vertices are also the work queue, which grows while the loop runs.
    for (int i = 0; i < sortedCount; i++) {
      for (int target : successors[order[i]]) {
        if (--inDegrees[target] == 0) {
          order[sortedCount++] = target;
        }
      }
    }
    return Arrays.copyOf(order, sortedCount);
  }

  /** Returns whether the edges form a cycle. Takes linear time. */
  boolean hasCycle() {
    return topologicalOrder().length < successors.length;
  }
}
