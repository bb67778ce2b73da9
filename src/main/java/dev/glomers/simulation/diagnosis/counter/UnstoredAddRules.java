package dev.glomers.simulation.diagnosis.counter;

import static dev.glomers.simulation.diagnosis.counter.CounterHistory.deltaOf;
import static dev.glomers.simulation.diagnosis.counter.CounterStore.increment;
import static dev.glomers.simulation.diagnosis.counter.CounterStore.proposedIncrement;
import static dev.glomers.simulation.diagnosis.counter.CounterStore.triesToRaise;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares how much one node added to the store with how much its clients added, and finds the adds
 * that make up the difference.
 */
final class UnstoredAddRules {
  /** How long a node may take to react to a message. */
  private static final long REACTION_NANOS = 3_000_000;

  private final CounterStore store;
  private final CounterHistory history;
  private final String node;
  private final List<ClientCall> adds;
  private final List<StoreCall> calls;

  /** The calls that raised or lowered the stored total. */
  private final List<StoreCall> writes;

  /** The amount by which the node had raised the store. */
  private final long stored;

  /** The part of the node's share that is not in the store. An excess is negative. */
  private final long missing;

  private UnstoredAddRules(CounterStore store, String node, ClientCall read) {
    this.store = store;
    this.history = store.history();
    this.node = node;
    this.adds = history.acknowledgedAt(node);
    // The probes that follow the final reads may make a node write what it had held back.
    this.calls =
        store.callsBy(node).stream()
            .filter(call -> call.request().id() < read.reply().id())
            .toList();
    this.writes = calls.stream().filter(call -> increment(call) != 0).toList();
    this.stored = writes.stream().mapToLong(CounterStore::increment).sum();
    this.missing = history.shareOf(node) - stored;
  }

  /** Explains a read for which the store did not hold the right sum. */
  static Optional<Finding> find(CounterStore store, List<CounterField> fields, ClientCall read) {
    CounterHistory history = store.history();
    // Nodes that send each other deltas may store each other's adds.
    if (!history.record().transcript().kills().isEmpty()
        || fields.stream().anyMatch(field -> field.holdsDeltas(history))) {
      return Optional.empty();
    }
    List<UnstoredAddRules> nodes =
        history.record().nodes().stream()
            .map(node -> new UnstoredAddRules(store, node, read))
            .toList();
    List<UnstoredAddRules> lacking =
        nodes.stream()
            .filter(rules -> read.isFinal() && rules.missing != 0)
            .filter(rules -> rules.missing > 0 || !history.onlyGrows())
            .toList();
    boolean hasPeerMessages = !history.record().peerMessages().isEmpty();
    boolean isComparable = !hasPeerMessages && history.onlyGrows() && store.holdsOnlyTotals();
    if (isComparable && history.deficitOf(read) < 0) {
      return Finding.firstAmong(nodes, UnstoredAddRules::findExcess);
    }
    List<UnstoredAddRules> comparable = isComparable ? lacking : List.of();
    return Finding.first(
        () -> Finding.firstAmong(comparable, UnstoredAddRules::findEndOfWrites),
        () ->
            lacking.stream()
                .findFirst()
                .filter(rules -> nodes.stream().allMatch(UnstoredAddRules::lacksAllRefusals))
                .map(UnstoredAddRules::explainDroppedRefusals),
        () ->
            Finding.firstAmong(
                hasPeerMessages ? List.of() : lacking, UnstoredAddRules::findAbandonedAdd),
        () -> comparable.stream().findFirst().map(UnstoredAddRules::explainShortfall));
  }

  private Finding imbalance(Mistake mistake) {
    return Finding.of(
        mistake,
        "%s acknowledged adds with a sum of %d, but its writes raised the store by %d."
            .formatted(node, history.shareOf(node), stored));
  }

  private List<StoreCall> refusals() {
    return calls.stream().filter(call -> call.isRefusedCas() && triesToRaise(call)).toList();
  }

  /**
   * Returns whether the store lacks exactly the amounts of all refused cas requests of the node.
   */
  private boolean lacksAllRefusals() {
    return refusals().stream().mapToLong(CounterStore::proposedIncrement).sum() == missing;
  }

