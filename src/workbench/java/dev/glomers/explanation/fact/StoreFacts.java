package dev.glomers.explanation.fact;

import dev.glomers.explanation.fact.Fact.Kind;
import dev.glomers.explanation.focus.BodyText;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.Subject;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.simulation.network.KvAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks the facts about the key-value stores, from the stores' own reports on their calls. Correct
 * nodes also overwrite values, lose races and get stale replies. Each search therefore starts at
 * the wrong reply, and finds only an access that removed, hid or repeated what the anomaly names.
 */
final class StoreFacts {
  private static final int MAX_VALUE_LENGTH = 24;
  private static final int MAX_WRITES_TO_CHECK = 20;

  private final Focus focus;
  private final ValuePath path;
  private final BodyText bodyText;
  private final List<StoreCall> calls;

  StoreFacts(Focus focus, ValuePath path, List<StoreCall> calls) {
    this.focus = focus;
    this.path = path;
    this.calls = calls;
    bodyText = new BodyText(focus.subject().withoutKey());
  }

  Stream<Fact> findAll() {
    if (focus.evidence().expectedSum().isPresent()) {
      return focus.failingCall().stream().flatMap(this::explainSum);
    }
    return focus.evidence().subjectValue().isPresent()
        ? explainValue().stream()
        : focus.failingCall().flatMap(this::explainError).stream();
  }

  /** Finds the error of an outdated copy that a node got before it refused a call. */
  private Optional<Fact> explainError(Call call) {
    return StoreCall.lastSeenBy(call, calls).stream()
        .filter(read -> call.request().wasRefused() && call.spans(read.request()))
        .filter(read -> read.reply().isError() && read.access().isStale())
        .findFirst()
        .map(this::describeStaleReply);
  }

  private Stream<Fact> explainSum(Call read) {
    Optional<Long> returned = read.reply().flatMap(reply -> reply.numbers().stream().findFirst());
    if (returned.isEmpty()) {
      return Stream.empty();
    }
    long expected = focus.evidence().expectedSum().orElseThrow();
    StoredSum sum =
        new StoredSum(returned.get(), expected, StoreCall.lastSeenBy(read, calls), calls);
    return Stream.of(
            findOverwrite(sum.overwrites()), sum.findStaleTerm().map(this::describeStaleReply))
        .flatMap(Optional::stream);
  }

  private Optional<Fact> explainValue() {
    if (focus.collidingCalls().isEmpty()) {
      return path.source().isEmpty() ? Optional.empty() : explainMissingValue(focus.calls().get(0));
    }
    return findOverwrite(
        calls.stream()
            .filter(this::claimsValue)
            .filter(write -> write.previousWrite().filter(this::claimsValue).isPresent()));
  }

  /**
   * Returns whether one of the anomaly's calls read a counter or a list, and then advanced it to
   * the value that two calls got. A node that counts from 0 advances it to the next number.
   */
  private boolean claimsValue(StoreCall write) {
    Optional<StoreCall> read = write.basis().filter(StoreCall::isRead);
    if (read.isEmpty()
        || focus.calls().stream()
            .filter(call -> call.node().equals(write.node()))
            .noneMatch(call -> call.spans(read.get().request()) && call.spans(write.request()))) {
      return false;
    }
    long position = contentOf(write).integer().orElse((long) contentOf(write).elements().size());
    long value = focus.subject().value().orElseThrow();
    return (position == value || position == value + 1)
        && !focus.isAboutAnotherKey(write.request());
  }

  /**
   * Looks at the keys that got the value during its client's call, and in which the target did not
   * find it. Either the target's read was stale, or a write had replaced a list that had the value.
   */
  private Optional<Fact> explainMissingValue(Call target) {
    Set<String> locations = StoreCall.locationsOf(calls.stream().filter(this::storesValue));
    List<StoreCall> reads =
        StoreCall.lastSeenBy(target, calls).stream()
            .filter(call -> call.isRead() && target.spans(call.request()))
            .filter(read -> locations.contains(read.location()) && !hasValue(read))
            .toList();
    Set<String> damaged = StoreCall.locationsOf(reads.stream());
    Stream<StoreCall> lists =
        calls.stream().filter(call -> damaged.contains(call.location()) && hasList(call));
    Optional<StoreCall> stale = reads.stream().filter(this::lacksStoredValue).findFirst();
    return stale
        .map(this::describeStaleReply)
        .or(() -> findOverwrite(lists.filter(this::lacksStoredValue)));
  }

  private boolean storesValue(StoreCall write) {
    return write.isEffectiveWrite()
        && path.source().orElseThrow().spans(write.request())
        && hasValue(write)
        && !focus.isAboutAnotherKey(write.request());
  }

  private boolean lacksStoredValue(StoreCall call) {
    return !hasValue(call) && call.previousWrite().filter(this::hasValue).isPresent();
  }

  /** The first number of a pair in a list is an offset, and may equal the value by chance. */
  private boolean hasValue(StoreCall call) {
    List<JsonTree> contents =
        new ArrayList<>(hasList(call) ? contentOf(call).elements() : List.of(call.result()));
    contents.replaceAll(
        entry -> entry.isArray() && entry.elements().size() == 2 ? entry.get(1) : entry);
    return Subject.contains(contents, focus.subject().value().orElseThrow());
  }

  private static boolean hasList(StoreCall call) {
    return contentOf(call).isArray();
  }

  /** Returns a call's value, without the quotes or the object of one field around it. */
  private static JsonTree contentOf(StoreCall call) {
    JsonTree stored = call.result().unquoted();
    return stored.fieldNames().size() == 1 ? stored.get(0) : stored;
  }

  /** Finds a harmful write without cas whose sender had not read the value that it replaced. */
  private Optional<Fact> findOverwrite(Stream<StoreCall> harmful) {
    return harmful
        .filter(write -> write.isPlainWrite() && write.isEffectiveWrite())
        .filter(write -> write.previousWrite().isPresent())
        .filter(write -> !write.basis().equals(write.previousWrite()))
        .limit(MAX_WRITES_TO_CHECK)
        .filter(write -> !hasReadReplacedValue(write))
        .findFirst()
        .map(this::describeOverwrite);
  }

  private boolean hasReadReplacedValue(StoreCall write) {
    StoreCall replaced = write.previousWrite().orElseThrow();
    return calls.stream()
        .filter(call -> call.node().equals(write.node()))
        .filter(call -> call.location().equals(write.location()))
        .filter(read -> read.isRead() && read.reply().arrivedBefore(write.request()))
        .anyMatch(read -> Objects.equals(read.access().result(), replaced.access().result()));
  }

  private Fact describeOverwrite(StoreCall write) {
    StoreCall replaced = write.previousWrite().orElseThrow();
    String sentence =
        "%s wrote %s to %s without cas, over the %s that %s had written. %s had not read that value."
            .formatted(
                write.node(),
                bodyText.describeBeside(write.result(), replaced.result(), MAX_VALUE_LENGTH),
                describeKey(write),
                bodyText.describeBeside(replaced.result(), write.result(), MAX_VALUE_LENGTH),
                replaced.node(),
                write.node());
    List<RecordedMessage> context = new ArrayList<>(List.of(replaced.request()));
    Optional<StoreCall> read = write.basis().filter(StoreCall::isRead);
    read.ifPresent(found -> context.addAll(found.reply().exchange()));
    return Fact.of(Kind.OVERWRITE, sentence, write.request()).withContext(context);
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
                describe(call.newest()));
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
