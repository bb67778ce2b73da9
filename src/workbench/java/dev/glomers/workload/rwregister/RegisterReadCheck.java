package dev.glomers.workload.rwregister;

import static dev.glomers.workload.transaction.TransactionAnomalies.INTERNAL;

import dev.glomers.workload.Findings;
import dev.glomers.workload.rwregister.RegisterEvidence.InternalRead;
import dev.glomers.workload.transaction.ConsistencyModels;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.Transaction;
import dev.glomers.workload.transaction.Transactions;
import dev.glomers.workload.transaction.Write;
import dev.glomers.workload.transaction.WriterCheck;
import java.util.List;
import java.util.Optional;

/**
 * Checks each read of a register on its own, without a dependency graph. Besides the anomalies of
 * {@link WriterCheck}, it finds {@code internal}: a read returns a different value than its own
 * transaction last read from or wrote to that key, and no permitted interleaving explains it.
 *
 * @param isReplicated whether the cluster has several nodes, so that even an old write may arrive
 *     at any time
 */
record RegisterReadCheck(
    Transactions transactions, ConsistencyModels models, boolean isReplicated) {
  /** Checks all reads of the given committed transactions. */
  void check(List<Transaction> readers, Findings findings) {
    for (Transaction reader : readers) {
      for (int i = 0; i < reader.accesses().size(); i++) {
        if (reader.accesses().get(i).isRead()) {
          checkRead(reader, i, findings);
        }
      }
    }
  }

  private void checkRead(Transaction reader, int index, Findings findings) {
    KeyAccess read = reader.accesses().get(index);
    Optional<KeyAccess> previous = reader.txn().previousAccess(index);
    if (previous.isPresent()) {
      if (previous.get().value() == read.value()) {
        // The value is the transaction's own, or was checked when the transaction first read it.
        return;
      }
      if (!models.allowsInterleaving() || missesOwnWrite(reader, index)) {
        // Elle misses this anomaly if the earlier read returned null.
        boolean missedByElle = previous.get().values().isEmpty();
        findings.add(
            INTERNAL,
            missedByElle,
            new InternalRead(new Read(reader.operation(), read), previous.get()));
      }
    }
    WriterCheck.check(transactions, reader, index, findings);
  }

  /**
   * Returns whether a read follows a write of its own transaction, and returned neither that write
   * nor another transaction's write that can have replaced it.
   */
  private boolean missesOwnWrite(Transaction reader, int index) {
    KeyAccess read = reader.accesses().get(index);
    List<Integer> ownValues = reader.txn().valuesWrittenBefore(index);
    if (ownValues.isEmpty() || ownValues.get(ownValues.size() - 1) == read.value()) {
      return false;
    }
    Write seen = transactions.writeOf(read.key(), read.value());
    if (seen == null || seen.writer().id() == reader.id()) {
      return true;
    }
    return !isReplicated && seen.writer().operation().endedBefore(reader.operation());
  }
}
