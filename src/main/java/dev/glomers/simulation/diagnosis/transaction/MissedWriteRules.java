package dev.glomers.simulation.diagnosis.transaction;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Explains transactions that miss a write which their own node had acknowledged from its memory. No
 * network lies between the two, so the rules compare the missed writes with those that were seen,
 * and name the property that separates them.
 */
final class MissedWriteRules {
  /** The fewest writes from which the rules conclude that something happens always or never. */
  private static final int MIN_WRITES = 3;

  /** The number of misses for which the rules search the messages between the nodes. */
  private static final int SAMPLED_MISSES = 12;

  /** A transaction's last write to a key, and whether that key had been written before. */
  private record Write(ClientCall call, ClientValue value, boolean isOverwrite) {}

  /** The first read of a key in a transaction, and the latest write that its node acknowledged. */
  private record Observation(Write write, ClientCall reader, TransactionStep read) {}

  private final RunRecord record;
  private final ValueSearch search;
  private final List<Observation> hits = new ArrayList<>();
  private final List<Observation> misses = new ArrayList<>();

  MissedWriteRules(RunRecord record, ValueSearch search) {
    this.record = record;
    this.search = search;
    Map<String, List<Write>> writesByNodeAndKey = new HashMap<>();
    for (ClientCall call : record.successfulCalls("txn")) {
      Set<Integer> accessed = new HashSet<>();
      Map<Integer, ClientValue> lastWrites = new HashMap<>();
      for (TransactionStep step : TransactionStep.returnedBy(call)) {
        if (accessed.add(step.key()) && step.isRead()) {
          writesByNodeAndKey.getOrDefault(call.node() + " " + step.key(), List.of()).stream()
              .filter(write -> write.call.precedes(call))
              .reduce((earlier, later) -> later)
              .ifPresent(write -> classify(new Observation(write, call, step)));
        } else if (!step.isRead() && step.values().size() == 1) {
          lastWrites.put(step.key(), new ClientValue(step.key(), step.values().get(0)));
        }
      }
      for (ClientValue value : lastWrites.values()) {
        List<Write> writes =
            writesByNodeAndKey.computeIfAbsent(
                call.node() + " " + value.key(), unused -> new ArrayList<>());
        writes.add(new Write(call, value, !writes.isEmpty()));
      }
    }
  }

  /** A register that holds a concurrent write, or one of another node, proves nothing. */
  private void classify(Observation seen) {
    ClientCall writer = seen.write.call;
    if (seen.read.values().contains(seen.write.value.value())) {
      hits.add(seen);
    } else if (seen.read.value().isNull()
        || seen.read.value().isArray()
        || returnedValue(seen)
            .flatMap(search::writerOf)
            .filter(older -> older.node().equals(writer.node()) && older.precedes(writer))
            .isPresent()) {
      misses.add(seen);
    }
  }

  private static Optional<ClientValue> returnedValue(Observation seen) {
    return seen.read
        .value()
        .integer()
        .map(value -> new ClientValue(seen.read.key(), value.intValue()));
  }

  Optional<Finding> find() {
    if (misses.isEmpty()
        || !record.storeCalls().isEmpty()
        || !record.transcript().kills().isEmpty()
        || samples().stream().anyMatch(miss -> record.consultedPeer(miss.reader))) {
      return Optional.empty();
    }
    Observation first = misses.get(0);
    String symptom =
        "%s acknowledged %s, but a later transaction on the same node read %s."
            .formatted(first.reader.node(), first.write.value, first.read.value());
    return Finding.first(
            this::findLostKindOfWrite, this::findOverwriteByPeer, this::findMistakeOnOneNode)
        .map(
            finding ->
                finding
                    .after(symptom)
                    .citing(first.write.call.reply())
                    .citing(first.reader.reply()));
  }

  private Optional<Finding> findLostKindOfWrite() {
    if (separates(write -> true, 0)) {
      return lost(
          "No transaction ever saw the latest write of an earlier one on its node.",
          "Keep the data outside the handler, and check that a transaction's writes reach it: a"
              + " copy or a buffer must be written back, and under a key of the same type.");
    }
    if (separates(Write::isOverwrite, MIN_WRITES)) {
      return lost(
          "Only the first write of a key is ever seen, and never a later one.",
          "Look at the code for a key that exists already: it must store the new value or list. If"
              + " versions are compared, a new local write must win.");
    }
    if (separates(write -> !write.value.equals(lastWriteOf(write.call)), MIN_WRITES)) {
      return lost(
          "Only the last write of each transaction is ever seen.",
          "Each step must build on the state that the step before it left, and all written keys"
              + " must be committed.");
    }
    return Optional.empty();
  }

  private static ClientValue lastWriteOf(ClientCall call) {
    List<ClientValue> values = ClientValue.writtenBy(call);
    return values.get(values.size() - 1);
  }

  /** Returns whether exactly those writes were missed that have a property. */
  private boolean separates(Predicate<Write> property, int minHits) {
    return countWrites(misses) >= MIN_WRITES
        && countWrites(hits) >= minHits
        && misses.stream().allMatch(miss -> property.test(miss.write))
        && hits.stream().noneMatch(hit -> property.test(hit.write));
  }

