package dev.glomers.workload.listappend;

import static dev.glomers.workload.transaction.TransactionAnomalies.DIRTY_UPDATE;
import static dev.glomers.workload.transaction.TransactionAnomalies.DUPLICATE_ELEMENTS;
import static dev.glomers.workload.transaction.TransactionAnomalies.INCOMPATIBLE_ORDER;
import static dev.glomers.workload.transaction.TransactionAnomalies.INTERNAL;
import static dev.glomers.workload.transaction.TransactionAnomalies.LOST_APPEND;

import dev.glomers.history.Operation;
import dev.glomers.workload.Findings;
import dev.glomers.workload.listappend.ListEvidence.DirtyUpdate;
import dev.glomers.workload.listappend.ListEvidence.DuplicateElement;
import dev.glomers.workload.listappend.ListEvidence.IncompatibleOrder;
import dev.glomers.workload.listappend.ListEvidence.LostAppend;
import dev.glomers.workload.listappend.ListEvidence.UnexpectedList;
import dev.glomers.workload.listappend.ListEvidence.UnexpectedSuffix;
import dev.glomers.workload.transaction.ConsistencyModels;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.KeyHistory;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.Transaction;
import dev.glomers.workload.transaction.Transactions;
import dev.glomers.workload.transaction.Write;
import dev.glomers.workload.transaction.WriterCheck;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Finds the anomalies that show in the contents of the lists, without a dependency graph. */
final class ListCheck {
  private final Transactions transactions;
  private final ListReads reads;
  private final Findings findings;

  /**
   * Whether every read must contain the appends that completed before it began. If the models allow
   * stale reads, only the final reads of the run must contain them.
   */
  private final boolean forbidsStaleReads;

  private final boolean allowsInterleaving;

  ListCheck(
      Transactions transactions, ListReads reads, ConsistencyModels models, Findings findings) {
    this.transactions = transactions;
    this.reads = reads;
    this.findings = findings;
    this.forbidsStaleReads = !models.allowsStaleReads();
    this.allowsInterleaving = models.allowsInterleaving();
  }

  void check() {
    transactions.committed().forEach(this::checkReads);
    transactions.committed().forEach(this::checkReadsArePrefixes);
    transactions.committed().forEach(this::checkAppendsSurvive);
    transactions.keyHistories().forEach(this::checkDirtyUpdates);
  }

  private void checkReads(Transaction reader) {
    for (int i = 0; i < reader.accesses().size(); i++) {
      KeyAccess access = reader.accesses().get(i);
      if (access.isRead()) {
        Read read = new Read(reader.operation(), access);
        if (allowsInterleaving) {
          checkHasOwnAppends(read, reader.txn().valuesWrittenBefore(i));
        } else {
          checkInternal(read, reader.accesses().subList(0, i));
        }
        WriterCheck.check(transactions, reader, i, findings);
        checkDuplicates(read);
      }
    }
  }

  /**
   * Checks a read against the earlier micro-operations of its transaction. If the transaction read
   * the key before, the list must be that earlier result plus the transaction's appends since.
   * Otherwise the list must end with the transaction's appends.
   */
  private void checkInternal(Read read, List<KeyAccess> earlierAccesses) {
    List<Integer> expected = new ArrayList<>();
    boolean wasReadBefore = false;
    for (KeyAccess earlier : earlierAccesses) {
      if (earlier.key() == read.key()) {
        if (earlier.isRead()) {
          wasReadBefore = true;
          expected.clear();
        }
        expected.addAll(earlier.values());
      }
    }
    List<Integer> actual = read.access().values();
    if (wasReadBefore && !actual.equals(expected)) {
      // Elle misses this if the earlier read returned null, but not if it returned an empty list.
      findings.add(INTERNAL, new UnexpectedList(read, expected));
    } else if (!endsWith(actual, expected)) {
      findings.add(INTERNAL, new UnexpectedSuffix(read, expected));
    }
  }

  /** Checks that a list has its transaction's appends in order, with any elements among them. */
  private void checkHasOwnAppends(Read read, List<Integer> ownAppends) {
    if (!read.access().values().stream().filter(ownAppends::contains).toList().equals(ownAppends)) {
      findings.add(INTERNAL, new ListEvidence.MissedOwnAppends(read, ownAppends));
    }
  }

  private static boolean endsWith(List<Integer> list, List<Integer> suffix) {
    int start = list.size() - suffix.size();
    return start >= 0 && list.subList(start, list.size()).equals(suffix);
  }

  private void checkDuplicates(Read read) {
    Set<Integer> seen = new HashSet<>();
    for (int element : read.access().values()) {
      if (!seen.add(element)) {
        Write append = transactions.writeOf(read.key(), element);
        Operation writer = append == null ? null : append.writer().operation();
        findings.add(DUPLICATE_ELEMENTS, new DuplicateElement(read, element, writer));
        return;
      }
    }
  }

  private void checkReadsArePrefixes(Transaction reader) {
    for (KeyAccess access : reader.accesses()) {
      if (access.isRead()) {
        Read longest = Objects.requireNonNull(reads.longest(access.key()));
        List<Integer> prefix = longest.access().values().subList(0, access.values().size());
        if (!access.values().equals(prefix)) {
          Read read = new Read(reader.operation(), access);
          findings.add(INCOMPATIBLE_ORDER, new IncompatibleOrder(read, longest));
        }
      }
    }
  }

  private void checkAppendsSurvive(Transaction writer) {
    for (KeyAccess access : writer.accesses()) {
      Read lastRead = reads.last(access.key());
      if (access.isWrite() && lastRead != null && isLost(writer, access.value(), lastRead)) {
        findings.add(LOST_APPEND, new LostAppend(writer.operation(), access.value(), lastRead));
      }
    }
  }

  /** Returns whether the last read must contain an element, but it and the longest read lack it. */
  private boolean isLost(Transaction writer, int element, Read lastRead) {
    boolean mustBeVisible =
        writer.operation().endedBefore(lastRead.operation())
            && (forbidsStaleReads || lastRead.operation().isFinal());
    return mustBeVisible
        && !transactions.keyHistory(lastRead.key()).isOrdered(element)
        && !lastRead.access().values().contains(element);
  }

  /** Reports the first committed append that follows each aborted append in a key's list. */
  private void checkDirtyUpdates(KeyHistory history) {
    Write aborted = null;
    for (Write append : history.versionOrder()) {
      if (append.writer().isAborted()) {
        aborted = append;
      } else if (append.writer().isCommitted() && aborted != null) {
        findings.add(
            DIRTY_UPDATE,
            new DirtyUpdate(
                append.writer().operation(),
                append.key(),
                aborted.value(),
                aborted.writer().operation()));
        aborted = null;
      }
    }
  }
}
