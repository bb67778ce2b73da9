package dev.glomers.explanation.fact;

import dev.glomers.explanation.fact.Fact.Kind;
import dev.glomers.explanation.focus.BodyText;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.simulation.network.KvAccess;
import dev.glomers.support.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the facts about the key-value stores, from the stores' own reports on their calls. Correct
 * nodes also overwrite values, lose races and get stale replies. Each search therefore starts at
 * the wrong reply, and finds only an access that removed, hid or repeated what the anomaly names.
 */
final class StoreFacts {
  private static final int MAX_VALUE_LENGTH = 24;

  /** The most accesses that are tried as a fact's example, because each try searches the run. */
  private static final int MAX_EXAMPLES_TO_TRY = 20;

  private final Focus focus;
  private final ValuePath path;
  private final BodyText bodyText;
  private final List<StoreCall> calls;

  StoreFacts(Focus focus, ValuePath path) {
    this.focus = focus;
    this.path = path;
    bodyText = new BodyText(focus.subject().withoutKey());
    calls = StoreCall.among(focus.serverMessages());
  }

  Stream<Fact> findAll() {
    if (!focus.gravity().isAboutData()) {
      return Stream.empty();
    }
    if (focus.evidence().expectedSum().isPresent()) {
      return focus.failingCall().stream().flatMap(this::explainSum);
    }
    return focus.evidence().subjectValue().isPresent() ? explainValue().stream() : Stream.empty();
  }

  private Stream<Fact> explainSum(Call read) {
    Optional<Long> returned = read.reply().flatMap(reply -> reply.numbers().stream().findFirst());
    if (returned.isEmpty()) {
      return Stream.empty();
    }
    long expected = focus.evidence().expectedSum().orElseThrow();
    StoredSum sum =
        new StoredSum(returned.get(), expected, StoreCall.lastSeenBy(read, calls).values(), calls);
    return Stream.of(
            findRefusalNotRetried(sum),
            findOverwrite(sum.overwrites()),
            sum.findStaleTerm().map(this::describeStaleReply))
        .flatMap(Optional::stream);
  }

  private Optional<Fact> explainValue() {
    StoredValue value = new StoredValue(focus, calls);
    if (!focus.collidingCalls().isEmpty()) {
      return findOverwrite(calls.stream().filter(value::isRepeatedBy));
    }
    Optional<StoreCall> loss =
        path.target().flatMap(target -> value.findLoss(path.source().orElseThrow(), target));
    return loss.filter(StoreCall::isRead)
        .map(this::describeStaleReply)
        .or(() -> findOverwrite(loss.stream()));
  }

  /**
   * Finds a write without cas, among some harmful writes, whose sender did not know the old value.
   */
  private Optional<Fact> findOverwrite(Stream<StoreCall> harmful) {
    return harmful
        .filter(write -> write.isPlainWrite() && write.isEffectiveWrite())
        .filter(write -> write.previousWrite().isPresent())
        .filter(write -> !write.basis().equals(write.previousWrite()))
        .limit(MAX_EXAMPLES_TO_TRY)
        .filter(write -> !hasReadReplacedValue(write))
        .findFirst()
        .map(this::describeOverwrite);
  }

  private boolean hasReadReplacedValue(StoreCall write) {
    StoreCall replaced = write.previousWrite().orElseThrow();
    return calls.stream()
        .filter(
            call -> call.node().equals(write.node()) && call.location().equals(write.location()))
        .filter(read -> read.isRead() && read.reply().arrivedBefore(write.request()))
        .anyMatch(read -> Objects.equals(read.access().result(), replaced.access().result()));
  }

  private Fact describeOverwrite(StoreCall write) {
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
    List<RecordedMessage> context = new ArrayList<>(List.of(replaced.request()));
    write
        .basis()
        .filter(StoreCall::isRead)
        .ifPresent(read -> context.addAll(read.reply().exchange()));
    return Fact.of(Kind.OVERWRITE, sentence, write.request()).withContext(context);
  }

  private Optional<Fact> findRefusalNotRetried(StoredSum sum) {
    List<StoreCall> abandoned =
        sum.refusals().filter(cas -> findAcknowledgment(cas).isPresent()).toList();
    return sum.accountForAbsentAmount(abandoned, StoredSum::incrementOf)
        .findFirst()
        .map(this::describeRefusal);
  }

  /** Returns a node's next message after a refusal, if it acknowledges the refused amount. */
  private Optional<RecordedMessage> findAcknowledgment(StoreCall refused) {
    if (!refused.reply().hasArrived()) {
      return Optional.empty();
    }
    List<RecordedMessage> messages = focus.run().messages();
    return messages.subList((int) refused.reply().id(), messages.size()).stream()
        .filter(next -> next.src().equals(refused.node()) && refused.reply().arrivedBefore(next))
        .findFirst()
        .flatMap(RecordedMessage::request)
        .filter(request -> request.isFromClient() && request.arrivedBefore(refused.request()))
        .filter(
            request ->
                !request.wasRefused() && request.numbers().contains(StoredSum.incrementOf(refused)))
        .flatMap(RecordedMessage::reply);
  }

  private Fact describeRefusal(StoreCall refused) {
    RecordedMessage reply = findAcknowledgment(refused).orElseThrow();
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
