package dev.glomers.simulation.workload.listappend;

import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.WorkloadContext;
import dev.glomers.simulation.workload.transaction.Datatype;
import dev.glomers.simulation.workload.transaction.TransactionWorkload;

/**
 * Maelstrom's {@code txn-list-append} workload: transactions that read lists and append to them.
 */
public final class ListAppendWorkload extends TransactionWorkload {
  public ListAppendWorkload(WorkloadContext context) {
    super(context, Datatype.LIST);
  }

  @Override
  public Checker checker() {
    return new ListAppendChecker(models);
  }
}
