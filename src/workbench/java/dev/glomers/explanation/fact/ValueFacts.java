package dev.glomers.explanation.fact;

import dev.glomers.explanation.fact.Fact.Kind;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.Subject;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript.Transition;
import dev.glomers.history.Operation;
import dev.glomers.support.text.Phrases;
import dev.glomers.workload.Gravity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the facts about the value that an anomaly is about: where it came from, and went to. */
final class ValueFacts {
  /** A node that has not sent a value for this long would not have sent it without a kill. */
  private static final long LONGEST_RETRY_PAUSE_NANOS = 5_000_000_000L;

  private final Focus focus;
  private final Subject subject;
  private final ValuePath path;

  ValueFacts(Focus focus, ValuePath path) {
    this.focus = focus;
    this.path = path;
    subject = focus.subject();
  }

  Stream<Fact> findAll() {
    if (!focus.gravity().isAboutData() || focus.failingCall().isEmpty()) {
      return Stream.empty();
    }
    Call failing = focus.failingCall().get();
    List<Fact> facts = new ArrayList<>();
    if (subject.value().isPresent() && focus.isFullyRecorded()) {
      path.target().ifPresent(target -> facts.addAll(followValue(target)));
    }
    Optional<Fact> kill = findKill(failing);
    if (kill.isPresent()) {
      // That a killed node once had the value says nothing more.
      facts.removeIf(fact -> fact.kind() == Kind.VALUE_RECEIVED);
      facts.add(kill.get());
    }
    findHugeNumber(failing).ifPresent(facts::add);
    return facts.stream();
  }

  private static Optional<Fact> findHugeNumber(Call failing) {
    return failing.reply().stream()
        .flatMap(reply -> reply.payload().stream())
        .flatMap(field -> field.descendants().stream())
        .filter(JsonTree::exceedsExactDoubles)
        .findFirst()
        .map(
            number ->
                Fact.of(
                    Kind.HUGE_NUMBER,
                    number + " exceeds 2^53, above which a double cannot hold every integer.",
                    failing.reply().orElseThrow()));
  }

  /**
   * Finds the kill that destroyed the anomaly's data, in any workload. A message must tie the
   * killed node to the data. The kill is then the cause if the wrong result came from a node that
   * has lost its memory since, or if the killed node was still due to pass the data on.
   */
  private Optional<Fact> findKill(Call failing) {
    List<RecordedMessage> results = findAnswers(path.target().orElse(failing));
    List<Transition> kills =
        focus.run().transcript().transitions().stream()
            .filter(kill -> kill.name().equals("killed") && kill.timeNanos() < failing.endNanos())
            .toList();
    for (Transition kill : kills) {
      boolean hasForgotten =
          kills.stream()
              .anyMatch(
                  later -> later.timeNanos() >= kill.timeNanos() && precedesAny(later, results));
      Optional<RecordedMessage> tie = findTie(kill, hasForgotten);
      if (tie.isPresent()
          && ((hasForgotten && !lackedValueBefore(kill, tie.get()))
              || wasDueToSend(kill, tie.get()))) {
        return Optional.of(describeKill(kill, tie.get()));
      }
    }
    return Optional.empty();
  }

  private static boolean precedesAny(Transition kill, List<RecordedMessage> replies) {
    return replies.stream()
        .anyMatch(reply -> reply.src().equals(kill.node()) && reply.sentNanos() > kill.timeNanos());
  }

  private static Fact describeKill(Transition kill, RecordedMessage tie) {
    boolean isSender = tie.src().equals(kill.node());
    String receipt = tie.hasArrived() ? "after it had received" : "and so never received";
    String sentence =
        "%s was killed at %s, %s this %s."
            .formatted(
                kill.node(),
                Phrases.time(kill.timeNanos()),
                isSender ? "after it had sent" : receipt,
                tie.type());
    return Fact.of(isSender ? Kind.KILLED : Kind.RECEIVER_KILLED, sentence, tie);
  }

