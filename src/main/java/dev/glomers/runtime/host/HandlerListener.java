package dev.glomers.runtime.host;

import dev.glomers.protocol.Message;
import dev.glomers.runtime.watchdog.NodeBug;
import org.jspecify.annotations.Nullable;

/**
 * Tells the simulator what happens between a {@link Node} and its challenge's handlers. A real node
 * has no listener.
 *
 * <p>A parameter named {@code site} is never thrown. Its stack trace identifies a line of the
 * challenge, and a listener that does not need the line does not pay for decoding the trace.
 */
public interface HandlerListener {
  /** Reports that a handler's result is not a reply, after the node has replied with an error. */
  void onBug(NodeBug bug);

  /** Reports an exception that has failed a handler's reply, or has ended a timer's task. */
  void onException(Throwable exception);

  /** Reports the exception of a stage's callback, which a later stage may handle. */
  void onCallbackException(Throwable exception);

  /**
   * Reports that the node has refused a message although the challenge did not ask it to.
   *
   * @param problem says what went wrong, and what to change
   * @param site the registration of the message's handler, or null if the message has no handler
   */
  void onMishandled(String problem, @Nullable Throwable site);

  /**
   * Reports that a handler has returned a stage, which may be complete already.
   *
   * @param site the registration of the handler
   */
  void onStageReturned(Message request, Object stage, Throwable site);

  /** Reports that the stage for a request has completed, normally or with an exception. */
  void onStageCompleted(Message request);

  /**
   * Reports that the node's next message is a reply.
   *
   * @param site the registration of the request's handler, or null if the request has no handler
   * @param result the record that the reply consists of, or the {@link RpcException} that it
   *     reports
   */
  void beforeReply(Message request, Object result, @Nullable Throwable site);

  /** Reports that the reply to a request was ready, but had missed its {@link ReplyDeadline}. */
  void onReplyWithheld(Message request);
}
