package dev.glomers.workload.rwregister;

import dev.glomers.workload.transaction.Transaction;

/**
 * The set of transactions that causally precede a transaction, stored as a vector clock. If the set
 * contains a transaction, it also contains all earlier transactions of the same session, so one
 * number for each session describes the set.
 */
final class CausalPast {
  private final Sessions sessions;

  /** For each session, the set contains exactly its transactions whose id is below this bound. */
  private final int[] idBounds;

  /** Creates an empty set. */
  CausalPast(Sessions sessions) {
    this.sessions = sessions;
    this.idBounds = new int[sessions.count()];
  }

  boolean contains(Transaction transaction) {
    return transaction.id() < idBounds[sessions.sessionOf(transaction)];
  }

  /** Adds a transaction together with the earlier transactions of its session. */
  void add(Transaction transaction) {
    int session = sessions.sessionOf(transaction);
    idBounds[session] = Math.max(idBounds[session], transaction.id() + 1);
  }

  void addAll(CausalPast other) {
    for (int session = 0; session < idBounds.length; session++) {
      idBounds[session] = Math.max(idBounds[session], other.idBounds[session]);
    }
  }
}