  /**
   * Returns the replies that decided a call's result: those of the servers that its node asked
   * about the key, or else the node's own reply. A store's {@code write_ok} decides nothing.
   */
  private List<RecordedMessage> findAnswers(Call call) {
    List<RecordedMessage> answers =
        focus.messagesDuring(call).stream()
            .filter(reply -> reply.request().filter(call::spans).isPresent())
            .filter(reply -> call.endsAfterArrivalOf(reply) && subject.sharesKeyWith(reply))
            .filter(reply -> reply.access().isEmpty() || !reply.type().equals("write_ok"))
            .toList();
    return answers.isEmpty() ? call.reply().stream().toList() : answers;
  }

  /**
   * Finds the reply with which a killed node had acknowledged the data, or else the last message
   * with the value for that node. Returns empty if that message was for a later incarnation.
   *
   * @param countsOwnReply whether the node's reply counts even if other servers had decided it
   */
  private Optional<RecordedMessage> findTie(Transition kill, boolean countsOwnReply) {
    // Deliveries matter only if a reply lacks the value.
    List<RecordedMessage> carriers = path.target().isPresent() ? path.carriers() : List.of();
    Optional<RecordedMessage> delivery =
        carriers.stream()
            .filter(carrier -> carrier.dest().equals(kill.node()) && subject.isPairedIn(carrier))
            .filter(carrier -> carrier.sentNanos() <= kill.timeNanos() || path.isCertainIn(carrier))
            .filter(carrier -> carrier.dropReason().orElse("dead").equals("dead"))
            .filter(carrier -> carrier.droppedNanos() >= kill.timeNanos())
            .reduce((earlier, later) -> later);
    if (delivery.isPresent() && isForLaterIncarnation(delivery.get(), kill)) {
      return Optional.empty();
    }
    return findEarlierCalls(kill)
        .filter(call -> !call.hasFailed() && call.endNanos() < focus.endNanos())
        .flatMap(
            call ->
                Stream.concat(
                    countsOwnReply ? call.reply().stream() : Stream.empty(),
                    findAnswers(call).stream()))
        .filter(reply -> reply.src().equals(kill.node()) && reply.sentNanos() <= kill.timeNanos())
        .findFirst()
        .or(() -> delivery);
  }

  /** Returns whether a message arrived or was lost only after a killed node had restarted. */
  private boolean isForLaterIncarnation(RecordedMessage message, Transition kill) {
    long lostNanos = message.wasDropped() ? message.droppedNanos() : message.sentNanos();
    long endNanos = message.hasArrived() ? message.arrivedNanos() : lostNanos;
    return focus.run().lastStartNanos(kill.node(), endNanos) >= kill.timeNanos();
  }

  /** Returns the calls whose data the failing call had to reflect: for a sum, the last add. */
  private Stream<Call> findEarlierCalls(Transition kill) {
    if (focus.evidence().expectedSum().isPresent()) {
      return focus.run().calls().stream()
          .filter(call -> call.node().equals(kill.node()) && call.endNanos() <= kill.timeNanos())
          .filter(call -> call.request().numbers().stream().anyMatch(delta -> delta != 0))
          .reduce((earlier, later) -> later)
          .stream();
    }
    return path.target().isPresent()
        ? path.source().stream()
        : Stream.concat(focus.calls().stream(), focus.supportingCalls().stream());
  }

  /**
   * Returns whether the target's node already lacked the value before a kill. Only a call that
   * repeats the target's request, or a transaction that reads the key, can show that.
   */
  private boolean lackedValueBefore(Transition kill, RecordedMessage tie) {
    if (path.target().isEmpty()) {
      return false;
    }
    RecordedMessage target = path.target().get().request();
    String read = "[\"r\",%d,".formatted(subject.key().orElse(-1));
    return focus.run().calls().stream()
        .filter(call -> call.node().equals(target.dest()) && call.endNanos() < kill.timeNanos())
        .filter(call -> call.request().sentNanos() > tie.arrivedNanos() && !call.hasFailed())
        .filter(call -> !subject.isPairedIn(call.reply().orElseThrow()))
        .map(Call::request)
        .anyMatch(request -> request.hasContentOf(target) || request.bodyText().contains(read));
  }

