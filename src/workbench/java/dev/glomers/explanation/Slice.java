package dev.glomers.explanation;

import static java.util.stream.Collectors.toCollection;

import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.Subject;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.RecordedRun;
import dev.glomers.history.Operation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.evidence.CommonAnomalies;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Selects the few messages of a run that led to an anomaly. The calls of the focus, the messages
 * that facts cite and the leads always appear, and so do all calls of a small run. Further messages
 * are added in the order of their importance while there is room, and a message that keeps
 * repeating appears only twice.
 *
 * <p>Each offer answers a question that the reader of an explanation would ask next. An earlier
 * offer can take room from a later one, but never removes a message.
 *
 * <pre>
 * question                                      offer
 * Which write may have spoiled a sum?           offerExampleOfWrite
 * Who used the damaged key of a store?          StoreWork.accessesToDamagedKey
 * Who wrote the value, and where did it go?     offerHistoryOfValue
 * What became of a value that was never sent?   offerNearestDrop
 * Why was each of these messages sent?          offerCauses
 * What had peers told the node that failed?     offerInputs
 * Which amount may have missed that node?       offerLastDrops
 * What did the nodes do for these requests?     offerEffects
 * What do the nodes send in the background?     BackgroundWork.examples
 * To whom should a silent node have sent?       RecordedRun.setUpOf
 * </pre>
 */
final class Slice {
  private static final int MAX_MESSAGES = 16;
  private static final int MAX_REPETITIONS = 2;
  private static final int MAX_CALLS_OF_SMALL_RUN = 8;

  /** The most direct causes of a message that are shown, besides the request that began them. */
  private static final int MAX_CAUSES = 2;

  /** Nodes seldom wait longer than this for a reply, so they have dealt with any earlier drop. */
  private static final long MAX_NANOS_FROM_DROP = 5_000_000_000L;

  /**
   * The messages of one shape differ only in their payloads, or in a receiver that no client has
   * called.
   */
  private record Shape(String src, String dest, String type, List<SourceLine> stack) {}

  private final Focus focus;
  private final RecordedRun run;
  private final StoreWork storeWork;
  private final Set<RecordedMessage> selected =
      new TreeSet<>(Comparator.comparingLong(RecordedMessage::id));
  private final Map<Shape, Integer> countsByShape = new HashMap<>();

  private Slice(Focus focus, StoreWork storeWork) {
    this.focus = focus;
    run = focus.run();
    this.storeWork = storeWork;
  }

  /**
   * Returns the selected messages in the order of sending.
   *
   * @param leads the messages that a node handled just before it crashed or broke the protocol
   */
  static List<RecordedMessage> select(
      Focus focus, ValuePath path, StoreWork work, List<Fact> facts, List<RecordedMessage> leads) {
    Slice slice = new Slice(focus, work);
    List<RecordedMessage> cited =
        facts.stream()
            .flatMap(fact -> Stream.concat(fact.messageIds().stream(), fact.contextIds().stream()))
            .flatMap(id -> focus.run().message(id).stream())
            .toList();

    // These messages always appear.
    focus.calls().forEach(call -> call.request().exchange().forEach(slice::add));
    cited.forEach(slice::add);
    leads.forEach(slice::add);

    // The others are only offered, the most important ones first, and appear if there is room.
    if (focus.gravity().isAboutData()) {
      slice.offerExampleOfWrite();
      for (RecordedMessage access : slice.storeWork.accessesToDamagedKey(cited)) {
        slice.addIfRoom(access.exchange());
      }
      cited.forEach(slice::offerCauses);
    }
    slice.offerHistoryOfValue(path);
    if (facts.stream().anyMatch(fact -> fact.kind() == Fact.Kind.VALUE_NOT_SENT)) {
      slice.offerNearestDrop(path);
    }
    List.copyOf(slice.selected).forEach(slice::offerCauses);
    // Other work of the nodes would only distract from the messages between servers that a fact
    // cites.
    boolean showsOtherWork = cited.stream().noneMatch(RecordedMessage::isBetweenServers);
    if (showsOtherWork && focus.gravity().isAboutData()) {
      focus.failingCall().ifPresent(slice::offerInputs);
    }
    if (showsOtherWork && focus.evidence().expectedSum().isPresent()) {
      focus.failingCall().ifPresent(slice::offerLastDrops);
    }
    slice.offerEffects(leads);
    if (showsOtherWork && focus.gravity() != Gravity.BROKEN_PROTOCOL) {
      BackgroundWork.examples(focus, slice.selected)
          .forEach(example -> slice.offer(example.exchange()));
    }
    if (facts.stream().anyMatch(fact -> Hints.SILENCE.contains(fact.kind()))) {
      path.source()
          .flatMap(source -> focus.run().setUpOf(source.node()))
          .ifPresent(setUp -> slice.offer(setUp.request().exchange()));
    }

    // These messages always appear too. They come last, so that they take no offer's room.
    slice.addSmallRun();
    Set<Operation> proof = focus.evidence().proof().keySet();
    focus.run().calls().stream()
        .filter(call -> call.request().operation().filter(proof::contains).isPresent())
        .forEach(call -> call.request().exchange().forEach(slice::add));
    return List.copyOf(slice.selected);
  }

