package dev.glomers.simulation.diagnosis.transaction;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Phrases;
import java.util.List;

/**
 * A micro-operation of a transaction, such as {@code ["w", 3, 7]}. In a malformed reply, the JSON
 * may have any form.
 */
record TransactionStep(JsonTree json) {
  static List<TransactionStep> requestedBy(ClientCall call) {
    return listOf(call.body().get("txn"));
  }

  /** Returns the steps in the reply of a call that has one. */
  static List<TransactionStep> returnedBy(ClientCall call) {
    return listOf(call.result("txn"));
  }

  private static List<TransactionStep> listOf(JsonTree txn) {
    return txn.elements().stream().map(TransactionStep::new).toList();
  }

  String name() {
    return json.get(0).text();
  }

  boolean isRead() {
    return name().equals("r");
  }

  /** Returns the key, or -1 if it is not a number. */
  int key() {
    return json.get(1).integer().orElse(-1L).intValue();
  }

  JsonTree value() {
    return json.get(2);
  }

  /** Returns the value that a write writes, or the values that a read of a list has returned. */
  List<Integer> values() {
    return value().descendants().stream()
        .flatMap(element -> element.integer().stream())
        .map(Long::intValue)
        .toList();
  }

  /** Returns whether this step of a reply repeats a requested step, apart from a read's result. */
  boolean repeats(TransactionStep requested) {
    return name().equals(requested.name())
        && key() == requested.key()
        && (isRead() || value().integer().equals(requested.value().integer()));
  }

  @Override
  public String toString() {
    return Phrases.abbreviate(json.toString());
  }
}
