package dev.glomers.explanation;

import dev.glomers.explanation.Fact.Kind;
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
      aboutValue =
          failing.reply().filter(subject::isCarriedBy).isPresent()
              ? findRefusedSource(failing).or(this::findLocalChoice)
              : path.source().flatMap(source -> followValue(source, failing));
    }
    return Stream.of(findHugeNumber(failing), findKill(failing), aboutValue)
        .flatMap(Optional::stream);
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

  private Optional<Fact> findRefusedSource(Call failing) {
    return focus.calls().stream()
        .filter(call -> !call.equals(failing) && subject.isCarriedBy(call.request()))
        .filter(call -> call.request().operation().filter(sent -> sent.isRefused()).isPresent())
        .flatMap(call -> call.reply().stream())
        .findFirst()
        .map(
            refusal ->
                Fact.of(
                    Kind.REFUSED_VALUE_RETURNED,
                    "%s refused a request for %s with a definite error, but the later %s of %s contains it."
                        .formatted(
                            refusal.src(),
                            subject.describe(),
                            failing.reply().orElseThrow().type(),
                            failing.node()),
                    refusal));
  }

  /** Finds a node that replied with a value that came from neither a client nor another server. */
  private Optional<Fact> findLocalChoice() {
    if (path.source().isPresent() || focus.serverMessages().isEmpty()) {
      return Optional.empty();
    }
    return focus.calls().stream()
        .filter(call -> path.firstArrivalFor(call).isEmpty())
        .flatMap(call -> call.reply().stream())
        .filter(subject::isCarriedBy)
        .findFirst()
        .map(
            reply ->
                Fact.of(
                    Kind.VALUE_CHOSEN_LOCALLY,
                    "The %d in this %s never came from a store or a peer: none of their messages to %s had contained %s."
                        .formatted(
                            subject.value().orElseThrow(),
                            reply.type(),
                            reply.src(),
                            path.describeValue()),
                    reply));
  }

  /** Returns whether the failing node itself received the value, and does not rely on a store. */
  private boolean isKeptInMemory(Call source, Call failing) {
    return failing.endsAfterArrivalOf(source.request())
        && focus.evidence().subjectValue().isPresent()
        && focus.serverMessages().stream().noneMatch(RecordedMessage::isToService);
  }

  /** Says how far a value came on its way to a node whose reply lacks it. */
  private Optional<Fact> followValue(Call source, Call failing) {
    String node = failing.node();
    Optional<RecordedMessage> arrival =
        path.firstArrivalFor(failing)
            .or(
                () ->
                    Optional.of(source.request())
                        .filter(unused -> isKeptInMemory(source, failing)));
    if (arrival.isPresent()) {
      String sentence =
          "%s had received %s from %s, but its reply does not contain %d."
              .formatted(
                  node, subject.describe(), arrival.get().src(), subject.value().orElseThrow());
      // A reply may well contain the number for another key.
      boolean lacksNumber =
          failing.reply().stream()
              .noneMatch(reply -> Subject.contains(reply.payload(), subject.value().orElseThrow()));
      return Optional.of(Fact.of(Kind.VALUE_RECEIVED, sentence, arrival.get()))
          .filter(unused -> lacksNumber && failing.reply().isPresent());
    }
    // TrafficFacts says if no message was sent at all, and a node needs none for its own value.
    if (focus.serverMessages().isEmpty()
        || (source.node().equals(node) && !path.carriers().isEmpty())) {
      return Optional.empty();
    }
    String since = "Between the %s and the %s".formatted(source.type(), failing.type());
    List<RecordedMessage> addressed =
        path.carriers().stream().filter(message -> message.dest().equals(node)).toList();
    if (addressed.isEmpty()) {
      String messages = path.carriers().isEmpty() ? "between servers" : "from a server to " + node;
      String sentence =
          "%s, no message %s contained %s.".formatted(since, messages, path.describeValue());
      return Optional.of(Fact.of(Kind.VALUE_NOT_SENT, sentence));
    }
    if (!addressed.stream().allMatch(RecordedMessage::wasDropped)) {
      return Optional.empty();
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
