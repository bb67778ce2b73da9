package dev.glomers.runtime.host;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Observed;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.host.HandlerRegistry.Handler;
import dev.glomers.runtime.watchdog.NodeBug;
import dev.glomers.runtime.watchdog.SwallowedErrors;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Hosts a {@link Challenge}: starts it when the {@code init} message arrives, dispatches incoming
 * messages to its handlers, and turns the handlers' results and exceptions into replies. All calls
 * must come from the node's event loop, but the thread that completes a handler's stage sends the
 * reply.
 *
 * <p>Other messages can overtake {@code init}. Until the node is initialized, it buffers messages
 * from peers, and rejects client requests with {@link ErrorCode#TEMPORARILY_UNAVAILABLE}.
 */
public final class Node {
  /**
   * The maximum number of messages from peers that are buffered before {@code init}. Further
   * messages are dropped, as a network might drop them.
   */
  private static final int MAX_MESSAGES_BEFORE_INIT = 100_000;

  /** A regular expression that matches any Unicode line break. */
  private static final String LINE_BREAK = "\\r\\n?|[\\n\\x0b\\f\\x85\\u2028\\u2029]";

  private final Challenge challenge;
  private final Messenger messenger;
  private final Consumer<String> logSink;
  private final @Nullable HandlerListener listener;
  private final Consumer<String> nodeLog = this::log;
  private final BiConsumer<Handler<?>, RpcException> onUnfitBody = this::reportUnfitBody;
  private final HandlerRegistry handlers;
  private final Queue<Request> receivedBeforeInit = new ArrayDeque<>();

  /** The cluster's membership, or null until the challenge has started successfully. */
  private @Nullable Cluster cluster;

  /**
   * The {@link Message#id} of the {@code init} message if Maelstrom has restarted this node, and
   * otherwise {@link Message#NO_ID}. After {@code init_ok}, Maelstrom redelivers the messages that
   * it queued while the node was down, and these have lower IDs.
   */
  private volatile long restartId = Message.NO_ID;

  private final AtomicInteger pendingRequestCount = new AtomicInteger();
  private final ExceptionLog exceptions = new ExceptionLog(nodeLog);

  /**
   * An incoming message that is being handled.
   *
   * @param earliestSendTime the earliest time at which the message may have been sent, if the
   *     sender is a client. It determines whether the client is still waiting for a reply.
   */
  private record Request(Message message, Duration earliestSendTime) {}

  record Init(String nodeId, List<String> nodeIds) {}

  record InitOk() {}

  record ErrorBody(int code, String text) {}

  /**
   * Creates a node that is not initialized yet.
   *
   * @param messenger the message bus through which the challenge sends its messages
   * @param logSink receives the node's log, one line per call
   */
  public Node(Challenge challenge, Messenger messenger, Consumer<String> logSink) {
    this(challenge, messenger, logSink, null);
  }

  /** Creates a node that also reports what its handlers do to a listener. */
  public Node(
      Challenge challenge,
      Messenger messenger,
      Consumer<String> logSink,
      @Nullable HandlerListener listener) {
    this.listener = listener;
    this.challenge = challenge;
    this.messenger = messenger;
    this.logSink = logSink;
    handlers = new HandlerRegistry(messenger.scheduler());
  }

  /** Passes the challenge's invariants to a checker. Does nothing before the challenge starts. */
  public void checkInvariants(Invariants checker) {
    handlers.checkInvariants(checker);
  }

  /**
   * Returns the challenge's state for the visualizer, as {@link Observed#shows} describes it. The
   * map is empty before the challenge starts.
   */
  public Map<String, Object> displayedState() {
    return handlers.displayedState();
  }

  /** Returns whether the node has accepted an {@code init} message. */
  public boolean isInitialized() {
    return cluster != null;
  }

  /** Returns the number of messages whose handler returned a stage that has not completed yet. */
  public int pendingRequestCount() {
    return pendingRequestCount.get();
  }

  /** Starts the tasks that the challenge has registered with {@link Handlers#beforeExit}. */
  public void beginExit() {
    handlers.startExitTasks();
  }

  /** Returns whether a handler or a task of {@link #beginExit} is still running. */
  public boolean hasPendingWork() {
    return pendingRequestCount() > 0 || handlers.hasRunningExitTask();
  }

  /** Logs the counts of exceptions, and the work that is lost if the process exits now. */
  public void logExit() {
    exceptions.logCounts();
    if (pendingRequestCount() > 0) {
      log("exits before it has finished handling " + pendingRequestCount() + " of its messages");
    }
    for (String purpose : handlers.describeUnfinishedExitTasks()) {
      log("exits before it could " + purpose);
    }
  }

  /**
   * Handles one incoming message. A malformed message or an exception in a handler does not
   * propagate: the node logs it and, if the sender expects a reply, replies with an error.
   *
   * @param arrival the earliest time at which the message may have reached this process, as a
   *     reading of {@link Scheduler#now}. It lies in the past if the process was stalled.
   */
  public void receive(Message message, Duration arrival) {
    boolean fromServer = message.src() != null && !isClient(message.src());
    RequestAgeEstimator requestAges = messenger.requestAges();
    if (fromServer) {
      requestAges.recordServerMessage(arrival);
    } else {
      requestAges.recordClientMessage(arrival);
    }
    Request request = new Request(message, requestAges.earliestSendTime(arrival));

    if (message.problem() != null) {
      reject(request, ErrorCode.MALFORMED_REQUEST, message.problem());
    } else if (message.inReplyTo() != null) {
      messenger.receiveReply(message, message.inReplyTo());
    } else if ("init".equals(message.type())) {
      initialize(request);
    } else if (isInitialized()) {
      dispatch(request);
    } else if (fromServer) {
      bufferUntilInit(request);
    } else {
      reject(request, ErrorCode.TEMPORARILY_UNAVAILABLE, "not initialized yet");
    }
  }

  /** Returns whether an id belongs to a client. Maelstrom names its clients c0, c1 and so on. */
  private static boolean isClient(String id) {
    return !id.isEmpty() && id.charAt(0) == 'c';
  }

  private void bufferUntilInit(Request request) {
    if (receivedBeforeInit.size() >= MAX_MESSAGES_BEFORE_INIT) {
      log(
          "dropped a message, because too many arrived before init: "
              + request.message().excerpt());
      return;
    }
    receivedBeforeInit.add(request);
    // The handler runs only after init, too late to report this message's latency.
    messenger.assumeWorstCaseLatency();
  }

  /** Handles an {@code init} message. Repeating the same {@code init} is idempotent. */
  private void initialize(Request request) {
    try {
      Cluster announced = announcedCluster(request.message());
      if (cluster == null) {
        if (Restart.isAnnouncedBy(request.message(), announced.nodes().size())) {
          restartId = request.message().id();
        }
        startChallenge(announced);
      } else if (!cluster.equals(announced)) {
        throw new RpcException(
            ErrorCode.PRECONDITION_FAILED, "already initialized as " + cluster.self());
      }
      sendReply(request, new InitOk(), null);
      while (!receivedBeforeInit.isEmpty()) {
        dispatch(receivedBeforeInit.remove());
      }
    } catch (RuntimeException e) {
      replyWithFailure(request, e);
    }
  }

  private static Cluster announcedCluster(Message message) {
    try {
      Init init = message.body(Init.class);
      return new Cluster(init.nodeId(), init.nodeIds());
    } catch (IllegalArgumentException e) {
      throw new RpcException(ErrorCode.MALFORMED_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  private void startChallenge(Cluster announced) {
    // The messenger needs the node's id first, because the challenge may send while it starts.
    messenger.setNodeId(announced.self());
    try {
      if (challenge instanceof Observed observed) {
        handlers.observe(observed);
      }
      challenge.start(announced, handlers);
      cluster = announced;
    } catch (RuntimeException e) {
      // Undoes the partial start, so that another init message can try again.
      messenger.setNodeId(null);
      handlers.clear();
      if (listener != null) {
        listener.onBug(NodeBug.ofStart(e));
      }
      throw e;
    }
  }

  private void dispatch(Request request) {
    String type = Objects.requireNonNull(request.message().type());
    Handler<?> handler = handlers.find(type);
    if (handler == null) {
      reject(request, ErrorCode.NOT_SUPPORTED, "unsupported message type: " + type);
      if (listener != null) {
        listener.onMishandled("no handler is registered for the message type " + type, null);
      }
      return;
    }
    try {
      Object result = handler.handle(request.message(), onUnfitBody);
      if (result instanceof CompletionStage<?> stage) {
        replyWhenComplete(request, handler, stage);
      } else {
        replyWithResult(request, handler, result, /* fromStage= */ false);
      }
    } catch (RuntimeException e) {
      replyWithFailure(request, e);
    }
  }

  private void replyWhenComplete(Request request, Handler<?> handler, CompletionStage<?> stage) {
    if (request.message().msgId() == null) {
      // A stage for a one-way message means that the message is buffered until its receiver object
      // exists. The receiver will run too late to report this message's latency.
      messenger.assumeWorstCaseLatency();
    }
    pendingRequestCount.incrementAndGet();
    if (listener != null) {
      listener.onStageReturned(request.message(), stage, handler.registration());
    }
    stage
        .thenAccept(result -> replyWithResult(request, handler, result, /* fromStage= */ true))
        .whenComplete(
            (unused, failure) -> {
              if (failure != null) {
                replyWithFailure(request, failure);
              }
              pendingRequestCount.decrementAndGet();
              if (listener != null) {
                listener.onStageCompleted(request.message());
              }
            });
  }

  /** Replies with a handler's result. The result must be a record if the sender expects a reply. */
  private void replyWithResult(
      Request request, Handler<?> handler, @Nullable Object result, boolean fromStage) {
    if (result instanceof Record) {
      sendReply(request, result, null);
    } else if (request.message().msgId() != null) {
      NodeBug bug = WrongResults.describe(handler, result, fromStage);
      replyWithFailure(request, bug);
      // A sender that ignores the reply may use a request to deliver a one-way message. That works.
      boolean mayBeIntended =
          handler.oneWay()
              || (result == null && !isClient(Objects.requireNonNull(request.message().src())));
      if (listener != null && mayBeIntended) {
        listener.onException(bug);
      } else if (listener != null) {
        listener.onBug(bug);
      }
    }
  }

  /**
   * Replies with the error that corresponds to a handler's exception. Bugs and malformed requests
   * are also logged, but any other {@link RpcException} is an ordinary outcome and is not.
   */
  private void replyWithFailure(Request request, Throwable failure) {
    RpcException error = RpcException.from(failure);
    String text = String.valueOf(error.getMessage());
    Throwable bug = error.getCause();
    if (bug instanceof Error fatal) {
      SwallowedErrors.report(fatal);
      return;
    }
    int code = bug == null ? error.code() : ErrorCode.CRASH.code();
    sendReply(request, new ErrorBody(code, text), error);
    if (bug instanceof NodeBug) {
      // The text of a NodeBug consists of whole sentences, which already name the line.
      log("handler failed: " + text + " The message: " + request.message().excerpt());
    } else if (bug != null) {
      exceptions.add("handler", bug, text, ": " + request.message().excerpt());
      if (listener != null) {
        listener.onException(bug);
      }
    } else if (error.is(ErrorCode.MALFORMED_REQUEST)) {
      log(text + ": " + request.message().excerpt());
    }
  }

  /** Reports the exception that has ended a timer's task. */
  public void onTimerException(RuntimeException exception) {
    if (!ExceptionLog.isSilent(exception)) {
      exceptions.add("timer", exception, exception.toString(), "");
      if (listener != null) {
        listener.onException(exception);
      }
    }
  }

  /** Reports a callback's exception, unless it has already failed a handler or another stage. */
  public void onCallbackException(Throwable exception) {
    if (!ExceptionLog.isSilent(exception) && !exceptions.contains(exception)) {
      exceptions.add("callback", exception, exception.toString(), "");
      if (listener != null) {
        listener.onCallbackException(exception);
      }
    }
  }

  /** Replies with an error to a message that reaches no handler, and logs the message. */
  private void reject(Request request, ErrorCode code, String text) {
    sendReply(request, new ErrorBody(code.code(), text), null);
    log(text + ": " + request.message().excerpt());
  }

  /**
   * Sends a reply, unless the message was not a request, its sender is unknown, its sender is a
   * client that may have timed out, or an error may have left the node's state half changed.
   *
   * @param exception the exception that the reply reports, if any
   */
  private void sendReply(Request request, Object body, @Nullable Throwable exception) {
    Message message = request.message();
    String sender = message.src();
    // Before init the node does not know its id, so it uses the id that the sender addressed.
    String self = messenger.nodeId() == null ? message.dest() : messenger.nodeId();
    boolean expectsReply = message.msgId() != null && message.inReplyTo() == null;
    if (!expectsReply || sender == null || self == null || SwallowedErrors.isNodeEnding()) {
      return;
    }
    ReplyDeadline deadline = isClient(sender) ? deadlineOf(request) : null;
    if (deadline != null && deadline.withholdIfLate(messenger.scheduler().now())) {
      if (listener != null) {
        listener.onReplyWithheld(message);
      }
      return;
    }
    if (listener != null) {
      Handler<?> handler = message.type() == null ? null : handlers.find(message.type());
      listener.beforeReply(
          message,
          exception == null ? body : exception,
          handler == null ? null : handler.registration());
    }
    if (!messenger.transmit(self, sender, null, message.msgId(), body, deadline)) {
      // The request has been carried out, so the error code must be an indefinite one.
      String text =
          "the reply is longer than the limit of " + (Codec.MAX_LINE_BYTES >> 20) + " MiB";
      ErrorBody error = new ErrorBody(ErrorCode.CRASH.code(), text);
      messenger.transmit(self, sender, null, message.msgId(), error, deadline);
      log(text + ": " + message.excerpt());
    }
  }

  /** Returns the deadline of a client's request, or null if a late reply does no harm. */
  private @Nullable ReplyDeadline deadlineOf(Request request) {
    Message message = request.message();
    boolean isInit = "init".equals(message.type());
    // Maelstrom aborts the test without the first init_ok, but goes on without that of a restart.
    if (isInit ? restartId == Message.NO_ID : challenge.mayReplyLate()) {
      return null;
    }
    boolean isRedelivered = message.id() != Message.NO_ID && message.id() < restartId;
    Duration maxAge = isInit ? ReplyDeadline.MAX_AGE_OF_INIT : ReplyDeadline.MAX_AGE;
    return new ReplyDeadline(
        message, request.earliestSendTime(), isRedelivered ? Duration.ZERO : maxAge, nodeLog);
  }

  /**
   * Logs exactly one line, even if the text quotes a message that contains line breaks. The line
   * begins with the node's id, because several nodes may share a log.
   */
  private void log(String text) {
    String self = Objects.requireNonNullElse(messenger.nodeId(), "?");
    logSink.accept(self + ": " + text.replaceAll(LINE_BREAK, " "));
  }

  private void reportUnfitBody(Handler<?> handler, RpcException unfit) {
    if (listener != null) {
      String record = handler.bodyType().getSimpleName();
      listener.onMishandled(
          "a message does not fit the record %s: %s".formatted(record, unfit.getMessage()),
          handler.registration());
    }
  }
}