  private static long countWrites(List<Observation> observations) {
    return observations.stream().map(seen -> seen.write.value).distinct().count();
  }

  /** Finds that before each miss, a message had delivered the older state which the read shows. */
  private Optional<Finding> findOverwriteByPeer() {
    if (hits.size() < MIN_WRITES
        || countWrites(misses) < MIN_WRITES
        || samples().stream().anyMatch(miss -> carrierOf(miss).isEmpty())) {
      return Optional.empty();
    }
    Observation first = misses.get(0);
    TracedMessage carrier = carrierOf(first).orElseThrow();
    boolean isRead =
        samples().stream().allMatch(miss -> hasRead(carrierOf(miss).orElseThrow(), miss));
    return Optional.of(
        Finding.of(
                Mistake.OVERWRITES_NEWER_VALUE,
                ("In between, as before other such reads, a message from %s had brought %s to the"
                        + " node.")
                    .formatted(
                        carrier.src(),
                        isRead ? "a read step with that result" : "that older value back"))
            .withRemedy(
                isRead
                    ? "Replicate only the writes of a transaction, or skip its reads when you apply"
                        + " it."
                    : "A replicated value must not replace a newer one. Give each write a version,"
                        + " such as a timestamp and the node's id, and keep the higher one.")
            .citing(carrier));
  }

  private Optional<TracedMessage> carrierOf(Observation miss) {
    return record.peerMessages().stream()
        .filter(message -> message.dest().equals(miss.reader.node()))
        .filter(message -> message.arrivedNanos() >= miss.write.call.startNanos())
        .filter(message -> message.arrivedNanos() <= miss.reader.endNanos())
        .filter(
            message ->
                hasRead(message, miss)
                    || returnedValue(miss).filter(value -> value.isIn(message)).isPresent())
        .reduce((earlier, later) -> later);
  }

  private static boolean hasRead(TracedMessage message, Observation miss) {
    return message.body().descendants().stream()
        .map(TransactionStep::new)
        .anyMatch(step -> step.repeats(miss.read) && step.values().equals(miss.read.values()));
  }

  private Optional<Finding> findMistakeOnOneNode() {
    if (!record.peerMessages().isEmpty()) {
      return Optional.empty();
    }
    Set<ClientCall> overlapping = new HashSet<>();
    Set<ClientCall> withOldId = new HashSet<>();
    Map<String, ClientCall> lastToEnd = new HashMap<>();
    Map<String, Long> highestIds = new HashMap<>();
    for (ClientCall call : record.successfulCalls("txn")) {
      ClientCall earlier = lastToEnd.get(call.node());
      if (earlier != null && earlier.overlaps(call)) {
        overlapping.addAll(List.of(earlier, call));
      }
      if (earlier == null || earlier.reply().id() < call.reply().id()) {
        lastToEnd.put(call.node(), call);
      }
      long id = call.body().get("msg_id").integer().orElse(0L);
      if (highestIds.merge(call.node(), id, Math::max) > id) {
        withOldId.add(call);
      }
    }
    long missedOld = misses.stream().filter(miss -> withOldId.contains(miss.write.call)).count();
    long seenOld = hits.stream().filter(hit -> withOldId.contains(hit.write.call)).count();
    if (countWrites(misses) >= MIN_WRITES
        && countWrites(hits) >= MIN_WRITES
        && missedOld > 4 * seenOld
        && missedOld > 2 * (misses.size() - missedOld)) {
      return lost(
          ("In %d of %d such cases, the lost write's request had a lower msg_id than an earlier"
                  + " request of another client. Such writes were %s seen.")
              .formatted(missedOld, misses.size(), seenOld == 0 ? "never" : "hardly ever"),
          "Each client numbers its own messages, so a msg_id can neither order nor identify"
              + " transactions. Use a counter of the node.");
    }
    boolean someRanAlone =
        hits.stream().filter(hit -> !overlapping.contains(hit.write.call)).count() >= MIN_WRITES;
    if (someRanAlone
        && misses.stream().allMatch(miss -> overlapping.contains(miss.write.call))
        && samples().stream().noneMatch(this::isSeenLater)) {
      return Optional.of(
          Finding.of(
                  Mistake.NOT_ISOLATED,
                  "Every lost write ran at the same time as another transaction on its node, and no"
                      + " write that ran alone was lost.")
              .withRemedy(
                  "Two transactions start from the same state, and the second replaces the result"
                      + " of the first. Hold one lock from the first read to the last write."));
    }
    return Optional.empty();
  }

  private boolean isSeenLater(Observation miss) {
    return hits.stream()
        .anyMatch(hit -> hit.write.equals(miss.write) && miss.reader.precedes(hit.reader));
  }

  private List<Observation> samples() {
    return misses.subList(0, Math.min(SAMPLED_MISSES, misses.size()));
  }

  private static Optional<Finding> lost(String claim, String remedy) {
    return Optional.of(Finding.of(Mistake.VALUE_NOT_RETURNED, claim).withRemedy(remedy));
  }
}
