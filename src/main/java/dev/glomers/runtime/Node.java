package dev.glomers.runtime;

import static dev.glomers.runtime.Messenger.brief;
import static dev.glomers.runtime.Messenger.type;

import dev.glomers.protocol.Body;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One node: hands messages to a challenge's handlers and replies to requests. All calls must come
 * from the node's event loop. Until {@code init} names the node, it tells clients to retry and
 * keeps its peers' messages, which may overtake its {@code init}.
 */
public final class Node {
  /** Further messages of peers before {@code init} are dropped, as a network would drop them. */
  private static final int MAX_EARLY = 100_000;

  private final Challenge challenge;
  private final Messenger messenger;
  private final Consumer<String> log;
  private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
  private final Queue<Request> early = new ArrayDeque<>();
  private final List<Consumer<Invariants>> claims = new ArrayList<>();
  private final List<Supplier<Map<String, ?>>> shows = new ArrayList<>();
  private @Nullable Cluster cluster;
  private int unanswered;

  public Node(Challenge challenge, Messenger messenger, Consumer<String> log) {
    this.challenge = challenge;
    this.messenger = messenger;
    // A log may have many nodes, so each line names its node. A quoted message must not break it.
    this.log =
        text -> {
          String self = Objects.requireNonNullElse(messenger.self, "?");
          log.accept(
              self + ": " + text.replaceAll("\\r\\n?|[\\n\\x0b\\f\\x85\\u2028\\u2029]", " "));
        };
  }

  /** The record for a type of message; null if it has no handler. May be called on any thread. */
  public @Nullable Class<?> bodyOf(String type) {
    Handler handler = handlers.get(type);
    return handler == null ? null : handler.body();
  }

  /** Makes the challenge's claims, if it has started. */
  public void invariants(Invariants always) {
    for (int i = 0; i < claims.size(); i++) {
      claims.get(i).accept(always);
    }
  }

  /** The state that the challenge shows; empty before it has started. */
  public Map<String, Object> shown() {
    Map<String, Object> shown = new LinkedHashMap<>();
    shows.forEach(each -> shown.putAll(each.get()));
    return shown;
  }

  /** Whether the node has accepted an {@code init} message. */
  public boolean isInitialised() {
    return cluster != null;
  }

  /** The number of requests that a handler has yet to answer. */
  public int unanswered() {
    return unanswered;
  }

  /**
   * Handles one message, which may have waited for this process since it came, by the scheduler's
   * clock. Never fails: problems are logged and, where possible, answered.
   */
  public void receive(Message message, Duration came) {
    boolean ofServer = message.src() != null && !isClient(message.src());
    Request request = new Request(message, messenger.clients.since(ofServer, came));
    if (message.problem() != null) {
      refuse(request, ErrorCode.MALFORMED_REQUEST, message.problem());
    } else if (message.inReplyTo() != null) {
      messenger.settle(message, message.inReplyTo());
    } else if (type(message).equals("init")) {
      // Answered in any case: its sender waits for longer, and gives up the whole test.
      init(new Request(message, now()));
    } else if (cluster != null) {
      dispatch(request);
    } else if (!ofServer) {
      refuse(request, ErrorCode.TEMPORARILY_UNAVAILABLE, "not initialised yet");
    } else if (early.size() < MAX_EARLY) {
      early.add(request);
      // It waits for init, and would tell too late.
      messenger.tookAtMost(now());
    } else {
      log.accept("dropped, too many messages before init: " + brief(message));
    }
  }

  // Maelstrom names its clients c0, c1, ...
  private static boolean isClient(String id) {
    return !id.isEmpty() && id.charAt(0) == 'c';
  }

  private Duration now() {
    return messenger.scheduler.now();
  }

  /** A message, and since when its sender, if it is a client, may have waited. */
  private record Request(Message message, Duration since) {}

  record Init(String nodeId, List<String> nodeIds) {}

  record InitOk() {}

