package dev.glomers.challenge;

import dev.glomers.consensus.Agreement;
import dev.glomers.consensus.Consensus;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The solution to Maelstrom's {@code txn-list-append} workload: strict-serializable transactions
 * over lists, built on Raft.
 *
 * <h2>Problem</h2>
 *
 * <p>A transaction reads lists and appends elements to lists. Transactions must appear to run one
 * at a time, each at some instant between its request and its reply (strict serializability;
 * Papadimitriou, 1979; Herlihy and Wing, 1990).
 *
 * <h2>Algorithm</h2>
 *
 * <p>Each transaction, even a read-only one, becomes a single command of {@link Consensus}. The
 * leader runs one whole transaction at a time, and all nodes apply the changes in log order.
 *
 * <h2>Guarantees</h2>
 *
 * <p>The log order is a serial order, and it respects real time because a transaction is committed
 * between its request and its reply. Transactions never conflict, so none aborts. Only nodes that
 * can reach a majority make progress.
 *
 * <h2>Cost</h2>
 *
 * <p>With three nodes, a transaction costs two messages, or fewer if it shares a batch. With n
 * nodes, a batching interval costs at most 2(n - 1) messages. A client that waits for each reply
 * completes at most one transaction in an interval at a follower, and n - 1 transactions at the
 * leader. With four clients on each of three nodes, a transaction therefore costs at least 0.25
 * messages, however long the interval is.
 *
 * <p>The log entry of an append holds the key's whole list, so its size grows with that list.
 */
@Singleton
@Named("list-append")
public final class ListAppend implements Challenge {
  private final Consensus consensus;

  public ListAppend(Consensus consensus) {
    this.consensus = consensus;
  }

  record Txn(List<MicroOperation> txn) {
    Txn {
      MicroOperation.requireReadsOr("append", txn);
    }
  }

  record TxnOk(List<MicroOperation> txn) {}

  /** Maelstrom keeps this workload's clients open after a timeout, so a late reply is harmless. */
  @Override
  public boolean mayReplyLate() {
    return true;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    Agreement<TxnOk> lists = consensus.start(cluster, on, ListAppend::apply);
    on.request(Txn.class, lists::submitFor);
  }

  /** The list of one key, in the form in which the state machine and its snapshots store it. */
  private record StoredList(List<Json> items) {}

  /** Runs a transaction, and returns its operations with the results of the reads. */
  private static TxnOk apply(Map<Json, Json> lists, Json command) {
    List<MicroOperation> results = new ArrayList<>();
    for (MicroOperation operation : command.as(Txn.class).txn()) {
      Json stored = lists.get(operation.key());
      List<Json> elements = stored == null ? List.of() : stored.as(StoredList.class).items();
      if (operation.isRead()) {
        results.add(operation.withValue(elements.isEmpty() ? Json.NULL : Json.of(elements)));
      } else {
        List<Json> extended = new ArrayList<>(elements);
        extended.add(operation.value());
        lists.put(operation.key(), Json.of(new StoredList(extended)));
        results.add(operation);
      }
    }
    return new TxnOk(results);
  }
}
