package dev.glomers.explanation;

import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.focus.BodyText;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.FieldChange;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.simulation.network.Preemption;
import dev.glomers.support.text.Phrases;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;

/** Turns the messages of a slice, their delays and the faults of the run into rows. */
final class Timeline {
  /** The columns that remain of 80 after a row's time, its indentation and its arrow. */
  private static final int ROW_LENGTH = 63;

  private static final int MIN_LABEL_LENGTH = 34;
  private static final int MAX_CHANGED_FIELDS = 4;

  /** The most rows each for late arrivals and for late replies of stores. The latest are kept. */
  private static final int MAX_DELAYS = 4;

  private final Focus focus;
  private final List<RecordedMessage> messages;
  private final List<Fact> facts;

  private Timeline(Focus focus, List<RecordedMessage> messages, List<Fact> facts) {
    this.focus = focus;
    this.messages = messages;
    this.facts = facts;
  }

  /** Returns the rows in the order of their times. */
  static List<Row> rows(
      Focus focus,
      List<RecordedMessage> messages,
      List<Fact> facts,
      Optional<Preemption> preemption) {
    Timeline timeline = new Timeline(focus, messages, facts);
    List<Row> rows =
        new ArrayList<>(new FaultRows(focus.run().transcript()).select(focus, messages));
    rows.addAll(
        latest(
            messages.stream().filter(timeline::arrivedLate).map(Timeline::toArrivalRow).toList()));
    rows.addAll(latest(timeline.slowServiceRows()));
    preemption.map(timeline::toNote).ifPresent(rows::add);
    messages.stream()
        .sorted(Comparator.comparingLong(message -> timeline.anchorOf(message).id()))
        .forEachOrdered(message -> rows.add(timeline.toRow(message)));
    focus
        .violator()
        .flatMap(focus.run().transcript()::rejectedMessageOf)
        .filter(rejected -> rejected.sentNanos() <= focus.endNanos())
        .ifPresent(rejected -> rows.add(timeline.toRow(rejected)));
    rows.sort(Comparator.comparingLong(Row::timeNanos));
    return rows;
  }

  private static List<Row> latest(List<Row> rows) {
    return rows.subList(Math.max(0, rows.size() - MAX_DELAYS), rows.size());
  }

  private Row toRow(RecordedMessage message) {
    boolean isCaused =
        message.isBetweenServers()
            && focus.run().causesOf(message).stream()
                .anyMatch(cause -> cause.isFromClient() && messages.contains(cause));
    List<Integer> factNumbers =
        IntStream.rangeClosed(1, facts.size())
            .filter(number -> facts.get(number - 1).messageIds().contains(message.id()))
            .boxed()
            .toList();
    String mishap = mishapOf(message);
    // The reply that the anomaly is about needs the room more, so its source lines may go below it.
    boolean isFailingReply = focus.failingCall().flatMap(Call::reply).equals(Optional.of(message));
    String besideLabel =
        message.src()
            + message.dest()
            + Row.Message.marks(mishap, factNumbers)
            + (isFailingReply ? "" : SourceLine.describe(message.origin().stack()));
    int length = Math.max(MIN_LABEL_LENGTH, ROW_LENGTH - besideLabel.length());
    Set<Long> keysOfProof =
        message.exchange().get(0).operation().map(focus.evidence().proof()::get).orElse(Set.of());
    return new Row.Message(
        anchorOf(message).sentNanos(),
        message.id(),
        message.src(),
        message.dest(),
        new BodyText(focus.subject()).describe(message, keysOfProof, length),
        mishap,
        message.hasArrived(),
        isCaused,
        message.origin().stack(),
        factNumbers,
        firstChanges(message.changedFields().stream().map(FieldChange::describe).toList()));
  }

  /** An overtaken request stands with its reply, so that a key's rows are in the store's order. */
  private RecordedMessage anchorOf(RecordedMessage message) {
    return isOvertaken(message) ? message.reply().orElseThrow() : message;
  }

  private boolean isOvertaken(RecordedMessage request) {
    if (!request.isToService() || request.reply().isEmpty()) {
      return false;
    }
    return messages.stream()
        .filter(later -> later.id() > request.id() && later.dest().equals(request.dest()))
        .filter(later -> !later.type().equals("read") || !request.type().equals("read"))
        .filter(
            later ->
                later.body().get("key").toString().equals(request.body().get("key").toString()))
        .flatMap(later -> later.reply().stream())
        .anyMatch(reply -> reply.id() < request.reply().get().id());
  }

