package dev.glomers.challenge.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.challenge.kafka.MergedLogs.Entry;
import dev.glomers.challenge.kafka.MergedLogs.Item;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.TestInvariants;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/**
 * Tests the merging of per-node logs without the gossip engine. Model nodes copy prefixes of each
 * other's logs in arbitrary order, and report how much of each log they hold.
 */
class MergedLogsTest {
  private static final List<String> KEYS = List.of("a", "b", "c");

  /** A model of a Kafka node, in which direct method calls take the place of gossip. */
  private static final class Node {
    final int index;
    final MergedLogs logs;

    /** For each node index, the prefix of that node's gossip log that this node holds. */
    final List<List<Item>> items = new ArrayList<>();

    /**
     * Element [peer][author] is the length of the author's log that the peer has reported to hold.
     */
    final int[][] reportedLengths;

    Node(int index, int nodes) {
      this.index = index;
      this.logs = new MergedLogs(index, nodes);
      this.reportedLengths = new int[nodes][nodes];
      for (int node = 0; node < nodes; node++) {
        items.add(new ArrayList<>());
      }
    }

    void send(String key) {
      add(index, Item.append(key, logs.nextOffset(key, 0), Json.of(index)));
      updateStability();
    }

    void commit(String key, long offset) {
      for (Item commit : logs.unstableCommits(Map.of(key, offset))) {
        add(index, commit);
        logs.applyCommit(commit);
      }
      updateStability();
    }

    /**
     * Copies up to {@code maxItems} new items from a peer's own log. Once this node holds that
     * whole log, it also learns how much of every other log the peer holds.
     */
    void receiveFrom(Node peer, int maxItems) {
      List<Item> peerLog = peer.items.get(peer.index);
      int heldLength = length(peer.index);
      int end = Math.min(peerLog.size(), heldLength + maxItems);
      peerLog.subList(heldLength, end).forEach(item -> add(peer.index, item));
      if (end == peerLog.size()) {
        Arrays.setAll(reportedLengths[peer.index], peer::length);
      }
      updateStability();
    }

    private void add(int node, Item item) {
      items.get(node).add(item);
      logs.add("n" + node, length(node), item);
    }

    private int length(int node) {
      return items.get(node).size();
    }

    /** Marks the prefix of each log that all nodes are known to hold as stable. */
    private void updateStability() {
      for (int node = 0; node < reportedLengths.length; node++) {
        int stableLength = length(node);
        for (int peer = 0; peer < reportedLengths.length; peer++) {
          if (peer != index && peer != node) {
            stableLength = Math.min(stableLength, reportedLengths[peer][node]);
          }
        }
        logs.markStable("n" + node, stableLength);
      }
    }

    List<Entry> visibleEntries(String key) {
      return logs.poll(Map.of(key, 0L), Integer.MAX_VALUE).getOrDefault(key, List.of());
    }
  }

  @Property(seed = "1")
  void nodesServePrefixesOfOneLogAndNoEntryAppearsBelowACommittedOffset(
      @ForAll @IntRange(min = 1, max = 5) int nodeCount, @ForAll long seed) {
    List<Node> nodes = createNodes(nodeCount);
    Random random = new Random(seed);
    Map<String, List<Entry>> longestVisibleLogs = new HashMap<>();
    Map<String, Long> committed = new HashMap<>();
    for (int step = 0; step < 200; step++) {
      Node node = nodes.get(random.nextInt(nodeCount));
      int choice = random.nextInt(5);
      if (choice < 2) {
        node.send(KEYS.get(random.nextInt(KEYS.size())));
      } else if (choice == 2) {
        node.commit(KEYS.get(random.nextInt(KEYS.size())), random.nextInt(50));
      } else if (nodeCount > 1) {
        node.receiveFrom(
            nodes.get((node.index + 1 + random.nextInt(nodeCount - 1)) % nodeCount),
            random.nextInt(9));
      }
      for (String key : KEYS) {
        List<Entry> visible = node.visibleEntries(key);
        List<Entry> log = longestVisibleLogs.getOrDefault(key, List.of());
        int commonLength = Math.min(visible.size(), log.size());
        assertThat(visible.subList(0, commonLength)).isEqualTo(log.subList(0, commonLength));
        if (visible.size() > log.size()) {
          assertThat(visible.get(log.size()).offset())
              .isGreaterThan(committed.getOrDefault(key, -1L));
          longestVisibleLogs.put(key, visible);
        }
        node.logs
            .committedOffsets(KEYS)
            .forEach((committedKey, offset) -> committed.merge(committedKey, offset, Math::max));
      }
    }
  }

