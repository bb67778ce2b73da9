package dev.glomers.explanation.fact;

import dev.glomers.explanation.fact.Fact.Kind;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.Subject;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.support.text.Phrases;
import dev.glomers.workload.Gravity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the facts about the value that an anomaly is about: where it came from, and went to. */
final class ValueFacts {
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
    Optional<Fact> aboutValue = Optional.empty();
    if (subject.value().isPresent() && focus.isFullyRecorded()) {
      aboutValue = path.target().flatMap(this::followValue);
    }
    Optional<Fact> kill = findKill(failing);
    // That a killed node once had the value says nothing more.
    aboutValue = aboutValue.filter(fact -> kill.isEmpty() || fact.kind() != Kind.VALUE_RECEIVED);
    return Stream.of(findHugeNumber(failing), kill, aboutValue).flatMap(Optional::stream);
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

  /** Finds a kill of a node between its successful reply and the end of the failing call. */
  private Optional<Fact> findKill(Call failing) {
    for (Call call :
        Stream.concat(focus.calls().stream(), focus.supportingCalls().stream()).toList()) {
      Optional<RecordedMessage> reply = call.reply().filter(message -> !message.isError());
      for (Transcript.Transition kill : focus.run().transcript().transitions()) {
        if (reply.isPresent()
            && kill.name().equals("killed")
            && kill.node().equals(call.node())
            && kill.timeNanos() >= reply.get().sentNanos()
            && kill.timeNanos() < failing.endNanos()) {
          String sentence =
              "%s was killed at %s, after it had sent this %s."
                  .formatted(kill.node(), Phrases.time(kill.timeNanos()), reply.get().type());
          return Optional.of(Fact.of(Kind.KILLED, sentence, reply.get()));
        }
      }
    }
    return Optional.empty();
  }

  /** Says how far a value came on its way to a node whose reply lacks it. */
  private Optional<Fact> followValue(Call target) {
    // A sum or another result that the checker names no value for need not contain the value.
    if (focus.evidence().subjectValue().isEmpty() && focus.gravity() != Gravity.MISSING_DATA) {
      return Optional.empty();
    }
    Call source = path.source().orElseThrow();
    return findArrival(source, target)
        .map(
            arrival ->
                Fact.of(
                    Kind.VALUE_RECEIVED,
                    "%s had received %s from %s before it replied to the %s without it."
                        .formatted(target.node(), subject.describe(), arrival.src(), target.type()),
                    arrival))
        .or(() -> findMissingDelivery(source, target));
  }

  /**
   * Finds the message from which a node had the value. A node that asks other servers during a call
   * relies on their replies, so nothing that it received earlier counts. An earlier reply of a
   * store never counts, because nodes seldom keep what they read for another request.
   */
  private Optional<RecordedMessage> findArrival(Call source, Call target) {
    List<RecordedMessage> arrivals = new ArrayList<>(path.arrivalsFor(target));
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
        .filter(arrival -> subject.isPairedIn(arrival) && !isBatchWithoutValue(arrival))
        .filter(
            arrival ->
                !arrival.arrivedBefore(target.request())
                    || (!asksOthers && arrival.access().isEmpty()))
        .findFirst();
  }

  /**
   * Returns whether a message has lists, none of which holds the value. A number beside such a list
   * is more likely a sequence number than data. Lists of strings usually name nodes, and do not
   * count.
   */
  private boolean isBatchWithoutValue(RecordedMessage message) {
    List<JsonTree> lists =
        message.payload().stream()
            .filter(field -> field.isArray() && !field.get(0).isString())
            .toList();
    return !lists.isEmpty() && !Subject.contains(lists, subject.value().orElseThrow());
  }

  /** Checks whether the messages with the value that were not dropped all arrived after a reply. */
  private Optional<Fact> findLateArrival(List<RecordedMessage> addressed, Call target) {
    RecordedMessage reply = target.reply().orElseThrow();
    if (addressed.stream().anyMatch(message -> message.arrivedBefore(reply))) {
      return Optional.empty();
    }
    return addressed.stream()
        .filter(message -> message.hasArrived() && subject.isPairedIn(message))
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
  private Optional<Fact> findMissingDelivery(Call source, Call target) {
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
    if (addressed.isEmpty()) {
      // A value that is in a store need not be sent to any node.
      if (path.carriers().stream().anyMatch(RecordedMessage::isToService)) {
        return Optional.empty();
      }
      String messages = path.carriers().isEmpty() ? "between servers" : "from a server to " + node;
      String sentence =
          "%s, no message %s contained %s.".formatted(since, messages, path.describeValue());
      return Optional.of(Fact.of(Kind.VALUE_NOT_SENT, sentence, target.reply().orElseThrow()));
    }
    if (!addressed.stream().allMatch(RecordedMessage::wasDropped)) {
      return findLateArrival(addressed, target);
    }
    RecordedMessage last = addressed.get(addressed.size() - 1);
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