  private Finding explainDroppedRefusals() {
    StoreCall first = refusals().get(0);
    List<ClientCall> waiting =
        history.addsDuring(first.request()).stream()
            .filter(add -> add.isOk() && deltaOf(add) == proposedIncrement(first))
            .toList();
    Finding finding =
        waiting.isEmpty() || !store.writesOnlyDuringAdds(node)
            ? imbalance(Mistake.IGNORES_REFUSED_CAS)
                .and(
                    "The difference is exactly what it tried to add with"
                        + " each cas that the store refused.")
                .withRemedy(
                    "A refused cas has changed nothing. Keep the deltas until a cas has succeeded.")
                .citing(first.messages())
            : StoredValueRules.ignoredRefusal(first, waiting.get(0))
                .and("It never repeats a refused cas.");
    return withReasonForRefusal(finding, first);
  }

  /** Finds an add that the node acknowledged although no attempt to store it had succeeded. */
  private Optional<Finding> findAbandonedAdd() {
    if (!store.writesOnlyDuringAdds(node)) {
      return Optional.empty();
    }
    for (ClientCall add : adds) {
      List<StoreCall> during = store.callsDuring(add);
      List<StoreCall> refused = during.stream().filter(StoreCall::isRefusedCas).toList();
      if (deltaOf(add) == 0
          || during.stream()
              .anyMatch(call -> Math.abs(increment(call)) >= Math.abs(deltaOf(add)))) {
        continue;
      }
      if (missing == deltaOf(add)
          && !during.isEmpty()
          && during.get(0).result().isMissing()
          && refused.stream().allMatch(cas -> proposedIncrement(cas) == 0)) {
        return Optional.of(
            imbalance(Mistake.ADDS_NOT_STORED)
                .and(
                    "The difference is an add of %d, during which it found %s missing."
                        .formatted(deltaOf(add), during.get(0).location()))
                .withRemedy("After it has created the key, the handler must still add its delta.")
                .citing(add.messages())
                .citing(during.get(during.size() - 1).request()));
      }
      List<StoreCall> attempts =
          refused.stream()
              .filter(
                  cas ->
                      Math.abs(proposedIncrement(cas)) == Math.abs(deltaOf(add))
                          || writes.isEmpty())
              .toList();
      List<StoreCall> changes = during.stream().filter(call -> !call.isRead()).toList();
      if (!attempts.isEmpty() && changes.get(changes.size() - 1).isRefusedCas()) {
        StoreCall last = attempts.get(attempts.size() - 1);
        boolean wasAlone = history.addsDuring(last.request()).size() == 1;
        Finding finding =
            StoredValueRules.ignoredRefusal(last, add)
                .and(
                    attempts.size() > 1 && wasAlone
                        ? "It gave up after %d attempts.".formatted(attempts.size())
                        : "");
        return Optional.of(withReasonForRefusal(finding, last));
      }
    }
    return Optional.empty();
  }

  /** Adds why the store refused a cas, if it never accepts one and so no race is to blame. */
  private Finding withReasonForRefusal(Finding finding, StoreCall cas) {
    if (store.changes().stream().anyMatch(call -> increment(call) != 0)) {
      return finding;
    }
    return finding
        .and("No cas ever raised the counter. This one " + RefusedCas.reason(cas))
        .withRemedy(RefusedCas.remedy(cas) + " Check the result of each cas.");
  }

