package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.RecordedRun;
import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The part of a run that an anomaly is about: its clients' calls, its value, and the messages up to
 * its end. Facts about the data look no further than that end, so they hold however long the run
 * goes on.
 */
public final class Focus {
  /** The most operations of an anomaly that are shown. A cycle can have many more. */
  private static final int MAX_OPERATIONS = 4;

  /** If the main phase has at most this many calls, or this many writes, all of them matter. */
  private static final int MAX_SUPPORTING_CALLS = 5;

  private final RecordedRun run;
  private final Gravity gravity;
  private final Evidence evidence;
  private final List<Call> calls = new ArrayList<>();
  private final Set<Call> overlappingCalls = new HashSet<>();
  private final List<Call> supportingCalls;
  private final Optional<Call> failingCall;
  private final List<RecordedMessage> serverMessages;
  private final Subject subject;

  /** Whether any message between servers has a field "key" whose name is built from the key. */
  private final boolean serversNameKey;

  public Focus(RecordedRun run, Gravity gravity, Evidence evidence) {
    this.run = run;
    this.gravity = gravity;
    this.evidence = evidence;
    evidence.operations().stream().distinct().limit(MAX_OPERATIONS).forEach(this::addCallOf);
    if (calls.isEmpty()) {
      addCallOfViolation();
    }
    failingCall =
        calls.stream()
            .max(Comparator.comparingLong(Call::endNanos).thenComparingLong(Focus::lastMessageId));
    serverMessages = run.serverMessages().stream().filter(this::precedesEnd).toList();
    List<Call> mainCalls =
        run.calls().stream()
            .filter(call -> call.isOfMainPhase() && precedesEnd(call.request()))
            .toList();
    List<Call> writes =
        mainCalls.stream().filter(Call::hasPayload).limit(MAX_SUPPORTING_CALLS + 1).toList();
    supportingCalls =
        Stream.of(mainCalls, writes)
            .filter(candidates -> candidates.size() <= MAX_SUPPORTING_CALLS)
            .findFirst()
            .orElse(List.of())
            .stream()
            .filter(call -> !calls.contains(call))
            .toList();
    OptionalLong value = evidence.subjectValue();
    subject = new Subject(evidence.subjectKey(), value.isPresent() ? value : findOnlyInput());
    serversNameKey = serverMessages.stream().anyMatch(subject::isAddressedBy);
    addOverlappingCalls();
  }

  private void addOverlappingCalls() {
    Map<String, List<Call>> openByNode = new HashMap<>();
    for (Call call : run.calls()) {
      List<Call> open = openByNode.computeIfAbsent(call.node(), unused -> new ArrayList<>());
      open.removeIf(earlier -> !earlier.spans(call.request()));
      if (!open.isEmpty()) {
        overlappingCalls.addAll(List.of(open.get(0), call));
      }
      open.add(call);
    }
  }

  /**
   * Adds the call of an operation that matters. An operation with several calls fails at the last
   * one. For an anomaly of the data, the first call that the evidence concerns is the one.
   */
  private void addCallOf(Operation operation) {
    Stream<Call> own = run.calls().stream().filter(call -> call.belongsTo(operation));
    Optional<Call> relevant =
        gravity.isAboutData()
            ? own.filter(call -> evidence.concernsRequest(call.type())).findFirst()
            : own.reduce((earlier, later) -> later);
    relevant.ifPresent(calls::add);
  }

  /** Some violations concern a call but name no operation: a failed set-up, or a surplus reply. */
  private void addCallOfViolation() {
    if (!(evidence instanceof ProtocolViolation violation)) {
      return;
    }
    Stream<Call> ofNode = run.calls().stream().filter(call -> call.node().equals(violation.node()));
    Optional<String> client = violation.closedClient();
    ofNode
        .filter(
            call ->
                client.isPresent()
                    ? call.request().src().equals(client.get())
                    : call.request().operation().isEmpty() && call.hasFailed())
        .reduce((earlier, later) -> later)
        .ifPresent(calls::add);
  }

  private static long lastMessageId(Call call) {
    return call.reply().orElse(call.request()).id();
  }

  /**
   * Returns the only number that the clients of a small run have sent. An anomaly such as a wrong
   * sum names no value, but it can then be about no other.
   */
  private OptionalLong findOnlyInput() {
    List<Long> inputs =
        supportingCalls.stream().flatMap(call -> call.request().numbers().stream()).toList();
    return gravity.isAboutData() && inputs.size() == 1
        ? OptionalLong.of(inputs.get(0))
        : OptionalLong.empty();
  }

  /** Returns whether a message was sent before the anomaly's end. */
  public boolean precedesEnd(RecordedMessage message) {
    return failingCall
        .map(call -> call.endsAfter(message))
        .orElse(message.sentNanos() <= endNanos());
  }

