package dev.glomers.workload.kafka;

import dev.glomers.history.Operation;
import dev.glomers.workload.kafka.KafkaHistory.KnownOffset;
import dev.glomers.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.workload.kafka.PollReply.Batch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Measures how stale polls are.
 *
 * <p>The lag of a poll is the time for which, at the poll's invocation, some client has known of a
 * message that the polling client has not received even with this poll. Only the keys that the
 * polling client has assigned or polled count. Like Jepsen's measure of the same name, this is a
 * lower bound: a message may exist before any client learns of it.
 */
final class RealtimeLag {
  /** Stands for the time of an event that never happens. */
  private static final long NEVER = Long.MAX_VALUE;

  /**
   * For each key, maps each offset to which the log was seen to grow to the time at which a client
   * first learned of that. The times ascend with the offsets.
   */
  private final Map<Integer, NavigableMap<Long, Long>> growthByKey = new HashMap<>();

  private RealtimeLag(List<KnownOffset> knownOffsets) {
    List<KnownOffset> byTime = new ArrayList<>(knownOffsets);
    byTime.sort(Comparator.comparingLong(known -> known.operation().completedAtNanos()));
    for (KnownOffset known : byTime) {
      NavigableMap<Long, Long> growth = growthOf(known.key());
      if (growth.isEmpty() || growth.lastKey() < known.offset()) {
        growth.put(known.offset(), known.operation().completedAtNanos());
      }
    }
  }

  private NavigableMap<Long, Long> growthOf(int key) {
    return growthByKey.computeIfAbsent(key, unused -> new TreeMap<>());
  }

  /** Returns the largest lag of any successful poll, in nanoseconds. */
  static long worstNanos(KafkaHistory history) {
    return new RealtimeLag(history.knownOffsets()).worstNanos(history.assignsAndPolls());
  }

  private long worstNanos(List<Operation> assignsAndPolls) {
    long worstNanos = 0;
    // For each process and key, since when a message is known that the process has not received.
    Map<Integer, Map<Integer, Long>> behindSinceByProcess = new HashMap<>();
    for (Operation operation : assignsAndPolls) {
      Map<Integer, Long> behindSince =
          behindSinceByProcess.computeIfAbsent(
              operation.process(), unused -> new LinkedHashMap<>());
      if (operation.request() instanceof Assign assign) {
        behindSince.keySet().retainAll(assign.keys());
        assign.keys().forEach(key -> behindSince.putIfAbsent(key, firstKnownNanos(key, 0)));
      } else if (operation.result() instanceof PollReply reply) {
        for (Batch batch : reply.batches()) {
          long nextKnownNanos = firstKnownNanos(batch.key(), batch.highestOffset() + 1);
          behindSince.merge(batch.key(), nextKnownNanos, Math::max);
        }
        for (long sinceNanos : behindSince.values()) {
          worstNanos = Math.max(worstNanos, operation.invokedAtNanos() - sinceNanos);
        }
      }
    }
    return worstNanos;
  }

  /** Returns when a client first learned of a message at or above an offset, or {@link #NEVER}. */
  private long firstKnownNanos(int key, long offset) {
    Map.Entry<Long, Long> growth = growthOf(key).ceilingEntry(offset);
    return growth == null ? NEVER : growth.getValue();
  }
}
