package dev.glomers.challenge.textbook;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Inspectable;
import dev.glomers.runtime.MessageBus;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Challenge 6c: a transaction collects its writes privately, and then commits only the last write
 * to each key. These writes travel in one message, and every node applies them in one step. A
 * register keeps the write with the highest timestamp (last writer wins).
 *
 * <p>Invariants: a register holds only the final write of a committed transaction, so no
 * transaction reads an aborted (G1a) or an intermediate (G1b) value. A transaction's timestamp is
 * higher than that of every write which it reads or replaces, so dependencies never form a cycle
 * (G0, G1c). Together these are the guarantees of read committed.
 *
 * <p>That level still allows a lost update: two transactions may read a value, and both replace it.
 */
@Singleton
@Named("textbook-atomic-txn")
public final class AtomicTxn implements Challenge, Inspectable {
  record Txn(List<Operation> txn) {}

  record TxnOk(List<Operation> txn) {}

  /**
   * One step of a transaction, which is the array {@code ["r", key, value]} or {@code ["w", key,
   * value]} in JSON. The value of a read is null in the request, and is the result in the reply.
   */
  record Operation(String function, Json key, Json value) implements Tuple {}

  /** A write with the timestamp of its transaction. The node's index breaks ties in time. */
  record Write(Json key, Json value, long time, long node) {}

  /** A request that carries all writes of one transaction. */
  record Replicate(List<Write> writes) {}

  record ReplicateOk() {}

  private static final Comparator<Write> BY_TIMESTAMP =
      Comparator.comparingLong(Write::time).thenComparingLong(Write::node);

  private final MessageBus bus;
  private final Map<Json, Write> registers = new LinkedHashMap<>();

  /** A Lamport clock, which is at least the time of every write that this node has applied. */
  private long clock;

  AtomicTxn(MessageBus bus) {
    this.bus = bus;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Txn.class, request -> execute(request, cluster));
    on.request(Replicate.class, this::receive);
  }

  private TxnOk execute(Txn request, Cluster cluster) {
    long time = ++clock;
    Map<Json, Write> ownWrites = new LinkedHashMap<>();
    List<Operation> results = new ArrayList<>();
    for (Operation operation : request.txn()) {
      Json key = operation.key();
      if (operation.function().equals("w")) {
        ownWrites.put(key, new Write(key, operation.value(), time, cluster.index()));
        results.add(operation);
      } else {
        // A transaction must see its own writes, although they are not committed yet.
        Write write = ownWrites.getOrDefault(key, registers.get(key));
        results.add(new Operation("r", key, write == null ? Json.NULL : write.value()));
      }
    }
    if (!ownWrites.isEmpty()) {
      commit(List.copyOf(ownWrites.values()), cluster.peers());
    }
    return new TxnOk(results);
  }

  private void commit(List<Write> writes, List<String> peers) {
    writes.forEach(this::apply);
    for (String peer : peers) {
      // The bus retries after each timeout. Applying a write twice is harmless.
      bus.requestUntilAnswered(peer, new Replicate(writes), ReplicateOk.class);
    }
  }

  /** Applies all writes before the handler returns, so no transaction sees only some of them. */
  private ReplicateOk receive(Replicate request) {
    request.writes().forEach(this::apply);
    return new ReplicateOk();
  }

  /** Keeps the newer write, so the order in which transactions arrive does not matter. */
  private void apply(Write write) {
    clock = Math.max(clock, write.time());
    Write current = registers.get(write.key());
    if (current == null || BY_TIMESTAMP.compare(write, current) > 0) {
      registers.put(write.key(), write);
    }
  }

  // The remaining methods show the registers to the simulator's checker and to the visualizer.

  @Override
  public Set<Json> keys() {
    return registers.keySet();
  }

  @Override
  public @Nullable Version version(Json key) {
    Write write = registers.get(key);
    return write == null ? null : new Version(write.value(), List.of(write.time(), write.node()));
  }
}