  public RecordedRun run() {
    return run;
  }

  public Gravity gravity() {
    return gravity;
  }

  public Evidence evidence() {
    return evidence;
  }

  public Subject subject() {
    return subject;
  }

  /**
   * Returns whether a message between servers, or its request, is about another key than the
   * anomaly's. That is known only if the nodes build their names from the clients' keys.
   */
  public boolean isAboutAnotherKey(RecordedMessage message) {
    return serversNameKey
        && message.isBetweenServers()
        && subject.isOtherKeyAddressedBy(message.request().orElse(message));
  }

  /** Returns the calls of the anomaly's operations. */
  public List<Call> calls() {
    return calls;
  }

  /**
   * Returns those calls of the anomaly that have the same type and the same result as another, such
   * as two requests that got one ID. The result must have the value that the checker names, if it
   * names one.
   */
  public List<Call> collidingCalls() {
    List<Call> withResult = calls.stream().filter(this::hasDisputedResult).toList();
    return withResult.stream()
        .filter(call -> withResult.stream().anyMatch(other -> collide(call, other)))
        .toList();
  }

  private boolean hasDisputedResult(Call call) {
    return gravity == Gravity.WRONG_DATA
        && call.reply()
            .filter(reply -> !reply.isError() && !reply.payload().isEmpty())
            .filter(reply -> evidence.subjectValue().isEmpty() || subject.isPairedIn(reply))
            .isPresent();
  }

  private static boolean collide(Call first, Call second) {
    return !first.equals(second)
        && first.reply().orElseThrow().hasContentOf(second.reply().orElseThrow());
  }

  /** Returns the other calls of the main phase if they are few, or else its writes if those are. */
  public List<Call> supportingCalls() {
    return supportingCalls;
  }

  /** Returns the anomaly's call that ended last, and so completed the anomaly. */
  public Optional<Call> failingCall() {
    return failingCall;
  }

  /** Returns whether the failing call got no reply in time, and no pause explains that. */
  public boolean isReplyMissing() {
    return failingCall.filter(call -> call.reply().isEmpty() || call.timedOut()).isPresent()
        && !isReplyDelayedByPause();
  }

  /**
   * Returns whether the anomaly is a reply that came after its timeout, and the test paused the
   * node for longer than the reply was overdue. Without the pause, the reply may have been in time.
   */
  public boolean isReplyDelayedByPause() {
    if (!(evidence instanceof ProtocolViolation.Silenced silenced)
        || silenced.violation() instanceof ProtocolViolation.ReplyToRedelivery
        || failingCall.filter(Call::timedOut).isEmpty()) {
      return false;
    }
    Call call = failingCall.get();
    long overdueNanos = endNanos() - call.endNanos();
    return run.pausedNanos(call.node(), call.request().sentNanos(), endNanos()) > overdueNanos;
  }

  /** Returns the node that broke the protocol, if the anomaly is such a violation. */
  public Optional<String> violator() {
    return evidence instanceof ProtocolViolation violation
        ? Optional.of(violation.node())
        : Optional.empty();
  }

  /** Returns the node at which the anomaly showed. */
  public Optional<String> failingNode() {
    return violator().or(() -> failingCall.map(Call::node));
  }

  /** Returns when the anomaly was complete, or {@link RecordedMessage#NEVER} if that is unknown. */
  public long endNanos() {
    if (evidence instanceof ProtocolViolation.Silenced silenced) {
      return silenced.timeNanos();
    }
    return failingCall.map(Call::endNanos).orElse(RecordedMessage.NEVER);
  }

  /**
   * Returns whether the transcript has all messages up to the anomaly's end. Otherwise no fact can
   * say that a message was never sent.
   */
  public boolean isFullyRecorded() {
    List<RecordedMessage> messages = run.messages();
    return run.transcript().isComplete()
        || (calls.size() >= Math.min(MAX_OPERATIONS, evidence.operations().size())
            && !precedesEnd(messages.get(messages.size() - 1)));
  }

  /** Returns the messages between servers that were sent before the anomaly's end. */
  public List<RecordedMessage> serverMessages() {
    return serverMessages;
  }

  /**
   * Returns the messages that a call's node exchanged with other servers during the call. They may
   * belong to other requests.
   */
  public List<RecordedMessage> messagesDuring(Call call) {
    return serverMessages.stream()
        .filter(message -> message.involves(call.node()) && call.spans(message))
        .toList();
  }

  /** Returns whether the node had no other client's request to serve during a call. */
  public boolean isOnlyOpenCall(Call call) {
    return !overlappingCalls.contains(call);
  }
}
