package dev.glomers.runtime;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The registry in which a {@link Challenge} declares one handler for each type of message that it
 * receives.
 *
 * <pre>{@code
 * record Read() {}              // {"type": "read"}
 * record ReadOk(long value) {}  // {"type": "read_ok", "value": 7}
 * record Total(long maxSeen) {} // {"type": "total", "max_seen": 7}
 *
 * public void start(Cluster cluster, Handlers on) {
 *   // The handler's result is the reply.
 *   on.request(Read.class, read -> new ReadOk(total));
 *   // A one-way message gets no reply.
 *   on.message(Total.class, (src, message) -> total = Math.max(total, message.maxSeen()));
 * }
 * }</pre>
 *
 * <p>The body of a message is a record. On the wire, the body's {@code type} is the record's simple
 * name in snake case, and the body's fields are the record's components in snake case. The suffix
 * {@code Body} is no part of the type, so {@code EchoBody} has the type {@code echo}. Fields that
 * the record does not declare are ignored, and every component is required unless it is an {@code
 * Optional}. A component may have any type that Jackson maps, and Jackson's annotations and the
 * application's {@code ObjectMapper} customizers apply. Registering a handler throws {@link
 * IllegalStateException} if Jackson cannot create one of the record's components.
 *
 * <p>A request handler returns the record to reply with, or a {@link CompletionStage} of that
 * record to reply later. The node replies with an error in these cases:
 *
 * <ul>
 *   <li>If the handler or its stage fails with an {@link RpcException}, the error has that
 *       exception's code.
 *   <li>If the handler or its stage fails with any other exception, the error is {@link
 *       ErrorCode#CRASH}.
 *   <li>If the stage fails because {@link KvClient} cannot convert a stored value, the error is
 *       {@link ErrorCode#CRASH} too, although the exception has another code.
 *   <li>If the body cannot be converted to the record, the error is {@link
 *       ErrorCode#MALFORMED_REQUEST}, and the handler is not called.
 *   <li>If the body's type has no handler, the error is {@link ErrorCode#NOT_SUPPORTED}.
 * </ul>
 *
 * <p>The compiler cannot check a handler's result, because Java has no type for "a record or a
 * stage of a record". Any other result is reported at the first request, with the line that
 * registered the handler: a real node logs it and replies with {@link ErrorCode#CRASH}, and the
 * simulator ends the run.
 *
 * <p>A handler must never wait, for example with {@code join()}. It chains its next step with
 * {@code thenApply} or {@code thenCompose} instead, and {@link Stages} gathers many stages.
 */
public interface Handlers {
  /**
   * The maximum number of messages that {@link #message(Class, CompletableFuture, Receipt)} buffers
   * for one message type. Further messages are dropped, as a network might drop them.
   */
  int MAX_BUFFERED_MESSAGES = 1000;

  /** Registers a handler that maps a request to its reply, or to a stage of its reply. */
  default <Q extends Record> void request(Class<Q> bodyType, Function<Q, ?> handler) {
    request(bodyType, (src, request) -> handler.apply(request));
  }

  /**
   * Registers a handler that maps the sender's id and a request to the reply, or to a stage of the
   * reply.
   *
   * @throws IllegalStateException if the message type already has a handler
   */
  <Q extends Record> void request(Class<Q> bodyType, BiFunction<String, Q, ?> handler);

  /**
   * Registers a handler for a one-way message, which gets no reply. The handler receives the
   * sender's id and the message.
   */
  default <M extends Record> void message(Class<M> bodyType, BiConsumer<String, M> handler) {
    request(
        bodyType,
        (src, message) -> {
          handler.accept(src, message);
          return null;
        });
  }

  /**
   * Registers a handler for a one-way message whose receiver object is created asynchronously, for
   * example after the node has read its journal. Up to {@link #MAX_BUFFERED_MESSAGES} messages that
   * arrive earlier are buffered, and are handled in arrival order when the receiver is available.
   *
   * <pre>{@code
   * CompletableFuture<Replica> replica = recoverFromJournal();
   * on.message(Update.class, replica, Replica::onUpdate);
   * }</pre>
   */
  default <T, M extends Record> void message(
      Class<M> bodyType, CompletableFuture<T> receiver, Receipt<T, M> handler) {
    // Each buffered message has a future of its own, and completing that future handles the
    // message. The callbacks of a single future would run in no guaranteed order.
    Queue<CompletableFuture<@Nullable Void>> buffered = new ArrayDeque<>();
    // The callback cannot fail, because each trigger captures the exception of its own handler.
    var unused =
        receiver.whenComplete(
            (target, failure) -> {
              buffered.forEach(trigger -> trigger.complete(null));
              buffered.clear();
            });
    // A request handler can return a stage, which lets the node log a buffered message's failure.
    // The node still sends no reply, because a one-way message has no msg_id.
    request(
        bodyType,
        (src, message) -> {
          if (receiver.isDone()) {
            handler.accept(receiver.join(), src, message);
          } else if (buffered.size() < MAX_BUFFERED_MESSAGES) {
            CompletableFuture<@Nullable Void> trigger = new CompletableFuture<>();
            buffered.add(trigger);
            CompletionStage<Void> handled =
                trigger.thenRun(() -> handler.accept(receiver.join(), src, message));
            return handled;
          }
          return null;
        });
  }

  /**
   * A handler that passes a one-way message to a receiver object. It is usually a method reference,
   * such as {@code Replica::onUpdate}.
   *
   * @param <T> the type of the receiver object
   * @param <M> the type of the message's body
   */
  interface Receipt<T, M> {
    /** Lets {@code receiver} handle a message from the sender whose id is {@code src}. */
    void accept(T receiver, String src, M message);
  }

  /**
   * Registers a task that starts when the input of a real node ends. The node waits for the task's
   * stage for up to {@code glomers.drain-timeout}, and can still send messages but receives none. A
   * node that is killed, as Maelstrom's and the simulator's are, does not run the task.
   *
   * @param purpose completes the log line "exits before it could ...", unless the stage succeeds
   */
  default void beforeExit(String purpose, Supplier<CompletionStage<?>> task) {}

  /**
   * Lets the simulator check the invariants and display the state of a component that the challenge
   * uses, such as the gossip engine. A challenge that itself implements {@link Observed} is
   * registered automatically.
   */
  default void observe(Observed component) {}
}
