package dev.glomers.explanation.focus;

import static dev.glomers.explanation.recording.RecordedMessage.BY_ARRIVAL;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The messages between servers that may have carried the anomaly's value, from the client that sent
 * it. A fact may say that the value was in no other message. To say that the value was in one of
 * these messages, a fact must ask {@link #isCertainIn}.
 */
public final class ValuePath {
  /** The most messages that stand for a value that never reached the failing node. */
  private static final int MAX_EXAMPLES = 3;

  private final Focus focus;
  private final Optional<Call> source;
  private final Optional<ValueIdentity> identity;
  private final List<RecordedMessage> carriers = new ArrayList<>();

  /** The fields that hold the value's number in messages that are no carriers, such as a term. */
  private final Set<String> otherFields = new TreeSet<>();

  public ValuePath(Focus focus) {
    this.focus = focus;
    Subject subject = focus.subject();
    source = findSource(focus);
    identity = source.map(call -> new ValueIdentity(focus, call));
    long firstId = source.map(call -> call.request().id()).orElse(0L);
    List<RecordedMessage> candidates =
        focus.serverMessages().stream()
            .filter(message -> message.id() > firstId)
            .filter(subject::isCarriedBy)
            .toList();
    ValuePlaces places = new ValuePlaces(focus, source);
    for (RecordedMessage message : candidates) {
      if (message.isError()) {
        otherFields.add("text");
      } else if (!places.isAboutOtherKeys(message)) {
        Set<String> lookalikes = places.findLookalikes(message);
        otherFields.addAll(lookalikes);
        if (lookalikes.isEmpty()) {
          carriers.add(message);
        }
      }
    }
  }

  /**
   * If the checker names a value, it also names the write, after the operation that is wrong. Any
   * other request may have the same number for another reason, such as the offset of a poll.
   */
  private static Optional<Call> findSource(Focus focus) {
    Subject subject = focus.subject();
    Stream<Call> candidates =
        focus.evidence().subjectValue().isPresent()
            ? focus.calls().stream().skip(1)
            : focus.supportingCalls().stream();
    return candidates
        .filter(call -> subject.isPairedIn(call.request()))
        .filter(call -> !ValueIdentity.fieldsWithValue(subject, call.request()).isEmpty())
        .findFirst()
        .filter(call -> focus.failingCall().filter(call::equals).isEmpty());
  }

  /** Returns whether the number in a carrier is the client's value, and no size or offset. */
  public boolean isCertainIn(RecordedMessage carrier) {
    return identity.filter(known -> known.isCertainIn(carrier)).isPresent();
  }

  /** Returns the earlier call in which a client sent the value. */
  public Optional<Call> source() {
    return source;
  }

  /** Returns the anomaly's last call whose reply should have had the value, but lacks it. */
  public Optional<Call> target() {
    return focus.calls().stream()
        .filter(
            call ->
                source
                    .filter(sent -> call.endsAfter(sent.request()) && !sent.equals(call))
                    .isPresent())
        .filter(this::lacksValue)
        .max(Comparator.comparingLong(Call::endNanos))
        .map(this::followForwarding);
  }

  /**
   * Returns the forwarded copy of a call if another node answered that copy without the value, and
   * otherwise the call itself.
   */
  private Call followForwarding(Call call) {
    List<Call> copies =
        focus.messagesDuring(call).stream()
            .filter(message -> message.src().equals(call.node()) && !message.isToService())
            .filter(message -> message.reply().filter(call::endsAfterArrivalOf).isPresent())
            .filter(message -> message.hasContentOf(call.request()))
            .map(Call::new)
            .toList();
    return copies.size() == 1 && lacksValue(copies.get(0)) ? copies.get(0) : call;
  }

  private boolean lacksValue(Call call) {
    return call.reply()
        .filter(reply -> !reply.payload().isEmpty() && !focus.subject().isPairedIn(reply))
        .isPresent();
  }

  /** Returns the client's request with the value and the carriers, as far as they have arrived. */
  public List<RecordedMessage> receipts() {
    return Stream.concat(source.map(Call::request).stream(), carriers.stream())
        .filter(RecordedMessage::hasArrived)
        .toList();
  }

  /** Returns the messages that contain the value, since its source if it has one. */
  public List<RecordedMessage> carriers() {
    return carriers;
  }

  /**
   * Names the value for a sentence about its carriers. The text also names the fields in which
   * other messages have the same number, so that the sentence stays true of all messages.
   */
  public String describeValue() {
    String value = focus.subject().describe();
    return otherFields.isEmpty()
        ? value
        : value + " (outside the field " + String.join(" or ", otherFields) + ")";
  }

  /** Returns the carriers that reached a call's node before the call ended. */
  public List<RecordedMessage> arrivalsFor(Call call) {
    return carriers.stream().filter(call::endsAfterArrivalOf).toList();
  }

  /**
   * Finds the message whose handler ended the value's way to the target: one that removed the value
   * from a field, or else the first that the target sent to a node whose carrier had been dropped,
   * or else one that may have overwritten the value.
   */
  public Optional<RecordedMessage> findErasure() {
    String target = target().map(Call::node).orElse("");
    List<RecordedMessage> suspects =
        focus.run().messages().stream()
            .filter(message -> message.involves(target) && !message.changedFields().isEmpty())
            .filter(message -> source.orElseThrow().request().id() < message.id())
            .filter(focus::precedesEnd)
            .toList();
    return suspects.stream()
        .filter(this::removesValueFromField)
        .findFirst()
        .or(() -> findReplyAfterDrop(suspects, target))
        .or(() -> target().flatMap(this::findOverwrite));
  }

  private boolean removesValueFromField(RecordedMessage message) {
    long value = focus.subject().value().orElseThrow();
    return message.changedFields().stream().anyMatch(change -> change.mayRemove(value));
  }

  private Optional<RecordedMessage> findReplyAfterDrop(List<RecordedMessage> suspects, String to) {
    return carriers.stream()
        .filter(carrier -> carrier.wasDropped() && carrier.dest().equals(to))
        .reduce((earlier, later) -> later)
        .flatMap(
            dropped ->
                suspects.stream()
                    .filter(reply -> reply.request().isPresent() && reply.id() > dropped.id())
                    .filter(reply -> reply.dest().equals(dropped.src()))
                    .findFirst());
  }

  /** Finds the first other data that a peer sent to the target after the value's last arrival. */
  private Optional<RecordedMessage> findOverwrite(Call target) {
    Subject subject = focus.subject();
    Optional<RecordedMessage> last =
        Stream.concat(source.map(Call::request).stream(), carriers.stream())
            .filter(message -> target.endsAfterArrivalOf(message) && subject.isPairedIn(message))
            .max(BY_ARRIVAL);
    Set<String> types = Set.copyOf(carriers.stream().map(RecordedMessage::type).toList());
    // Without keys, only a list that has the older values of the reply can have replaced the state.
    Optional<Long> older =
        target.reply().orElseThrow().numbers().stream()
            .filter(number -> number < subject.value().orElseThrow())
            .findFirst();
    Predicate<RecordedMessage> mayReplace =
        subject.key().isPresent()
            ? data -> types.contains(data.type()) && subject.sharesKeyWith(data)
            : data ->
                (types.contains(data.type()) || data.bodyText().contains("["))
                    && older.stream().allMatch(value -> Subject.contains(data.payload(), value));
    return focus.serverMessages().stream()
        .filter(message -> target.endsAfterArrivalOf(message) && message.access().isEmpty())
        .filter(message -> last.isPresent() && BY_ARRIVAL.compare(message, last.get()) > 0)
        .sorted(BY_ARRIVAL)
        .filter(mayReplace)
        .findFirst();
  }

  /** Returns the hops by which the value came closest to the failing node, last hop first. */
  public List<RecordedMessage> hops() {
    if (source.isEmpty() || focus.failingCall().isEmpty()) {
      return List.of();
    }
    String failingNode = target().orElse(focus.failingCall().get()).node();
    // A store may hold any number under a name that is built from the key.
    List<RecordedMessage> paired =
        carriers.stream()
            .filter(focus.subject()::isPairedIn)
            .filter(carrier -> !carrier.exchange().get(0).isToService() || isCertainIn(carrier))
            .toList();
    Optional<RecordedMessage> hop =
        paired.stream()
            .filter(message -> message.dest().equals(failingNode))
            .reduce((first, other) -> other.arrivedNanos() < first.arrivedNanos() ? other : first);
    if (hop.isEmpty()) {
      return paired.stream().limit(MAX_EXAMPLES).toList();
    }
    List<RecordedMessage> hops = new ArrayList<>();
    while (hop.isPresent()) {
      RecordedMessage later = hop.get();
      hops.add(later);
      hop =
          paired.stream()
              .filter(unused -> !later.src().equals(source.get().node()))
              .filter(earlier -> earlier.dest().equals(later.src()) && earlier.arrivedBefore(later))
              .findFirst();
    }
    return List.copyOf(hops);
  }
}
