package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Explains why a node sends a peer some elements of a set and omits others. Each rule names a
 * property, and speaks only if the omitted elements have it and the sent ones do not.
 */
final class LinkRules {
  /** The time that a node may need between building a batch and clearing its buffer. */
  private static final long SENDING_NANOS = 5_000_000;

  /** The fewest sent elements with which the omitted ones can be compared. */
  private static final int MIN_SENT = 2;

  private final ValueSearch search;
  private final String sender;
  private final String receiver;
  private final int value;

  /** The messages with elements that went over the link before the read. */
  private final List<TracedMessage> batches = new ArrayList<>();

  /** For each element that the sender had at the read, the message that first brought it. */
  private final Map<Integer, TracedMessage> arrivals = new HashMap<>();

  private final BitSet sent = new BitSet();

  /** The sender's elements that it did not send, and that the receiver had from nobody else. */
  private final BitSet omitted = new BitSet();

  LinkRules(
      RunRecord record,
      ValueSearch search,
      Propagation propagation,
      String sender,
      String receiver) {
    this.search = search;
    this.sender = sender;
    this.receiver = receiver;
    this.value = propagation.value().value();
    ClientCall read = propagation.read();
    BitSet atReceiver = new BitSet();
    for (TracedMessage message : record.messages().subList(0, (int) read.request().id())) {
      BitSet elements = search.elementsOrWriteOf(message);
      if (message.src().equals(sender) && message.dest().equals(receiver) && !elements.isEmpty()) {
        batches.add(message);
        sent.or(elements);
      }
      if (message.hasArrived() && message.dest().equals(receiver)) {
        atReceiver.or(elements);
      }
      if (message.hasArrived() && message.dest().equals(sender)) {
        elements.stream().forEach(element -> arrivals.putIfAbsent(element, message));
      }
    }
    arrivals.keySet().forEach(omitted::set);
    omitted.andNot(sent);
    omitted.andNot(atReceiver);
  }

  Optional<Finding> explain(Finding omission) {
    if (!omitted.get(value) || sent.cardinality() < MIN_SENT) {
      return Optional.empty();
    }
    return Finding.first(
        () -> findBlindTurn(omission),
        () -> findClearedWithBatch(omission),
        () -> findTruncatedBatches(omission),
        () -> findHighWaterMark(omission));
  }

  /** Finds that the link carries the values from some sources, and none from another. */
  private Optional<Finding> findBlindTurn(Finding omission) {
    String source = sourceOf(value);
    IntPredicate hasSameSource = element -> sourceOf(element).equals(source);
    long count = omitted.stream().filter(hasSameSource).count();
    boolean sendsOtherSources =
        omitted.stream()
            .allMatch(
                element ->
                    hasSameSource.test(element)
                        || sent.stream()
                            .noneMatch(other -> sourceOf(other).equals(sourceOf(element))));
    if (count < 2 || sent.stream().anyMatch(hasSameSource) || !sendsOtherSources) {
      return Optional.empty();
    }
    return Optional.of(
        omission
            .and(
                "%s does send values to %s, but none of those that it received from %s."
                    .formatted(sender, receiver, source))
            .withRemedy(
                arrivalOf(value).isFromClient()
                    ? "The handler for a client's value must pass it on too, on every node."
                    : "Check the loop that passes a value on: it must reach every neighbor but the"
                        + " sender. Skip the sender with continue, not with break or return, and do"
                        + " not let one neighbor's entry replace another's."));
  }

  private String sourceOf(int element) {
    TracedMessage arrival = arrivals.get(element);
    return arrival == null ? "" : arrival.isFromClient() ? "clients" : arrival.src();
  }

  /** Finds that the omitted values arrived just while a batch without them was under way. */
  private Optional<Finding> findClearedWithBatch(Finding omission) {
    IntPredicate arrivedDuringBatch = element -> batchUnderWay(element).isPresent();
    if (!omitted.stream().allMatch(arrivedDuringBatch)
        || 2 * sent.stream().filter(arrivedDuringBatch).count() > sent.cardinality()) {
      return Optional.empty();
    }
    return Optional.of(
        omission
            .and(
                ("Each value that %s never sent to %s had arrived while an earlier batch was being"
                        + " sent or was waiting for its acknowledgement.")
                    .formatted(sender, receiver))
            .withRemedy(
                "After a batch is sent or acknowledged, remove only the values that it held from"
                    + " the pending ones. Clearing them all loses any that arrived meanwhile.")
            .citing(batchUnderWay(value).orElseThrow().withReply()));
  }

  private Optional<TracedMessage> batchUnderWay(int element) {
    if (!arrivals.containsKey(element)) {
      return Optional.empty();
    }
    long arrivedNanos = arrivalOf(element).arrivedNanos();
    return batches.stream()
        .filter(batch -> !search.elementsOf(batch).get(element))
        .filter(batch -> batch.timeNanos() - SENDING_NANOS <= arrivedNanos)
        .filter(
            batch ->
                arrivedNanos - SENDING_NANOS
                    <= (batch.replyArrivedNanos() == TracedMessage.NEVER
                        ? batch.timeNanos()
                        : batch.replyArrivedNanos()))
        .findFirst();
  }

  /** Finds that a value is omitted only if the next batch has the greatest size of all. */
  private Optional<Finding> findTruncatedBatches(Finding omission) {
    int limit = batches.stream().mapToInt(this::sizeOf).max().orElseThrow();
    long full = batches.stream().filter(batch -> sizeOf(batch) == limit).count();
    if (full < 3
        || !omitted.stream()
            .allMatch(
                element -> nextBatch(element).filter(batch -> sizeOf(batch) == limit).isPresent())
        || limit < 2) {
      return Optional.empty();
    }
    return Optional.of(
        omission
            .and(
                ("No batch from %s to %s has more than %d values, and a value is left out only when"
                        + " the next batch has that many.")
                    .formatted(sender, receiver, limit))
            .withRemedy("Keep the values that do not fit into a batch pending for the next one.")
            .citing(nextBatch(value).orElseThrow()));
  }

  /** Finds that the link carries ascending values, and omits each that is below an earlier one. */
  private Optional<Finding> findHighWaterMark(Finding omission) {
    IntPredicate isBelowMark =
        element ->
            arrivals.containsKey(element)
                && batches.stream()
                    .filter(batch -> batch.timeNanos() <= arrivalOf(element).arrivedNanos())
                    .anyMatch(batch -> search.elementsOf(batch).length() > element + 1);
    if (omitted.cardinality() < 3
        || !omitted.stream().allMatch(isBelowMark)
        || 4 * sent.stream().filter(isBelowMark).count() > sent.cardinality()) {
      return Optional.empty();
    }
    return Optional.of(
        omission
            .and(
                "Each value that %s never sent to %s is smaller than one that it had already sent."
                    .formatted(sender, receiver))
            .withRemedy(
                "Values do not arrive in ascending order. Track what a peer has as a set, or as a"
                    + " position in a list that only grows at its end."));
  }

  private Optional<TracedMessage> nextBatch(int element) {
    return batches.stream()
        .filter(batch -> batch.timeNanos() > arrivalOf(element).arrivedNanos())
        .findFirst();
  }

  private int sizeOf(TracedMessage batch) {
    return search.elementsOf(batch).cardinality();
  }

  private TracedMessage arrivalOf(int element) {
    return Objects.requireNonNull(arrivals.get(element));
  }
}
