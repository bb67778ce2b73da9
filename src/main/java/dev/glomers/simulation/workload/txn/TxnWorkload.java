package dev.glomers.simulation.workload.txn;

import dev.glomers.runtime.Inspectable;
import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.Connection;
import dev.glomers.simulation.workload.Setting;
import dev.glomers.simulation.workload.transaction.TransactionWorkload;
import dev.glomers.simulation.workload.transaction.Txn;

/** Part 6: registers. After each transaction it inspects the versions that the node has then. */
public final class TxnWorkload extends TransactionWorkload {
  private final ObservedVersions versions = new ObservedVersions();

  public TxnWorkload(Setting setting) {
    super(setting, Txn.WRITE);
  }

  @Override
  protected void completed(Connection connection, Txn.TxnOk ok) {
    if (connection.peer() instanceof Inspectable node) {
      versions.look(node, connection.node(), ok);
    }
  }

  @Override
  public Checker checker() {
    return new RwRegisterChecker(versions, models);
  }
}
