package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The keys of the stores that hold a counter or a node's share of it. Nodes also use keys as locks,
 * and write to keys only to make their reads fresh. This view leaves those keys out.
 */
public final class CounterStore {
  private final CounterHistory history;
  private final Set<String> locations = new HashSet<>();
  private final List<StoreCall> calls;
  private final List<StoreCall> changes;

  CounterStore(CounterHistory history) {
    this.history = history;
    Map<String, List<StoreCall>> callsByLocation = new HashMap<>();
    for (StoreCall call : history.record().storeCalls()) {
      callsByLocation.computeIfAbsent(call.location(), unused -> new ArrayList<>()).add(call);
    }
    long sumOfMagnitudes = CounterHistory.magnitudeOf(history.adds());
    callsByLocation.forEach(
        (location, callsOfKey) -> {
          if (holdsCounter(callsOfKey, sumOfMagnitudes)) {
            locations.add(location);
          }
        });
    this.calls = history.record().storeCalls().stream().filter(this::includes).toList();
    this.changes = calls.stream().filter(StoreCall::changedValue).toList();
  }

  private boolean holdsCounter(List<StoreCall> callsOfKey, long sumOfMagnitudes) {
    List<Long> totals =
        callsOfKey.stream()
            .filter(StoreCall::changedValue)
            .map(call -> total(call.valueAfter()))
            .toList();
    if (callsOfKey.stream().allMatch(StoreCall::isPlainWrite)) {
      String writer = callsOfKey.get(0).node();
      return totals.contains(history.shareOf(writer))
          && history.shareOf(writer) != 0
          && totals.stream().allMatch(total -> history.isRunningTotal(writer, total));
    }
    boolean isLock = totals.size() > 3 && new HashSet<>(totals).size() <= 2;
    long firstTotal = totals.stream().filter(total -> total != 0).findFirst().orElse(0L);
    return !isLock && Math.abs(firstTotal) <= 10 * sumOfMagnitudes;
  }

  /**
   * Returns a number, or the sum of the numbers in a map of totals. A missing value counts as 0.
   */
  static long total(JsonTree value) {
    if (value.isString()) {
      JsonTree parsed = JsonTree.parse(value.text());
      return parsed.isString() ? 0 : total(parsed);
    }
    long total = value.integer().orElse(0L);
    for (int i = 0; i < value.elements().size(); i++) {
      if (value.isArray() || !Numbers.isBookkeeping(value.fieldNames().get(i))) {
        total += total(value.get(i));
      }
    }
    return total;
  }

  /** Returns the amount by which a call raised its key. */
  public static long increment(StoreCall call) {
    return total(call.valueAfter()) - total(call.valueBefore());
  }

  /** Returns the amount by which a cas would raise its key if it succeeded. */
  static long proposedIncrement(StoreCall cas) {
    return total(cas.proposal()) - total(JsonTree.of(cas.access().expected()));
  }

  /** Returns whether a call is a write or a cas that does more than create or confirm a key. */
  static boolean triesToRaise(StoreCall call) {
    return !call.isRead()
        && (call.isPlainWrite() ? total(call.proposal()) : proposedIncrement(call)) != 0;
  }

  static long sumOfResults(List<StoreCall> calls) {
    return calls.stream().mapToLong(call -> total(call.result())).sum();
  }

  CounterHistory history() {
    return history;
  }

  boolean includes(StoreCall call) {
    return locations.contains(call.location());
  }

  List<StoreCall> calls() {
    return calls;
  }

  List<StoreCall> callsBy(String node) {
    return calls.stream().filter(call -> call.node().equals(node)).toList();
  }

  List<StoreCall> callsDuring(ClientCall call) {
    return history.record().storeCallsDuring(call).stream().filter(this::includes).toList();
  }

  List<StoreCall> changes() {
    return changes;
  }

  /** Returns whether each key holds one total, or one for each node, and no other numbers. */
  boolean holdsOnlyTotals() {
    return changes.stream()
        .map(call -> call.valueAfter().unquoted())
        .allMatch(
            value ->
                value.integer().isPresent()
                    || (value.isObject()
                        && (history.record().nodes().containsAll(value.fieldNames())
                            || value.fieldNames().stream()
                                    .filter(name -> !Numbers.isBookkeeping(name))
                                    .count()
                                == 1)));
  }

  /** Returns whether a node stores each add while its client waits, and so buffers none. */
  boolean writesOnlyDuringAdds(String node) {
    Set<TracedMessage> served = new HashSet<>();
    for (StoreCall call : callsBy(node)) {
      List<ClientCall> adds = history.addsDuring(call.request());
      if (adds.isEmpty() && triesToRaise(call)) {
        return false;
      }
      adds.forEach(add -> served.add(add.request()));
    }
    return history.acknowledgedAt(node).stream()
        .allMatch(add -> CounterHistory.deltaOf(add) == 0 || served.contains(add.request()));
  }

  /** Returns the last call for each key before a read's reply, among the calls that pass a test. */
  List<StoreCall> latestPerKey(ClientCall read, Predicate<StoreCall> filter) {
    Map<String, StoreCall> latest = new LinkedHashMap<>();
    calls.stream()
        .filter(call -> call.reply().id() < read.reply().id() && filter.test(call))
        .forEach(call -> latest.put(call.location(), call));
    return List.copyOf(latest.values());
  }

  /** Returns whether one key, or all keys together, held the sum that a read should return. */
  boolean heldSumFor(ClientCall read) {
    long expected = history.acknowledgedSumBefore(read);
    List<Long> totals =
        latestPerKey(read, call -> true).stream().map(call -> total(call.valueAfter())).toList();
    return totals.contains(expected)
        || totals.stream().mapToLong(Long::longValue).sum() == expected;
  }
}
