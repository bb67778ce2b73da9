package dev.glomers.runtime;

import dev.glomers.protocol.Body;
import dev.glomers.protocol.Codec;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Sends a node's messages, and matches replies to its requests; all on the node's event loop. */
public final class Messenger implements MessageBus {
  /** How long a request is kept after its time-out, so that a late reply gives a round trip. */
  private static final Duration MEMORY = Duration.ofSeconds(60);

  final Scheduler scheduler;
  final WaitingClients clients = new WaitingClients();
  private final Transport transport;
  private final JsonWriter line = new JsonWriter();
  private final Map<Long, Attempt> attempts = new HashMap<>();
  private final Map<String, Timeout> timeouts = new HashMap<>();

  /** The node's name; null until {@code init} tells it. */
  @Nullable String self;

  /** Starts at random, so that a late reply to a former life answers no new request; 0 at first. */
  private long lastMsgId;

  public Messenger(Scheduler scheduler, Transport transport) {
    this.scheduler = scheduler;
    this.transport = transport;
  }

  @Override
  public void send(String dest, Record body) {
    send(dest, null, body);
  }

  @Override
  public <R extends Record> CompletionStage<R> request(String dest, Record body, Class<R> reply) {
    return ask(new Question<>(dest, body, reply, false, new CompletableFuture<>()), null);
  }

  @Deprecated
  @Override
  public <R extends Record> CompletionStage<R> request(
      String dest, Record body, Class<R> reply, Duration timeout) {
    return ask(new Question<>(dest, body, reply, false, new CompletableFuture<>()), timeout);
  }

  @Override
  public <R extends Record> CompletionStage<R> requestUntilAnswered(
      String dest, Record body, Class<R> reply) {
    return ask(new Question<>(dest, body, reply, true, new CompletableFuture<>()), null);
  }

  private <R> CompletionStage<R> ask(Question<R> question, @Nullable Duration fixed) {
    if (lastMsgId == 0) {
      lastMsgId = scheduler.random().nextInt(Integer.MAX_VALUE);
    }
    long msgId = ++lastMsgId;
    Duration sent = scheduler.now();
    Timeout timeout = timeouts.computeIfAbsent(question.dest(), first -> new Timeout(sent));
    Duration patience = fixed != null ? fixed : timeout.roundTrip.timeout();
    Scheduler.Timer timer =
        scheduler.after(
            patience,
            () -> {
              scheduler.after(MEMORY, () -> attempts.remove(msgId));
              timeout.expired(sent, scheduler.now());
              if (!question.untilAnswered()) {
                String who = question.dest();
                String text = "no reply from " + who + " within " + patience.toMillis() + " ms";
                question.fail(ErrorCode.TIMEOUT.code(), text);
              } else if (!question.result().isDone()) {
                ask(question, fixed);
              }
            });
    attempts.put(msgId, new Attempt(question, sent, timeout, timer));
    send(question.dest(), msgId, question.body());
    return question.result();
  }

  @Override
  public void because(String reason) {
    transport.because(reason);
  }

  @Override
  public void tookAtMost(Duration longest) {
    clients.tookAtMost(longest);
  }

  void settle(Message message, long inReplyTo) {
    Attempt attempt = attempts.remove(inReplyTo);
    if (attempt == null) {
      // It answers a former life, so it may have taken as long as this one.
      tookAtMost(scheduler.now());
    } else {
      Duration taken = scheduler.now().minus(attempt.sent());
      tookAtMost(taken);
      attempt.timer().cancel();
      // A late reply counts too: unlike in Karn's case its unique number names its request.
      attempt.timeout().roundTrip.measured(taken);
      attempt.question().settle(message);
    }
  }

  private void send(String dest, @Nullable Long msgId, Record body) {
    if (self == null) {
      throw new IllegalStateException("a message before init");
    }
    transmit(self, dest, msgId, null, body);
  }

  void transmit(
      String src, String dest, @Nullable Long msgId, @Nullable Long inReplyTo, Object body) {
    line.clear();
    Codec.encode(line, src, dest, msgId, inReplyTo, body);
    transport.send(dest, line.bytes(), line.length());
  }

  static String type(Message message) {
    return Objects.requireNonNull(message.type());
  }

  /** Enough of a message to recognise it in a log. */
  static String brief(Message message) {
    String text = message.toString();
    return text.length() <= 200 ? text : text.substring(0, 200) + "...";
  }

  /** How long to wait for the replies of one receiver. */
  private static final class Timeout {
    /** The minimum of RFC 6298, section 2.4: a needless request costs more than a longer wait. */
    final RoundTrip roundTrip = new RoundTrip(Duration.ofSeconds(1), Duration.ofSeconds(4));

    /** When a missing reply last lengthened the time-out. */
    private Duration lengthened;

    Timeout(Duration now) {
      lengthened = now;
    }

    /** Counts requests that were sent together and expire together only once. */
    void expired(Duration sent, Duration now) {
      if (sent.compareTo(lengthened) >= 0) {
        lengthened = now;
        roundTrip.expired();
      }
    }
  }

  record ErrorReply(int code) {}

  private record Attempt(
      Question<?> question, Duration sent, Timeout timeout, Scheduler.Timer timer) {}

  /** A request, which may be asked again after each time-out instead of failing. */
  private record Question<R>(
      String dest,
      Record body,
      Class<R> reply,
      boolean untilAnswered,
      CompletableFuture<R> result) {
    /** Completes the result, unless it has timed out. */
    void settle(Message message) {
      try {
        if (type(message).equals("error")) {
          // The text is optional, so the whole message is quoted instead.
          fail(message.body(ErrorReply.class).code(), brief(message));
        } else if (type(message).equals(Body.type(reply))) {
          result.complete(message.body(reply));
        } else {
          fail(ErrorCode.CRASH.code(), "expected " + Body.type(reply) + ", not " + message);
        }
      } catch (RpcException misfit) {
        // The reply is malformed, but the request may have been carried out.
        fail(ErrorCode.CRASH.code(), misfit.getMessage() + ": " + message);
      }
    }

    void fail(int code, String text) {
      result.completeExceptionally(new RpcException(code, text));
    }
  }
}
