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
import java.util.Map;
import java.util.Optional;

/**
 * Maelstrom's {@code lin-kv}: a key-value store like a single copy: linearizable (Herlihy and Wing,
 * 1990).
 *
 * <p>Every request, including a read, is a command. By {@link Consensus} all nodes run the commands
 * in one order, each between its request and its answer. An error from the store itself is the
 * command's result at its place in that order, so it is as certain as any other answer.
 */
@Singleton
@Named("lin-kv")
public final class LinKv implements Challenge {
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

  /** Any of the three requests, told apart by its fields. */
  private record Command(Json key, Optional<Json> value, Optional<Json> from, Optional<Json> to) {}

  @Override
  public boolean mayReplyLate() {
    return true;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    Agreement<Json> store = consensus.start(cluster, on, LinKv::apply);
    on.request(Read.class, (client, read) -> store.submitFor(client, read).thenApply(ReadOk::new));
    on.request(
        Write.class,
        (client, write) -> store.submitFor(client, write).thenApply(written -> new WriteOk()));
    on.request(
        Cas.class, (client, cas) -> store.submitFor(client, cas).thenApply(set -> new CasOk()));
  }

  /** Carries out a request; returns the value that the key has afterwards. */
  private static Json apply(Map<Json, Json> values, Json request) {
    Command command = request.as(Command.class);
    Json key = command.key();
    if (!values.containsKey(key) && command.value().isEmpty()) {
      throw new RpcException(ErrorCode.KEY_DOES_NOT_EXIST, "no such key: " + key);
    }
    Json present = values.getOrDefault(key, Json.NULL);
    Json from = command.from().orElse(present);
    if (!from.equals(present)) {
      throw new RpcException(
          ErrorCode.PRECONDITION_FAILED, "expected " + from + ", not " + present);
    }
    Json next = command.value().or(command::to).orElse(present);
    values.put(key, next);
    return next;
  }
}
