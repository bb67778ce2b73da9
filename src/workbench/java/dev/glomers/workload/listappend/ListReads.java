package dev.glomers.workload.listappend;

import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The longest read and the last read of each key, among the committed transactions. */
final class ListReads {
  private final Map<Integer, Read> longestByKey = new HashMap<>();
  private final Map<Integer, Read> lastByKey = new HashMap<>();

  /** Indexes the reads of transactions that are given in order of invocation. */
  ListReads(List<Transaction> transactions) {
    for (Transaction transaction : transactions) {
      for (KeyAccess access : transaction.accesses()) {
        if (transaction.isCommitted() && access.isRead()) {
          Read read = new Read(transaction.operation(), access);
          longestByKey.merge(access.key(), read, ListReads::longer);
          lastByKey.put(access.key(), read);
        }
      }
    }
  }

  private static Read longer(Read first, Read second) {
    return second.access().values().size() > first.access().values().size() ? second : first;
  }

  /** Returns the first of the reads that returned the most elements, or null if there is none. */
  @Nullable Read longest(int key) {
    return longestByKey.get(key);
  }

  /** Returns the elements of the longest read of a key; the list is empty if there is no read. */
  List<Integer> longestList(int key) {
    Read longest = longest(key);
    return longest == null ? List.of() : longest.access().values();
  }

  /** Returns the read of a key that was invoked last, or null if the key was never read. */
  @Nullable Read last(int key) {
    return lastByKey.get(key);
  }
}
