package dev.glomers.explanation.fact;

import static java.util.stream.Collectors.toSet;

import dev.glomers.explanation.fact.Fact.Kind;
import dev.glomers.explanation.focus.BodyText;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Operation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.support.text.Phrases;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the facts about requests that got no reply, or an error, or a misaddressed reply. */
final class ReplyFacts {
  private static final int MIN_REPEATED_REFUSALS = 5;
  private static final int MAX_LOGGED_ERRORS = 3;

  private final Focus focus;

  ReplyFacts(Focus focus) {
    this.focus = focus;
  }

  Stream<Fact> findAll() {
    List<Optional<Fact>> facts = new ArrayList<>(findLoggedErrors());
    facts.addAll(findThrownExceptions());
    if (focus.isFullyRecorded()) {
      facts.add(findMisaddressedReply());
    }
    if (!focus.gravity().isAboutData() && focus.failingCall().isPresent()) {
      facts.add(findErrorPassedOn(focus.failingCall().get()));
      if (focus.run().transcript().isComplete()) {
        facts.add(findRepeatedRefusals(focus.failingCall().get()));
        // After a violation of the protocol, no reply of that node is read any more.
        facts.add(findUnansweredCalls().filter(unused -> focus.violator().isEmpty()));
      }
    }
    return facts.stream().flatMap(Optional::stream);
  }

  /** Finds the first exception from each place. */
  private List<Optional<Fact>> findLoggedErrors() {
    Map<String, Transcript.LogEntry> firstByPlace = new LinkedHashMap<>();
    focus.run().transcript().errors().stream()
        .filter(error -> error.timeNanos() <= focus.endNanos())
        .forEach(error -> firstByPlace.putIfAbsent(error.place(), error));
    return firstByPlace.values().stream()
        .limit(MAX_LOGGED_ERRORS)
        .map(this::describeLoggedError)
        .toList();
  }

  /** An anomaly that quotes an error reply has its text, and one that quotes a crash has all. */
  private Optional<Fact> describeLoggedError(Transcript.LogEntry error) {
    if (!focus.evidence().description().contains(error.text())) {
      return describe(
          Kind.LOGGED_ERROR, error.node() + " wrote to its stderr", error, ": " + error.text());
    }
    return focus.violator().isPresent() || error.frames().isEmpty()
        ? Optional.empty()
        : describe(
            Kind.THROWN_EXCEPTION, error.node() + " wrote that error to its stderr", error, ".");
  }

  /** Finds the first exception of each place that {@link #findLoggedErrors} does not know. */
  private List<Optional<Fact>> findThrownExceptions() {
    Set<String> failedPlaces =
        focus.run().transcript().errors().stream().map(Transcript.LogEntry::place).collect(toSet());
    return focus.run().transcript().exceptions().values().stream()
        .filter(tally -> tally.first().timeNanos() <= focus.endNanos())
        .filter(tally -> !failedPlaces.contains(tally.first().place()))
        .limit(MAX_LOGGED_ERRORS)
        .map(this::describeThrownException)
        .toList();
  }

  private Optional<Fact> describeThrownException(Transcript.Tally tally) {
    String event = "A %s of %s threw".formatted(tally.source(), tally.first().node());
    return describe(Kind.THROWN_EXCEPTION, event, tally.first(), ": " + tally.first().text());
  }

  /** Marks the last message before the error that the node did not answer with a success. */
  private Optional<Fact> describe(
      Kind kind, String event, Transcript.LogEntry error, String ending) {
    String sentence =
        "%s at %s, after this message%s".formatted(event, Phrases.time(error.timeNanos()), ending);
    return focus.run().messages().stream()
        .filter(
            message ->
                message.dest().equals(error.node()) && message.arrivedNanos() <= error.timeNanos())
        .max(
            Comparator.comparing(
                    (RecordedMessage message) -> message.reply().isEmpty() || message.wasRefused())
                .thenComparingLong(RecordedMessage::arrivedNanos)
                .thenComparingLong(RecordedMessage::id))
        .map(last -> Fact.of(kind, sentence, last).quoting(error));
  }

  /** Finds a reply of a node that answers no request, while some request stays unanswered. */
  private Optional<Fact> findMisaddressedReply() {
    return focus.run().messages().stream()
        .takeWhile(message -> message.sentNanos() <= focus.endNanos())
        .filter(message -> Packet.isNode(message.src()) && message.request().isEmpty())
        .filter(message -> Packet.isClient(message.dest()) || isReplyToNumberedRequest(message))
        .findFirst()
        .map(
            reply -> {
              JsonTree id = reply.body().get("in_reply_to");
              String sentence =
                  id.isMissing()
                      ? "This %s of %s has no in_reply_to.".formatted(reply.type(), reply.src())
                      : "This %s has in_reply_to %s, but %s had sent %s no request with that msg_id."
                          .formatted(
                              reply.type(),
                              BodyText.cut(id.toString(), 20),
                              reply.dest(),
                              reply.src());
              return Fact.of(Kind.MISADDRESSED_REPLY, sentence, reply);
            });
  }

