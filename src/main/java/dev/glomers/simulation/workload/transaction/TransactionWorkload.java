package dev.glomers.simulation.workload.transaction;

import dev.glomers.protocol.JsonWriter;
import dev.glomers.simulation.workload.Client;
import dev.glomers.simulation.workload.Connection;
import dev.glomers.simulation.workload.ConsistencyModels;
import dev.glomers.simulation.workload.KeyPool;
import dev.glomers.simulation.workload.Setting;
import dev.glomers.simulation.workload.Workload;
import dev.glomers.simulation.workload.transaction.Txn.TxnOk;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Transactions of one to four (by default) reads and writes. Unlike Maelstrom's workloads of
 * transactions it ends with reads of all keys, by one client of each node.
 */
public abstract class TransactionWorkload implements Workload {
  /** The number of keys that a final transaction reads. */
  private static final int KEYS_AT_ONCE = 64;

  protected final KeyPool keys;
  protected final ConsistencyModels models;
  private final Setting setting;
  private final String write;

  protected TransactionWorkload(Setting setting, String write) {
    this.setting = setting;
    this.write = write;
    this.keys = new KeyPool(setting);
    this.models = ConsistencyModels.of(setting.test().consistencyModels());
  }

  @Override
  public final Record next(int thread, long nowNanos) {
    int length = 1 + setting.random().nextInt(setting.test().maxTxnLength());
    int[] drawn = new int[length];
    int[] values = new int[length];
    for (int i = 0; i < length; i++) {
      KeyPool.Access access = keys.next();
      drawn[i] = access.key();
      values[i] = access.value();
    }
    return new Txn(write, drawn, values);
  }

  @Override
  public Optional<Record> nextProbe(int thread, int done) {
    int first = done * KEYS_AT_ONCE;
    int end = Math.min(first + KEYS_AT_ONCE, keys.created());
    return thread < setting.nodes().size() && first < end
        ? Optional.of(new Txn(write, IntStream.range(first, end).toArray(), new int[end - first]))
        : Optional.empty();
  }

  private record TxnBody(JsonWriter.Writable txn) {}

  @Override
  public final Client open(Connection connection) {
    return operation -> {
      Txn txn = (Txn) operation;
      return connection
          .call(new TxnBody(txn.json()), "txn_ok", txn::read)
          .thenApply(
              ok -> {
                completed(connection, ok);
                return ok;
              });
    };
  }

  /** Called right after a transaction, before anything else can happen. */
  protected void completed(Connection connection, TxnOk ok) {}

  @Override
  public final boolean reusesClients() {
    return true;
  }
}
