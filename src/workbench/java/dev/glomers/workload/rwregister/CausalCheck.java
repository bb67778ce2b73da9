package dev.glomers.workload.rwregister;

import static dev.glomers.workload.transaction.KeyAccess.NO_VALUE;
import static dev.glomers.workload.transaction.Observation.Kind.CAUSAL_READ;
import static dev.glomers.workload.transaction.TransactionAnomalies.CAUSAL;
import static dev.glomers.workload.transaction.TransactionAnomalies.FRACTURED_READ;
import static dev.glomers.workload.transaction.TransactionAnomalies.READ_YOUR_WRITES;

import dev.glomers.workload.Findings;
import dev.glomers.workload.rwregister.RegisterEvidence.FracturedRead;
import dev.glomers.workload.rwregister.RegisterEvidence.StaleRead;
import dev.glomers.workload.transaction.CycleCheck;
import dev.glomers.workload.transaction.Dependencies;
import dev.glomers.workload.transaction.DependencyGraph;
import dev.glomers.workload.transaction.Edge;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.KeyHistory;
import dev.glomers.workload.transaction.KeyValue;
import dev.glomers.workload.transaction.Observation;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.Transaction;
import dev.glomers.workload.transaction.Transactions;
import dev.glomers.workload.transaction.Write;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds reads that miss a write which causally precedes them. One transaction causally precedes
 * another if a path of session edges and wr edges leads from the first to the second. A read misses
 * a write if it returns a version that is known to be older. The anomaly is the first of these that
 * applies:
 *
 * <ul>
 *   <li>{@code fractured-read}: the reading transaction saw a write of the transaction whose other
 *       write it missed.
 *   <li>{@code read-your-writes}: a missed write comes from the reader's own session.
 *   <li>{@code causal}: the missed write precedes the read in any other way.
 * </ul>
 *
 * <p>Where the nodes' timestamps do not order two versions of a key, causality may order them:
 *
 * <ol>
 *   <li>A write is newer than every write that causally precedes it.
 *   <li>The version that a read returns is at least as new as every write that causally precedes
 *       the read. This rule adds ww edges, so a contradiction shows as a cycle in the graph.
 * </ol>
 */
final class CausalCheck {
  private static final Set<Edge.Type> CAUSAL_EDGES = EnumSet.of(Edge.Type.SESSION, Edge.Type.WR);

  private final Transactions transactions;
  private final Sessions sessions;
  private final Dependencies dependencies;
  private final Findings findings;

  /**
   * Maps a version to the values of the same key whose writes causally precede it. Pairs that the
   * nodes' timestamps already order are omitted.
   */
  private final Map<KeyValue, BitSet> causallyOlderValues = new HashMap<>();

  /** Creates a check on a dependency graph that already has its session edges and wr edges. */
  CausalCheck(
      Transactions transactions, Sessions sessions, Dependencies dependencies, Findings findings) {
    this.transactions = transactions;
    this.sessions = sessions;
    this.dependencies = dependencies;
    this.findings = findings;
  }

  /**
   * Visits the transactions in causal order, and checks the reads of each against its causal past.
   *
   * @return the number of committed transactions that were checked. Transactions on or after a
   *     causal cycle have no well-defined past and are skipped; {@link CycleCheck} finds the cycle.
   */
  int checkCausality() {
    DependencyGraph graph = dependencies.graph();
    // For each unvisited transaction, indexed by id, the part of its causal past found so far.
    @Nullable CausalPast[] pendingPasts = new CausalPast[transactions.all().size()];
    int checkedCount = 0;
    for (int id : graph.topologicalOrder(CAUSAL_EDGES)) {
      Transaction transaction = transactions.all().get(id);
      CausalPast past = orEmpty(pendingPasts[id]);
      pendingPasts[id] = null;

      for (KeyValue write : transaction.finalWrites()) {
        orderWriteAfterPast(write, past);
      }
      if (transaction.isCommitted()) {
        for (KeyValue read : transaction.externalReads()) {
          orderReadAfterPast(transaction, read, past);
        }
        checkReads(transaction, past::contains);
        checkedCount++;
      }

      past.add(transaction);
      for (Edge edge : graph.edgesFrom(id)) {
        if (CAUSAL_EDGES.contains(edge.type())) {
          CausalPast successorPast = orEmpty(pendingPasts[edge.to()]);
          successorPast.addAll(past);
          pendingPasts[edge.to()] = successorPast;
        }
      }
    }
    return checkedCount;
  }

  private CausalPast orEmpty(@Nullable CausalPast past) {
    return past != null ? past : new CausalPast(sessions);
  }