  /**
   * Adds all calls until the anomaly if they are few, and all messages between servers too if they
   * fit. If the final calls make them too many, it leaves out those that succeeded at other nodes.
   */
  private void addSmallRun() {
    List<Call> calls =
        run.calls().stream()
            .filter(call -> call.request().operation().isPresent())
            .filter(call -> focus.precedesEnd(call.request()))
            .collect(toCollection(ArrayList::new));
    if (calls.size() > MAX_CALLS_OF_SMALL_RUN) {
      calls.removeIf(call -> !call.isOfMainPhase() && !isAtFailingNode(call) && !call.hasFailed());
    }
    // A storm has few calls only because its messages have cut the run short.
    if (calls.size() > MAX_CALLS_OF_SMALL_RUN
        || run.run().anomalies().stream().anyMatch(CommonAnomalies.STORM::matches)) {
      return;
    }
    calls.forEach(call -> call.request().exchange().forEach(this::add));
    List<RecordedMessage> others =
        focus.serverMessages().stream()
            .filter(message -> !selected.contains(message) && !servesHiddenCall(message))
            .toList();
    if (selected.size() + others.size() <= MAX_MESSAGES) {
      for (RecordedMessage message : others) {
        if (message.request().map(selected::contains).orElse(!hasEnoughCopies(message))) {
          add(message);
        }
      }
    }
  }

  /** The same request to a store is another step of the work if it serves another call. */
  private boolean hasEnoughCopies(RecordedMessage message) {
    return selected.stream()
            .filter(message::isCopyOf)
            .filter(
                copy ->
                    !copy.isToService() || run.firstCauseOf(copy).equals(run.firstCauseOf(message)))
            .count()
        >= MAX_REPETITIONS;
  }

  private boolean servesHiddenCall(RecordedMessage message) {
    RecordedMessage firstCause = run.firstCauseOf(message);
    return firstCause.operation().isPresent() && !selected.contains(firstCause);
  }

  private boolean isAtFailingNode(Call call) {
    return focus.failingNode().equals(Optional.of(call.node()));
  }

  private Shape shapeOf(RecordedMessage message) {
    boolean isBystander =
        Packet.isNode(message.dest())
            && focus.calls().stream().noneMatch(call -> call.node().equals(message.dest()));
    return new Shape(
        message.src(), isBystander ? "" : message.dest(), message.type(), message.origin().stack());
  }

  private void add(RecordedMessage message) {
    if (selected.add(message)) {
      countsByShape.merge(shapeOf(message), 1, Integer::sum);
    }
  }

  /**
   * Adds some messages that belong together, if all fit, the first is not a mere repetition, and
   * they are not about another key.
   */
  private void offer(List<RecordedMessage> messages) {
    List<RecordedMessage> added =
        messages.stream().filter(message -> !selected.contains(message)).toList();
    boolean isRepetition =
        !added.isEmpty()
            && added.get(0).isBetweenServers()
            && (countsByShape.getOrDefault(shapeOf(added.get(0)), 0) >= MAX_REPETITIONS
                || hasEnoughCopies(added.get(0)));
    if (!isRepetition && added.stream().noneMatch(focus::isAboutAnotherKey)) {
      addIfRoom(added);
    }
  }

