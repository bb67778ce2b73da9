package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The messages between servers that carried the anomaly's value, from the client that sent it. */
public final class ValuePath {
  /** The most messages that stand for a value that never reached the failing node. */
  private static final int MAX_EXAMPLES = 3;

  private final Focus focus;
  private final Optional<Call> source;
  private final List<RecordedMessage> carriers = new ArrayList<>();

  /** The fields that hold the value's number in messages that are no carriers, such as a term. */
  private final Set<String> otherFields = new TreeSet<>();

  public ValuePath(Focus focus) {
    this.focus = focus;
    Subject subject = focus.subject();
    source =
        Stream.concat(focus.calls().stream(), focus.supportingCalls().stream())
            .filter(call -> subject.isPairedIn(call.request()))
            .filter(call -> focus.failingCall().filter(call::equals).isEmpty())
            .findFirst();
    long firstId = source.map(call -> call.request().id()).orElse(0L);
    List<RecordedMessage> candidates =
        focus.serverMessages().stream()
            .filter(message -> message.id() > firstId)
            .filter(subject::isCarriedBy)
            .toList();
    DataFields dataFields = new DataFields(focus);
    for (RecordedMessage message : candidates) {
      JsonTree body = message.body();
      List<String> fields =
          RecordedMessage.payloadFields(body).stream()
              .filter(
                  name -> Subject.contains(List.of(body.get(name)), subject.value().orElseThrow()))
              .toList();
      if (!message.isError()
          && fields.stream().anyMatch(name -> dataFields.mayHoldData(message, name))) {
        carriers.add(message);
      } else {
        otherFields.addAll(fields);
      }
    }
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

  /** Returns the hops by which the value came closest to the failing node, last hop first. */
  public List<RecordedMessage> hops() {
    if (source.isEmpty() || focus.failingCall().isEmpty()) {
      return List.of();
    }
    String failingNode = target().orElse(focus.failingCall().get()).node();
    List<RecordedMessage> paired = carriers.stream().filter(focus.subject()::isPairedIn).toList();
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
    return hops;
  }
}
