package dev.glomers.challenge;

import dev.glomers.consensus.Agreement;
import dev.glomers.consensus.Consensus;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The solution to Maelstrom's {@code lin-kv} workload: a linearizable key-value store, built on
 * Raft.
 *
 * <h2>Problem</h2>
 *
 * <p>Clients read, write and compare-and-set keys at any node. The store must behave like a single
 * copy on which each operation takes effect at one instant between its request and its reply
 * (linearizability; Herlihy and Wing, 1990).
 *
 * <h2>Algorithm</h2>
 *
 * <p>The store is a replicated state machine. Every request, including a read, becomes a command of
 * {@link Consensus}. The leader runs the command, and all nodes apply its changes in log order. The
 * node that received a request replies when it has applied these changes.
 *
 * <h2>Guarantees</h2>
 *
 * <p>A command is committed after its request arrives and before its reply is sent, so the log
 * order is a linearization. A missing key or a failed compare-and-set is the result of the command
 * at its position in the log, so these errors are as definite as any other reply. Only nodes that
 * can reach a majority make progress.
 *
 * <h2>Cost</h2>
 *
 * <p>With three nodes, an operation costs two messages, or fewer if it shares a batch. With n
 * nodes, a batching interval costs at most 2(n - 1) messages, and an operation usually takes at
 * most two intervals.
 */
@Singleton
@Named("lin-kv")
public final class LinKv implements Challenge {
  /** How long this workload's clients wait for a reply on a fast network. */
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(1);

  private final Consensus consensus;

  public LinKv(Consensus consensus) {
    this.consensus = consensus;
  }

  record Read(Json key) {}

  record ReadOk(Json value) {}

  record Write(Json key, Json value) {}

  record WriteOk() {}

  record Cas(Json key, Json from, Json to) {}

  record CasOk() {}

  /**
   * A read, write or compare-and-set request as the leader receives it. A command omits the message
   * type: a write has a {@code value}, a compare-and-set has {@code from} and {@code to}, and a
   * read has only a key.
   */
  private record Command(Json key, Optional<Json> value, Optional<Json> from, Optional<Json> to) {}

  /** Maelstrom keeps this workload's clients open after a timeout, so a late reply is harmless. */
  @Override
  public boolean mayReplyLate() {
    return true;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    Agreement<Json> store = consensus.start(cluster, on, CLIENT_TIMEOUT, LinKv::apply);
    on.request(Read.class, (client, read) -> store.submitFor(client, read).thenApply(ReadOk::new));
    on.request(
        Write.class,
        (client, write) -> store.submitFor(client, write).thenApply(unused -> new WriteOk()));
    on.request(
        Cas.class, (client, cas) -> store.submitFor(client, cas).thenApply(unused -> new CasOk()));
  }

  /** Applies a command to the store, and returns the value that its key has afterwards. */
  private static Json apply(Map<Json, Json> store, Json json) {
    Command command = json.as(Command.class);
    Json key = command.key();
    if (command.value().isPresent()) {
      store.put(key, command.value().get());
      return command.value().get();
    }
    Json current = store.get(key);
    if (current == null) {
      throw new RpcException(ErrorCode.KEY_DOES_NOT_EXIST, "no such key: " + key);
    }
    if (command.from().isEmpty()) {
      return current;
    }
    Json expected = command.from().get();
    if (!expected.equals(current)) {
      throw new RpcException(
          ErrorCode.PRECONDITION_FAILED, "expected " + expected + ", not " + current);
    }
    Json replacement = command.to().orElseThrow();
    store.put(key, replacement);
    return replacement;
  }
}
