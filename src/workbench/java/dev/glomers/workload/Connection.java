package dev.glomers.workload;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The RPC channel from one client to its node. At most one request is in flight at a time. */
public interface Connection {
  /** Returns the client's process number, which no other client of the run has. */
  int process();

  /** Returns the id of the node that receives the requests. */
  String node();

  /**
   * Returns the solution object that the node is running, so that a checker can inspect its state.
   * If the node is down, returns the object of its last incarnation.
   */
  Challenge challenge();

  /**
   * Sends a request and waits for the reply until the {@linkplain Workload#timeout timeout}.
   *
   * @param replyClass the record that the reply must match exactly. A missing or extra field is an
   *     anomaly, because Maelstrom's schemas allow neither.
   * @return a stage that completes with the reply, or fails with an {@link RpcException} that holds
   *     the node's error or {@link ErrorCode#TIMEOUT}
   */
  <R extends Record> CompletionStage<R> call(Record body, Class<R> replyClass);

  /**
   * Sends a request like {@link #call(Record, Class)}, but reads the reply with a custom parser.
   *
   * @param replyType the {@code type} that a successful reply must have
   * @param parser throws {@link IllegalArgumentException} if the reply is malformed
   */
  <R> CompletionStage<R> call(Record body, String replyType, Function<Message, R> parser);
}
