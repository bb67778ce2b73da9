package dev.glomers.runtime;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Sends one-way messages and RPC requests to other nodes, to clients and to Maelstrom's services.
 * The body of a message is a record, which is converted to JSON as {@link Handlers} describes.
 *
 * <pre>{@code
 * // A one-way message, which the network may lose.
 * bus.send("n2", new Heartbeat());
 *
 * // An RPC. The callback runs on the node's event loop.
 * bus.request("n2", new Read(), ReadOk.class)
 *     .whenComplete((reply, failure) -> {
 *       if (failure == null) {
 *         total = Math.max(total, reply.value());
 *       }
 *     });
 * }</pre>
 */
public interface MessageBus {
  /** Sends a one-way message, which the network may lose, delay or reorder. */
  void send(String dest, Record body);

  /**
   * Sends a request once, and returns a stage of the reply. The timeout adapts to the round-trip
   * times measured for this destination, and is at least one second.
   *
   * <p>The stage fails with an {@link RpcException} that has one of these codes:
   *
   * <ul>
   *   <li>the receiver's code, if the receiver replies with an error;
   *   <li>{@link ErrorCode#TIMEOUT}, if no reply arrives in time;
   *   <li>{@link ErrorCode#CRASH}, if the reply cannot be converted to {@code replyType}.
   * </ul>
   *
   * <p>In the last two cases the receiver may have executed the request.
   */
  <R extends Record> CompletionStage<R> request(String dest, Record body, Class<R> replyType);

  /**
   * Sends a request and resends it after each timeout until a reply arrives. The first reply
   * completes the stage, even if it is a late reply to an earlier attempt. The receiver may execute
   * the request several times, so the request should be idempotent.
   *
   * <p>The stage fails like that of {@link #request(String, Record, Class)}, except that it never
   * times out.
   */
  default <R extends Record> CompletionStage<R> requestUntilAnswered(
      String dest, Record body, Class<R> replyType) {
    return request(dest, body, replyType)
        .exceptionallyCompose(
            failure ->
                RpcException.from(failure).is(ErrorCode.TIMEOUT)
                    ? requestUntilAnswered(dest, body, replyType)
                    : CompletableFuture.failedStage(failure));
  }

  /**
   * Labels the next outgoing messages with the reason for sending them, which the visualizer
   * displays. The label applies until the current handler or timer task returns, or until the next
   * call of this method. It is not transmitted, and a real node ignores it.
   *
   * <pre>{@code
   * bus.because("an election began");
   * cluster.peers().forEach(peer -> bus.send(peer, new RequestVote(term)));
   * }</pre>
   */
  default void because(String reason) {}

  /**
   * Reports an upper bound on the network latency of the peer's message that is being handled.
   * Calling this method is optional, and matters only if latencies reach several seconds.
   *
   * <p>Maelstrom can hold up client requests behind a slow message from a peer. The node uses the
   * bound to estimate the age of those requests, so that it does not {@linkplain
   * Challenge#mayReplyLate reply to a client that has timed out}. Without a report, the node
   * assumes that the latency was negligible.
   */
  default void tookAtMost(Duration maxLatency) {}
}
