package dev.glomers.simulation.world;

import dev.glomers.protocol.Message;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.watchdog.NodeStack;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the {@link Origin} of each message that one incarnation of a {@link SimulatedNode} sends.
 *
 * <p><b>Lines.</b> A message cites the solution's lines on the call stack. If the runtime sends it
 * without such a line, as in a retry, the message cites the lines that set the running timer, or
 * that sent the request whose reply is being handled. A reply cites the {@linkplain MethodExits
 * exit} that made it, or else the one that returned its stage. The line that registered the handler
 * is the last resort. An event that is not detailed takes no stack traces, so only its replies have
 * a line.
 *
 * <p><b>Causes.</b> The cause is the message that is being handled. A timer keeps the cause only if
 * the handling of a message set it. A timer that another timer set has no cause, so a periodic task
 * does not tie all its later messages to the request that started it.
 */
final class OriginTracker {
  /** A helper method hides its caller, so one line would often say too little. */
  private static final int MAX_LINES = 2;

  private record RequestId(@Nullable String sender, @Nullable Long msgId) {
    static RequestId of(Message request) {
      return new RequestId(request.src(), request.msgId());
    }
  }

  /** The lines that sent each request of this node that has no reply yet, by {@code msg_id}. */
  private final Map<Long, List<SourceLine>> linesByRequestId = new HashMap<>();

  private final Map<@Nullable Throwable, List<SourceLine>> linesByRegistration = new HashMap<>();

  /** The handler of each request whose stage has not completed, oldest first. */
  private final Map<RequestId, Origin> unfinishedHandlers = new LinkedHashMap<>();

  /** The cause of the current event, and the lines for messages that have none of their own. */
  private Origin event = Origin.UNKNOWN;

  private boolean isTimerEvent;
  private boolean isDetailedEvent;

  private MethodExits exits = new MethodExits();

  /** The lines of the reply that the runtime is about to send, or null if it is sending none. */
  private @Nullable List<SourceLine> replyLines;

  /** Wraps an event. If the event is detailed, the user's methods report their exits during it. */
  Runnable wrapEvent(Runnable task, boolean isDetailed) {
    return () -> {
      isDetailedEvent = isDetailed;
      exits = new MethodExits();
      if (isDetailed) {
        exits.recordDuring(task);
      } else {
        task.run();
      }
    };
  }

  /** Begins the event in which the node handles a packet's message. */
  void beginHandling(long packetId, Message message) {
    List<SourceLine> ofRequest = linesByRequestId.remove(message.inReplyTo());
    begin(new Origin(packetId, ofRequest == null ? List.of() : ofRequest), /* isTimer= */ false);
  }

  /** Wraps the task of a timer that the running code is setting. */
  Runnable wrapTimerTask(Runnable task) {
    // A chain of retries passes on the lines of the detailed event that began it.
    boolean continuesChain = isTimerEvent && !event.stack().isEmpty();
    List<SourceLine> lines = isDetailedEvent || continuesChain ? currentLines() : List.of();
    Origin setter = new Origin(isTimerEvent ? Origin.NO_CAUSE : event.causeId(), lines);
    return () -> {
      begin(setter, /* isTimer= */ true);
      task.run();
    };
  }

  private void begin(Origin origin, boolean isTimer) {
    event = origin;
    isTimerEvent = isTimer;
    replyLines = null;
  }

  /** See {@link dev.glomers.runtime.host.HandlerListener#beforeReply}. */
  void beginReply(Message request, Object result, @Nullable Throwable registration) {
    Throwable bug = result instanceof Throwable error ? error.getCause() : null;
    Origin ofStage = unfinishedHandlers.get(RequestId.of(request));
    List<SourceLine> ofHandler = ofStage == null ? handlerLine(registration) : ofStage.stack();
    replyLines = linesOr(bug == null ? exits.findMakerOf(result) : bug, ofHandler);
  }

  private static List<SourceLine> linesOr(@Nullable Throwable site, List<SourceLine> fallback) {
    List<SourceLine> lines = site == null ? List.of() : linesOf(site);
    return lines.isEmpty() ? fallback : lines;
  }

  /**
   * Records that the running code sends a message, and returns the message's origin.
   *
   * @param isRejected whether the receiver is unknown. Such a message is an anomaly, so it always
   *     gets its lines.
   */
  Origin recordSend(byte[] line, int length, boolean isRejected) {
    if (replyLines != null) {
      Origin origin = new Origin(event.causeId(), replyLines);
      replyLines = null;
      return origin;
    }
    if (!isDetailedEvent && !isRejected) {
      return new Origin(event.causeId(), List.of());
    }
    List<SourceLine> lines = currentLines();
    Long msgId = Codec.decode(line, 0, length - 1).msgId();
    if (msgId != null) {
      linesByRequestId.put(msgId, lines);
    }
    return new Origin(event.causeId(), lines);
  }

  void addUnfinishedHandler(Message request, Object stage, Throwable registration) {
    if (request.msgId() != null) {
      List<SourceLine> lines = linesOr(exits.findMakerOf(stage), handlerLine(registration));
      unfinishedHandlers.put(RequestId.of(request), new Origin(event.causeId(), lines));
    }
  }

  void removeUnfinishedHandler(Message request) {
    unfinishedHandlers.remove(RequestId.of(request));
  }

  /** Returns the handlers that still owe a reply. */
  ThreadDump dumpUnfinishedHandlers() {
    List<ThreadDump.Stack> stacks = new ArrayList<>();
    for (Origin handler : unfinishedHandlers.values()) {
      stacks.add(new ThreadDump.Stack(/* isHandler= */ true, Activity.WAITS_FOR_STAGE, handler));
    }
    return new ThreadDump(stacks);
  }

  private List<SourceLine> currentLines() {
    List<SourceLine> onStack = linesOf(new Throwable());
    return onStack.isEmpty() ? event.stack() : onStack;
  }

  /** Omits the callers of a registration, which ran at the start and say nothing of a request. */
  private List<SourceLine> handlerLine(@Nullable Throwable registration) {
    return linesByRegistration.computeIfAbsent(
        registration, site -> linesOr(site, List.of()).stream().limit(1).toList());
  }

  /**
   * A lambda and its caller often share a line, which is cited once. A lambda in {@code start} that
   * only calls other code is a registration, and says nothing.
   */
  private static List<SourceLine> linesOf(Throwable site) {
    List<StackTraceElement> frames = NodeStack.of(site).userFrames();
    return Stream.concat(
            frames.stream().limit(1),
            frames.stream()
                .skip(1)
                .filter(caller -> !caller.getMethodName().startsWith("lambda$start$")))
        .map(OriginTracker::toSourceLine)
        .distinct()
        .limit(MAX_LINES)
        .toList();
  }

  private static SourceLine toSourceLine(StackTraceElement frame) {
    String className = frame.getClassName();
    String directory = className.substring(0, className.lastIndexOf('.') + 1).replace('.', '/');
    return new SourceLine(directory + frame.getFileName(), frame.getLineNumber());
  }
}
