package dev.glomers.simulation.fault;

import dev.glomers.simulation.network.RandomDraws;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * A network partition, given by the directed links that it blocks.
 *
 * @param description describes the partition for people who read the trace
 * @param blockedSenders maps each receiver to the senders that cannot reach it. Jepsen calls this
 *     map a grudge.
 * @see <a
 *     href="https://github.com/jepsen-io/jepsen/blob/main/jepsen/src/jepsen/nemesis.clj">Jepsen's
 *     grudges</a>
 */
public record Partition(String description, Map<String, Set<String>> blockedSenders) {
  /** The ID of the fault, which also names its random generators. */
  static final String NAME = "partition";

  /** Jepsen builds an exact ring of majorities up to this cluster size, and a random one above. */
  private static final int MAX_EXACT_RING_SIZE = 5;

  /**
   * Draws one of Jepsen's four kinds of partition: a single node, less than a third or half of the
   * nodes are separated from the rest, or every node reaches a different majority. In clusters of
   * up to three nodes, some of these kinds block no link.
   */
  static Partition draw(List<String> nodes, RandomGenerator random) {
    List<String> shuffled = RandomDraws.shuffled(nodes, random);
    int size = nodes.size();
    return switch (random.nextInt(4)) {
      case 0 -> split("one node alone", shuffled, 1);
      case 1 -> split("less than a third", shuffled, (size - 1) / 3);
      case 2 -> split("half", shuffled, size / 2);
      default ->
          new Partition(
              "a ring of majorities",
              size <= MAX_EXACT_RING_SIZE ? exactRing(shuffled) : randomRing(shuffled, random));
    };
  }

  /** Draws an asymmetric partition: a group of nodes can receive from the rest but not send. */
  static Partition drawOneWay(List<String> nodes, RandomGenerator random) {
    List<String> shuffled = RandomDraws.shuffled(nodes, random);
    int groupSize = 1 + random.nextInt(Math.max(1, nodes.size() - 1));
    Set<String> group = new LinkedHashSet<>(shuffled.subList(0, groupSize));
    Map<String, Set<String>> blockedSenders = new LinkedHashMap<>();
    for (String receiver : shuffled.subList(groupSize, nodes.size())) {
      blockedSenders.put(receiver, group);
    }
    return new Partition("nobody hears " + group, blockedSenders);
  }

  /** Returns the partition in which each isolated node can exchange messages with no node. */
  public static Partition isolating(Set<String> isolated, List<String> allNodes) {
    Map<String, Set<String>> blockedSenders = new LinkedHashMap<>();
    for (String receiver : allNodes) {
      blockedSenders.put(receiver, isolated.contains(receiver) ? Set.copyOf(allNodes) : isolated);
    }
    return new Partition(isolated + " isolated", blockedSenders);
  }

  /**
   * Returns the partition that separates the first {@code sideSize} nodes of a list from the other
   * nodes of the list, in both directions.
   *
   * @param label the beginning of the partition's description
   */
  public static Partition split(String label, List<String> nodes, int sideSize) {
    Set<String> side = new LinkedHashSet<>(nodes.subList(0, sideSize));
    Set<String> otherSide = new LinkedHashSet<>(nodes.subList(sideSize, nodes.size()));
    Map<String, Set<String>> blockedSenders = new LinkedHashMap<>();
    side.forEach(node -> blockedSenders.put(node, otherSide));
    otherSide.forEach(node -> blockedSenders.put(node, side));
    return new Partition(label + ": " + side + " cut from " + otherSide, blockedSenders);
  }

  /**
   * Arranges the nodes in a ring, and lets each node receive only from the majority that is
   * centered on it. Each node thus sees a different majority.
   */
  private static Map<String, Set<String>> exactRing(List<String> ring) {
    int size = ring.size();
    int majority = size / 2 + 1;
    Map<String, Set<String>> blockedSenders = new LinkedHashMap<>();
    for (int start = 0; start < size; start++) {
      Set<String> outsideMajority = new LinkedHashSet<>(ring);
      for (int i = 0; i < majority; i++) {
        outsideMajority.remove(ring.get((start + i) % size));
      }
      String center = ring.get((start + majority / 2) % size);
      blockedSenders.put(center, outsideMajority);
    }
    return blockedSenders;
  }

  /**
   * Builds a random graph in which every node reaches a majority. All links begin blocked. Each
   * step takes the node with the fewest open links, and opens a link to the least connected node
   * that it cannot reach yet. Ties are broken at random.
   */
  private static Map<String, Set<String>> randomRing(List<String> nodes, RandomGenerator random) {
    List<RingMember> members = new ArrayList<>();
    Map<String, Set<String>> blockedSenders = new LinkedHashMap<>();
    for (String node : nodes) {
      Set<String> otherNodes = new LinkedHashSet<>(nodes);
      otherNodes.remove(node);
      members.add(new RingMember(node, otherNodes));
      blockedSenders.put(node, otherNodes);
    }
    int majority = nodes.size() / 2 + 1;
    while (true) {
      List<RingMember> leastConnectedFirst = RandomDraws.shuffled(members, random);
      leastConnectedFirst.sort(Comparator.comparingInt(member -> -member.blocked.size()));
      RingMember leastConnected = leastConnectedFirst.get(0);
      if (nodes.size() - leastConnected.blocked.size() >= majority) {
        return blockedSenders;
      }
      leastConnectedFirst.stream()
          .filter(other -> leastConnected.blocked.contains(other.node))
          .findFirst()
          .ifPresent(leastConnected::openLinkTo);
    }
  }

  /** A node in a partition under construction, with the nodes that it cannot reach yet. */
  private record RingMember(String node, Set<String> blocked) {
    void openLinkTo(RingMember other) {
      blocked.remove(other.node);
      other.blocked.remove(node);
    }
  }
}
