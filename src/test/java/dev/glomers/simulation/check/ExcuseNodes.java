package dev.glomers.simulation.check;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.KvClient;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.workload.transaction.TxnMessages.MicroOp;
import dev.glomers.workload.transaction.TxnMessages.Txn;
import dev.glomers.workload.transaction.TxnMessages.TxnOk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** The small nodes from which {@link ExcusesTest} derives its broken nodes. */
final class ExcuseNodes {
  record Read(int key) {}

  record ReadOk(int value) {}

  record Write(int key, int value) {}

  record WriteOk() {}

  record Cas(int key, int from, int to) {}

  record CasOk() {}

  record Add(int delta) {}

  record AddOk() {}

  record Heartbeat() {}

  /** The counter's {@code read} request, which has no key. */
  private interface Counter {
    record Read() {}
  }

  /** Correct {@code lin-kv} nodes, which forward every request to the service of that name. */
  static final NodeFactory REGISTERS =
      collaborators ->
          (cluster, on) -> {
            KvClient store = collaborators.store("lin-kv");
            on.request(
                Read.class,
                read ->
                    store
                        .read(read.key(), Integer.class)
                        .thenApply(value -> new ReadOk(value.orElseThrow(ExcuseNodes::noSuchKey))));
            on.request(
                Write.class,
                write -> store.write(write.key(), write.value()).thenApply(ok -> new WriteOk()));
            on.request(
                Cas.class,
                cas -> store.cas(cas.key(), cas.from(), cas.to()).thenApply(ok -> new CasOk()));
          };

  /** A counter without replication, which is correct only on a single node. */
  static final NodeFactory LOCAL_COUNTER =
      collaborators ->
          (cluster, on) -> {
            AtomicInteger sum = new AtomicInteger();
            on.request(Counter.Read.class, read -> new ReadOk(sum.get()));
            on.request(
                Add.class,
                add -> {
                  sum.addAndGet(add.delta());
                  return new AddOk();
                });
          };

  /** Transactions on registers without replication, which are correct only on a single node. */
  static final NodeFactory LOCAL_REGISTERS =
      collaborators ->
          (cluster, on) -> {
            Map<Json, Json> values = new HashMap<>();
            on.request(Txn.class, txn -> execute(txn, values));
          };

  /**
   * Correct nodes that forward every transaction to the first node. That node takes 100 ms for a
   * transaction, and aborts it if another transaction has arrived meanwhile.
   */
  static final NodeFactory ABORTING_ON_OVERLAP =
      collaborators ->
          (cluster, on) -> {
            OverlapDetector primary = new OverlapDetector(collaborators);
            on.request(
                Txn.class,
                txn ->
                    cluster.index() == 0
                        ? primary.handle(txn)
                        : collaborators.bus().request(cluster.nodes().get(0), txn, TxnOk.class));
          };

  private ExcuseNodes() {}

  /** Returns nodes that also send heartbeats, so that slow messages are always in flight. */
  static NodeFactory withHeartbeats(NodeFactory nodes) {
    return collaborators ->
        (cluster, on) -> {
          nodes.create(collaborators).start(cluster, on);
          on.message(Heartbeat.class, (src, heartbeat) -> {});
          Runnable sendHeartbeats =
              () ->
                  cluster.peers().forEach(peer -> collaborators.bus().send(peer, new Heartbeat()));
          collaborators.scheduler().every(Duration.ofMillis(50), sendHeartbeats);
        };
  }

  private static RpcException noSuchKey() {
    return new RpcException(ErrorCode.KEY_DOES_NOT_EXIST, "no such key");
  }

  private static TxnOk execute(Txn request, Map<Json, Json> values) {
    List<MicroOp> completed = new ArrayList<>();
    for (MicroOp op : request.txn()) {
      if (op.isWrite()) {
        values.put(op.key(), op.value());
      }
      completed.add(op.withResult(values.getOrDefault(op.key(), Json.NULL)));
    }
    return new TxnOk(completed);
  }

  private static final class OverlapDetector {
    private final Collaborators collaborators;
    private final Map<Json, Json> values = new HashMap<>();
    private int arrivalCount;

    OverlapDetector(Collaborators collaborators) {
      this.collaborators = collaborators;
    }

    CompletionStage<TxnOk> handle(Txn txn) {
      int arrivalNumber = ++arrivalCount;
      CompletableFuture<TxnOk> reply = new CompletableFuture<>();
      Runnable commitOrAbort =
          () -> {
            if (arrivalCount == arrivalNumber) {
              reply.complete(execute(txn, values));
            } else {
              reply.completeExceptionally(new RpcException(ErrorCode.TXN_CONFLICT, "overlap"));
            }
          };
      collaborators.scheduler().after(Duration.ofMillis(100), commitOrAbort);
      return reply;
    }
  }
}
