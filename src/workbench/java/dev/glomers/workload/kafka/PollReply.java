package dev.glomers.workload.kafka;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A node's reply to a {@code poll} request.
 *
 * @param index the number of replies with messages that all clients had received before this reply
 * @param process the client that received the reply
 * @param node the node that replied
 * @param batches the returned messages, one batch for each key that has any
 * @param emptyKeys the keys that the reply lists without messages
 */
record PollReply(
    int index, int process, String node, List<Batch> batches, List<Integer> emptyKeys) {
  /**
   * The messages that one poll returned for one key.
   *
   * @param fromOffset the offset from which the client requested messages
   * @param entries the messages with their offsets, in the order of the reply
   */
  record Batch(int key, long fromOffset, List<LogEntry> entries) {
    /** Returns the highest offset in this batch, or -1 if the batch is empty. */
    long highestOffset() {
      long highest = -1;
      for (LogEntry entry : entries) {
        highest = Math.max(highest, entry.offset());
      }
      return highest;
    }

    @Override
    public String toString() {
      return "key %d: %s".formatted(key, entries);
    }
  }

  /** Creates a reply from the batches of all keys that a {@code poll_ok} lists, empty or not. */
  static PollReply of(int index, int process, String node, List<Batch> allBatches) {
    List<Batch> batches = new ArrayList<>();
    List<Integer> emptyKeys = new ArrayList<>();
    for (Batch batch : allBatches) {
      if (batch.entries().isEmpty()) {
        emptyKeys.add(batch.key());
      } else {
        batches.add(batch);
      }
    }
    return new PollReply(index, process, node, batches, emptyKeys);
  }

  /**
   * Returns this reply in the form of a Jepsen history: the {@code [offset, message]} pairs by key,
   * with the keys that have no messages last.
   */
  Map<String, List<List<Number>>> toJepsenValue() {
    Map<String, List<List<Number>>> pairsByKey = new LinkedHashMap<>();
    for (Batch batch : batches) {
      Stream<List<Number>> pairs =
          batch.entries().stream().map(entry -> List.of(entry.offset(), entry.message()));
      pairsByKey.put(String.valueOf(batch.key()), pairs.toList());
    }
    emptyKeys.forEach(key -> pairsByKey.putIfAbsent(String.valueOf(key), List.of()));
    return pairsByKey;
  }

  @Override
  public String toString() {
    return batches.isEmpty()
        ? "no messages"
        : "{" + String.join(", ", batches.stream().map(Batch::toString).toList()) + "}";
  }
}