  /**
   * Checks only for fractured reads, for models that are weaker than causal consistency: a
   * transaction must see all writes of each other transaction from which it reads. A transaction
   * that reads its own write does not count, because its external reads precede its own writes to
   * those keys.
   */
  void checkAtomicVisibility() {
    for (Transaction reader : transactions.committed()) {
      checkReads(reader, writer -> writer.id() != reader.id() && readsFrom(reader, writer));
    }
  }

  /**
   * Returns whether a value of the write's key is known to be older than the write. The knowledge
   * comes from the nodes' timestamps, or from causality once {@link #checkCausality} has run. The
   * initial state is older than every write.
   */
  boolean isOlder(int value, Write write) {
    if (value == NO_VALUE) {
      return true;
    }
    KeyHistory history = transactions.keyHistory(write.key());
    if (history.isOrdered(value) && write.isOrdered()) {
      return history.positionOf(value) < write.position();
    }
    BitSet olderValues = causallyOlderValues.get(new KeyValue(write.key(), write.value()));
    return olderValues != null && value > 0 && olderValues.get(value);
  }

  /** Records that a write is newer than the writes to its key in its transaction's causal past. */
  private void orderWriteAfterPast(KeyValue write, CausalPast past) {
    for (Write other : writesNotOrderedWith(write)) {
      if (past.contains(other.writer())) {
        causallyOlderValues.computeIfAbsent(write, unused -> new BitSet()).set(other.value());
      }
    }
  }

  /** Adds ww edges from the writes in a read's causal past to the version that it returned. */
  private void orderReadAfterPast(Transaction reader, KeyValue read, CausalPast past) {
    for (Write other : writesNotOrderedWith(read)) {
      if (past.contains(other.writer()) && !other.isIntermediate() && !other.writer().isAborted()) {
        dependencies.addWriteOrder(
            read.key(),
            new Observation(CAUSAL_READ, other.value(), read.value(), reader.operation()));
      }
    }
  }

  /** Returns the writes that the nodes' timestamps do not order relative to a version. */
  private List<Write> writesNotOrderedWith(KeyValue version) {
    KeyHistory history = transactions.keyHistory(version.key());
    return history.isOrdered(version.value()) ? history.unorderedWrites() : history.writes();
  }

  /**
   * Reports each external read of a transaction that misses a write.
   *
   * @param mustBeVisible selects the transactions whose writes the reader must not miss
   */
  private void checkReads(Transaction reader, Predicate<Transaction> mustBeVisible) {
    for (KeyValue read : reader.externalReads()) {
      KeyHistory history = transactions.keyHistory(read.key());
      List<Write> missed = new ArrayList<>();
      // A read cannot miss a write that the version order puts at or before its value. Omitting
      // those writes keeps the check linear for keys with many writes.
      addMissed(read, history.orderedWritesAfter(read.value()), mustBeVisible, missed);
      addMissed(read, history.unorderedWrites(), mustBeVisible, missed);
      if (!missed.isEmpty()) {
        missed.sort(Comparator.comparingInt(Write::value));
        report(reader, reader.firstAccessTo(read.key()), missed);
      }
    }
  }

  /**
   * Adds to {@code missed} each candidate write that the reader must see and that is newer than the
   * version which the read returned.
   */
  private void addMissed(
      KeyValue read,
      List<Write> candidates,
      Predicate<Transaction> mustBeVisible,
      List<Write> missed) {
    for (Write write : candidates) {
      Transaction writer = write.writer();
      if (mustBeVisible.test(writer) && !writer.isAborted() && isOlder(read.value(), write)) {
        missed.add(write);
      }
    }
  }

  /** Reports one anomaly for a read, given the writes that it missed in order of their values. */
  private void report(Transaction reader, KeyAccess access, List<Write> missed) {
    Read read = new Read(reader.operation(), access);
    for (Write write : missed) {
      if (readsFrom(reader, write.writer())) {
        findings.add(
            FRACTURED_READ, new FracturedRead(read, write.value(), write.writer().operation()));
        return;
      }
    }
    int session = sessions.sessionOf(reader);
    List<Write> own =
        missed.stream().filter(write -> sessions.sessionOf(write.writer()) == session).toList();
    List<Write> examples = own.isEmpty() ? missed : own;
    Write example = examples.get(examples.size() - 1);
    findings.add(
        own.isEmpty() ? CAUSAL : READ_YOUR_WRITES,
        new StaleRead(read, example.value(), example.writer().operation()));
  }

  /** Returns whether any read of {@code reader} returned a value that {@code writer} wrote. */
  private boolean readsFrom(Transaction reader, Transaction writer) {
    for (KeyAccess access : reader.accesses()) {
      Write write = transactions.writeOf(access.key(), access.value());
      if (access.isRead() && write != null && write.writer().id() == writer.id()) {
        return true;
      }
    }
    return false;
  }
}
