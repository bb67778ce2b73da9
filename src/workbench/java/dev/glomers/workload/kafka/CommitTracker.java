package dev.glomers.workload.kafka;

import dev.glomers.workload.kafka.OffsetListing.Bounds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Follows the commits of all clients during a run, to establish which committed offsets a node may
 * report. The history cannot provide this, because a commit is not an operation of its own but the
 * second request of a poll. Every map of offsets here goes from a key to the highest offset so far.
 */
final class CommitTracker {
  /** The offsets that clients have tried to commit, successfully or not. */
  private final Map<Integer, Long> requested = new HashMap<>();

  /** The offsets that each node has acknowledged or listed, below which it must not go again. */
  private final Map<String, Map<Integer, Long>> confirmedByNode = new HashMap<>();

  /** The commits that each node acknowledged before the final operations began. */
  private final Map<String, Map<Integer, Long>> acknowledgedByNode = new HashMap<>();

  private boolean inFinalPhase;

  void recordCommitRequest(Map<Integer, Long> offsets) {
    raise(requested, offsets);
  }

  void recordAcknowledgment(String node, Map<Integer, Long> offsets) {
    raise(confirmedByNode.computeIfAbsent(node, unused -> new HashMap<>()), offsets);
    if (!inFinalPhase) {
      raise(acknowledgedByNode.computeIfAbsent(node, unused -> new HashMap<>()), offsets);
    }
  }

  /**
   * Notes that the final operations have begun. Later commits have no time to replicate, so other
   * nodes are not required to know them.
   */
  void beginFinalPhase() {
    inFinalPhase = true;
  }

  /** Returns the highest offset that a node has acknowledged or listed for each of some keys. */
  Map<Integer, Long> confirmedOffsets(String node, List<Integer> keys) {
    Map<Integer, Long> confirmed = confirmedByNode.getOrDefault(node, Map.of());
    Map<Integer, Long> selected = new HashMap<>();
    for (int key : keys) {
      Long offset = confirmed.get(key);
      if (offset != null) {
        selected.put(key, offset);
      }
    }
    return selected;
  }

  /**
   * Records the committed offsets that a node has listed. The offset of a key without a commit is
   * only a default, such as 0, which the node may omit later.
   */
  void recordListing(String node, Map<Integer, Long> offsets) {
    Map<Integer, Long> committed = new HashMap<>(offsets);
    committed.keySet().retainAll(requested.keySet());
    raise(confirmedByNode.computeIfAbsent(node, unused -> new HashMap<>()), committed);
  }

  /**
   * Returns the valid range of each key in a reply to {@code list_committed_offsets} that has just
   * arrived.
   *
   * @param confirmedAtRequest the node's {@link #confirmedOffsets} when the request was sent
   */
  List<Bounds> bounds(List<Integer> keys, Map<Integer, Long> confirmedAtRequest) {
    return keys.stream()
        .map(key -> new Bounds(key, confirmedAtRequest.get(key), requested.get(key)))
        .toList();
  }

  /**
   * Returns, in the order of the keys, the highest offset whose commit any of the given nodes
   * acknowledged before the final operations began.
   */
  Map<Integer, Long> acknowledgedBeforeFinalPhase(Set<String> nodes) {
    Map<Integer, Long> acknowledged = new TreeMap<>();
    nodes.forEach(node -> raise(acknowledged, acknowledgedByNode.getOrDefault(node, Map.of())));
    return acknowledged;
  }

  private static void raise(Map<Integer, Long> highestOffsets, Map<Integer, Long> offsets) {
    offsets.forEach((key, offset) -> highestOffsets.merge(key, offset, Math::max));
  }
}
