package dev.glomers.simulation.workload.txn;

import static dev.glomers.simulation.workload.transaction.Transactions.NOBODY;

import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.IntMap;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.transaction.Dependencies;
import dev.glomers.simulation.workload.transaction.DependencyGraph;
import dev.glomers.simulation.workload.transaction.DependencyGraph.Kind;
import dev.glomers.simulation.workload.transaction.KeyAccess;
import dev.glomers.simulation.workload.transaction.Transactions;
import dev.glomers.simulation.workload.transaction.Txn;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Finds reads of values older than one that comes causally before the read. */
final class CausalCheck {
  private static final Set<Kind> CAUSAL = EnumSet.of(Kind.SESSION, Kind.WRITE_READ);
  private static final BitSet NOTHING = new BitSet();

  private final Transactions txns;
  private final Dependencies dependencies;
  private final Findings findings;

  /** By transaction the number of its session: a client, until its node forgets all. */
  private final int[] sessions;

  private final int sessionCount;

  /** By key its values, and those of them that no versions put in order. */
  private final int[][] written;

  private final int[][] unordered;

  /** For values those whose writers come causally before their own, if no versions tell. */
  private final BitSet[][] older;

  CausalCheck(Transactions txns, Dependencies dependencies, EndState endState, Findings findings) {
    this.txns = txns;
    this.dependencies = dependencies;
    this.findings = findings;
    IntMap<IntMap<Integer>> numbers = new IntMap<>();
    sessions = new int[txns.size()];
    boolean anyKilled = endState.anyKilled();
    int count = 0;
    for (int number = 0; number < sessions.length; number++) {
      int memory = anyKilled ? endState.memory(txns.operation(number)) : 0;
      IntMap<Integer> ofClient =
          numbers.computeIfAbsent(txns.process(number), any -> new IntMap<>());
      int next = count;
      sessions[number] = ofClient.computeIfAbsent(memory, first -> next);
      count = Math.max(count, sessions[number] + 1);
    }
    sessionCount = count;
    written = new int[txns.keys()][];
    unordered = new int[txns.keys()][];
    Arrays.setAll(written, key -> written(key, Integer.MAX_VALUE));
    Arrays.setAll(unordered, key -> written(key, 0));
    older = new BitSet[txns.keys()][txns.values() + 1];
    for (BitSet[] each : older) {
      Arrays.fill(each, NOTHING);
    }
  }

  private int[] written(int key, int highestRank) {
    int[] values = new int[txns.values()];
    int count = 0;
    for (int value = 1; value <= values.length; value++) {
      if (txns.writer(key, value) != NOBODY && txns.rank(key, value) <= highestRank) {
        values[count++] = value;
      }
    }
    return Arrays.copyOf(values, count);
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
    int[][] pasts = new int[txns.size()][];
    int checked = 0;
    for (int number : order) {
      int[] past = pasts[number] == null ? new int[sessionCount] : pasts[number];
      IntPredicate isPast = other -> other < past[sessions[other]];
      learnOrder(number, isPast);
      if (txns.isOk(number)) {
        checkReads(number, isPast);
        checked++;
      }
      past[sessions[number]] = number + 1;
      graph.forEachAfter(number, CAUSAL, next -> pasts[next] = joined(pasts[next], past));
      pasts[number] = null;
    }
    return checked;
  }

  private static int[] joined(int @Nullable [] known, int[] past) {
    if (known == null) {
      return past.clone();
    }
    for (int i = 0; i < past.length; i++) {
      known[i] = Math.max(known[i], past[i]);
    }
    return known;
  }

  /** The same, but only what a transaction reads itself comes before it. */
  void checkAtomicity() {
    for (int number : txns.successful()) {
      checkReads(number, writer -> readsFrom(number, writer));
    }
  }

  /** What a transaction writes is later than what comes before it, and what it finds not older. */
  private void learnOrder(int number, IntPredicate past) {
    for (KeyAccess touch : txns.touches(number)) {
      if (touch.isLastWrite() || (touch.isFirstRead() && txns.isOk(number))) {
        int key = touch.key();
        // The values whose order with this one no versions tell
        boolean ordered = unordered[key].length == 0 || txns.rank(key, touch.value()) > 0;
        for (int other : ordered ? unordered[key] : written[key]) {
          if (past.test(txns.writer(key, other))) {
            learnOrder(touch, other);
          }
        }
      }
    }
  }

  private void learnOrder(KeyAccess touch, int earlier) {
    int key = touch.key();
    int value = touch.value();
    if (touch.writes()) {
      older[key][value] = older[key][value] == NOTHING ? new BitSet() : older[key][value];
      older[key][value].set(earlier);
    } else if (!txns.isIntermediate(key, earlier) && !txns.isRefused(txns.writer(key, earlier))) {
      dependencies.addOverwrite(key, earlier, value);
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
    KeyAccess[] touches = txns.touches(reader);
    for (int i = 0; i < touches.length; i++) {
      int key = touches[i].key();
      int value = touches[i].value();
      if (touches[i].isFirstRead() && missesAny(key, value, isPast)) {
        reportMissed(
            reader,
            i,
            Arrays.stream(written[key])
                .filter(other -> isMissed(key, value, other, isPast))
                .boxed()
                .toList());
      }
    }
  }

  /** Only a value after this one in the order can be missed, or one that is not in the order. */
  private boolean missesAny(int key, int value, IntPredicate isPast) {
    int[] order = txns.order(key);
    for (int i = txns.rank(key, value); i < order.length; i++) {
      if (isMissed(key, value, order[i], isPast)) {
        return true;
      }
    }
    for (int other : unordered[key]) {
      if (isMissed(key, value, other, isPast)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a value comes causally before a read that found a value which is certainly older. */
  private boolean isMissed(int key, int value, int other, IntPredicate isPast) {
    int writer = txns.writer(key, other);
    return isPast.test(writer)
        && (value == 0 || (txns.writer(key, value) != NOBODY && isOlder(key, value, other)))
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
