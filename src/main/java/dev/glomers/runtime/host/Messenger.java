package dev.glomers.runtime.host;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.runtime.watchdog.SwallowedErrors;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The implementation of {@link MessageBus}. It encodes a node's outgoing messages, matches replies
 * to the node's requests, and times out the requests that get no reply.
 *
 * <p>A message is encoded and passed to the transport on the thread that sends it. The messenger's
 * lock guards the state of the requests. It is never held while a body is encoded or a stage
 * completes, because both run the challenge's code, which may take locks of its own.
 */
public final class Messenger implements MessageBus {
  /**
   * How long a request is remembered after its timeout, so that a late reply still yields a sample
   * of the round-trip time.
   */
  private static final Duration LATE_REPLY_WINDOW = Duration.ofSeconds(60);

  private final Scheduler scheduler;
  private final Transport transport;
  private final RequestAgeEstimator requestAges = new RequestAgeEstimator();

  /** A buffer to reuse for encoding, or null while a sender has borrowed it. */
  private final AtomicReference<@Nullable JsonWriter> spareBuffer = new AtomicReference<>();

  /** The sent requests for which a reply is still accepted, by {@code msg_id}. */
  private final Map<Long, Attempt> attempts = new HashMap<>();

  private final Map<String, AdaptiveTimeout> timeoutsByDest = new HashMap<>();

  /** The id of this node, or null until the {@code init} message provides it. */
  private volatile @Nullable String nodeId;

  /** The {@code msg_id} of the most recent request, or 0 before the first request. */
  private long lastMsgId;

  /** Creates a messenger, which is thread-safe if the scheduler and the transport are. */
  public Messenger(Scheduler scheduler, Transport transport) {
    this.scheduler = scheduler;
    this.transport = transport;
  }

  @Override
  public void send(String dest, Record body) {
    transmit(requireNodeId(), dest, null, null, body, null);
  }

  @Override
  public <R extends Record> CompletionStage<R> request(
      String dest, Record body, Class<R> replyType) {
    return call(new Rpc<>(dest, body, replyType, OnTimeout.FAIL));
  }

  @Override
  public <R extends Record> CompletionStage<R> requestUntilAnswered(
      String dest, Record body, Class<R> replyType) {
    return call(new Rpc<>(dest, body, replyType, OnTimeout.RESEND));
  }

  @Override
  public void because(String reason) {
    transport.recordSendReason(reason);
  }

  @Override
  public void tookAtMost(Duration maxLatency) {
    requestAges.recordLatencyBound(maxLatency);
  }

  private <R> CompletionStage<R> call(Rpc<R> rpc) {
    sendAttempt(rpc);
    return rpc.result();
  }

  private void sendAttempt(Rpc<?> rpc) {
    String self = requireNodeId();
    long msgId = registerAttempt(rpc);
    transmit(self, rpc.dest(), msgId, null, rpc.body(), null);
  }

  /** Starts the timer for the timeout of a new attempt, and returns the attempt's message ID. */
  private synchronized long registerAttempt(Rpc<?> rpc) {
    long msgId = allocateMsgId();
    Duration sentAt = scheduler.now();
    AdaptiveTimeout destTimeout =
        timeoutsByDest.computeIfAbsent(rpc.dest(), unused -> new AdaptiveTimeout(sentAt));
    Duration timeout = destTimeout.current();
    Scheduler.Timer timer =
        scheduler.after(
            timeout,
            () -> {
              scheduler.after(LATE_REPLY_WINDOW, () -> removeAttempt(msgId));
              destTimeout.backOff(sentAt, scheduler.now());
              if (rpc.onTimeout() == OnTimeout.FAIL) {
                rpc.failWithTimeout(timeout);
              } else if (!rpc.result().isDone()) {
                sendAttempt(rpc);
              }
            });
    attempts.put(msgId, new Attempt(rpc, sentAt, destTimeout, timer));
    return msgId;
  }

  private synchronized @Nullable Attempt removeAttempt(long msgId) {
    return attempts.remove(msgId);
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
    Attempt attempt = removeAttempt(inReplyTo);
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

  /**
   * Encodes one message and passes it to the transport.
   *
   * @return false if nothing was sent, because the message is a reply that is too long to be read
   */
  boolean transmit(
      String src,
      String dest,
      @Nullable Long msgId,
      @Nullable Long inReplyTo,
      Object body,
      @Nullable ReplyDeadline deadline) {
    JsonWriter spare = spareBuffer.getAndSet(null);
    JsonWriter buffer = spare != null ? spare : new JsonWriter();
    buffer.clear();
    Codec.encode(buffer, src, dest, msgId, inReplyTo, body);
    if (buffer.length() - 1 > Codec.MAX_LINE_BYTES && inReplyTo != null) {
      return false;
    }
    transport.send(dest, buffer.bytes(), buffer.length(), deadline);
    spareBuffer.lazySet(buffer);
    return true;
  }

  Scheduler scheduler() {
    return scheduler;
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

    synchronized Duration current() {
      return estimator.timeout();
    }

    synchronized void addSample(Duration rtt) {
      estimator.addSample(rtt);
    }

    /**
     * Doubles the timeout because a request got no reply. Requests that were sent before the last
     * backoff do not count, so many requests that time out together double the timeout only once.
     */
    synchronized void backOff(Duration requestSentAt, Duration now) {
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
      Codec.EncodedBody body,
      Class<R> replyType,
      OnTimeout onTimeout,
      CompletableFuture<R> result) {
    Rpc(String dest, Record body, Class<R> replyType, OnTimeout onTimeout) {
      this(
          Objects.requireNonNull(dest, "dest"),
          new Codec.EncodedBody(body),
          replyType,
          onTimeout,
          new NonBlockingFuture<>());
    }

    /** Completes the result from a reply, unless a timeout or an earlier reply has completed it. */
    void complete(Message reply) {
      String type = Objects.requireNonNull(reply.type());
      try {
        if (type.equals("error")) {
          // An error need not have a text, so the exception quotes the whole message instead.
          fail(reply.body(ErrorReply.class).code(), reply.excerpt());
        } else if (type.equals(MessageType.of(replyType))) {
          result.complete(reply.body(replyType));
        } else {
          fail(ErrorCode.CRASH.code(), "expected " + MessageType.of(replyType) + ", not " + reply);
        }
      } catch (RuntimeException malformed) {
        String problem = "a reply does not fit the record " + replyType.getSimpleName();
        SwallowedErrors.record(
            new IllegalArgumentException(problem + ": " + malformed.getMessage()));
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
