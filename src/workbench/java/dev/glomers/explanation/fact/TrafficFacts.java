package dev.glomers.explanation.fact;

import dev.glomers.explanation.fact.Fact.Kind;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.Subject;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.RecordedRun;
import dev.glomers.support.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the facts about the messages between servers as a whole: too few, too many, or lost. */
final class TrafficFacts {
  /**
   * A flood has at least this many messages for each call of a client, and in its busiest second.
   */
  private static final int FLOOD_MESSAGES_PER_CALL = 200;

  private static final int FLOOD_MESSAGES_PER_SECOND = 1000;
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final int MAX_LISTED_TYPES = 3;

  /** The most dropped messages whose copies are searched for, because each search parses a link. */
  private static final int MAX_DROPS_TO_CHECK = 20;

  private final Focus focus;

  TrafficFacts(Focus focus) {
    this.focus = focus;
  }

  Stream<Fact> findAll() {
    List<Optional<Fact>> facts = new ArrayList<>(List.of(findFlood()));
    if (focus.isFullyRecorded() && focus.failingCall().isPresent()) {
      Call failing = focus.failingCall().get();
      if (focus.gravity().isAboutData()) {
        facts.add(findIsolation(failing));
      } else if (failing.hasFailed() || failing.timedOut()) {
        facts.add(findDropWithoutCopy(focus, findDropsWithoutRetry(failing)));
      }
    }
    return facts.stream().flatMap(Optional::stream);
  }

  /** Returns the messages between servers by type, with the most frequent type first. */
  private static List<List<RecordedMessage>> byFrequency(List<RecordedMessage> messages) {
    Map<String, List<RecordedMessage>> byType = new LinkedHashMap<>();
    messages.forEach(
        message ->
            byType.computeIfAbsent(message.type(), unused -> new ArrayList<>()).add(message));
    return byType.values().stream()
        .sorted(Comparator.comparingInt(ofOneType -> -ofOneType.size()))
        .toList();
  }

  /** Counts all messages between servers by their types, and cites one of each frequent type. */
  static Fact countByType(RecordedRun run) {
    List<List<RecordedMessage>> types =
        byFrequency(run.serverMessages()).stream().limit(MAX_LISTED_TYPES).toList();
    String sentence =
        "Of %s between servers, %s."
            .formatted(
                Phrases.count(run.serverMessages().size(), "message"),
                types.stream()
                    .map(ofOneType -> ofOneType.size() + " had the type " + ofOneType.get(0).type())
                    .collect(Collectors.joining(", ")));
    return Fact.of(
        Kind.TRAFFIC,
        sentence,
        middleOf(types.get(0)),
        types.stream().skip(1).map(TrafficFacts::middleOf).toArray(RecordedMessage[]::new));
  }

  private static RecordedMessage middleOf(List<RecordedMessage> messages) {
    return messages.get(messages.size() / 2);
  }

  private Optional<Fact> findFlood() {
    List<RecordedMessage> messages = focus.serverMessages();
    long callCount =
        focus.run().calls().stream()
            .filter(call -> call.request().sentNanos() <= focus.endNanos())
            .count();
    if (messages.size() < FLOOD_MESSAGES_PER_CALL * callCount) {
      return Optional.empty();
    }
    for (int start = 0; start + FLOOD_MESSAGES_PER_SECOND < messages.size(); start++) {
      long startNanos = messages.get(start).sentNanos();
      if (messages.get(start + FLOOD_MESSAGES_PER_SECOND).sentNanos() - startNanos
          < NANOS_PER_SECOND) {
        return Optional.of(describeFlood(messages.subList(start, messages.size())));
      }
    }
    return Optional.empty();
  }

  private static Fact describeFlood(List<RecordedMessage> flood) {
    List<RecordedMessage> commonest =
        byFrequency(flood.stream().filter(message -> message.request().isEmpty()).toList()).stream()
            .findFirst()
            .orElse(flood);
    RecordedMessage example = middleOf(commonest);
    String sentence =
        "The servers sent %s like this one between %s and %s."
            .formatted(
                Phrases.count(commonest.size(), example.type() + " message"),
                Phrases.time(commonest.get(0).sentNanos()),
                Phrases.time(commonest.get(commonest.size() - 1).sentNanos()));
    return Fact.of(Kind.FLOOD, sentence, example).withContext(example.exchange());
  }

  /** Finds nodes that never communicated, although the anomaly involves several of them. */
  private Optional<Fact> findIsolation(Call failing) {
    boolean involvesOtherNode =
        focus.calls().stream().anyMatch(call -> !call.node().equals(failing.node()));
    // A sum depends on the amounts that the other nodes have received.
    boolean involvesAllNodes =
        focus.evidence().expectedSum().isPresent()
            && focus.run().calls().stream()
                .filter(call -> call.isOfMainPhase() && !call.node().equals(failing.node()))
                .anyMatch(
                    call -> call.request().numbers().stream().anyMatch(number -> number != 0));
    // Nodes can answer requests without data, such as those for IDs, each on its own.
    boolean sharesData =
        focus.run().calls().stream().anyMatch(call -> call.isOfMainPhase() && call.hasPayload());
    String sentence = "Until then, no node had sent a message to another node or to a store.";
    return focus.serverMessages().isEmpty() && sharesData && (involvesOtherNode || involvesAllNodes)
        ? Optional.of(
            Fact.of(Kind.NO_COMMUNICATION, sentence, failing.reply().orElse(failing.request())))
        : Optional.empty();
  }

  /**
   * Returns the dropped requests and replies of the RPCs that a node tried only once for a call.
   */
  private Stream<RecordedMessage> findDropsWithoutRetry(Call failing) {
    List<RecordedMessage> messages = focus.messagesDuring(failing);
    return messages.stream()
        .filter(message -> message.wasDropped() && message.exchange().get(0).isRequest())
        .filter(drop -> passesOn(drop.exchange().get(0), failing))
        .limit(MAX_DROPS_TO_CHECK)
        .filter(drop -> messages.stream().filter(drop.exchange().get(0)::isCopyOf).count() == 1);
  }

  /** Returns whether a call's node sent a copy of the call's request, or all of its numbers. */
  private static boolean passesOn(RecordedMessage message, Call call) {
    return message.src().equals(call.node())
        && (message.hasContentOf(call.request())
            || Subject.containsAll(message, call.request().numbers()));
  }

  /** Finds the first of some dropped messages of which no copy arrived in time. */
  static Optional<Fact> findDropWithoutCopy(Focus focus, Stream<RecordedMessage> drops) {
    Call failing = focus.failingCall().orElseThrow();
    return drops
        .filter(
            dropped ->
                focus.serverMessages().stream()
                    .noneMatch(other -> other.hasArrived() && other.isCopyOf(dropped)))
        .findFirst()
        .map(
            dropped ->
                Fact.of(
                    Kind.DROPPED_FOR_GOOD,
                    "The network dropped this %s, and no copy of it reached %s before the %s ended."
                        .formatted(dropped.type(), dropped.dest(), failing.type()),
                    dropped));
  }
}
