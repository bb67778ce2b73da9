package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.counter.CounterField.Entry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** Replays the input of a counter's node, up to a wrong read, on a model of that node. */
record CounterReplay(CounterHistory history, ClientCall read) {
  /** The fewest reads that a model must predict. */
  private static final int MIN_PREDICTED_READS = 3;

  /** Returns whether the node's own adds alone fail to explain its reads, so that entries may. */
  boolean dependsOn(List<Entry> entries) {
    // The models do not forget anything in a kill.
    return history.record().firstKill(read.node(), 0, read.endNanos()).isEmpty()
        && entries.stream().anyMatch(entry -> entry.number() != 0)
        && !predictsReads(List.of(), Entry::owner, Long::sum);
  }

  /**
   * Returns whether a model yields the wrong read, and most reads before it. The model adds each
   * client's delta to the total that is named after the node, and returns the sum of all totals.
   *
   * @param entries the numbers that the model receives, in the order of their arrival
   * @param totalOf names the total into which the model merges an entry
   */
  boolean predictsReads(
      List<Entry> entries, Function<Entry, String> totalOf, BinaryOperator<Long> merge) {
    Map<String, Long> totals = new HashMap<>();
    int next = 0;
    int reads = 0;
    int predicted = 0;
    for (ClientCall call : history.record().clientCalls()) {
      if (!call.node().equals(read.node())) {
        continue;
      }
      while (next < entries.size()
          && entries.get(next).message().arrivedNanos() <= call.request().arrivedNanos()) {
        Entry entry = entries.get(next++);
        totals.merge(totalOf.apply(entry), entry.number(), merge);
      }
      if (call.hasType("add")) {
        totals.merge(read.node(), CounterHistory.deltaOf(call), Long::sum);
      } else if (call.hasType("read") && call.isOk()) {
        boolean isRight =
            totals.values().stream().mapToLong(Long::longValue).sum()
                == CounterHistory.valueOf(call);
        reads++;
        predicted += isRight ? 1 : 0;
        if (call.request().equals(read.request())) {
          return isRight && predicted >= MIN_PREDICTED_READS && 3 * predicted >= 2 * reads;
        }
      }
    }
    return false;
  }
}
