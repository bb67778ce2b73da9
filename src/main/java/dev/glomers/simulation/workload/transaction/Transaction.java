package dev.glomers.simulation.workload.transaction;

import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.Outcome;
import java.util.ArrayList;
import java.util.List;

/**
 * One transaction of a history, as the checks see it. A transaction is committed if the client
 * received {@code txn_ok}, and aborted if the client received a definite error. Otherwise it is
 * indeterminate: its writes may or may not have taken effect.
 *
 * @param id the position among the checked transactions in order of invocation, counted from 0; it
 *     is also the transaction's vertex in the {@link DependencyGraph}
 * @param txn the micro-operations; the reads have results only if the transaction committed
 * @param externalReads the reads that are the transaction's first access to their key
 * @param finalWrites the transaction's last write to each key that it writes
 */
public record Transaction(
    int id,
    Operation operation,
    Txn txn,
    List<KeyAccess> externalReads,
    List<KeyAccess> finalWrites) {

  /** Converts {@code txn} operations, given in order of invocation, to numbered transactions. */
  public static List<Transaction> listOf(List<Operation> operations) {
    List<Transaction> transactions = new ArrayList<>();
    for (Operation operation : operations) {
      transactions.add(of(transactions.size(), operation));
    }
    return transactions;
  }

  private static Transaction of(int id, Operation operation) {
    Txn txn =
        operation.isOk() ? operation.result(TxnOk.class).completed() : operation.request(Txn.class);
    List<KeyAccess> externalReads = new ArrayList<>();
    List<KeyAccess> finalWrites = new ArrayList<>();
    for (int i = 0; i < txn.accesses().size(); i++) {
      if (txn.isExternalRead(i)) {
        externalReads.add(txn.accesses().get(i));
      } else if (txn.isFinalWrite(i)) {
        finalWrites.add(txn.accesses().get(i));
      }
    }
    return new Transaction(id, operation, txn, externalReads, finalWrites);
  }

  /** Returns all micro-operations, in the order of their execution. */
  public List<KeyAccess> accesses() {
    return txn.accesses();
  }

  public boolean isCommitted() {
    return operation.isOk();
  }

  public boolean isAborted() {
    return operation.outcome() == Outcome.FAIL;
  }
}
