package dev.glomers.simulation.diagnosis.set;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.DataRules;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.Symptoms;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.DeliveryRules;
import dev.glomers.simulation.diagnosis.delivery.Propagation;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.History.Clue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains wrong data in the workloads whose nodes keep a set: broadcast and g-set. */
public final class SetRules implements DataRules {
  /** A node may still be busy with a message that arrived less than this time before a read. */
  private static final long MIN_PROCESSING_NANOS = 500_000_000;

  private final RunRecord record;
  private final ValueSearch search;
  private final ReceiverRules receiverRules;

  public SetRules(RunRecord record) {
    this.record = record;
    this.search = new ValueSearch(record);
    this.receiverRules = new ReceiverRules(record, search);
  }

  @Override
  public Optional<Finding> findMistake(Anomaly anomaly) {
    Optional<ClientCall> read =
        anomaly.evidence().operations().stream().findFirst().flatMap(record::firstCallOf);
    return switch (anomaly.kind()) {
      case "phantom" -> read.flatMap(this::findGarbledList);
      case "duplicate" ->
          read.flatMap(this::findGarbledList)
              .or(
                  () ->
                      read.flatMap(
                          call ->
                              findDuplicate(
                                  call, anomaly.evidence().subjectValue().orElseThrow())));
      case "lost", "missing", "went-back" ->
          traceMissingValue(anomaly).flatMap(this::explainMissingValue);
      default -> Optional.empty();
    };
  }

  @Override
  public Finding describe(Anomaly anomaly) {
    return traceMissingValue(anomaly)
        .map(propagation -> new DeliveryRules(record, search, propagation).describe())
        .orElseGet(() -> Symptoms.describe(anomaly));
  }

  private Optional<Propagation> traceMissingValue(Anomaly anomaly) {
    return record.clues(anomaly.kind()).stream()
        .findFirst()
        .flatMap(clue -> Propagation.of(clue, record, search));
  }

  private Optional<Finding> explainMissingValue(Propagation propagation) {
    StoredValueRules storeRules = new StoredValueRules(record, search);
    return Finding.first(
        () -> findGarbledList(propagation.read()),
        () -> storeRules.findLoss(propagation.value()),
        () -> storeRules.findStaleRead(propagation.value(), propagation.read()),
        () -> storeRules.findUnusedRead(propagation.value(), propagation.read()),
        receiverRules::findFaultyHandler,
        () -> findDiscardingHolder(propagation),
        () -> new DeliveryRules(record, search, propagation).find(),
        () -> findDiscardedValue(propagation));
  }

  /**
   * Finds any node whose last read lacks a value that had reached it. Such a node has nothing to
   * pass on, so it is the reason why the value is missing further along. The greatest missing value
   * is examined too, because a small number may be in a set by accident.
   */
  private Optional<Finding> findDiscardingHolder(Propagation missing) {
    Map<String, ClientCall> lastReads = new HashMap<>();
    record.firstFinalReads().forEach(read -> lastReads.put(read.node(), read));
    Set<ClientValue> returned = new HashSet<>(ClientValue.returnedBy(missing.read()));
    Optional<Propagation> greatest =
        record.clientCalls().stream()
            .filter(call -> call.isOk() && !call.isFinal() && missing.read().isFinal())
            .flatMap(call -> ClientValue.writtenBy(call).stream())
            .filter(value -> !returned.contains(value))
            .reduce((smaller, greater) -> greater)
            .flatMap(value -> Propagation.of(value, missing.read(), record, search));
    List<Propagation> discarded = new ArrayList<>();
    for (Propagation spread : Stream.concat(Stream.of(missing), greatest.stream()).toList()) {
      for (String holder : spread.holders()) {
        ClientCall read = lastReads.get(holder);
        if (read != null && !ClientValue.returnedBy(read).contains(spread.value())) {
          Propagation.of(spread.value(), read, record, search).ifPresent(discarded::add);
        }
      }
    }
    return Finding.firstAmong(discarded, this::findDiscardedValue);
  }

  /** Finds a reader that had the value, or had been sent it, and yet did not return it. */
  private Optional<Finding> findDiscardedValue(Propagation propagation) {
    String reader = propagation.reader();
    ClientCall read = propagation.read();
    if (record.transcript().wasKilledOrPaused(reader) || !record.storeCalls().isEmpty()) {
      return Optional.empty();
    }
    List<ClientCall> reads =
        record.successfulCalls("read").stream().filter(call -> call.node().equals(reader)).toList();
    int lastWithValue = -1;
    for (int i = 0; i < reads.size() && reads.get(i).precedes(read); i++) {
      lastWithValue =
          ClientValue.returnedBy(reads.get(i)).contains(propagation.value()) ? i : lastWithValue;
    }
    if (lastWithValue >= 0 && !hadReceived(propagation, reads.get(lastWithValue))) {
      // The node had only guessed the value, so it has not forgotten anything.
      return Optional.empty();
    }
    if (lastWithValue >= 0) {
      return Optional.of(
          forgotten(propagation.value(), reads.get(lastWithValue), reads.get(lastWithValue + 1)));
    }
    if (!propagation.readerHeldValue()) {
      return Optional.empty();
    }
    TracedMessage delivery = propagation.deliveryToReader().orElse(propagation.write().request());
    if (read.startNanos() - delivery.arrivedNanos() < MIN_PROCESSING_NANOS) {
      return Optional.empty();
    }
    String received =
        "%s received %s from %s"
            .formatted(
                reader, propagation.value(), delivery.isFromClient() ? "a client" : delivery.src());
    Finding finding =
        delivery.wasRefused()
            ? Finding.of(Mistake.VALUE_NOT_RETURNED, received + ", but replied with an error.")
                .withRemedy("Look at the handler of " + delivery.type() + ".")
                .citing(delivery.withReply())
            : receiverRules
                .findDeduplicationByMsgId(read)
                .orElseGet(
                    () ->
                        receiverRules.explainDiscarded(
                            Finding.of(
                                Mistake.VALUE_NOT_RETURNED,
                                received + ", but no read there ever returned it."),
                            delivery,
                            read));
    return Optional.of(finding.citing(propagation.evidence()));
  }

