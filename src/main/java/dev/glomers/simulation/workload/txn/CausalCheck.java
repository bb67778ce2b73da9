package dev.glomers.simulation.workload.txn;

import static dev.glomers.simulation.workload.transaction.Transactions.NOBODY;

import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.transaction.Dependencies;
import dev.glomers.simulation.workload.transaction.DependencyGraph;
import dev.glomers.simulation.workload.transaction.DependencyGraph.Kind;
import dev.glomers.simulation.workload.transaction.DependencyGraph.Step;
import dev.glomers.simulation.workload.transaction.Transactions;
import dev.glomers.simulation.workload.transaction.Txn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Finds reads of values older than one that comes causally before the read. */
final class CausalCheck {
  private static final Set<Kind> CAUSAL = EnumSet.of(Kind.SESSION, Kind.WRITE_READ);
  private static final BitSet NOTHING = new BitSet();

  private final Transactions txns;
  private final Dependencies dependencies;
  private final Findings findings;

  /** By transaction the number of its session. */
  private final int[] sessions;

  private final int sessionCount;

  /** By key its values, and those of them that no versions put in order. */
  private final int[][] written;

  private final int[][] unordered;

  /** For values those whose writers come causally before their own, if no versions tell. */
  private final BitSet[][] older;

  /** A client, until its node forgets all. */
  private record Session(int process, int memory) {}

  CausalCheck(Transactions txns, Dependencies dependencies, EndState endState, Findings findings) {
    this.txns = txns;
    this.dependencies = dependencies;
    this.findings = findings;
    Map<Session, Integer> numbers = new HashMap<>();
    sessions = new int[txns.size()];
    for (int number = 0; number < sessions.length; number++) {
      Operation each = txns.operation(number);
      sessions[number] =
          numbers.computeIfAbsent(
              new Session(each.process(), endState.memory(each)), first -> numbers.size());
    }
    sessionCount = numbers.size();
    written = new int[txns.keys()][];
    unordered = new int[txns.keys()][];
    Arrays.setAll(
        written,
        key ->
            IntStream.rangeClosed(1, txns.values())
                .filter(value -> txns.writer(key, value) != NOBODY)
                .toArray());
    Arrays.setAll(
        unordered,
        key -> Arrays.stream(written[key]).filter(value -> txns.rank(key, value) == 0).toArray());
    older = new BitSet[txns.keys()][txns.values() + 1];
    for (BitSet[] each : older) {
      Arrays.fill(each, NOTHING);
    }
  }

  /** Adds the order of each client's transactions. */
  void addSessions() {
    int[] last = new int[sessionCount];
    Arrays.fill(last, NOBODY);
    for (int number = 0; number < sessions.length; number++) {
      int before = last[sessions[number]];
      last[sessions[number]] = number;
      if (before != NOBODY) {
        dependencies.graph().add(before, number, Kind.SESSION, 0);
      }
    }
  }

  /**
   * Gathers for each transaction all that come causally before it; it may read no value older than
   * theirs.
   *
   * @return the number of transactions checked; those on cycles have no such past
   */
  int check() {
    DependencyGraph graph = dependencies.graph();
    int[] order = graph.order(CAUSAL);
    // Vector clocks: of each session a past has the transactions below some number.
    int[] none = new int[sessionCount];
    int[][] pasts = new int[txns.size()][];
    Arrays.fill(pasts, none);
    for (int number : order) {
      int[] past = pasts[number] == none ? none.clone() : pasts[number];
      IntPredicate isPast = other -> other < past[sessions[other]];
      learnOrder(number, isPast);
      if (txns.isOk(number)) {
        checkReads(number, isPast);
      }
      past[sessions[number]] = number + 1;
      for (Step step : graph.after(number)) {
        if (CAUSAL.contains(step.kind())) {
          int[] next = pasts[step.to()] == none ? new int[sessionCount] : pasts[step.to()];
          for (int i = 0; i < sessionCount; i++) {
            next[i] = Math.max(next[i], past[i]);
          }
          pasts[step.to()] = next;
        }
      }
      pasts[number] = none;
    }
    return (int) Arrays.stream(order).filter(txns::isOk).count();
  }

