package dev.glomers.simulation.workload.txn;

import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.transaction.Dependencies;
import dev.glomers.simulation.workload.transaction.Dependencies.KeyValue;
import dev.glomers.simulation.workload.transaction.Transactions;
import dev.glomers.simulation.workload.transaction.Txn;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks the final reads, and adds the dependencies that follow from them. */
final class FinalReadCheck {
  private final Transactions txns;
  private final Dependencies dependencies;
  private final CausalCheck causality;
  private final EndState endState;
  private final Findings findings;
  private final boolean anyKilled;

  /** Values read at nodes that were not killed afterwards: no kill can have lost them. */
  private final Set<KeyValue> remembered = new HashSet<>();

  FinalReadCheck(
      Transactions txns,
      Dependencies dependencies,
      CausalCheck causality,
      EndState endState,
      Findings findings) {
    this.txns = txns;
    this.dependencies = dependencies;
    this.causality = causality;
    this.endState = endState;
    this.findings = findings;
    anyKilled = endState.anyKilled();
  }

  /** At the end all nodes of the core must have the same value of each key, the latest of all. */
  void check() {
    Map<Integer, Map<Integer, Operation>> found = new TreeMap<>();

    for (int number : txns.successful()) {
      if (!anyKilled && !txns.isFinal(number)) {
        continue;
      }
      Txn txn = txns.txn(number);
      Operation operation = txns.operation(number);
      for (int i : txn.reads()) {
        int value = txns.result(number).last(i);
        if (!endState.forgot(operation)) {
          remembered.add(new KeyValue(txn.key(i), value));
        }
        if (operation.isFinal()) {
          found
              .computeIfAbsent(txn.key(i), key -> new LinkedHashMap<>())
              .putIfAbsent(value, operation);
        }
      }
    }
    found.forEach(
        (key, reads) -> {
          List<Integer> values = List.copyOf(reads.keySet());
          List<Operation> by = List.copyOf(reads.values());
          if (values.size() > 1) {
            noteAbsence(key, values.get(0), by.get(1));
            noteAbsence(key, values.get(1), by.get(0));
            List<String> answers = by.stream().map(read -> "" + answer(read, key)).toList();
            List<String> nodes = by.stream().map(Operation::node).toList();
            findings.add(
                "diverged",
                () -> "the final reads of key %d found %s: %s".formatted(key, answers, nodes));
          } else {
            checkLast(key, values.get(0), by.get(0));
          }
        });
  }

  private void noteAbsence(int key, int value, Operation read) {
    int writer = txns.writer(key, value);
    if (writer != Transactions.NOBODY) {
      findings.note(new Clue("diverged", txns.operation(writer), read, key, value));
    }
  }

  private void checkLast(int key, int last, Operation read) {
    for (int value = 1; value <= txns.values(); value++) {
      if (value != last && mustLast(key, value)) {
        if (last == 0 || causality.isOlder(key, last, value)) {
          Operation writer = txns.operation(txns.writer(key, value));
          int lost = value;
          findings.add(
              new Clue("lost-write", writer, read, key, lost),
              () ->
                  "%s; key %d = %d is later than the value that the final reads found, %s"
                      .formatted(writer, key, lost, answer(read, key)));
        } else {
          dependencies.addOverwrite(key, value, last);
        }
      }
    }
  }

  /** What the node wrote: here 0 stands for null too. */
  private static @Nullable Object answer(Operation read, int key) {
    Txn.TxnOk ok = read.result(Txn.TxnOk.class);
    return ok.found(
        Arrays.stream(ok.txn().reads())
            .filter(i -> ok.txn().key(i) == key)
            .findFirst()
            .orElseThrow());
  }

  /** Whether the final reads must find this value or a later one. */
  private boolean mustLast(int key, int value) {
    int number = txns.writer(key, value);
    return number != Transactions.NOBODY
        && txns.isOk(number)
        && (endState.isWhole() || endState.atCore(txns.operation(number)))
        && !txns.isIntermediate(key, value)
        && (!anyKilled
            || !endState.forgot(txns.operation(number))
            || remembered.contains(new KeyValue(key, value)));
  }
}
