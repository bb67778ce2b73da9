package dev.glomers.workload.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The transactions of a history, with an index from each key and value to its write. */
public final class Transactions {
  private final List<Transaction> all;
  private final List<Transaction> committed;

  /** The history of each key, indexed by the key. Keys are numbered from 0. */
  private final List<KeyHistory> keyHistories = new ArrayList<>();

  /**
   * Indexes a list of transactions.
   *
   * @param versionOrders returns, for a key, the values whose order is known, oldest first
   */
  public Transactions(List<Transaction> all, IntFunction<List<Integer>> versionOrders) {
    this.all = all;
    this.committed = all.stream().filter(Transaction::isCommitted).toList();
    List<List<Write>> writesByKey = writesByKey(all);
    for (int key = 0; key < writesByKey.size(); key++) {
      keyHistories.add(new KeyHistory(writesByKey.get(key), versionOrders.apply(key)));
    }
  }

  /** Returns a list of writes for every key from 0 to the highest key that was read or written. */
  private static List<List<Write>> writesByKey(List<Transaction> transactions) {
    List<List<Write>> writesByKey = new ArrayList<>();
    for (Transaction transaction : transactions) {
      for (KeyValue read : transaction.externalReads()) {
        extendTo(read.key(), writesByKey);
      }
      for (KeyValue version : transaction.finalWrites()) {
        extendTo(version.key(), writesByKey);
        writesByKey.get(version.key()).add(Write.finalWrite(transaction, version));
      }
      for (KeyValue version : transaction.intermediateWrites()) {
        writesByKey.get(version.key()).add(Write.intermediateWrite(transaction, version));
      }
    }
    return writesByKey;
  }

  /** Appends empty lists until there is a list for the given key. */
  private static void extendTo(int key, List<List<Write>> writesByKey) {
    while (writesByKey.size() <= key) {
      writesByKey.add(new ArrayList<>());
    }
  }

  /** Returns all transactions in order of invocation, so that a transaction's id is its index. */
  public List<Transaction> all() {
    return all;
  }

  /** Returns the committed transactions in order of invocation. Only their reads have results. */
  public List<Transaction> committed() {
    return committed;
  }

  /** Returns the history of every key, indexed by the key. */
  public List<KeyHistory> keyHistories() {
    return keyHistories;
  }

  public KeyHistory keyHistory(int key) {
    return keyHistories.get(key);
  }

  /** Returns the write of a value to a key, or null if no transaction made that write. */
  public @Nullable Write writeOf(int key, int value) {
    return keyHistory(key).writeOf(value);
  }

  /** Returns the number of writes, over all keys, whose position in the version order is known. */
  public int orderedWriteCount() {
    return keyHistories.stream().mapToInt(history -> history.versionOrder().size()).sum();
  }

  /**
   * Returns whether a transaction that Maelstrom would also send read the final write of another
   * committed transaction. Without such a read, Elle's dependency graph may be empty, and Maelstrom
   * does not pass a run whose graph is empty.
   */
  public boolean hasReadDependency() {
    for (Transaction reader : committed) {
      for (KeyValue read : reader.externalReads()) {
        Write write = writeOf(read.key(), read.value());
        if (reader.isOfMaelstrom()
            && write != null
            && write.isInstalled()
            && write.writer().id() != reader.id()) {
          return true;
        }
      }
    }
    return false;
  }
}
