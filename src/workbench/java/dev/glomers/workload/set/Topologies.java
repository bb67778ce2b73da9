package dev.glomers.workload.set;

import dev.glomers.part.InvalidOptionException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Builds the topologies that broadcast nodes receive, as Maelstrom's {@code --topology} does. The
 * neighbors are also in Maelstrom's order, because a node may derive a spanning tree from it.
 */
final class Topologies {
  private Topologies() {}

  /** Defines an undirected graph over the indexes of an unlimited number of nodes. */
  private interface Graph {
    /** Returns the neighbors of a node. The caller ignores indexes that are out of range. */
    IntStream neighborsOf(int node);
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
      List<String> neighbors =
          graph
              .neighborsOf(node)
              .filter(other -> 0 <= other && other < nodes.size())
              .mapToObj(nodes::get)
              .toList();
      neighborsByNode.put(nodes.get(node), neighbors);
    }
    return neighborsByNode;
  }

  private static Graph graph(String topology, int nodeCount) {
    return switch (topology) {
      case "grid" -> grid((int) Math.ceil(Math.sqrt(nodeCount)));
      case "line" -> tree(1);
      case "total" -> node -> IntStream.range(0, nodeCount).filter(other -> other != node);
      case "tree", "tree2" -> tree(2);
      case "tree3" -> tree(3);
      case "tree4" -> tree(4);
      default ->
          throw new InvalidOptionException(
              "topology",
              topology,
              "unknown topology "
                  + topology
                  + "; the topologies are grid, line, total, tree, tree2, tree3, tree4");
    };
  }

  /** Returns a grid that is filled row by row. The order is below, above, right, left. */
  private static Graph grid(int width) {
    return node -> {
      IntStream inColumn = IntStream.of(node + width, node - width);
      IntStream inRow =
          IntStream.of(node + 1, node - 1).filter(other -> other / width == node / width);
      return IntStream.concat(inColumn, inRow);
    };
  }

  /** Returns a tree that is filled level by level, with node 0 as its root. Parents come first. */
  private static Graph tree(int childrenPerNode) {
    return node -> {
      int parent = Math.floorDiv(node - 1, childrenPerNode);
      int firstChild = node * childrenPerNode + 1;
      return IntStream.concat(
          IntStream.of(parent), IntStream.range(firstChild, firstChild + childrenPerNode));
    };
  }
}
