package dev.glomers.workload.kafka;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A node's reply to {@code list_committed_offsets}, with the facts about that moment of the run
 * that the checker needs to judge the reply.
 *
 * @param offsets the committed offset of each key for which the node listed one
 * @param bounds the valid range for each key that the client requested
 * @param pollRepliesBefore the number of poll replies with messages that all clients had received
 *     before this reply
 */
record OffsetListing(Map<Integer, Long> offsets, List<Bounds> bounds, int pollRepliesBefore) {
  /**
   * The range in which a node's committed offset for one key must lie.
   *
   * @param min the highest offset that the same node had acknowledged or listed when the request
   *     was sent, or null if there was none
   * @param max the highest offset that any client had tried to commit when the reply arrived, or
   *     null if there was none
   */
  record Bounds(int key, @Nullable Long min, @Nullable Long max) {}

  @Override
  public String toString() {
    return "committed offsets " + offsets;
  }
}