  private static boolean hadReceived(Propagation propagation, ClientCall read) {
    return propagation.write().precedes(read)
        && propagation
            .deliveryToReader()
            .filter(delivery -> delivery.arrivedNanos() > read.endNanos())
            .isEmpty();
  }

  private Finding forgotten(ClientValue value, ClientCall before, ClientCall after) {
    Optional<TracedMessage> withoutValue =
        record.peerMessages().stream()
            .filter(message -> message.dest().equals(after.node()))
            .filter(message -> message.arrivedNanos() >= before.startNanos())
            .filter(message -> message.arrivedNanos() <= after.endNanos())
            .filter(message -> !search.elementsOf(message).isEmpty())
            .filter(message -> !search.elementsOf(message).get(value.value()))
            .reduce((earlier, later) -> later);
    return Finding.of(
            Mistake.VALUE_NOT_RETURNED,
            "%s returned %s in one read, but no longer in the next.".formatted(after.node(), value))
        .withRemedy(
            "A set may only grow. Merge a peer's values into it instead of replacing it, and do not"
                + " clear it after a read or after sending.")
        .citing(before.reply(), after.reply())
        .citing(withoutValue.stream().toList());
  }

  private Optional<Finding> findGarbledList(ClientCall read) {
    return findPadding(read).or(() -> findWrongType(read)).or(receiverRules::findStoredIndexes);
  }

  /** Finds a list that begins with one null or zero for each value that follows. */
  private Optional<Finding> findPadding(ClientCall read) {
    List<JsonTree> list = listOf(read);
    List<ClientCall> reads = record.successfulCalls("read");
    // The lists [0, 0] and [0, 1] look padded, but have other explanations.
    boolean isUnambiguous =
        reads.stream()
            .map(SetRules::listOf)
            .anyMatch(other -> other.size() > 2 || other.stream().anyMatch(JsonTree::isNull));
    if (list.isEmpty() || !isUnambiguous || !reads.stream().allMatch(SetRules::isPadded)) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.GARBLED_VALUE,
                "%s returned a list that begins with one %s for each real value."
                    .formatted(read.node(), list.get(0)))
            .withRemedy(
                "Do not create the list with its final length and then append to it. In Go, write"
                    + " make([]int, 0, n).")
            .citing(read.reply()));
  }

  /** Returns whether a read has a first half of padding, and a second half without repeats. */
  private static boolean isPadded(ClientCall read) {
    List<JsonTree> list = listOf(read);
    int half = list.size() / 2;
    if (list.size() % 2 != 0
        || !list.subList(0, half).stream()
            .allMatch(element -> element.isNull() || element.isInteger(0))) {
      return false;
    }
    Set<String> values =
        list.subList(half, list.size()).stream().map(JsonTree::text).collect(Collectors.toSet());
    return values.size() == half;
  }

  /** Finds a list with something other than the integers that clients add. */
  private Optional<Finding> findWrongType(ClientCall read) {
    return listOf(read).stream()
        .filter(element -> element.isString() || !element.text().matches("-?\\d+"))
        .findFirst()
        .map(
            element ->
                Finding.of(
                        Mistake.GARBLED_VALUE,
                        "%s returned %s as a value, but clients add only integers."
                            .formatted(read.node(), Phrases.abbreviate(element.toString())))
                    .withRemedy(
                        "Store each value as the integer that arrived. Add the values of a batch"
                            + " one by one, and check the name of the field that holds them.")
                    .citing(read.reply()));
  }

  /** Finds a node that received a value more than once, and kept more than one copy. */
  private Optional<Finding> findDuplicate(ClientCall read, long element) {

    ClientValue value = new ClientValue(Clue.NO_KEY, (int) element);
    List<TracedMessage> deliveries =
        Stream.concat(
                search.writerOf(value).map(ClientCall::request).stream(), search.carriersOf(value))
            .filter(message -> message.dest().equals(read.node()))
            .filter(message -> message.arrivedNanos() <= read.endNanos())
            .toList();
    long copies = listOf(read).stream().filter(listed -> listed.isInteger(element)).count();
    if (deliveries.size() < copies) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.APPLIED_TWICE,
                "%s received %s %d times, and its read returned it %d times."
                    .formatted(read.node(), value, deliveries.size(), copies))
            .withRemedy(
                "A value may reach a node more than once. Keep the values in a set, and test and"
                    + " add under one lock.")
            .citing(deliveries.subList(0, 2))
            .citing(read.reply()));
  }

  private static List<JsonTree> listOf(ClientCall read) {
    JsonTree messages = read.result("messages");
    return (messages.isMissing() ? read.result("value") : messages).elements();
  }
}