  private void addIfRoom(List<RecordedMessage> messages) {
    if (selected.size() + messages.size() <= MAX_MESSAGES) {
      messages.forEach(this::add);
    }
  }

  /** Offers the writes that concern the anomaly, and the hops of the value between the nodes. */
  private void offerHistoryOfValue(ValuePath path) {
    focus.supportingCalls().stream()
        .filter(Call::hasPayload)
        .forEach(call -> offer(call.request().exchange()));
    path.hops().forEach(hop -> offer(List.of(hop)));
  }

  /**
   * Offers the dropped message that a node with the value sent closest to the time at which it got
   * the value, to a node without the value. The code that handles a timeout often loses other data
   * too, and the message brings its partition into the rows.
   */
  private void offerNearestDrop(ValuePath path) {
    Map<String, Long> receiptNanosByNode = new HashMap<>();
    path.receipts()
        .forEach(
            carrier -> receiptNanosByNode.merge(carrier.dest(), carrier.arrivedNanos(), Math::min));
    ToLongFunction<RecordedMessage> distance =
        drop -> Math.abs(drop.sentNanos() - receiptNanosByNode.getOrDefault(drop.src(), 0L));
    String failingNode = focus.failingNode().orElseThrow();
    focus.serverMessages().stream()
        .filter(message -> message.wasDropped() && receiptNanosByNode.containsKey(message.src()))
        .filter(drop -> !receiptNanosByNode.containsKey(drop.dest()))
        .filter(drop -> distance.applyAsLong(drop) <= MAX_NANOS_FROM_DROP)
        .min(
            Comparator.comparing((RecordedMessage drop) -> !drop.dest().equals(failingNode))
                .thenComparingLong(distance))
        .ifPresent(drop -> addIfRoom(List.of(drop)));
  }

  /**
   * An anomaly such as a wrong sum names only a read. If no fact has singled out a write, one write
   * stands for all: one that gave up after a refusal, and so may not have counted, or else the last
   * of those that changed a store most often, and so may have counted twice.
   */
  private void offerExampleOfWrite() {
    if (selected.stream().anyMatch(RecordedMessage::isBetweenServers)
        || focus.calls().stream().anyMatch(Call::hasPayload)) {
      return;
    }
    Comparator<Call> bySuspicion =
        Comparator.comparing((Call call) -> storeWork.findAbandonedWrite(call).isPresent())
            .thenComparingInt(call -> storeWork.writesFor(call).size());
    Optional<Call> example =
        run.calls().stream()
            .filter(call -> call.isOfMainPhase() && call.request().sentNanos() <= focus.endNanos())
            .filter(call -> call.request().numbers().stream().anyMatch(number -> number != 0))
            .max(bySuspicion.thenComparingLong(call -> call.request().id()));
    if (example.isPresent()) {
      offer(example.get().request().exchange());
      storeWork.findAbandonedWrite(example.get()).ifPresent(cas -> offer(cas.request().exchange()));
      storeWork.writesFor(example.get()).forEach(write -> offer(write.request().exchange()));
    }
  }

  /** Offers the last data that each server sent to a call's node, if the network dropped it. */
  private void offerLastDrops(Call call) {
    Map<String, RecordedMessage> lastBySender = new LinkedHashMap<>();
    focus.serverMessages().stream()
        .filter(message -> message.dest().equals(call.node()) && !message.numbers().isEmpty())
        .forEach(message -> lastBySender.put(message.src(), message));
    addIfRoom(lastBySender.values().stream().filter(RecordedMessage::wasDropped).toList());
  }

  /** Offers the client's call that led to a message, and the message's most direct causes. */
  private void offerCauses(RecordedMessage message) {
    List<RecordedMessage> causes = run.causesOf(message);
    causes.stream()
        .filter(cause -> cause.operation().isPresent())
        .forEach(request -> offer(request.exchange()));
    causes.stream()
        .limit(MAX_CAUSES)
        .filter(RecordedMessage::isBetweenServers)
        .forEach(cause -> offer(List.of(cause)));
  }

