package dev.glomers.explanation.fact;

import dev.glomers.explanation.fact.Fact.Kind;
import dev.glomers.explanation.focus.BodyText;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.support.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks the facts about the key-value stores, from the stores' own reports on their calls. */
final class StoreFacts {
  private static final int MAX_VALUE_LENGTH = 24;

  private final Focus focus;
  private final BodyText bodyText;

  /** The calls that concern the anomaly's key, or all calls if the anomaly has no key. */
  private final List<StoreCall> calls;

  /** The same calls, by their node and {@linkplain StoreCall#location location}. */
  private final Map<String, List<StoreCall>> callsBySenderAndLocation = new HashMap<>();

  /** The locations that any node has read. */
  private final Set<String> readLocations = new HashSet<>();

  /** The locations that a node used while it served one of the anomaly's calls. */
  private final Set<String> locationsOfFocus = new HashSet<>();

  StoreFacts(Focus focus) {
    this.focus = focus;
    bodyText = new BodyText(focus.subject().withoutKey());
    List<StoreCall> all = StoreCall.among(focus.serverMessages());
    Set<String> locations = new HashSet<>();
    for (StoreCall call : all) {
      if (!locations.contains(call.location()) && focus.subject().isAddressedBy(call.request())) {
        locations.add(call.location());
      }
    }
    // A node that keeps all its keys in one value names none of them to the store.
    calls =
        all.stream()
            .filter(call -> locations.isEmpty() || locations.contains(call.location()))
            .toList();
    for (StoreCall call : calls) {
      callsBySenderAndLocation
          .computeIfAbsent(call.node() + " " + call.location(), unused -> new ArrayList<>())
          .add(call);
      if (call.isRead()) {
        readLocations.add(call.location());
      }
      if (focus.calls().stream()
          .anyMatch(served -> served.node().equals(call.node()) && served.spans(call.request()))) {
        locationsOfFocus.add(call.location());
      }
    }
  }

  Stream<Fact> findAll() {
    if (!focus.gravity().isAboutData()) {
      return findStaleErrorBeforeFailure().stream();
    }
    return Stream.of(
            findOverwrite().or(this::findLossyWrite), findRefusalNotRetried(), findStaleReply())
        .flatMap(Optional::stream);
  }

  /** Returns the calls that a call's node made for the same key, including the call itself. */
  private List<StoreCall> siblingsOf(StoreCall call) {
    return Objects.requireNonNull(
        callsBySenderAndLocation.get(call.node() + " " + call.location()));
  }

  /**
   * Returns the first call that meets a condition and is about the anomaly's value. Without such a
   * call, returns the first call that meets the condition and may still have affected the anomaly.
   */
  private Optional<StoreCall> findBest(Predicate<StoreCall> condition) {
    return calls.stream()
        .filter(this::isAboutValue)
        .filter(condition)
        .findFirst()
        .or(() -> calls.stream().filter(this::mayAffectAnomaly).filter(condition).findFirst());
  }

  /**
   * Any write can affect a result such as a sum. If the checker names a value, however, only the
   * locations that the nodes used during the anomaly's calls matter.
   */
  private boolean mayAffectAnomaly(StoreCall call) {
    return focus.evidence().subjectValue().isEmpty() || locationsOfFocus.contains(call.location());
  }

  /** Returns whether a call tries to write the anomaly's value, or replaces it. */
  private boolean isAboutValue(StoreCall call) {
    return !call.isRead()
        && Stream.concat(Stream.of(call), call.previousWrite().stream())
            .anyMatch(write -> focus.subject().isCarriedBy(write.request()));
  }

  private Optional<Fact> findOverwrite() {
    return findBest(this::replacesUnreadValue)
        .map(
            write -> {
              StoreCall replaced = write.previousWrite().orElseThrow();
              String sentence =
                  "%s wrote %s to %s without cas, over the %s that %s had written. %s had not read that value."
                      .formatted(
                          write.node(),
                          describe(write.result()),
                          describeKey(write),
                          describe(replaced.result()),
                          replaced.node(),
                          write.node());
              return Fact.of(Kind.OVERWRITE, sentence, write.request())
                  .withContext(contextOfReplacement(write));
            });
  }