  @Property(seed = "1")
  void allEntriesBecomeVisibleWithDistinctOffsetsAfterTwoFullExchanges(
      @ForAll @IntRange(min = 1, max = 5) int nodeCount, @ForAll long seed) {
    List<Node> nodes = createNodes(nodeCount);
    Random random = new Random(seed);
    for (int step = 0; step < 50; step++) {
      nodes.get(random.nextInt(nodeCount)).send("a");
    }
    for (int round = 0; round < 2; round++) {
      for (Node node : nodes) {
        nodes.stream()
            .filter(peer -> peer.index != node.index)
            .forEach(peer -> node.receiveFrom(peer, 100));
      }
    }
    assertThat(nodes).allSatisfy(node -> assertThat(node.visibleEntries("a")).hasSize(50));
    Set<Long> offsets = new HashSet<>();
    nodes.get(0).visibleEntries("a").forEach(entry -> offsets.add(entry.offset()));
    assertThat(offsets).hasSize(50);
  }

  @Test
  void singleNodeAssignsConsecutiveOffsets() {
    Node node = new Node(0, 1);
    node.send("a");
    node.send("a");
    assertThat(node.visibleEntries("a")).extracting(Entry::offset).containsExactly(0L, 1L);
  }

  @Test
  void nextOffsetExceedsAllSeenOffsetsAndRespectsTheFloor() {
    Node first = new Node(0, 2);
    Node second = new Node(1, 2);
    first.send("a");
    second.receiveFrom(first, 1);
    assertThat(second.logs.nextOffset("a", 0)).isEqualTo(1);
    second.send("a");
    first.receiveFrom(second, 1);
    assertThat(first.logs.nextOffset("a", 0)).isEqualTo(2);
    assertThat(second.logs.nextOffset("a", 100)).isEqualTo(101);
  }

  @Test
  void secondEntryAtAnAlreadyVisibleOffsetThrows() {
    MergedLogs logs = new MergedLogs(0, 1);
    logs.add("n0", 1, Item.append("a", 5, Json.NULL));
    logs.add("n1", 1, Item.append("a", 5, Json.NULL));
    logs.markStable("n0", 1);
    assertThatThrownBy(() -> logs.markStable("n1", 1)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void eachVisibleEntryIsReportedToTheInvariantCheckerOnce() {
    Node first = new Node(0, 2);
    Node second = new Node(1, 2);
    TestInvariants invariants = new TestInvariants();
    first.send("a");
    first.send("b");
    first.logs.checkInvariants(invariants);
    assertThat(invariants.sequenceItems()).isEmpty();
    second.receiveFrom(first, 9);
    first.receiveFrom(second, 9);
    first.logs.checkInvariants(invariants);
    first.send("a");
    second.receiveFrom(first, 9);
    first.receiveFrom(second, 9);
    first.logs.checkInvariants(invariants);
    assertThat(invariants.sequenceItems())
        .containsExactly(
            "a: " + new Entry(0, Json.of(0)),
            "b: " + new Entry(0, Json.of(0)),
            "a: " + new Entry(2, Json.of(0)));
  }

  @Test
  void summaryCountsVisibleEntriesPendingEntriesAndKeys() {
    Node first = new Node(0, 2);
    Node second = new Node(1, 2);
    first.send("a");
    second.receiveFrom(first, 9);
    first.receiveFrom(second, 9);
    first.send("b");
    assertThat(first.logs.summary()).isEqualTo(Map.of("entries", 1, "waiting", 1, "keys", 2));
  }

  private static List<Node> createNodes(int nodeCount) {
    List<Node> nodes = new ArrayList<>();
    for (int node = 0; node < nodeCount; node++) {
      nodes.add(new Node(node, nodeCount));
    }
    return nodes;
  }
}
