package dev.glomers.simulation.workload.txn;

import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.transaction.WriterCheck;
import dev.glomers.simulation.workload.transaction.KeyAccess;
import dev.glomers.simulation.workload.transaction.Transactions;
import java.util.function.IntPredicate;

/** Checks each value that was read, regardless of the order of transactions. */
record RegisterReadCheck(Transactions txns, WriterCheck findings) {
  RegisterReadCheck(Transactions txns, Findings findings) {
    this(txns, new WriterCheck(txns, findings));
  }

  /**
   * @param readers whose reads to check
   */
  void check(IntPredicate readers) {
    for (int number : txns.successful()) {
      KeyAccess[] touches = txns.touches(number);
      for (int i = 0; i < touches.length && readers.test(number); i++) {
        if (!touches[i].writes() && (touches[i].isFirst() || !isRepeated(number, i))) {
          findings.checkWriters(number, i);
        }
      }
    }
  }

  /** Whether the transaction itself had left this value; it must not have left another. */
  private boolean isRepeated(int number, int i) {
    KeyAccess[] touches = txns.touches(number);
    int before = i - 1;
    while (touches[before].key() != touches[i].key()) {
      before--;
    }
    if (touches[i].value() == touches[before].value()) {
      return true;
    }
    Object expected = txns.result(number).found(before);
    // For elle a key without a value may have got one since.
    findings.add(
        "internal",
        expected == null,
        number,
        i,
        () -> "earlier in the same transaction the key was " + expected);
    return false;
  }
}
