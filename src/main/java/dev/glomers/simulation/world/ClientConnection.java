package dev.glomers.simulation.world;

import dev.glomers.protocol.AwaitedReply;
import dev.glomers.protocol.Body;
import dev.glomers.protocol.Codec;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.evidence.MalformedReplyException;
import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import dev.glomers.simulation.network.Network.ClosedClient;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.workload.Connection;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client as in Maelstrom: one request in flight, and what is no answer to it is ignored. */
public final class ClientConnection implements Connection {
  private final String id;
  private final int process;
  private final Duration timeout;
  private final String node;
  private final Supplier<Challenge> peer;
  private final World world;
  private final JsonWriter line = new JsonWriter();
  private final Map<String, AwaitedReply> replies = new HashMap<>();
  private long lastMsgId;
  private @Nullable PendingCall<?> pending;
  private @Nullable CompletableFuture<?> last;
  private boolean gaveUp;
  private @Nullable Class<?> asked;

  ClientConnection(
      World world, int process, String node, Supplier<Challenge> peer, Duration timeout) {
    id = world.nameClient();
    this.process = process;
    this.timeout = timeout;
    this.node = node;
    this.peer = peer;
    this.world = world;
    world.network.connect(id, this::receive);
  }

  /** Gives up: later messages are lost. */
  public void leave() {
    world.network.disconnect(id);
  }

  /**
   * Closes the client, as Jepsen does: a node that writes to it now is {@linkplain
   * ServerNode#silence silenced}.
   */
  public void close() {
    world.network.close(id, new ClosedClient(asked(), gaveUp, timeout.toMillis()));
  }

  @Override
  public int process() {
    return process;
  }

  @Override
  public String node() {
    return node;
  }

  @Override
  public Challenge peer() {
    return peer.get();
  }

  @Override
  public <R extends Record> CompletionStage<R> call(Record body, Class<R> reply) {
    return call(body, Body.type(reply), message -> message.closedBody(reply));
  }

  @Override
  public <R> CompletionStage<R> call(Record body, String type, Function<Message, R> parser) {
    if (pending != null) {
      throw new IllegalStateException("a client has one request in flight");
    }
    long msgId = ++lastMsgId;
    CompletableFuture<R> result = new CompletableFuture<>();
    last = result;
    ScheduledEvent expiry = world.clock.after(timeout.toNanos(), () -> expire(result));
    pending = new PendingCall<>(awaited(type), parser, result, expiry);
    line.clear();
    asked = body.getClass();
    Codec.encode(line, id, node, msgId, null, body);
    world.network.send(id, node, line.bytes(), line.length());
    return result;
  }

  private AwaitedReply awaited(String type) {
    AwaitedReply awaited = replies.get(type);
    if (awaited == null) {
      awaited = new AwaitedReply(node, id, type);
      replies.put(type, awaited);
    }
    return awaited;
  }

  /** The type of the last request. */
  public String asked() {
    return asked == null ? "" : Body.type(asked);
  }

  /** Whether no reply is awaited. */
  public boolean isIdle() {
    return pending == null;
  }

  /** The failure of the last request; null if it did not fail. */
  public @Nullable Throwable failure() {
    return last == null || !last.isCompletedExceptionally()
        ? null
        : last.handle((reply, failure) -> failure).join();
  }

  private void expire(CompletableFuture<?> result) {
    pending = null;
    gaveUp = true;
    String words = "no reply from " + node + " within " + timeout.toMillis() + " ms";
    result.completeExceptionally(new RpcException(ErrorCode.TIMEOUT, words));
  }

  private void receive(Packet packet) {
    world.delivered(packet);
    PendingCall<?> call = pending;
    if (call == null) {
      return;
    }
    Message message = call.awaited.decode(packet.line());
    if (message.inReplyTo() != null && message.inReplyTo() == lastMsgId) {
      pending = null;
      call.expiry.cancel();
      call.settle(message);
    }
  }

  record Error(Optional<Json> code, Optional<Json> text) {}

  /** Maelstrom takes any code and any text; what is no code that it knows is indefinite. */
  private static RpcException failure(Message message) {
    Error error = message.body(Error.class);
    int code = or(error.code, Integer.class, -1);
    return new RpcException(code, or(error.text, String.class, "no text"));
  }

  private static <T> T or(Optional<Json> field, Class<T> type, T otherwise) {
    try {
      return field.map(value -> value.as(type)).orElse(otherwise);
    } catch (RpcException misfit) {
      return otherwise;
    }
  }

  private record PendingCall<R>(
      AwaitedReply awaited,
      Function<Message, R> parser,
      CompletableFuture<R> result,
      ScheduledEvent expiry) {
    void settle(Message message) {
      try {
        if ("error".equals(message.type())) {
          result.completeExceptionally(failure(message));
        } else if (awaited.type().equals(message.type())) {
          result.complete(parser.apply(message));
        } else {
          result.completeExceptionally(
              MalformedReplyException.wrongType(awaited.type(), message.toString()));
        }
      } catch (RuntimeException e) {
        result.completeExceptionally(MalformedReplyException.unreadable(e, message.toString()));
      }
    }
  }
}
