package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The clients' adds and reads of a counter. A node's <em>share</em> is the sum of the adds that it
 * has acknowledged, and its <em>running totals</em> are the values that the share went through.
 */
final class CounterHistory {
  /** How far back among a node's adds to look for those that are still in progress. */
  private static final int MAX_CONCURRENT_ADDS = 32;

  private final RunRecord record;
  private final List<ClientCall> adds;
  private final Map<String, List<ClientCall>> addsByNode = new HashMap<>();
  private final Map<String, Set<Long>> runningTotalsByNode = new HashMap<>();
  private final Map<String, Long> sharesByNode = new HashMap<>();
  private final boolean onlyGrows;

  CounterHistory(RunRecord record) {
    this.record = record;
    this.adds = record.clientCalls("add");
    this.onlyGrows = adds.stream().allMatch(add -> deltaOf(add) >= 0);
    adds.forEach(add -> addsByNode.computeIfAbsent(add.node(), node -> new ArrayList<>()).add(add));
    for (String node : record.nodes()) {
      // Concurrent handlers need not apply the adds in the order of their arrival.
      List<ClientCall> inReplyOrder = new ArrayList<>(acknowledgedAt(node));
      inReplyOrder.sort(Comparator.comparingLong(add -> add.reply().id()));
      Set<Long> totals = new HashSet<>(prefixSumsOf(addsAt(node)));
      totals.addAll(prefixSumsOf(inReplyOrder));
      runningTotalsByNode.put(node, totals);
      sharesByNode.put(node, sumOf(inReplyOrder));
    }
  }

  static long deltaOf(ClientCall add) {
    return add.body().get("delta").integer().orElse(0L);
  }

  static long valueOf(ClientCall read) {
    return read.result("value").integer().orElse(0L);
  }

  static long sumOf(List<ClientCall> adds) {
    return adds.stream().mapToLong(CounterHistory::deltaOf).sum();
  }

  /** Returns the sum of the deltas without their signs. */
  static long magnitudeOf(List<ClientCall> adds) {
    return adds.stream().mapToLong(add -> Math.abs(deltaOf(add))).sum();
  }

  /** Returns a list whose element i is the sum of the first i adds. */
  static List<Long> prefixSumsOf(List<ClientCall> adds) {
    List<Long> sums = new ArrayList<>(List.of(0L));
    adds.forEach(add -> sums.add(sums.get(sums.size() - 1) + deltaOf(add)));
    return sums;
  }

  RunRecord record() {
    return record;
  }

  /** Returns all adds that reached a node, acknowledged or not. */
  List<ClientCall> adds() {
    return adds;
  }

  List<ClientCall> addsAt(String node) {
    return addsByNode.getOrDefault(node, List.of());
  }

  List<ClientCall> acknowledgedAt(String node) {
    return addsAt(node).stream().filter(ClientCall::isOk).toList();
  }

  /** Returns the number of adds that clients had sent to a node before it sent a message. */
  int countAddsBefore(TracedMessage message) {
    List<ClientCall> own = addsAt(message.src());
    int low = 0;
    int high = own.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (own.get(middle).request().id() < message.id()) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** Returns the adds that a node was serving when it sent a message. */
  List<ClientCall> addsDuring(TracedMessage message) {
    int end = countAddsBefore(message);
    return addsAt(message.src()).subList(Math.max(0, end - MAX_CONCURRENT_ADDS), end).stream()
        .filter(add -> add.spans(message))
        .toList();
  }

  long shareOf(String node) {
    return sharesByNode.getOrDefault(node, 0L);
  }

  boolean isRunningTotal(String node, long number) {
    return runningTotalsByNode.getOrDefault(node, Set.of()).contains(number);
  }

  /** Returns the sum of the adds that had been acknowledged when a call began. */
  long acknowledgedSumBefore(ClientCall call) {
    return sumOf(adds.stream().filter(add -> add.isOk() && add.precedes(call)).toList());
  }

  /** Returns by how much a read fell short of the acknowledged adds. An excess is negative. */
  long deficitOf(ClientCall read) {
    return acknowledgedSumBefore(read) - valueOf(read);
  }

  /** Returns the sum of the adds, acknowledged or not, that had been sent when a read ended. */
  long requestedSumBefore(ClientCall read) {
    return sumOf(adds.stream().filter(add -> !read.precedes(add)).toList());
  }

  /** Returns the value that the same client had read before a read, or 0. */
  long previousValueOf(ClientCall read) {
    return record.successfulCalls("read").stream()
        .filter(other -> other.request().src().equals(read.request().src()) && other.precedes(read))
        .reduce((earlier, later) -> later)
        .map(CounterHistory::valueOf)
        .orElse(0L);
  }

  List<ClientCall> finalReads() {
    return record.successfulCalls("read").stream().filter(ClientCall::isFinal).toList();
  }

  boolean onlyGrows() {
    return onlyGrows;
  }

  /** Returns whether the shares are certain: every add was acknowledged, and no node was killed. */
  boolean hasCertainShares() {
    return record.transcript().kills().isEmpty()
        && adds.stream().allMatch(add -> add.isOk() || deltaOf(add) == 0);
  }
}
