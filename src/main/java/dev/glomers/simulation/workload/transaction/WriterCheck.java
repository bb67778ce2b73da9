package dev.glomers.simulation.workload.transaction;

import dev.glomers.simulation.workload.Findings;
import java.util.Arrays;
import java.util.function.Supplier;

/** What is wrong with single reads of registers or lists, regardless of the order of writes. */
public record WriterCheck(Transactions txns, Findings findings) {
  /** Checks who wrote what operation {@code i} of a transaction found. */
  public void checkWriters(int reader, int i) {
    KeyAccess[] touches = txns.touches(reader);
    int key = touches[i].key();
    for (int value : touches[i].found()) {
      int writer = txns.writer(key, value);
      if (writer == Transactions.NOBODY) {
        add("never-written", reader, i, () -> "nobody wrote " + value);
      } else if (txns.isRefused(writer)) {
        String words = "%d was written by a refused transaction: %s";
        add("G1a", reader, i, () -> words.formatted(value, txns.operation(writer)));
      } else if (writer == reader
          && Arrays.stream(touches, i, touches.length)
              .anyMatch(later -> later.writes() && later.key() == key && later.value() == value)) {
        // Elle looks for it in lists alone.
        boolean hidden = txns.txn(reader).write().equals(Txn.WRITE);
        add("future-read", hidden, reader, i, () -> "it wrote %d later".formatted(value));
      }
    }
    int last = touches[i].value();
    int writer = txns.writer(key, last);
    if (writer != reader && txns.isIntermediate(key, last)) {
      String words = "after %d the same transaction wrote another value: %s";
      add("G1b", reader, i, () -> words.formatted(last, txns.operation(writer)));
    }
  }

  public void add(String kind, int reader, int i, Supplier<String> but) {
    add(kind, false, reader, i, but);
  }

  /**
   * @param hidden whether elle does not find this one, though perhaps others of its kind
   * @param but what contradicts the read
   */
  public void add(String kind, boolean hidden, int reader, int i, Supplier<String> but) {
    findings.add(
        kind,
        hidden,
        () ->
            "%s; it read key %d = %s, but %s"
                .formatted(
                    txns.operation(reader),
                    txns.txn(reader).key(i),
                    txns.result(reader).found(i),
                    but.get()));
  }
}
