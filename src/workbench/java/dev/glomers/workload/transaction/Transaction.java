package dev.glomers.workload.transaction;

import dev.glomers.history.Operation;
import dev.glomers.history.Outcome;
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
 * @param externalReads the versions returned by the reads that are the transaction's first access
 *     to their key
 * @param finalWrites the version from the transaction's last write to each key that it writes
 * @param intermediateWrites the versions that the transaction writes and then overwrites
 */
public record Transaction(
    int id,
    Operation operation,
    Txn txn,
    List<KeyValue> externalReads,
    List<KeyValue> finalWrites,
    List<KeyValue> intermediateWrites) {

  /** Converts {@code txn} operations, given in order of invocation, to numbered transactions. */
  public static List<Transaction> listOf(List<Operation> operations) {
    List<Transaction> transactions = new ArrayList<>(operations.size());
    for (Operation operation : operations) {
      transactions.add(of(transactions.size(), operation));
    }
    return transactions;
  }

  private static Transaction of(int id, Operation operation) {
    Txn txn =
        operation.isOk() ? operation.result(TxnOk.class).completed() : operation.request(Txn.class);
    List<KeyValue> externalReads = new ArrayList<>(txn.accesses().size());
    List<KeyValue> finalWrites = new ArrayList<>(txn.accesses().size());
    List<KeyValue> intermediateWrites = new ArrayList<>();
    for (int i = 0; i < txn.accesses().size(); i++) {
      KeyAccess access = txn.accesses().get(i);
      if (txn.isExternalRead(i)) {
        externalReads.add(access.version());
      } else if (txn.isFinalWrite(i)) {
        finalWrites.add(access.version());
      } else if (access.isWrite()) {
        intermediateWrites.add(access.version());
      }
    }
    return new Transaction(
        id,
        operation,
        txn,
        List.copyOf(externalReads),
        List.copyOf(finalWrites),
        List.copyOf(intermediateWrites));
  }

  /** Returns all micro-operations, in the order of their execution. */
  public List<KeyAccess> accesses() {
    return txn.accesses();
  }

  /** Returns the first micro-operation on a key that this transaction accesses. */
  public KeyAccess firstAccessTo(int key) {
    return accesses().stream().filter(access -> access.key() == key).findFirst().orElseThrow();
  }

  /** Returns false for the reads at the end of a run, which Maelstrom's clients do not send. */
  public boolean isOfMaelstrom() {
    return operation.isOfMaelstrom();
  }

  public boolean isCommitted() {
    return operation.isOk();
  }

  public boolean isAborted() {
    return operation.outcome() == Outcome.FAIL;
  }
}
