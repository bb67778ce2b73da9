package dev.glomers.runtime;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.wire.Codec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link MessageBus}. It encodes a node's outgoing messages, matches replies
 * to the node's requests, and times out the requests that get no reply. Only the node's event loop
 * changes its state, so a real node hands the calls of other threads over to that loop.
 */
public final class Messenger implements MessageBus {
  /**
   * How long a request is remembered after its timeout, so that a late reply still yields a sample
   * of the round-trip time.
   */
  private static final Duration LATE_REPLY_WINDOW = Duration.ofSeconds(60);

  /** The number of characters of a message that a log line or an error text quotes. */
  private static final int MAX_QUOTE_LENGTH = 200;

  private final Scheduler scheduler;
  private final Transport transport;

  /** Runs a task on the event loop, or is null if the node has no other threads. */
  private final @Nullable Consumer<Runnable> eventLoop;

  private final RequestAgeEstimator requestAges = new RequestAgeEstimator();

  /** The buffer into which every outgoing message is encoded. */
  private final JsonWriter lineBuffer = new JsonWriter();

  /** The sent requests for which a reply is still accepted, by {@code msg_id}. */
  private final Map<Long, Attempt> attempts = new HashMap<>();

  private final Map<String, AdaptiveTimeout> timeoutsByDest = new HashMap<>();

  /** The id of this node, or null until the {@code init} message provides it. */
  private @Nullable String nodeId;

  /** The {@code msg_id} of the most recent request, or 0 before the first request. */
  private long lastMsgId;

  /** Creates a messenger that only the event loop may call. */
  public Messenger(Scheduler scheduler, Transport transport) {
    this(scheduler, transport, null);
  }

  /**
   * Creates a messenger that any thread may call.
   *
   * @param eventLoop runs a task on the event loop, and at once if that is the calling thread
   */
  public Messenger(
      Scheduler scheduler, Transport transport, @Nullable Consumer<Runnable> eventLoop) {
    this.scheduler = scheduler;
    this.transport = transport;
    this.eventLoop = eventLoop;
  }

  private void runOnEventLoop(Runnable task) {
    if (eventLoop == null) {
      task.run();
    } else {
      eventLoop.accept(task);
    }
  }

  /** Returns a stage with the same outcome, which completes on the event loop. */
  <T> CompletionStage<T> completeOnEventLoop(CompletionStage<T> stage) {
    if (eventLoop == null) {
      return stage;
    }
    CompletableFuture<T> onLoop = new CompletableFuture<>();
    stage.whenComplete(
        (result, failure) ->
            runOnEventLoop(
                () -> {
                  if (failure == null) {
                    onLoop.complete(result);
                  } else {
                    onLoop.completeExceptionally(failure);
                  }
                }));
    return onLoop;
  }

  @Override
  public void send(String dest, Record body) {
    runOnEventLoop(() -> transmit(requireNodeId(), dest, null, null, body));
  }

  @Override
  public <R extends Record> CompletionStage<R> request(
      String dest, Record body, Class<R> replyType) {
    return call(new Rpc<>(dest, body, replyType, OnTimeout.FAIL), null);
  }

  @Deprecated
  @Override
  public <R extends Record> CompletionStage<R> request(
      String dest, Record body, Class<R> replyType, Duration timeout) {
    return call(new Rpc<>(dest, body, replyType, OnTimeout.FAIL), timeout);
  }

  @Override
  public <R extends Record> CompletionStage<R> requestUntilAnswered(
      String dest, Record body, Class<R> replyType) {
    return call(new Rpc<>(dest, body, replyType, OnTimeout.RESEND), null);
  }

  @Override
  public void because(String reason) {
    transport.recordSendReason(reason);
  }

  @Override
  public void tookAtMost(Duration maxLatency) {
    requestAges.recordLatencyBound(maxLatency);
  }

  private <R> CompletionStage<R> call(Rpc<R> rpc, @Nullable Duration fixedTimeout) {
    runOnEventLoop(() -> sendAttempt(rpc, fixedTimeout));
    return rpc.result();
  }

  /** Sends the RPC's request under a new {@code msg_id}, and starts the timer for its timeout. */
  private void sendAttempt(Rpc<?> rpc, @Nullable Duration fixedTimeout) {
    long msgId = allocateMsgId();
    Duration sentAt = scheduler.now();
    AdaptiveTimeout destTimeout =
        timeoutsByDest.computeIfAbsent(rpc.dest(), unused -> new AdaptiveTimeout(sentAt));
    Duration timeout = fixedTimeout != null ? fixedTimeout : destTimeout.current();
    Scheduler.Timer timer =
        scheduler.after(
            timeout,
            () -> {
              scheduler.after(LATE_REPLY_WINDOW, () -> attempts.remove(msgId));
              destTimeout.backOff(sentAt, scheduler.now());
              if (rpc.onTimeout() == OnTimeout.FAIL) {
                rpc.failWithTimeout(timeout);
              } else if (!rpc.result().isDone()) {
                sendAttempt(rpc, fixedTimeout);
              }
            });
    attempts.put(msgId, new Attempt(rpc, sentAt, destTimeout, timer));
    try {
      transmit(requireNodeId(), rpc.dest(), msgId, null, rpc.body());
    } catch (RuntimeException unsendable) {
      // The exception reaches only a caller on the event loop, so the request's stage fails too.
      attempts.remove(msgId);
      timer.cancel();
      rpc.result().completeExceptionally(unsendable);
      throw unsendable;
    }
  }

