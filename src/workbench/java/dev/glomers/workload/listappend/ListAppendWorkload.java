package dev.glomers.workload.listappend;

import dev.glomers.workload.Checker;
import dev.glomers.workload.WorkloadContext;
import dev.glomers.workload.transaction.Datatype;
import dev.glomers.workload.transaction.TransactionWorkload;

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
