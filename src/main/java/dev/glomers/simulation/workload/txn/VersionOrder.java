package dev.glomers.simulation.workload.txn;

import dev.glomers.simulation.workload.ConsistencyModels;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.transaction.Dependencies;
import dev.glomers.simulation.workload.transaction.Dependencies.KeyValue;
import dev.glomers.simulation.workload.transaction.Transactions;
import dev.glomers.simulation.workload.transaction.Txn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntBinaryOperator;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What elle knows in Maelstrom of the order of a key's values: that nothing comes first, and that
 * what a transaction writes comes after what it had read.
 */
final class VersionOrder {
  private final Transactions txns;

  /** What each successful transaction found of a key before it wrote to it. */
  private final List<Read> reads = new ArrayList<>();

  /** For values the one that their writer had read. */
  private final Map<KeyValue, KeyValue> before = new LinkedHashMap<>();

  private record Read(int reader, KeyValue found) {}

  VersionOrder(Transactions txns, Findings findings) {
    this.txns = txns;
    for (int number : txns.successful()) {
      Txn txn = txns.txn(number);
      for (int i : txn.firstReads()) {
        KeyValue read = new KeyValue(txn.key(i), txns.result(number).last(i));
        reads.add(new Read(number, read));
        for (int j = 0; j < txn.size() && read.value() != 0; j++) {
          if (txn.key(j) == read.key() && txn.writesLast(j) && txn.value(j) != read.value()) {
            before.put(new KeyValue(read.key(), txn.value(j)), read);
          }
        }
      }
    }
    List<KeyValue> circle = circle();
    if (!circle.isEmpty()) {
      findings.add("cyclic-versions", () -> describe(circle));
      before.clear();
    }
  }

  /**
   * Infers which transaction depends on which.
   *
   * @param readers whose reads count
   * @param writers the writer of a key's value, if it counts
   */
  Dependencies infer(ConsistencyModels models, IntPredicate readers, IntBinaryOperator writers) {
    Dependencies dependencies = new Dependencies(txns.size(), models, writers);
    for (Read read : reads) {
      if (readers.test(read.reader)) {
        dependencies.addRead(read.reader, read.found);
      }
    }
    before.forEach(
        (later, read) -> dependencies.addOrder(later.key(), read.value(), later.value()));
    for (int number : txns.successful()) {
      Txn txn = txns.txn(number);
      for (int i = 0; i < txn.size(); i++) {
        if (txn.writesLast(i)) {
          dependencies.addOrder(txn.key(i), 0, txn.value(i));
        }
      }
    }
    return dependencies;
  }

  /** Values of which each was read by the writer of the one before; empty if there are none. */
  private List<KeyValue> circle() {
    Map<KeyValue, KeyValue> seenFrom = new HashMap<>();
    for (KeyValue start : before.keySet()) {
      @Nullable KeyValue value = start;
      while (value != null && seenFrom.putIfAbsent(value, start) == null) {
        value = before.get(value);
      }
      if (value != null && start.equals(seenFrom.get(value))) {
        List<KeyValue> circle = new ArrayList<>();
        for (KeyValue next = value;
            next != null && !circle.contains(next);
            next = before.get(next)) {
          circle.add(next);
        }
        return circle;
      }
    }
    return List.of();
  }

  private String describe(List<KeyValue> circle) {
    List<String> writers =
        circle.stream()
            .map(each -> "(" + txns.operation(txns.writer(each.key(), each.value())) + ")")
            .toList();
    return "of key %d each of these wrote after it had read what the next one wrote: %s"
        .formatted(circle.get(0).key(), String.join(", ", writers));
  }
}