  private long allocateMsgId() {
    if (lastMsgId == 0) {
      // Ids start at a random number, so that a late reply to a request from before a restart is
      // not mistaken for the reply to a new request.
      lastMsgId = scheduler.random().nextInt(Integer.MAX_VALUE);
    }
    return ++lastMsgId;
  }

  /** Completes the RPC that a reply belongs to. A reply to an unknown request is discarded. */
  void receiveReply(Message reply, long inReplyTo) {
    Attempt attempt = attempts.remove(inReplyTo);
    if (attempt == null) {
      // The request may date from before a restart, so the reply's latency is unknown.
      assumeWorstCaseLatency();
      return;
    }
    Duration rtt = scheduler.now().minus(attempt.sentAt());
    requestAges.recordLatencyBound(rtt);
    attempt.timer().cancel();
    // Karn's algorithm ignores replies to retransmitted requests because they are ambiguous. Here
    // every attempt has its own msg_id, so every reply is a valid sample, even a late one.
    attempt.destTimeout().addSample(rtt);
    attempt.rpc().complete(reply);
  }

  /** Assumes that the message being handled was in the network for the node's whole uptime. */
  void assumeWorstCaseLatency() {
    requestAges.recordLatencyBound(scheduler.now());
  }

  /** Encodes one message and passes it to the transport. */
  void transmit(
      String src, String dest, @Nullable Long msgId, @Nullable Long inReplyTo, Object body) {
    lineBuffer.clear();
    Codec.encode(lineBuffer, src, dest, msgId, inReplyTo, body);
    transport.send(dest, lineBuffer.bytes(), lineBuffer.length());
  }

  Duration now() {
    return scheduler.now();
  }

  RequestAgeEstimator requestAges() {
    return requestAges;
  }

  @Nullable String nodeId() {
    return nodeId;
  }

  void setNodeId(@Nullable String nodeId) {
    this.nodeId = nodeId;
  }

  private String requireNodeId() {
    if (nodeId == null) {
      throw new IllegalStateException("a node cannot send messages before it has received init");
    }
    return nodeId;
  }

  /** Returns the text of a message, shortened to a length that suits a log line. */
  static String quote(Message message) {
    String text = message.toString();
    return text.length() <= MAX_QUOTE_LENGTH ? text : text.substring(0, MAX_QUOTE_LENGTH) + "...";
  }

  /** The timeout for requests to one destination, which follows its round-trip time. */
  private static final class AdaptiveTimeout {
    /**
     * The minimum timeout of RFC 6298, section 2.4, used as the margin above the round-trip time. A
     * needless retry costs more than a longer wait.
     */
    private static final Duration MIN_MARGIN = Duration.ofSeconds(1);

    private static final Duration MAX_BACKOFF = Duration.ofSeconds(4);

    private final TimeoutEstimator estimator = new TimeoutEstimator(MIN_MARGIN, MAX_BACKOFF);

    /** The time of the most recent backoff, or of the first request if there was no backoff yet. */
    private Duration lastBackoffAt;

    AdaptiveTimeout(Duration now) {
      lastBackoffAt = now;
    }

    Duration current() {
      return estimator.timeout();
    }

    void addSample(Duration rtt) {
      estimator.addSample(rtt);
    }

    /**
     * Doubles the timeout because a request got no reply. Requests that were sent before the last
     * backoff do not count, so many requests that time out together double the timeout only once.
     */
    void backOff(Duration requestSentAt, Duration now) {
      if (requestSentAt.compareTo(lastBackoffAt) >= 0) {
        lastBackoffAt = now;
        estimator.backOff();
      }
    }
  }

  private enum OnTimeout {
    FAIL,
    RESEND
  }

  /** The body of an error reply, without its optional {@code text} field. */
  record ErrorReply(int code) {}

  /** One transmission of an RPC's request. A resent request is a new attempt. */
  private record Attempt(
      Rpc<?> rpc, Duration sentAt, AdaptiveTimeout destTimeout, Scheduler.Timer timer) {}

  /** A request that this node makes, with the future that receives the reply. */
  private record Rpc<R>(
      String dest,
      Record body,
      Class<R> replyType,
      OnTimeout onTimeout,
      CompletableFuture<R> result) {
    Rpc(String dest, Record body, Class<R> replyType, OnTimeout onTimeout) {
      this(dest, body, replyType, onTimeout, new NonBlockingFuture<>());
    }

    /** Completes the result from a reply, unless a timeout or an earlier reply has completed it. */
    void complete(Message reply) {
      String type = Objects.requireNonNull(reply.type());
      try {
        if (type.equals("error")) {
          // An error need not have a text, so the exception quotes the whole message instead.
          fail(reply.body(ErrorReply.class).code(), quote(reply));
        } else if (type.equals(MessageType.of(replyType))) {
          result.complete(reply.body(replyType));
        } else {
          fail(ErrorCode.CRASH.code(), "expected " + MessageType.of(replyType) + ", not " + reply);
        }
      } catch (RpcException | IllegalArgumentException malformed) {
        // The receiver may have executed the request, so the error code must be an indefinite one.
        fail(ErrorCode.CRASH.code(), malformed.getMessage() + ": " + reply);
      }
    }

    void failWithTimeout(Duration timeout) {
      String text = "no reply from " + dest + " within " + timeout.toMillis() + " ms";
      fail(ErrorCode.TIMEOUT.code(), text);
    }

    private void fail(int code, String text) {
      result.completeExceptionally(new RpcException(code, text));
    }
  }
}
