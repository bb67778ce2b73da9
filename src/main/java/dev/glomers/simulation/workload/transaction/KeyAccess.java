package dev.glomers.simulation.workload.transaction;

import dev.glomers.simulation.workload.transaction.Txn.TxnOk;
import org.jspecify.annotations.Nullable;

/**
 * One read or write of a transaction, with its result. Checks visit these again and again: made
 * together, they lie together in memory, where requests and replies lie scattered.
 *
 * @param value what it wrote, or the last value that it found; 0 if there was none
 * @param found all values in its result
 * @param isFirst whether no earlier one of the transaction is about the key
 * @param isOverwritten whether a later one writes the key
 */
public record KeyAccess(
    int key, int value, int[] found, boolean writes, boolean isFirst, boolean isOverwritten) {
  static KeyAccess[] of(Txn txn, @Nullable TxnOk ok) {
    KeyAccess[] touches = new KeyAccess[txn.size()];
    for (int i = 0; i < touches.length; i++) {
      int value = ok == null || txn.writes(i) ? txn.value(i) : ok.last(i);
      int[] found = ok == null ? Txn.NONE : ok.values(i);
      touches[i] =
          new KeyAccess(txn.key(i), value, found, txn.writes(i), txn.isFirst(i), txn.isOverwritten(i));
    }
    return touches;
  }

  public boolean isFirstRead() {
    return !writes && isFirst;
  }

  public boolean isLastWrite() {
    return writes && !isOverwritten;
  }
}
