package dev.glomers.workload.transaction;

import static dev.glomers.workload.transaction.TransactionAnomalies.LOST_UPDATE;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.history.OperationText;
import dev.glomers.workload.Findings;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Finds {@code lost-update}: two committed transactions read the same version of a key, and both
 * then wrote to that key. Neither saw the write of the other.
 */
public final class LostUpdateCheck {
  private LostUpdateCheck() {}

  /** Evidence that the transactions of two reads with the same result both went on to write. */
  record LostUpdate(Read first, Read second) implements Evidence {
    @Override
    public String summary() {
      return "transactions at %s and %s both read %s from key %d and then wrote to it"
          .formatted(
              first.operation().node(),
              second.operation().node(),
              OperationText.quote(first.result()),
              first.key());
    }

    @Override
    public List<Operation> operations() {
      return List.of(second.operation(), first.operation());
    }

    @Override
    public OptionalLong subjectKey() {
      return OptionalLong.of(first.key());
    }
  }

  public static void check(Transactions transactions, Findings findings) {
    // Two reads are equal as map keys if they have the same key and the same result.
    Map<KeyAccess, Read> firstReads = new HashMap<>();
    for (Transaction transaction : transactions.committed()) {
      for (KeyAccess access : readsBeforeWrites(transaction.txn())) {
        Read read = new Read(transaction.operation(), access);
        Read first = firstReads.putIfAbsent(access, read);
        if (first != null) {
          findings.add(LOST_UPDATE, new LostUpdate(first, read));
        }
      }
    }
  }

  /** Returns a transaction's first read of each key, if the transaction later writes that key. */
  private static List<KeyAccess> readsBeforeWrites(Txn txn) {
    Map<Integer, KeyAccess> readsByKey = new LinkedHashMap<>();
    for (int i = 0; i < txn.accesses().size(); i++) {
      KeyAccess access = txn.accesses().get(i);
      if (access.isRead() && txn.isWrittenAfter(i)) {
        readsByKey.putIfAbsent(access.key(), access);
      }
    }
    return List.copyOf(readsByKey.values());
  }
}
