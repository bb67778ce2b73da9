package dev.glomers.simulation.workload.set;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds the topologies that broadcast nodes receive, as Maelstrom's {@code --topology} does. */
final class Topologies {
  private Topologies() {}

  /** Defines an undirected graph over the indexes of the nodes. */
  private interface Graph {
    /** Returns whether two nodes are neighbors, given that {@code lower < higher}. */
    boolean hasEdge(int lower, int higher);
  }

  /**
   * Returns the neighbors of each node in the topology with the given name.
   *
   * @throws IllegalArgumentException if there is no such topology
   */
  static Map<String, List<String>> neighbors(String topology, List<String> nodes) {
    Graph graph = graph(topology, nodes.size());
    Map<String, List<String>> neighborsByNode = new LinkedHashMap<>();
    for (int node = 0; node < nodes.size(); node++) {
      List<String> neighbors = new ArrayList<>();
      for (int other = 0; other < nodes.size(); other++) {
        if (other != node && graph.hasEdge(Math.min(node, other), Math.max(node, other))) {
          neighbors.add(nodes.get(other));
        }
      }
      neighborsByNode.put(nodes.get(node), neighbors);
    }
    return neighborsByNode;
  }

  private static Graph graph(String topology, int nodeCount) {
    return switch (topology) {
      case "grid" -> grid((int) Math.ceil(Math.sqrt(nodeCount)));
      case "line" -> tree(1);
      case "total" -> (lower, higher) -> true;
      case "tree", "tree2" -> tree(2);
      case "tree3" -> tree(3);
      case "tree4" -> tree(4);
      default ->
          throw new IllegalArgumentException(
              "glomers.part.topology: unknown topology "
                  + topology
                  + "; the topologies are grid, line, total, tree, tree2, tree3, tree4");
    };
  }

  /** Returns a grid that is filled row by row. */
  private static Graph grid(int width) {
    return (lower, higher) -> {
      boolean isBelow = higher == lower + width;
      boolean isNextInRow = higher == lower + 1 && higher % width != 0;
      return isBelow || isNextInRow;
    };
  }

  /** Returns a tree that is filled level by level, with node 0 as its root. */
  private static Graph tree(int childrenPerNode) {
    return (parent, child) -> (child - 1) / childrenPerNode == parent;
  }
}