  private void init(Request request) {
    try {
      Init init = request.message().body(Init.class);
      Cluster told = new Cluster(init.nodeId(), init.nodeIds());
      if (cluster == null) {
        start(told);
      } else if (!cluster.equals(told)) {
        throw new RpcException(
            ErrorCode.PRECONDITION_FAILED, "already initialised as " + cluster.self());
      }
      reply(request, new InitOk());
      for (Request next = early.poll(); next != null; next = early.poll()) {
        dispatch(next);
      }
    } catch (IllegalArgumentException e) {
      refuse(request, ErrorCode.MALFORMED_REQUEST, String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      fail(request, e);
    }
  }

  private void start(Cluster told) {
    // Named before the start, because a challenge may send at once.
    messenger.self = told.self();
    Table table = new Table();
    try {
      if (challenge instanceof Observed observed) {
        table.observe(observed);
      }
      challenge.start(told, table);
      cluster = told;
    } catch (RuntimeException e) {
      // The next init may try again.
      messenger.self = null;
      handlers.clear();
      claims.clear();
      shows.clear();
      throw e;
    }
  }

  private void dispatch(Request request) {
    Message message = request.message();
    Handler handler = handlers.get(type(message));
    if (handler == null) {
      refuse(request, ErrorCode.NOT_SUPPORTED, "no such type: " + type(message));
      return;
    }
    try {
      Object result = handler.function().apply(message);
      if (message.msgId() != null
          && result instanceof CompletableFuture<?> future
          && succeeded(future)) {
        reply(request, future.join());
      } else if (result instanceof CompletionStage<?> stage) {
        answerLater(request, stage);
      } else {
        reply(request, result);
      }
    } catch (RuntimeException e) {
      fail(request, e);
    }
  }

  /** Most stages have at once. One of a subclass may refuse to tell. */
  private static boolean succeeded(CompletableFuture<?> future) {
    return future.getClass() == CompletableFuture.class
        && future.isDone()
        && !future.isCompletedExceptionally();
  }

  private void answerLater(Request request, CompletionStage<?> stage) {
    if (request.message().msgId() == null) {
      // It waits for its receiver, who would tell too late.
      messenger.tookAtMost(now());
    }
    unanswered++;
    stage
        .thenAccept(result -> reply(request, result))
        .whenComplete(
            (done, failure) -> {
              unanswered--;
              if (failure != null) {
                fail(request, failure);
              }
            });
  }

  private void reply(Request request, @Nullable Object result) {
    if (result != null) {
      answer(request, result);
    } else if (request.message().msgId() != null) {
      fail(request, new IllegalStateException("no reply"));
    }
  }

  private void fail(Request request, Throwable failure) {
    RpcException rpc = RpcException.from(failure);
    String text = String.valueOf(rpc.getMessage());
    answer(request, new ErrorBody(rpc.code(), text));
    Throwable bug = rpc.getCause();
    if (bug != null) {
      StackTraceElement[] stack = bug.getStackTrace();
      String place = stack.length == 0 ? "" : " at " + stack[0];
      log.accept("handler failed: " + text + place + ": " + brief(request.message()));
    } else if (rpc.is(ErrorCode.MALFORMED_REQUEST)) {
      log.accept(text + ": " + brief(request.message()));
    }
  }

  private void refuse(Request request, ErrorCode code, String text) {
    answer(request, new ErrorBody(code.code(), text));
    log.accept(text + ": " + brief(request.message()));
  }

  record ErrorBody(int code, String text) {}

  /** Answers a request, if its sender and its number are known, and a client still waits. */
  private void answer(Request request, Object body) {
    Message message = request.message();
    String client = message.src();
    // Before init, it answers under the name that the message is addressed to.
    String self = messenger.self == null ? message.dest() : messenger.self;
    if (client == null || message.msgId() == null || message.inReplyTo() != null || self == null) {
      return;
    }
    if (!isClient(client)
        || WaitingClients.wait(request.since(), now())
        || challenge.mayReplyLate()) {
      messenger.transmit(self, client, null, message.msgId(), body);
    } else {
      long waitedMillis = now().minus(request.since()).toMillis();
      log.accept(
          "withheld a reply, because the client may have timed out after waiting up to "
              + waitedMillis
              + " ms: "
              + brief(message));
    }
  }

  private record Handler(Class<?> body, Function<Message, ?> function) {}

  private final class Table implements Handlers {
    @Override
    @Deprecated
    public void always(Consumer<Invariants> stated) {
      claims.add(stated);
    }

    @Override
    @Deprecated
    public void shows(Supplier<Map<String, ?>> held) {
      shows.add(held);
    }

    @Override
    public <Q extends Record> void request(Class<Q> body, BiFunction<String, Q, ?> handler) {
      Function<Message, ?> function =
          message -> handler.apply(Objects.requireNonNull(message.src()), message.body(body));
      if (handlers.put(Body.type(body), new Handler(body, function)) != null) {
        throw new IllegalStateException("two handlers for " + Body.type(body));
      }
    }
  }
}
