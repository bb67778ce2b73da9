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
 * Challenge 6b: a node runs a transaction on its own registers, and replies without waiting for
 * other nodes. It sends each write to all other nodes, with retries. A register keeps the write
 * with the highest timestamp (last writer wins).
 *
 * <p>Invariant: all nodes order the writes of any two transactions in the same way, on every key.
 * The nodes therefore converge, and writes never form a cycle (G0), as read uncommitted requires.
 *
 * <p>Each write travels alone, so another node can read a value that the same transaction later
 * overwrote (G1b). {@link AtomicTxn} is the next step.
 */
@Singleton
@Named("textbook-replicated-txn")
public final class ReplicatedTxn implements Challenge, Inspectable {
  record Txn(List<Operation> txn) {}

  record TxnOk(List<Operation> txn) {}

  /**
   * One step of a transaction, which is the array {@code ["r", key, value]} or {@code ["w", key,
   * value]} in JSON. The value of a read is null in the request, and is the result in the reply.
   */
  record Operation(String function, Json key, Json value) implements Tuple {}

  /** A write with its timestamp: the transaction's time and node, and the position within it. */
  record Write(Json key, Json value, long time, long node, long position) {}

  record Replicate(Write write) {}

  record ReplicateOk() {}

  private static final Comparator<Write> BY_TIMESTAMP =
      Comparator.comparingLong(Write::time)
          .thenComparingLong(Write::node)
          .thenComparingLong(Write::position);

  private final MessageBus bus;
  private final Map<Json, Write> registers = new LinkedHashMap<>();

  /** A Lamport clock, which is at least the time of every write that this node has applied. */
  private long clock;

  ReplicatedTxn(MessageBus bus) {
    this.bus = bus;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Txn.class, request -> execute(request, cluster));
    on.request(Replicate.class, this::receive);
  }

  private TxnOk execute(Txn request, Cluster cluster) {
    long time = ++clock;
    List<Operation> results = new ArrayList<>();
    for (Operation operation : request.txn()) {
      Json key = operation.key();
      if (operation.function().equals("w")) {
        Write write = new Write(key, operation.value(), time, cluster.index(), results.size());
        apply(write);
        for (String peer : cluster.peers()) {
          // The bus retries after each timeout. Applying a write twice is harmless.
          bus.requestUntilAnswered(peer, new Replicate(write), ReplicateOk.class);
        }
        results.add(operation);
      } else {
        results.add(new Operation("r", key, read(key)));
      }
    }
    return new TxnOk(results);
  }

  private ReplicateOk receive(Replicate request) {
    apply(request.write());
    return new ReplicateOk();
  }

  /** Keeps the newer write, so the order in which writes arrive does not matter. */
  private void apply(Write write) {
    clock = Math.max(clock, write.time());
    Write current = registers.get(write.key());
    if (current == null || BY_TIMESTAMP.compare(write, current) > 0) {
      registers.put(write.key(), write);
    }
  }

  private Json read(Json key) {
    Write write = registers.get(key);
    return write == null ? Json.NULL : write.value();
  }

  // The remaining methods show the registers to the simulator's checker and to the visualizer.

  @Override
  public Set<Json> keys() {
    return registers.keySet();
  }

  @Override
  public @Nullable Version version(Json key) {
    Write write = registers.get(key);
    return write == null
        ? null
        : new Version(write.value(), List.of(write.time(), write.node(), write.position()));
  }
}