  private static List<String> firstChanges(List<String> changes) {
    if (changes.size() <= MAX_CHANGED_FIELDS) {
      return changes;
    }
    List<String> shown = new ArrayList<>(changes.subList(0, MAX_CHANGED_FIELDS - 1));
    shown.add((changes.size() - shown.size()) + " more fields have changed");
    return shown;
  }

  private String mishapOf(RecordedMessage message) {
    if (message.id() < 0) {
      return "REJECTED";
    }
    if (message.wasDropped()) {
      return "DROPPED";
    }
    if (!message.hasArrived()) {
      return "NOT DELIVERED";
    }
    if (isOvertaken(message)) {
      return "OVERTAKEN";
    }
    // Many nodes put a msg_id on messages that need no reply, so only a failure makes it notable.
    boolean needsReply = message.isFromClient() || focus.gravity() == Gravity.FAILED_OPERATION;
    boolean lacksReply =
        message.isRequest() && message.reply().isEmpty() && focus.run().transcript().isComplete();
    boolean isReplyLate =
        focus.evidence() instanceof ProtocolViolation violation
            && violation.closedClient().filter(message.src()::equals).isPresent();
    return needsReply && lacksReply && !isReplyLate ? "NO REPLY" : "";
  }

  private static Row toArrivalRow(RecordedMessage late) {
    String text =
        nameOf(late) + " reaches " + late.dest() + " only now: " + late.longestDelay().reason();
    return new Row.Note(late.arrivedNanos(), late.dest(), text, List.of());
  }

  private List<Row> slowServiceRows() {
    List<Row> rows = new ArrayList<>();
    for (RecordedMessage reply : messages) {
      RecordedMessage request = reply.request().orElse(reply);
      if (reply.waitInService().isNotable(isOvertaken(request))) {
        String text =
            "%s answers %s of %s only now: %s"
                .formatted(
                    reply.src(),
                    nameOf(request),
                    Phrases.time(request.sentNanos()),
                    reply.waitInService().reason());
        rows.add(new Row.Note(reply.sentNanos(), reply.dest(), text, List.of()));
      }
    }
    return rows;
  }

  private boolean arrivedLate(RecordedMessage message) {
    boolean wasOvertaken =
        messages.stream()
            .filter(other -> other.dest().equals(message.dest()) && other.id() > message.id())
            .anyMatch(other -> other.arrivedNanos() < message.arrivedNanos());
    return message.hasArrived() && message.longestDelay().isNotable(wasOvertaken);
  }

  /**
   * Returns a row such as {@code n0 preempts c3's send and runs c4's poll}. Of several overtakers,
   * it names the one that has crashed the node, or else prefers those with a row, and then those
   * that ran the interrupted handler too.
   */
  private Row toNote(Preemption preemption) {
    Optional<RecordedMessage> interrupted = findPending(preemption.origin().causeId(), preemption);
    Optional<String> type = interrupted.map(RecordedMessage::type);
    Comparator<RecordedMessage> bySuspicion =
        Comparator.<RecordedMessage, Boolean>comparing(messages::contains)
            .thenComparing(message -> type.equals(Optional.of(message.type())));
    Optional<RecordedMessage> overtaker =
        preemption.overtakerIds().stream()
            .flatMap(id -> findPending(id, preemption).stream())
            .reduce(
                focus.violator().isPresent()
                    ? (earlier, later) -> later
                    : BinaryOperator.maxBy(bySuspicion));
    String text =
        "%s preempts %s and runs %s"
            .formatted(
                preemption.node(),
                interrupted.map(Timeline::nameOf).orElse("a thread"),
                overtaker.map(Timeline::nameOf).orElse("another thread"));
    return new Row.Note(
        preemption.timeNanos(), preemption.node(), text, preemption.origin().stack());
  }

  /** A thread that outlives the reply to its request, as a ticker does, has work of its own. */
  private Optional<RecordedMessage> findPending(long id, Preemption preemption) {
    return focus
        .run()
        .message(id)
        .filter(
            request ->
                request.reply().stream()
                    .allMatch(reply -> reply.sentNanos() >= preemption.timeNanos()));
  }

  private static String nameOf(RecordedMessage message) {
    return message.src() + "'s " + message.type();
  }
}
