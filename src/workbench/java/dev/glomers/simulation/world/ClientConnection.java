package dev.glomers.simulation.world;

import dev.glomers.protocol.ClosedSchema;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.network.EventQueue.ScheduledEvent;
import dev.glomers.simulation.network.Network.ClosedClient;
import dev.glomers.simulation.network.Packet;
import dev.glomers.workload.Connection;
import dev.glomers.workload.evidence.MalformedReplyException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connection over which one simulated client sends requests to one node. Like Maelstrom's
 * clients, it has at most one request in flight, and ignores every message that is not the reply to
 * that request.
 */
public final class ClientConnection implements Connection {
  /** The process number of a client whose requests, such as {@code init}, are not in a history. */
  public static final int NO_PROCESS = -1;

  /** Stands in for a missing or malformed error code. Unknown codes count as indefinite errors. */
  private static final int UNKNOWN_ERROR_CODE = -1;

  private final World world;
  private final JsonWriter writer = new JsonWriter();
  private final String id;
  private int process;
  private final String node;
  private final Supplier<Challenge> nodeChallenge;
  private final Duration timeout;
  private long lastMsgId;

  /** The most recent request, or null before the first one. */
  private @Nullable Call<?> lastCall;

  private boolean awaitingReply;
  private boolean gotReply;

  /** Whether any request on this connection has timed out. */
  private boolean timedOut;

  ClientConnection(
      World world, int process, String node, Supplier<Challenge> nodeChallenge, Duration timeout) {
    this.world = world;
    this.id = world.allocateClientId();
    this.process = process;
    this.node = node;
    this.nodeChallenge = nodeChallenge;
    this.timeout = timeout;
    world.network().connect(id, this::receive);
  }

  /** Passes this client on to the next process of its thread, with its name and its message IDs. */
  public void continueAs(int nextProcess) {
    process = nextProcess;
  }

  /** Stops receiving. Later messages to this client are dropped, without penalty for the node. */
  public void abandon() {
    world.network().disconnect(id);
  }

  /**
   * Closes the client, as Jepsen does. A node that sends this client a message afterward violates
   * the protocol and is {@linkplain ProtocolMonitor silenced}.
   */
  public void close() {
    ClosedClient finalState = new ClosedClient(lastRequestType(), timedOut, timeout.toMillis());
    world.network().closeClient(id, finalState);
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
  public Challenge challenge() {
    return nodeChallenge.get();
  }

  @Override
  public <R extends Record> CompletionStage<R> call(Record body, Class<R> replyClass) {
    return call(body, MessageType.of(replyClass), reply -> ClosedSchema.read(reply, replyClass));
  }

  @Override
  public <R> CompletionStage<R> call(Record body, String replyType, Function<Message, R> parser) {
    if (awaitingReply) {
      throw new IllegalStateException("a client cannot send a request while it awaits a reply");
    }
    CompletableFuture<R> result = new CompletableFuture<>();
    ScheduledEvent timeoutEvent = world.clock().after(timeout.toNanos(), () -> timeOut(result));
    lastCall = new Call<>(body, replyType, parser, result, timeoutEvent);
    awaitingReply = true;
    gotReply = false;
    lastMsgId++;
    world.network().send(id, node, Packet.encodeLine(writer, id, node, lastMsgId, null, body));
    return result;
  }

  /** Returns the message type of the most recent request, or "" if there has been none. */
  public String lastRequestType() {
    return lastCall == null ? "" : MessageType.of(lastCall.request.getClass());
  }

  /** Returns whether the most recent request got a reply in time. */
  public boolean gotReply() {
    return gotReply;
  }

  boolean hasTimedOut() {
    return timedOut;
  }

  /** Returns whether no request is in flight. */
  public boolean isIdle() {
    return !awaitingReply;
  }

  /** Returns why the most recent request failed, or null if it has not failed. */
  public @Nullable Throwable lastFailure() {
    if (lastCall == null || !lastCall.result.isCompletedExceptionally()) {
      return null;
    }
    return lastCall.result.handle((unused, failure) -> failure).join();
  }

  private void timeOut(CompletableFuture<?> result) {
    awaitingReply = false;
    timedOut = true;
    String text = "no reply from " + node + " within " + timeout.toMillis() + " ms";
    result.completeExceptionally(new RpcException(ErrorCode.TIMEOUT, text));
  }

  private void receive(Packet packet) {
    world.delivered(packet);
    Call<?> call = lastCall;
    if (call == null || !awaitingReply) {
      return;
    }
    Message message = packet.message();
    if (message.inReplyTo() != null && message.inReplyTo() == lastMsgId) {
      awaitingReply = false;
      gotReply = true;
      call.timeoutEvent.cancel();
      call.complete(message);
    }
  }

  /** The body of an error reply. Maelstrom accepts any JSON value in either field, or none. */
  record ErrorBody(Optional<Json> code, Optional<Json> text) {
    RpcException toException() {
      return new RpcException(
          convertOrDefault(code, Integer.class, UNKNOWN_ERROR_CODE),
          convertOrDefault(text, String.class, "no text"));
    }

    private static <T> T convertOrDefault(Optional<Json> field, Class<T> type, T defaultValue) {
      try {
        return field.map(value -> value.as(type)).orElse(defaultValue);
      } catch (RpcException wrongType) {
        return defaultValue;
      }
    }
  }

  /** A request that was sent, with everything that is needed to process its reply. */
  private record Call<R>(
      Record request,
      String replyType,
      Function<Message, R> parser,
      CompletableFuture<R> result,
      ScheduledEvent timeoutEvent) {
    void complete(Message reply) {
      try {
        if ("error".equals(reply.type())) {
          result.completeExceptionally(reply.body(ErrorBody.class).toException());
        } else if (replyType.equals(reply.type())) {
          result.complete(parser.apply(reply));
        } else {
          result.completeExceptionally(
              MalformedReplyException.wrongType(replyType, reply.toString()));
        }
      } catch (RuntimeException e) {
        result.completeExceptionally(MalformedReplyException.unreadable(e, reply.toString()));
      }
    }
  }
}
