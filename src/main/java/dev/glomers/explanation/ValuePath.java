package dev.glomers.explanation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The messages between servers that carried the anomaly's value, from the client that sent it. */
final class ValuePath {
  /** The most messages that stand for a value that never reached the failing node. */
  private static final int MAX_EXAMPLES = 3;

  private final Focus focus;
  private final Optional<Call> source;
  private final List<RecordedMessage> carriers;

  ValuePath(Focus focus) {
    this.focus = focus;
    Subject subject = focus.subject();
    source =
        Stream.concat(focus.calls().stream(), focus.supportingCalls().stream())
            .filter(call -> subject.isCarriedBy(call.request()))
            .filter(call -> focus.failingCall().filter(call::equals).isEmpty())
            .findFirst();
    long firstId = source.map(call -> call.request().id()).orElse(0L);
    carriers =
        focus.serverMessages().stream()
            .filter(message -> message.id() > firstId && !message.isError())
            .filter(subject::isCarriedBy)
            .toList();
  }

  /** Returns the earlier call in which a client sent the value. */
  Optional<Call> source() {
    return source;
  }

  /** Returns the messages that contain the value, since its source if it has one. */
  List<RecordedMessage> carriers() {
    return carriers;
  }

  /** Returns the first message that brought the value to a call's node before the call ended. */
  Optional<RecordedMessage> firstArrivalFor(Call call) {
    return carriers.stream()
        .filter(call::endsAfterArrivalOf)
        .reduce((first, other) -> other.arrivedNanos() < first.arrivedNanos() ? other : first);
  }

  /** Returns the hops by which the value came closest to the failing node, last hop first. */
  List<RecordedMessage> hops() {
    if (source.isEmpty() || focus.failingCall().isEmpty()) {
      return List.of();
    }
    String failingNode = focus.failingCall().get().node();
    Optional<RecordedMessage> hop =
        carriers.stream()
            .filter(message -> message.dest().equals(failingNode))
            .reduce((first, other) -> other.arrivedNanos() < first.arrivedNanos() ? other : first);
    if (hop.isEmpty()) {
      return carriers.stream().limit(MAX_EXAMPLES).toList();
    }
    List<RecordedMessage> hops = new ArrayList<>();
    while (hop.isPresent()) {
      RecordedMessage later = hop.get();
      hops.add(later);
      hop =
          carriers.stream()
              .filter(unused -> !later.src().equals(source.get().node()))
              .filter(earlier -> earlier.dest().equals(later.src()) && earlier.arrivedBefore(later))
              .findFirst();
    }
    return hops;
  }
}