  /**
   * Offers the last request of each type that peers sent to a call's node before its reply, or with
   * which a client changed its fields, unless one of that type is selected already. Each type has a
   * handler that may have changed the data.
   */
  private void offerInputs(Call call) {
    Map<String, RecordedMessage> lastByType = new LinkedHashMap<>();
    run.messages().stream()
        .filter(
            message ->
                message.isBetweenServers()
                    || (message.operation().isPresent() && !message.changedFields().isEmpty()))
        .filter(message -> message.request().isEmpty() && call.endsAfterArrivalOf(message))
        .filter(focus.subject()::sharesKeyWith)
        .forEach(message -> lastByType.put(message.isFromClient() + message.type(), message));
    selected.stream()
        .filter(call::endsAfterArrivalOf)
        .forEach(message -> lastByType.remove(message.isFromClient() + message.type()));
    lastByType.values().forEach(message -> offer(List.of(message)));
  }

  /**
   * Offers what the nodes did for each selected request of a client, and for each lead. They take
   * turns, so that one long sequence cannot use up the room.
   */
  private void offerEffects(List<RecordedMessage> leads) {
    List<Call> calls = new ArrayList<>(focus.failingCall().stream().toList());
    run.calls().stream().filter(call -> selected.contains(call.request())).forEach(calls::add);
    boolean hasOrigins = run.hasOrigins();
    List<Deque<RecordedMessage>> sequences = new ArrayList<>();
    for (Call call : calls.stream().distinct().toList()) {
      sequences.add(
          inOrderOfImportance(call, hasOrigins ? effectsOf(call.request()) : companionsOf(call)));
    }
    leads.forEach(lead -> sequences.add(new ArrayDeque<>(effectsOf(lead))));
    sequences.removeIf(Deque::isEmpty);
    while (!sequences.isEmpty() && selected.size() < MAX_MESSAGES) {
      sequences.forEach(sequence -> offer(sequence.remove().exchange()));
      sequences.removeIf(Deque::isEmpty);
    }
  }

  /**
   * Orders the requests among a call's messages, and leaves out those about other keys than the
   * anomaly's. The last steps before a reply decide that reply, so they come first.
   */
  private Deque<RecordedMessage> inOrderOfImportance(Call call, List<RecordedMessage> messages) {
    List<RecordedMessage> requests =
        messages.stream().filter(message -> message.request().isEmpty()).toList();
    Deque<RecordedMessage> ordered = new ArrayDeque<>();
    for (RecordedMessage message :
        prefer(prefer(requests, focus.subject()::sharesKeyWith), focus.subject()::namesKey)) {
      if (call.reply().isPresent() && !call.timedOut() && call.spans(message)) {
        ordered.addFirst(message);
      } else {
        ordered.addLast(message);
      }
    }
    return ordered;
  }

  /** Returns the messages that meet a condition, or all messages if none does. */
  private static List<RecordedMessage> prefer(
      List<RecordedMessage> messages, Predicate<RecordedMessage> condition) {
    List<RecordedMessage> preferred = messages.stream().filter(condition).toList();
    return preferred.isEmpty() ? messages : preferred;
  }

  /** Returns the messages between servers that a message caused, directly or not. */
  private List<RecordedMessage> effectsOf(RecordedMessage cause) {
    Set<RecordedMessage> causes = new HashSet<>(List.of(cause));
    List<RecordedMessage> effects = new ArrayList<>();
    for (RecordedMessage message : focus.serverMessages()) {
      if (run.causeOf(message).filter(causes::contains).isPresent()) {
        causes.add(message);
        effects.add(message);
      }
    }
    return effects;
  }

  /**
   * Returns the messages that a real process sent during a call, and that may concern the call: all
   * of them if no other call was open, and otherwise those that contain all numbers of the request,
   * or the anomaly's key. Nothing ties these messages to the call, so their rows are not marked as
   * caused.
   */
  private List<RecordedMessage> companionsOf(Call call) {
    boolean isOnlyCall = focus.isOnlyOpenCall(call);
    List<Long> numbers = call.request().numbers();
    return focus.messagesDuring(call).stream()
        .filter(message -> message.src().equals(call.node()) && message.request().isEmpty())
        .filter(message -> isOnlyCall || Subject.containsAll(message, numbers) || hasKey(message))
        .toList();
  }

  private boolean hasKey(RecordedMessage message) {
    return focus.subject().key().isPresent() && focus.subject().sharesKeyWith(message);
  }
}