  /** Finds adds after which the node never tried to raise the store again. */
  private Optional<Finding> findEndOfWrites() {
    Optional<StoreCall> lastAttempt =
        calls.stream().filter(CounterStore::triesToRaise).reduce((earlier, later) -> later);
    long lastAttemptId = lastAttempt.map(call -> call.request().id()).orElse(-1L);
    List<ClientCall> later =
        adds.stream()
            .filter(add -> add.request().id() > lastAttemptId && deltaOf(add) != 0)
            .toList();
    if (later.isEmpty() || !history.isRunningTotal(node, stored)) {
      return Optional.empty();
    }
    return Optional.of(
        imbalance(Mistake.ADDS_NOT_STORED)
            .and(
                lastAttempt
                    .map(
                        call ->
                            ("After %s at %s, it never tried to raise the store"
                                    + " again, although %s followed.")
                                .formatted(
                                    call.isRefusedCas() ? "a refused cas" : "its write",
                                    Phrases.time(call.request().timeNanos()),
                                    Phrases.count(later.size(), "add")))
                    .orElse("It never tried to store any of them."))
            .withRemedy(
                lastAttempt.isEmpty()
                    ? "Check that the add handler obtains the field delta, and that the code which"
                        + " writes to the store runs and uses it."
                    : "A loop that flushes buffered deltas must keep running after an error, and"
                        + " when no more adds arrive.")
            .citing(later.get(0).messages())
            .citing(lastAttempt.map(StoreCall::messages).orElse(List.of())));
  }

  private Finding explainShortfall() {
    Finding finding = imbalance(Mistake.ADDS_NOT_STORED);
    if (store.writesOnlyDuringAdds(node) || !skipsOnlyAddsDuringWrites()) {
      return finding.withRemedy(
          "Each delta must end up in a write that succeeds. If the node buffers deltas, keep them"
              + " until then.");
    }
    return finding
        .and(
            "Each write holds a batch of adds. The adds that are in no batch all arrived while the"
                + " node was writing the batch before them.")
        .withRemedy(
            "After a write, subtract the amount that was written from the buffer. Setting the"
                + " buffer to 0 also discards the adds that have arrived meanwhile.");
  }

  /**
   * Returns whether each write is the sum of successive adds, and each add between two such batches
   * arrived before the write of the first batch was over.
   */
  private boolean skipsOnlyAddsDuringWrites() {
    List<ClientCall> all = history.addsAt(node);
    List<Long> sums = CounterHistory.prefixSumsOf(all);
    // The indexes at which the next batch can begin.
    Set<Integer> starts = Set.of(0);
    for (StoreCall write : writes) {
      Set<Integer> next = new HashSet<>();
      int available = history.countAddsBefore(write.request());
      long overNanos = write.reply().arrivedNanos() + REACTION_NANOS;
      for (int start : starts) {
        int end = start;
        while (end < available && sums.get(end) - sums.get(start) < increment(write)) {
          end++;
        }
        boolean isBatch = sums.get(end) - sums.get(start) == increment(write);
        while (isBatch
            && next.add(end)
            && end < all.size()
            && all.get(end).startNanos() <= overNanos) {
          end++;
        }
      }
      starts = next;
    }
    return starts.stream().anyMatch(start -> sums.get(start).equals(sums.get(all.size())));
  }

  private Optional<Finding> findExcess() {
    long requested = CounterHistory.sumOf(history.addsAt(node));
    if (stored <= requested) {
      return Optional.empty();
    }
    Finding finding =
        Finding.of(
            Mistake.APPLIED_TWICE,
            "%s received adds with a sum of %d, but its writes raised the store by %d."
                .formatted(node, requested, stored));
    long totals =
        writes.stream().filter(call -> history.isRunningTotal(node, increment(call))).count();
    boolean incrementsGrow =
        writes.size() > 1 && increment(writes.get(writes.size() - 1)) > increment(writes.get(0));
    for (int i = 1; i < writes.size(); i++) {
      incrementsGrow &= increment(writes.get(i)) >= increment(writes.get(i - 1));
    }
    if (incrementsGrow && totals == writes.size()) {
      return Optional.of(
          finding
              .and("Each write adds the sum of all its adds so far, also those already stored.")
              .withRemedy("Subtract from the buffer what has been stored.")
              .citing(
                  writes.get(writes.size() - 2).request(),
                  writes.get(writes.size() - 1).request()));
    }
    return Optional.of(
        finding.withRemedy(
            "Add each delta once. Leave the retry loop when a cas succeeds, remember that a cas"
                + " which timed out may have succeeded, and let only one flush at a time take"
                + " deltas from a buffer."));
  }
}
