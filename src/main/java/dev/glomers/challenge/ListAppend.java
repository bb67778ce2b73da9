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
import java.util.stream.Stream;

/**
 * Maelstrom's {@code txn-list-append}: transactions over lists, strict-serializable. They are as if
 * run one by one, each between request and answer (Papadimitriou, 1979; Herlihy and Wing, 1990).
 *
 * <p>A transaction is one command, even if it only reads. By {@link Consensus} all nodes run the
 * commands in one order, each alone and as a whole. None aborts.
 *
 * <p>A client that waits for each answer completes one transaction in an interval of 2(n - 1)
 * messages, and n - 1 at the leader. So four clients on each of three nodes cost at least 0.25.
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
      MicroOperation.require(txn, "append");
    }
  }

  record TxnOk(List<MicroOperation> txn) {}

  @Override
  public boolean mayReplyLate() {
    return true;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    Agreement<TxnOk> lists = consensus.start(cluster, on, ListAppend::apply);
    on.request(Txn.class, lists::submitFor);
  }

  private record Contents(List<Json> items) {
    static final Json NONE = Json.of(new Contents(List.of()));
  }

  private static TxnOk apply(Map<Json, Json> lists, Json command) {
    List<MicroOperation> done = new ArrayList<>();
    for (MicroOperation each : command.as(Txn.class).txn()) {
      List<Json> items = lists.getOrDefault(each.key(), Contents.NONE).as(Contents.class).items();
      if (each.reads()) {
        done.add(each.found(items.isEmpty() ? Json.NULL : Json.of(items)));
      } else {
        List<Json> more = Stream.concat(items.stream(), Stream.of(each.value())).toList();
        lists.put(each.key(), Json.of(new Contents(more)));
        done.add(each);
      }
    }
    return new TxnOk(done);
  }
}
