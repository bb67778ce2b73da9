package dev.glomers.workload.rwregister;

import static dev.glomers.workload.transaction.KeyAccess.NO_VALUE;
import static dev.glomers.workload.transaction.Observation.Kind.DIRECT;
import static dev.glomers.workload.transaction.Observation.Kind.READ_BEFORE_WRITE;

import dev.glomers.history.Operation;
import dev.glomers.workload.rwregister.RegisterEvidence.CyclicVersions;
import dev.glomers.workload.transaction.Dependencies;
import dev.glomers.workload.transaction.KeyValue;
import dev.glomers.workload.transaction.Observation;
import dev.glomers.workload.transaction.Transaction;
import dev.glomers.workload.transaction.Transactions;
import dev.glomers.workload.transaction.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The partial version order that Elle infers from the history alone in a Maelstrom test. It follows
 * from two rules:
 *
 * <ol>
 *   <li>The initial state of a key precedes every written value.
 *   <li>Writes follow reads: if a transaction reads a key and then writes it, the value that it
 *       read precedes the value that it wrote.
 * </ol>
 *
 * <p>If the second rule yields a cycle, the history has the anomaly {@code cyclic-versions}, and
 * only the first rule is used.
 */
final class InferredVersionOrder {
  private final Transactions transactions;

  /** Maps a written version to the version of the same key that its writer had read. */
  private final Map<KeyValue, KeyValue> predecessors = new LinkedHashMap<>();

  private final Optional<CyclicVersions> cycle;

  InferredVersionOrder(Transactions transactions) {
    this.transactions = transactions;
    transactions.committed().forEach(this::addPredecessors);
    this.cycle = findCycle();
  }

  private void addPredecessors(Transaction transaction) {
    for (KeyValue read : transaction.externalReads()) {
      for (KeyValue write : transaction.finalWrites()) {
        if (write.key() == read.key()
            && read.value() != NO_VALUE
            && read.value() != write.value()) {
          predecessors.put(write, read);
        }
      }
    }
  }

  /** Returns the evidence for {@code cyclic-versions}, if the inferred order has a cycle. */
  Optional<CyclicVersions> cycle() {
    return cycle;
  }

  /** Adds the ww and rw edges that follow from this order. */
  void addTo(Dependencies dependencies) {
    if (cycle.isEmpty()) {
      predecessors.forEach(
          (later, earlier) ->
              dependencies.addVersionOrder(
                  later.key(), new Observation(READ_BEFORE_WRITE, earlier.value(), later.value())));
    }
    // The initial state has no writer, so the first rule yields only rw edges.
    if (dependencies.needsRwEdges()) {
      for (Transaction writer : transactions.committed()) {
        for (KeyValue write : writer.finalWrites()) {
          dependencies.addVersionOrder(
              write.key(), new Observation(DIRECT, NO_VALUE, write.value()));
        }
      }
    }
  }

  /**
   * Walks from each version along its predecessors. A walk stops at the first version that any walk
   * has visited, so the total time is linear. If that visit was its own, the walk found a cycle.
   */
  private Optional<CyclicVersions> findCycle() {
    Map<KeyValue, KeyValue> walkStartByVersion = new HashMap<>();
    for (KeyValue start : predecessors.keySet()) {
      KeyValue version = start;
      while (version != null && !walkStartByVersion.containsKey(version)) {
        walkStartByVersion.put(version, start);
        version = predecessors.get(version);
      }
      if (version != null && start.equals(walkStartByVersion.get(version))) {
        return Optional.of(cycleThrough(version));
      }
    }
    return Optional.empty();
  }

  /** Collects the writers of the versions on the cycle that contains {@code first}. */
  private CyclicVersions cycleThrough(KeyValue first) {
    List<Operation> writers = new ArrayList<>();
    KeyValue version = first;
    do {
      Write write = Objects.requireNonNull(transactions.writeOf(version.key(), version.value()));
      writers.add(write.writer().operation());
      version = Objects.requireNonNull(predecessors.get(version));
    } while (!version.equals(first));
    return new CyclicVersions(first.key(), writers);
  }
}