  /** Returns whether a node was killed before it could deliver data that it had acknowledged. */
  private boolean wasDueToSend(Transition kill, RecordedMessage tie) {
    boolean isUndelivered =
        focus.gravity() == Gravity.MISSING_DATA
            && path.target()
                .filter(target -> !target.node().equals(kill.node()))
                .filter(target -> path.arrivalsFor(target).isEmpty())
                .isPresent();
    return (isUndelivered || focus.evidence().expectedSum().isPresent())
        && tie.src().equals(kill.node())
        && !focus.serverMessages().isEmpty()
        && Stream.concat(Stream.of(tie), path.carriers().stream())
            .filter(message -> message.src().equals(kill.node()))
            .anyMatch(sent -> kill.timeNanos() - sent.sentNanos() < LONGEST_RETRY_PAUSE_NANOS);
  }

  /** Says how far a value came on its way to a node whose reply lacks it. */
  private List<Fact> followValue(Call target) {
    // A sum or another result that the checker names no value for need not contain the value.
    if (focus.evidence().subjectValue().isEmpty() && focus.gravity() != Gravity.MISSING_DATA) {
      return List.of();
    }
    Call source = path.source().orElseThrow();
    Optional<RecordedMessage> arrival = findArrival(source, target);
    if (arrival.isPresent() && cameBehindFinalCall(source, target)) {
      String sentence =
          "%s was still catching up: no message had brought it %s before the %s began."
              .formatted(target.node(), path.describeValue(), target.type());
      return List.of(Fact.of(Kind.BACKLOG, sentence, arrival.get()));
    }
    if (arrival.isPresent()) {
      String sentence =
          "%s had received %s from %s before it replied to the %s without it."
              .formatted(target.node(), subject.describe(), arrival.get().src(), target.type());
      return List.of(Fact.of(Kind.VALUE_RECEIVED, sentence, arrival.get()));
    }
    Deliveries deliveries = new Deliveries(focus, source.type(), target);
    return Stream.of(
            deliveries.last().flatMap(last -> findBacklog(last, target)),
            findMissingDelivery(source, target, deliveries))
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Returns whether a value that another node has acknowledged first reached a node after its final
   * call had begun. The handler of that call may then have built its reply before the value came.
   */
  private boolean cameBehindFinalCall(Call source, Call target) {
    List<RecordedMessage> arrivals = path.arrivalsFor(target);
    return target.request().operation().filter(Operation::isFinal).isPresent()
        && !source.node().equals(target.node())
        && !source.hasFailed()
        && arrivals.stream().noneMatch(arrival -> arrival.arrivedBefore(target.request()))
        && arrivals.stream().noneMatch(arrival -> wasFetched(arrival, target))
        && arrivals.stream().noneMatch(arrival -> mayAnswerPull(arrival, target));
  }

  /**
   * Returns whether a message may answer a pull, although it has no {@code in_reply_to}: during the
   * call, its sender had already received a message of another type from the call's node. Messages
   * of the same type are taken for gossip in both directions, and a relayed pull is not recognized.
   */
  private boolean mayAnswerPull(RecordedMessage message, Call call) {
    return focus.messagesDuring(call).stream()
        .filter(pull -> pull.dest().equals(message.src()) && pull.request().isEmpty())
        .anyMatch(pull -> pull.arrivedBefore(message) && !pull.type().equals(message.type()));
  }

  /**
   * Returns whether a message is a store's reply, or the reply to a request that was sent during a
   * call. The time of such a message only shows when the node asked for the value.
   */
  private static boolean wasFetched(RecordedMessage message, Call call) {
    return message.access().isPresent() || message.request().filter(call::spans).isPresent();
  }

  /**
   * Checks whether a value first reached a node in the last quarter of the time between the main
   * phase and the node's final call.
   */
  private Optional<Fact> findBacklog(Deliveries.Delivery last, Call target) {
    RecordedMessage message = last.message();
    long quietSinceNanos =
        focus.run().calls().stream()
            .filter(Call::isOfMainPhase)
            .mapToLong(call -> call.request().sentNanos())
            .max()
            .orElse(0);
    long finalCallNanos = target.request().sentNanos();
    if (target.isOfMainPhase()
        || finalCallNanos <= quietSinceNanos
        || message.arrivedNanos() < finalCallNanos - (finalCallNanos - quietSinceNanos) / 4
        || wasFetched(message, target)) {
      return Optional.empty();
    }
    String sentence =
        "%s was still catching up: its %s has %s, which no message had brought to it before %s."
            .formatted(
                target.node(),
                target.reply().orElseThrow().type(),
                last.value(),
                Phrases.time(message.arrivedNanos()));
    return Optional.of(Fact.of(Kind.BACKLOG, sentence, message));
  }

  /**
   * Finds the message from which a node had the value. A node that asks other servers during a call
   * relies on their replies, so nothing that it received earlier counts. An earlier reply of a
   * store never counts, because nodes seldom keep what they read for another request.
   */
  private Optional<RecordedMessage> findArrival(Call source, Call target) {
    List<RecordedMessage> arrivals = new ArrayList<>(path.arrivalsFor(target));
    arrivals.removeIf(arrival -> !path.isCertainIn(arrival));
    boolean staysAtNode =
        path.carriers().stream().noneMatch(carrier -> carrier.reply().isPresent());
    if (staysAtNode
        && focus.evidence().subjectValue().isPresent()
        && target.endsAfterArrivalOf(source.request())) {
      arrivals.add(0, source.request());
    }
    boolean asksOthers =
        focus.messagesDuring(target).stream()
            .anyMatch(message -> message.src().equals(target.node()) && message.isRequest());
    return arrivals.stream()
        .filter(
            arrival ->
                !arrival.arrivedBefore(target.request())
                    || (!asksOthers && arrival.access().isEmpty()))
        .findFirst();
  }

  /** Checks whether the messages with the value that were not dropped all arrived after a reply. */
  private Optional<Fact> findLateArrival(List<RecordedMessage> addressed, Call target) {
    RecordedMessage reply = target.reply().orElseThrow();
    if (addressed.stream().anyMatch(message -> message.arrivedBefore(reply))) {
      return Optional.empty();
    }
    return addressed.stream()
        .filter(message -> message.hasArrived() && path.isCertainIn(message))
        .findFirst()
        .map(
            late ->
                Fact.of(
                    Kind.VALUE_LATE,
                    "This %s reached %s only at %s, after the %s."
                        .formatted(
                            late.type(),
                            late.dest(),
                            Phrases.time(late.arrivedNanos()),
                            reply.type()),
                    late));
  }

  /** Checks whether the messages with the value for a node were all dropped, or never sent. */
  private Optional<Fact> findMissingDelivery(Call source, Call target, Deliveries deliveries) {
    String node = target.node();
    // TrafficFacts says if no message was sent at all, and a node needs none for its own value.
    if (focus.serverMessages().isEmpty()
        || (source.node().equals(node) && !path.carriers().isEmpty())) {
      return Optional.empty();
    }
    String since =
        (source.type().equals(target.type())
                ? "Between the earlier %s and the later %s"
                : "Between the %s and the %s")
            .formatted(source.type(), target.type());
    List<RecordedMessage> addressed =
        path.carriers().stream()
            .filter(message -> message.dest().equals(node) && target.endsAfter(message))
            .toList();
    // A value that is in a store need not be sent to any node.
    boolean isStored = path.carriers().stream().anyMatch(RecordedMessage::isToService);
    if (deliveries.mayTravelUnseen(focus, path, addressed) || (isStored && addressed.isEmpty())) {
      return Optional.empty();
    }
    if (addressed.isEmpty()) {
      String messages = path.carriers().isEmpty() ? "between servers" : "from a server to " + node;
      String sentence =
          "%s, no message %s contained %s.".formatted(since, messages, path.describeValue());
      return Optional.of(Fact.of(Kind.VALUE_NOT_SENT, sentence, target.reply().orElseThrow()));
    }
    if (!addressed.stream().allMatch(RecordedMessage::wasDropped)) {
      return findLateArrival(addressed, target);
    }
    RecordedMessage last = addressed.get(addressed.size() - 1);
    if (!addressed.stream().allMatch(path::isCertainIn)) {
      return TrafficFacts.findDropWithoutCopy(focus, Stream.of(last));
    }
    String sentence =
        "%s, the network dropped %s to %s that contained %s. None was sent after %s."
            .formatted(
                since,
                Phrases.all(addressed.size(), "message"),
                node,
                path.describeValue(),
                Phrases.time(last.sentNanos()));
    return Optional.of(Fact.of(Kind.VALUE_DROPPED, sentence, last));
  }
}