  /** Go's library puts 0 in the reply to a message without an ID, which harms nobody. */
  private static boolean isReplyToNumberedRequest(RecordedMessage message) {
    Long id = message.inReplyTo();
    return id != null && id != 0;
  }

  /** Finds a node whose requests were refused again and again while its client waited in vain. */
  private Optional<Fact> findRepeatedRefusals(Call failing) {
    List<RecordedMessage> errors =
        focus.messagesDuring(failing).stream()
            .filter(message -> message.isError() && message.dest().equals(failing.node()))
            .toList();
    List<RecordedMessage> refusals = refusalsBesideAnsweredCalls(errors, failing.node());
    if (!failing.timedOut()
        || errors.size() < MIN_REPEATED_REFUSALS
        || !fillWait(refusals, failing)) {
      return Optional.empty();
    }
    RecordedMessage last = refusals.get(refusals.size() - 1);
    String sentence =
        "While %s waited for its reply, other servers sent %s to %s."
            .formatted(
                failing.request().src(), Phrases.count(errors.size(), "error"), failing.node());
    return Optional.of(
        Fact.of(Kind.REFUSED_REPEATEDLY, sentence, last).withContext(last.exchange()));
  }

  /**
   * Leaves out the errors that need not have held up any client: those during a call that the node
   * answered in time, and those that only tell a reader that a key is missing.
   */
  private List<RecordedMessage> refusalsBesideAnsweredCalls(
      List<RecordedMessage> errors, String node) {
    BitSet idsDuringAnsweredCalls = new BitSet();
    for (Call call : focus.run().calls()) {
      if (call.node().equals(node) && call.reply().isPresent() && !call.timedOut()) {
        idsDuringAnsweredCalls.set((int) call.request().id(), (int) call.reply().get().id());
      }
    }
    return errors.stream()
        .filter(error -> !idsDuringAnsweredCalls.get((int) error.id()))
        .filter(error -> error.access().filter(access -> access.type().equals("read")).isEmpty())
        .toList();
  }

  /** Returns whether each third of a client's wait has one of some errors. */
  private static boolean fillWait(List<RecordedMessage> errors, Call call) {
    long startNanos = call.request().sentNanos();
    long thirdNanos = (call.endNanos() - startNanos) / 3 + 1;
    return errors.stream()
            .map(error -> (error.sentNanos() - startNanos) / thirdNanos)
            .distinct()
            .count()
        == 3;
  }

  private Optional<Fact> findErrorPassedOn(Call failing) {
    if (!failing.request().wasRefused()) {
      return Optional.empty();
    }
    JsonTree reply = failing.reply().orElseThrow().body();
    String code = reply.get("code").toString();
    return focus.messagesDuring(failing).stream()
        .filter(message -> message.isError() && failing.endsAfterArrivalOf(message))
        .filter(error -> error.body().get("code").toString().equals(code))
        .filter(error -> reply.get("text").text().contains(error.body().get("text").text()))
        .reduce((earlier, later) -> later)
        .map(
            error ->
                Fact.of(
                        Kind.ERROR_PASSED_ON,
                        "%s replied with error %s after it had received an error with that code from %s."
                            .formatted(failing.node(), code, error.src()),
                        error)
                    .withContext(error.exchange()));
  }

  /**
   * Finds the earliest request after which a node never again replied to a request of its type. The
   * requests to a killed or paused node do not count.
   */
  private Optional<Fact> findUnansweredCalls() {
    Map<String, List<Call>> sinceLastReply = new LinkedHashMap<>();
    for (Call call : focus.run().calls()) {
      List<Call> unanswered =
          sinceLastReply.computeIfAbsent(
              call.node() + " " + call.type(), unused -> new ArrayList<>());
      // A request to a node that was down begins no silence, but counts if it has still arrived.
      boolean wasNodeDown = call.request().operation().filter(Operation::wasNodeDown).isPresent();
      if (call.reply().isPresent()) {
        unanswered.clear();
      } else if (call.request().hasArrived() && !(wasNodeDown && unanswered.isEmpty())) {
        unanswered.add(call);
      }
    }
    return sinceLastReply.values().stream()
        .filter(calls -> !calls.isEmpty() && calls.get(0).timedOut())
        .min(Comparator.comparingLong(calls -> calls.get(0).request().id()))
        .map(
            calls -> {
              Call first = calls.get(0);
              String sentence =
                  "From %s on, %s received %s from clients and replied to none."
                      .formatted(
                          Phrases.time(first.request().sentNanos()),
                          first.node(),
                          Phrases.count(calls.size(), first.type() + " request"));
              return Fact.of(Kind.UNANSWERED, sentence, first.request());
            });
  }
}