  /** The same, but only what a transaction reads itself comes before it. */
  void checkAtomicity() {
    for (int number : txns.successful()) {
      checkReads(number, writer -> readsFrom(number, writer));
    }
  }

  /** What a transaction writes is later than what comes before it, and what it finds not older. */
  private void learnOrder(int number, IntPredicate past) {
    Txn txn = txns.txn(number);
    for (int i = 0; i < txn.size(); i++) {
      if (txn.writesLast(i)) {
        BitSet[] ofKey = older[txn.key(i)];
        int value = txn.value(i);
        forEachUnordered(
            txn.key(i),
            value,
            past,
            other -> {
              ofKey[value] = ofKey[value] == NOTHING ? new BitSet() : ofKey[value];
              ofKey[value].set(other);
            });
      }
    }
    for (int i : txns.isOk(number) ? txn.firstReads() : new int[0]) {
      int key = txn.key(i);
      int value = txns.result(number).last(i);
      forEachUnordered(
          key,
          value,
          past,
          other -> {
            if (!txns.isRefused(txns.writer(key, other)) && !txns.isIntermediate(key, other)) {
              dependencies.addOverwrite(key, other, value);
            }
          });
    }
  }

  /** Visits the values of past transactions whose order with this one no versions tell. */
  private void forEachUnordered(int key, int value, IntPredicate past, IntConsumer visitor) {
    boolean ordered = txns.rank(key, value) > 0 || unordered[key].length == 0;
    for (int other : ordered ? unordered[key] : written[key]) {
      if (past.test(txns.writer(key, other))) {
        visitor.accept(other);
      }
    }
  }

  private boolean isOrdered(int key, int value, int other) {
    return txns.rank(key, value) > 0 && txns.rank(key, other) > 0;
  }

  /** Whether a value is certainly older than another, by the order of versions or by causality. */
  boolean isOlder(int key, int value, int other) {
    return isOrdered(key, value, other)
        ? txns.rank(key, value) < txns.rank(key, other)
        : value > 0 && older[key][other].get(value);
  }

  private void checkReads(int reader, IntPredicate isPast) {
    Txn txn = txns.txn(reader);
    for (int i : txn.firstReads()) {
      int key = txn.key(i);
      int value = txns.result(reader).last(i);
      List<Integer> missed = new ArrayList<>();
      for (int other : written[key]) {
        if (isMissed(key, value, other, isPast)) {
          missed.add(other);
        }
      }
      if (!missed.isEmpty()) {
        reportMissed(reader, i, missed);
      }
    }
  }

  /** Whether a value comes causally before a read that found a value which is certainly older. */
  private boolean isMissed(int key, int value, int other, IntPredicate isPast) {
    int writer = txns.writer(key, other);
    return (value == 0 || (txns.writer(key, value) != NOBODY && isOlder(key, value, other)))
        && isPast.test(writer)
        && !txns.isRefused(writer);
  }

  private void reportMissed(int reader, int i, List<Integer> missed) {
    int key = txns.txn(reader).key(i);
    Optional<Integer> half =
        missed.stream().filter(each -> readsFrom(reader, txns.writer(key, each))).findFirst();
    boolean own =
        missed.stream().anyMatch(each -> sessions[txns.writer(key, each)] == sessions[reader]);
    int later = half.orElse(missed.get(missed.size() - 1));
    String kind = half.isPresent() ? "fractured-read" : own ? "read-your-writes" : "causal";
    Operation writer = txns.operation(txns.writer(key, later));
    findings.add(
        new Clue(kind, writer, txns.operation(reader), key, later),
        () ->
            "(%s) read key %d = %s, but it comes after (%s), which wrote the later value %d"
                .formatted(
                    txns.operation(reader), key, txns.result(reader).found(i), writer, later));
  }

  private boolean readsFrom(int reader, int writer) {
    Txn txn = txns.txn(reader);
    return Arrays.stream(txn.reads())
        .anyMatch(i -> txns.writer(txn.key(i), txns.result(reader).last(i)) == writer);
  }
}
