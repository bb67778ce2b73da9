package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.IntMap;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.kafka.Digest.Reach;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Assign;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * How far polls are behind. The lag at the begin of a poll is the time since its client's last
 * shown message, including this poll's, is known not to be the last in the log. A lower bound, as
 * Jepsen's is.
 */
final class RealtimeLag {
  /** By key, what first showed that its log had grown, in the order of times and offsets. */
  private final IntMap<List<Reach>> grown = new IntMap<>();

  /** The worst lag of all polls, in nanoseconds. */
  static long worstNanos(Digest digest) {
    List<Reach> reaches = new ArrayList<>(digest.reaches);
    reaches.sort((a, b) -> Long.compare(a.knownAtNanos(), b.knownAtNanos()));
    RealtimeLag lag = new RealtimeLag();
    reaches.forEach(lag::learn);
    return lag.measure(digest.consuming);
  }

  private void learn(Reach reach) {
    List<Reach> before = grown.computeIfAbsent(reach.key(), first -> new ArrayList<>());
    if (before.isEmpty() || before.get(before.size() - 1).offset() < reach.offset()) {
      before.add(reach);
    }
  }

  private long measure(List<Operation> answered) {
    long worstNanos = 0;
    // By process and key, since when there is something that the client has not seen
    IntMap<Map<Integer, Long>> ofProcesses = new IntMap<>();
    for (Operation operation : answered) {
      Map<Integer, Long> unseen =
          ofProcesses.computeIfAbsent(operation.process(), process -> new HashMap<>());
      if (operation.request() instanceof Assign assign) {
        unseen.keySet().retainAll(assign.keys());
        assign.keys().forEach(key -> unseen.putIfAbsent(key, sinceNanos(key, 0)));
      } else {
        for (Polled.Entries log : operation.result(Polled.class).logs()) {
          unseen.merge(log.key(), sinceNanos(log.key(), log.last() + 1), Math::max);
        }
        for (long sinceNanos : unseen.values()) {
          worstNanos = Math.max(worstNanos, operation.invokedAtNanos() - sinceNanos);
        }
      }
    }
    return worstNanos;
  }

  /** Since when there is a message from that offset on; the end of time if there is none. */
  private long sinceNanos(int key, long offset) {
    List<Reach> reaches = Objects.requireNonNullElse(grown.get(key), List.of());
    int first = Log.countUpTo(reaches, Reach::offset, offset - 1);
    return first == reaches.size() ? Long.MAX_VALUE : reaches.get(first).knownAtNanos();
  }
}
