package dev.glomers.explanation.fact;

import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a node came by the values that its reply does have. They show whether the nodes send values
 * as plain numbers at all, and whether values were still arriving.
 */
final class Deliveries {
  private static final Pattern DIGITS = Pattern.compile("\\d+");

  /** The first message that may have brought a value to the node. */
  record Delivery(String value, RecordedMessage message) {}

  /** The clients' values in the reply that no message to the node has contained. */
  private final Set<String> undelivered = new HashSet<>();

  private Optional<Delivery> last = Optional.empty();

  /** Follows the numbers in a target's reply that clients have sent in requests of one type. */
  Deliveries(Focus focus, String sourceType, Call target) {
    Set<Long> inputs = new HashSet<>();
    focus.run().calls().stream()
        .filter(call -> call.type().equals(sourceType))
        .forEach(call -> inputs.addAll(call.request().numbers()));
    // With keys, a reply also has offsets, and the same numbers are values of many keys.
    if (focus.subject().key().isEmpty()) {
      target.reply().orElseThrow().numbers().stream()
          .filter(inputs::contains)
          .forEach(value -> undelivered.add(Long.toString(value)));
    }
    List<RecordedMessage> received =
        focus.run().messages().stream()
            .filter(target::endsAfterArrivalOf)
            .sorted(Comparator.comparingLong(RecordedMessage::arrivedNanos))
            .toList();
    for (int i = 0; i < received.size() && !undelivered.isEmpty(); i++) {
      markDelivered(received.get(i));
    }
  }

  private void markDelivered(RecordedMessage message) {
    Matcher digits = DIGITS.matcher(message.payload().toString());
    while (digits.find()) {
      if (undelivered.remove(digits.group())) {
        last = Optional.of(new Delivery(digits.group(), message));
      }
    }
  }

  /**
   * Returns whether a message may have had the value in a form that a search for its digits misses,
   * such as a range, a bit or a part of a sum. Many encoders also omit a field whose value is 0.
   *
   * @param addressed the messages to the target that have the digits
   */
  boolean mayTravelUnseen(Focus focus, ValuePath path, List<RecordedMessage> addressed) {
    Call source = path.source().orElseThrow();
    Call target = path.target().orElseThrow();
    Set<String> reached = new HashSet<>(Set.of(source.node()));
    path.carriers().stream()
        .filter(RecordedMessage::hasArrived)
        .forEach(carrier -> reached.add(carrier.dest()));
    boolean hasArrivedUnseen =
        focus.run().calls().stream()
            .filter(call -> call.type().equals(target.type()) && !reached.contains(call.node()))
            .flatMap(call -> call.reply().stream())
            .anyMatch(focus.subject()::isPairedIn);
    boolean hasSourceSent =
        focus.serverMessages().stream()
            .filter(message -> message.src().equals(source.node()))
            .anyMatch(source.request()::arrivedBefore);
    return !undelivered.isEmpty()
        || (hasArrivedUnseen && addressed.isEmpty())
        || (path.carriers().isEmpty()
            && hasSourceSent
            && (focus.subject().value().orElseThrow() == 0
                || !sendsOtherValuesAsNumbers(focus, source)));
  }

  private static boolean sendsOtherValuesAsNumbers(Focus focus, Call source) {
    Set<Long> otherValues = new HashSet<>();
    focus.run().calls().stream()
        .filter(Call::isOfMainPhase)
        .filter(call -> call.type().equals(source.type()) && !call.equals(source))
        .forEach(call -> otherValues.addAll(call.request().numbers()));
    return focus.serverMessages().stream()
        .anyMatch(message -> message.numbers().stream().anyMatch(otherValues::contains));
  }

  /** Returns the delivery of the value that reached the node last, if all deliveries are known. */
  Optional<Delivery> last() {
    return undelivered.isEmpty() ? last : Optional.empty();
  }
}
