package dev.glomers.simulation.workload.txn;

import dev.glomers.simulation.workload.ConsistencyModels;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.transaction.Dependencies;
import dev.glomers.simulation.workload.transaction.Dependencies.KeyValue;
import dev.glomers.simulation.workload.transaction.KeyAccess;
import dev.glomers.simulation.workload.transaction.Transactions;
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
final class InferredVersionOrder {
  private final Transactions txns;

  /** For values the one that their writer had read. */
  private final Map<KeyValue, KeyValue> before = new LinkedHashMap<>();

  InferredVersionOrder(Transactions txns, Findings findings) {
    this.txns = txns;
    for (int number : txns.successful()) {
      for (KeyAccess read : txns.touches(number)) {
        if (read.isFirstRead() && read.isOverwritten() && read.value() != 0) {
          addUpdate(read, txns.touches(number));
        }
      }
    }
    List<KeyValue> circle = circle();
    if (!circle.isEmpty()) {
      findings.add("cyclic-versions", () -> describe(circle));
      before.clear();
    }
  }

  private void addUpdate(KeyAccess read, KeyAccess[] touches) {
    for (KeyAccess write : touches) {
      if (write.key() == read.key() && write.isLastWrite() && write.value() != read.value()) {
        before.put(new KeyValue(read.key(), write.value()), new KeyValue(read.key(), read.value()));
      }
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
    for (int number : txns.successful()) {
      for (KeyAccess read : txns.touches(number)) {
        if (read.isFirstRead() && readers.test(number)) {
          dependencies.addRead(number, read.key(), read.value());
        }
      }
    }
    before.forEach(
        (later, read) -> dependencies.addOrder(later.key(), read.value(), later.value()));
    if (dependencies.hasAntidependencies()) {
      addFirstVersions(dependencies);
    }
    return dependencies;
  }

  /** Whoever found nothing comes before all who wrote. */
  private void addFirstVersions(Dependencies dependencies) {
    for (int number : txns.successful()) {
      for (KeyAccess write : txns.touches(number)) {
        if (write.isLastWrite()) {
          dependencies.addOrder(write.key(), 0, write.value());
        }
      }
    }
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
