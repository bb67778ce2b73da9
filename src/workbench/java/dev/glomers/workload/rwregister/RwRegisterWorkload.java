package dev.glomers.workload.rwregister;

import dev.glomers.runtime.Inspectable;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Connection;
import dev.glomers.workload.WorkloadContext;
import dev.glomers.workload.transaction.Datatype;
import dev.glomers.workload.transaction.TransactionWorkload;
import dev.glomers.workload.transaction.TxnOk;

/**
 * Maelstrom's {@code txn-rw-register} workload: transactions that read and write registers. If a
 * node is {@link Inspectable}, the workload also records the timestamps of the node's versions
 * after each transaction, which gives the checker the version order.
 */
public final class RwRegisterWorkload extends TransactionWorkload {
  private final ObservedVersions versions = new ObservedVersions();

  public RwRegisterWorkload(WorkloadContext context) {
    super(context, Datatype.REGISTER);
  }

  @Override
  protected void onCommit(Connection connection, TxnOk result) {
    if (connection.challenge() instanceof Inspectable node) {
      versions.inspectAfterCommit(connection.node(), node, result);
    }
  }

  @Override
  public Checker checker() {
    return new RwRegisterChecker(versions, models);
  }
}
