package dev.glomers.runtime;

import java.util.List;

/**
 * The membership of the cluster, as Maelstrom's {@code init} message announces it to one node. The
 * membership never changes.
 *
 * @param self the id of this node, such as {@code n1}
 * @param nodes the ids of all nodes, including this one, in the same order on every node
 */
public record Cluster(String self, List<String> nodes) {
  /**
   * Creates the membership from a copy of the list of nodes.
   *
   * @throws IllegalArgumentException if {@code nodes} does not contain {@code self}
   */
  public Cluster {
    nodes = List.copyOf(nodes);
    if (!nodes.contains(self)) {
      throw new IllegalArgumentException("node_ids: " + self + " is not among " + nodes);
    }
  }

  /** Returns the zero-based position of this node in {@link #nodes}. */
  public int index() {
    return nodes.indexOf(self);
  }

  /** Returns the number of nodes, including this one. */
  public int size() {
    return nodes.size();
  }

  /** Returns the ids of all nodes except this one, in the order of {@link #nodes}. */
  public List<String> peers() {
    return nodes.stream().filter(node -> !node.equals(self)).toList();
  }
}