  private boolean replacesUnreadValue(StoreCall write) {
    if (!write.access().type().equals("write")
        || !write.isEffectiveWrite()
        || write.previousWrite().isEmpty()) {
      return false;
    }
    StoreCall replaced = write.previousWrite().get();
    List<StoreCall> reads = readsBefore(write);
    if (reads.stream().anyMatch(read -> hasSameResult(read, replaced))) {
      return false;
    }
    // Nodes that all initialize a key with the same value lose nothing.
    if (reads.isEmpty() && hasSameResult(write, replaced)) {
      return false;
    }
    if (replaced.node().equals(write.node())) {
      // A node knows its own value, unless it wrote that value between another handler's read and
      // write.
      return !reads.isEmpty()
          && overlapsOwnWrite(reads.get(reads.size() - 1), replaced, write)
          && readsBeforeEachWrite(siblingsOf(write));
    }
    // Writing a key that nobody reads is a common way to make seq-kv catch up, and loses nothing.
    return readLocations.contains(write.location());
  }

  private boolean overlapsOwnWrite(StoreCall read, StoreCall replaced, StoreCall write) {
    return read.reply().id() < replaced.reply().id()
        && focus.run().calls().stream()
            .filter(call -> call.node().equals(write.node()))
            .anyMatch(call -> call.spans(read.request()) && call.spans(write.request()));
  }

