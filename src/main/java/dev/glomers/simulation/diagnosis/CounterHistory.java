package dev.glomers.simulation.diagnosis;

import java.util.List;

/** The clients' adds and reads of a counter. */
record CounterHistory(RunRecord record) {
  static long deltaOf(ClientCall add) {
    return add.body().get("delta").integer().orElse(0L);
  }

  static long valueOf(ClientCall read) {
    return read.result("value").integer().orElse(0L);
  }

  static long sumOf(List<ClientCall> adds) {
    return adds.stream().mapToLong(CounterHistory::deltaOf).sum();
  }

  /** Returns all adds that reached a node, acknowledged or not. */
  List<ClientCall> adds() {
    return record.clientCalls("add");
  }

  List<ClientCall> addsAt(String node) {
    return adds().stream().filter(add -> add.node().equals(node)).toList();
  }

  List<ClientCall> acknowledgedAt(String node) {
    return addsAt(node).stream().filter(ClientCall::isOk).toList();
  }

  /** Returns the sum of the adds that had been acknowledged when a call began. */
  long acknowledgedSumBefore(ClientCall call) {
    return sumOf(adds().stream().filter(add -> add.isOk() && add.precedes(call)).toList());
  }

  boolean onlyGrows() {
    return adds().stream().allMatch(add -> deltaOf(add) >= 0);
  }
}
