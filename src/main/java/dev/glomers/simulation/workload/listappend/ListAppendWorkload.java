package dev.glomers.simulation.workload.listappend;

import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.WorkloadContext;
import dev.glomers.simulation.workload.transaction.Datatype;
import dev.glomers.simulation.workload.transaction.KeyAccess;
import dev.glomers.simulation.workload.transaction.TransactionWorkload;
import dev.glomers.simulation.workload.transaction.Txn;
import java.util.List;
import java.util.Optional;

/**
 * Maelstrom's {@code txn-list-append} workload: transactions that read lists and append to them.
 */
public final class ListAppendWorkload extends TransactionWorkload {
  public ListAppendWorkload(WorkloadContext context) {
    super(context, Datatype.LIST);
  }

  /**
   * Precedes a client's final reads with a transaction that appends to a new key and reads it back.
   * That transaction shows whether the client's node still accepts appends.
   */
  @Override
  public Optional<Record> nextProbe(int thread, int probeCount) {
    if (probeCount > 0) {
      return super.nextProbe(thread, probeCount - 1);
    }
    boolean hasFinalReads = super.nextProbe(thread, 0).isPresent();
    if (!hasFinalReads) {
      return Optional.empty();
    }
    // No other thread uses this key, so the transaction cannot conflict with another.
    int key = keys.usedKeyCount() + thread;
    return Optional.of(
        new Txn(Datatype.LIST, List.of(KeyAccess.write(key, 1), KeyAccess.read(key))));
  }

  @Override
  public Checker checker() {
    return new ListAppendChecker(models);
  }
}