  /**
   * Returns whether each write among some calls, apart from an initial one, has a read of its own.
   */
  private static boolean readsBeforeEachWrite(List<StoreCall> calls) {
    int unusedReads = 1;
    for (StoreCall call : calls) {
      unusedReads += call.isRead() ? 1 : -1;
      if (unusedReads < 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean hasSameResult(StoreCall first, StoreCall second) {
    return Objects.equals(first.access().result(), second.access().result());
  }

  /** Returns the reads of a write's key whose replies its sender had when it sent the write. */
  private List<StoreCall> readsBefore(StoreCall write) {
    return siblingsOf(write).stream()
        .filter(call -> call.isRead() && call.reply().arrivedBefore(write.request()))
        .toList();
  }

  /** Returns the replaced write, and the read on which the new write may be based. */
  private List<RecordedMessage> contextOfReplacement(StoreCall write) {
    List<RecordedMessage> context = new ArrayList<>();
    context.add(write.previousWrite().orElseThrow().request());
    List<StoreCall> reads = readsBefore(write);
    if (!reads.isEmpty()) {
      context.addAll(reads.get(reads.size() - 1).reply().exchange());
    }
    return context;
  }

  private Optional<Fact> findLossyWrite() {
    return findBest(write -> write.isEffectiveWrite() && findLoss(write).isPresent())
        .map(
            write -> {
              String sentence =
                  "The %s of %s replaced %s in %s with %s, which %s."
                      .formatted(
                          write.access().type(),
                          write.node(),
                          describe(write.previousWrite().orElseThrow().result()),
                          describeKey(write),
                          describe(write.result()),
                          findLoss(write).orElseThrow());
              return Fact.of(Kind.LOSSY_WRITE, sentence, write.request())
                  .withContext(contextOfReplacement(write));
            });
  }

  private Optional<String> findLoss(StoreCall write) {
    return write
        .previousWrite()
        .filter(unused -> readLocations.contains(write.location()))
        .flatMap(previous -> findLoss(previous.result(), write.result()));
  }

  /** Says what a new value lacks of an old one: an element, a field, or part of a number. */
  private Optional<String> findLoss(JsonTree oldTree, JsonTree newTree) {
    JsonTree before = oldTree.unquoted();
    JsonTree after = newTree.unquoted();
    if (before.isArray()) {
      Set<String> kept = new HashSet<>();
      after.elements().forEach(element -> kept.add(element.toString()));
      return IntStream.range(0, before.elements().size())
          .filter(index -> !kept.contains(before.get(index).toString()))
          .filter(index -> !isUpdated(before, index, after))
          .mapToObj(index -> "lacks " + describe(before.get(index)))
          .findFirst();
    }
    for (String name : before.fieldNames()) {
      Optional<String> loss =
          after.get(name).isMissing()
              ? Optional.of("lacks the field " + BodyText.cut(name, MAX_VALUE_LENGTH))
              : findLoss(before.get(name), after.get(name));
      if (loss.isPresent()) {
        return loss;
      }
    }
    return before
        .integer()
        .filter(old -> after.integer().filter(number -> number < old).isPresent())
        .map(old -> "is less than " + old);
  }

  /**
   * Returns whether an element of a list has a successor that holds no less. A list need not be a
   * log or a set: it can also be a vector of counters, or a table whose rows have no fixed order.
   */
  private boolean isUpdated(JsonTree before, int index, JsonTree after) {
    JsonTree element = before.get(index);
    List<JsonTree> successors =
        element.elements().isEmpty() ? List.of(after.get(index)) : after.elements();
    return after.elements().size() >= before.elements().size()
        && successors.stream().anyMatch(successor -> findLoss(element, successor).isEmpty());
  }

  private Optional<Fact> findRefusalNotRetried() {
    if (!focus.isFullyRecorded()) {
      return Optional.empty();
    }
    return findBest(call -> call.isRefusedWrite() && findReplyWithoutRetry(call).isPresent())
        .map(
            refused -> {
              RecordedMessage reply = findReplyWithoutRetry(refused).orElseThrow();
              String sentence =
                  "%s refused a cas of %s, and %s did not write that key again before the %s at %s."
                      .formatted(
                          refused.access().service(),
                          refused.node(),
                          refused.node(),
                          reply.type(),
                          Phrases.time(reply.sentNanos()));
              return Fact.of(Kind.REFUSAL_NOT_RETRIED, sentence, refused.reply())
                  .withContext(List.of(refused.request(), reply));
            });
  }

  /**
   * Returns the successful reply to a client that shows that a node gave up after a refusal. That
   * is the reply to the call for which the node sent the cas, if the node did not even read the key
   * again. For a cas of no known call, it is the failing reply, if the node never wrote the key
   * again. A cas that would have changed nothing needs no retry.
   */
  private Optional<RecordedMessage> findReplyWithoutRetry(StoreCall refused) {
    JsonTree body = refused.request().body();
    if (body.get("from").toString().equals(body.get("to").toString())) {
      return Optional.empty();
    }
    Optional<Call> owner = focus.attribution().findCallOf(refused.request());
    Optional<RecordedMessage> success =
        owner
            .or(focus::failingCall)
            .filter(call -> call.node().equals(refused.node()))
            // During init, a node may well find that another node has already created the key.
            .filter(call -> call.request().operation().isPresent())
            .flatMap(Call::reply)
            .filter(reply -> !reply.isError() && refused.reply().arrivedBefore(reply));
    if (success.isEmpty()) {
      return Optional.empty();
    }
    boolean mayHaveRetried =
        owner.isPresent()
            ? requestsAfter(refused, success.get().id()).findAny().isPresent()
            : !focus.run().transcript().isComplete()
                || requestsAfter(refused, focus.run().messages().size())
                    .anyMatch(request -> !request.type().equals("read"));
    return mayHaveRetried ? Optional.empty() : success;
  }

  /** Returns a node's requests for a key from a refusal up to an ID, whatever became of them. */
  private Stream<RecordedMessage> requestsAfter(StoreCall refused, long endId) {
    String key = refused.request().body().get("key").toString();
    return focus.run().messages().subList((int) refused.reply().id(), (int) endId).stream()
        .filter(message -> message.src().equals(refused.node()))
        .filter(message -> message.dest().equals(refused.request().dest()))
        .filter(refused.reply()::arrivedBefore)
        .filter(message -> message.body().get("key").toString().equals(key));
  }

  /**
   * Finds a stale reply whose value the failing node passed on to its client, or else one that
   * belongs to the failing call. A store's stale replies are too common to mention the others.
   */
  private Optional<Fact> findStaleReply() {
    if (focus.failingCall().isEmpty()) {
      return Optional.empty();
    }
    Call failing = focus.failingCall().get();
    List<StoreCall> received =
        calls.stream().filter(call -> failing.endsAfterArrivalOf(call.reply())).toList();
    Map<String, StoreCall> lastByLocation = new HashMap<>();
    received.forEach(call -> lastByLocation.put(call.location(), call));
    return received.stream()
        .filter(StoreCall::hasStaleReply)
        .filter(
            call ->
                failing.spans(call.request()) || call.equals(lastByLocation.get(call.location())))
        .filter(
            call ->
                hasPayload(failing, call.result())
                    || (focus.attribution().belongsTo(call.request(), failing)
                        && !isCorrectedByCas(call, failing)))
        .max(
            Comparator.comparing((StoreCall call) -> hasPayload(failing, call.result()))
                .thenComparing(StoreCall::isRead)
                .thenComparing(call -> focus.attribution().belongsTo(call.request(), failing)))
        .map(this::describeStaleReply);
  }

  /** A stale reply in a retry loop does no harm if the loop ends with a cas of the newest value. */
  private boolean isCorrectedByCas(StoreCall stale, Call failing) {
    return siblingsOf(stale).stream()
        .filter(call -> call.access().type().equals("cas") && call.isEffectiveWrite())
        .anyMatch(
            cas ->
                stale.reply().arrivedBefore(cas.request())
                    && failing.endsAfterArrivalOf(cas.reply()));
  }

  /**
   * Finds a stale error that was the last reply of a store before its receiver failed a call or
   * exited.
   */
  private Optional<Fact> findStaleErrorBeforeFailure() {
    return calls.stream()
        .filter(this::precedesFailure)
        .reduce((earlier, later) -> later)
        .filter(last -> last.reply().isError() && last.hasStaleReply())
        .map(this::describeStaleReply);
  }

  private boolean precedesFailure(StoreCall call) {
    if (focus.evidence() instanceof ProtocolViolation.Exited exited) {
      return call.node().equals(exited.node()) && call.reply().hasArrived();
    }
    return focus
        .failingCall()
        .filter(failing -> failing.hasFailed() && failing.spans(call.request()))
        .filter(failing -> failing.endsAfterArrivalOf(call.reply()))
        .filter(failing -> focus.attribution().belongsTo(call.request(), failing))
        .isPresent();
  }

  private static boolean hasPayload(Call call, JsonTree value) {
    return call.reply().stream()
        .flatMap(reply -> reply.payload().stream())
        .anyMatch(field -> field.toString().equals(value.toString()));
  }

  private Fact describeStaleReply(StoreCall call) {
    KvAccess access = call.access();
    String sentence =
        "%s answered the %s of %s from an outdated copy: %s already held %s."
            .formatted(
                access.service(),
                access.type(),
                call.node(),
                describeKey(call),
                describe(JsonTree.of(access.newest())));
    List<RecordedMessage> context = new ArrayList<>(List.of(call.request()));
    call.previousWrite().ifPresent(write -> context.add(write.request()));
    return Fact.of(Kind.STALE_REPLY, sentence, call.reply()).withContext(context);
  }

  private String describeKey(StoreCall call) {
    return "key " + describe(JsonTree.of(call.access().key()));
  }

  private String describe(JsonTree value) {
    return bodyText.describe(value, MAX_VALUE_LENGTH);
  }
}
