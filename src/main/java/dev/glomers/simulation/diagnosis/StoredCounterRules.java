package dev.glomers.simulation.diagnosis;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Explains a wrong read of a counter that the nodes keep in a key-value store. */
final class StoredCounterRules {
  private final CounterHistory history;
  private final RunRecord record;
  private final ClientCall read;
  private final long returned;
  private final boolean isFinal;

  /** The calls for the keys that hold the counter, or a node's share of it. */
  private final List<StoreCall> calls;

  private final Set<String> counterKeys = new HashSet<>();

  StoredCounterRules(CounterHistory history, ClientCall read) {
    this.history = history;
    this.record = history.record();
    this.read = read;
    this.returned = CounterHistory.valueOf(read);
    this.isFinal = read.isFinal();
    // Keys that nobody reads, or that hold huge numbers, only serve to make reads fresh.
    long bound =
        history.adds().stream().mapToLong(add -> 100 * Math.abs(CounterHistory.deltaOf(add))).sum();

    Set<String> otherKeys = new HashSet<>();
    for (StoreCall call : record.storeCalls()) {
      if (!call.isPlainWrite()) {
        counterKeys.add(call.location());
      }
      if (Math.abs(total(call.valueAfter())) > bound) {
        otherKeys.add(call.location());
      }
    }
    counterKeys.removeAll(otherKeys);
    this.calls =
        record.storeCalls().stream().filter(call -> counterKeys.contains(call.location())).toList();
  }

  /**
   * Returns a number, or the sum of the numbers in a map of totals. A missing value counts as 0.
   */
  private static long total(JsonTree value) {
    if (value.isString()) {
      JsonTree parsed = JsonTree.parse(value.text());
      return parsed.isString() ? 0 : total(parsed);
    }
    long total = value.integer().orElse(0L);
    for (int i = 0; i < value.elements().size(); i++) {
      if (value.isArray() || !Numbers.isBookkeeping(value.fieldNames().get(i))) {
        total += total(value.get(i));
      }
    }
    return total;
  }

  private static long increment(StoreCall call) {
    return total(call.valueAfter()) - total(call.valueBefore());
  }

  Optional<Finding> find() {
    if (calls.isEmpty()) {
      return Optional.empty();
    }
    if (isFinal && storeHoldsTheSum()) {
      return Finding.first(this::findStaleRead, this::findCachedRead, this::findPartialRead);
    }
    return Finding.first(
        this::findLostUpdate,
        this::findIgnoredRefusal,
        this::findMiscalculatedCas,
        this::findLoweredTotal,
        () -> isFinal ? findWrongIncrements() : Optional.empty(),
        this::findStaleRead);
  }

  /**
   * Returns the last call for each key before the read's reply, among the calls that pass a test.
   */
  private List<StoreCall> latestPerKey(Predicate<StoreCall> filter) {
    Map<String, StoreCall> latest = new LinkedHashMap<>();
    calls.stream()
        .filter(call -> call.reply().id() < read.reply().id() && filter.test(call))
        .forEach(call -> latest.put(call.location(), call));
    return List.copyOf(latest.values());
  }

  private boolean storeHoldsTheSum() {
    long expected = history.acknowledgedSumBefore(read);
    List<Long> totals =
        latestPerKey(call -> true).stream().map(call -> total(call.valueAfter())).toList();
    return totals.contains(expected)
        || totals.stream().mapToLong(Long::longValue).sum() == expected;
  }

  /** Finds that the returned sum is what the store reported from an outdated copy. */
  private Optional<Finding> findStaleRead() {
    List<StoreCall> seen =
        latestPerKey(
            call ->
                call.node().equals(read.node())
                    && !call.isRefusedCas()
                    && call.reply().arrivedNanos() <= read.endNanos());
    long sumOfResults = seen.stream().mapToLong(call -> total(call.result())).sum();
    // A node that has several reads in progress may have used any of the store's recent replies.
    return Stream.concat(seen.stream(), record.storeCallsDuring(read).stream())
        .filter(call -> call.isStale() && !call.isRefusedCas() && call.previousChange() != null)
        .filter(call -> total(call.result()) != total(call.valueAfter()))
        .filter(
            call ->
                read.spans(call.request())
                    || history.addsAt(read.node()).stream()
                        .noneMatch(add -> add.spans(call.request())))
        .filter(
            call ->
                total(call.result()) == returned
                    || (sumOfResults == returned && seen.contains(call)))
        .findFirst()
        .map(StoredValueRules::staleRead);
  }

  private Optional<Finding> findCachedRead() {
    boolean askedOthers =
        record.messagesDuring(read).stream()
            .anyMatch(message -> message.src().equals(read.node()) && message.isBetweenServers());
    StoreCall lastChange =
        calls.stream()
            .filter(call -> call.changedValue() && call.reply().id() < read.request().id())
            .reduce((earlier, later) -> later)
            .orElse(null);
    boolean refreshedSince =
        lastChange == null
            || calls.stream()
                .anyMatch(
                    call ->
                        call.node().equals(read.node())
                            && call.reply().id() > lastChange.reply().id()
                            && call.reply().id() < read.reply().id()
                            && !call.isStale());
    if (lastChange == null || askedOthers || refreshedSince) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.STALE_LOCAL_READ,
                ("The store held the right sum, but %s replied from its own memory"
                        + " without reading it.")
                    .formatted(read.node()))
            .withRemedy("Read the store for each request, or refresh the copy on a timer.")
            .citing(lastChange.request(), read.reply()));
  }

  /** Finds a sum that is spread over several keys, of which the node added up only some. */
  private Optional<Finding> findPartialRead() {
    List<StoreCall> seen =
        latestPerKey(call -> call.node().equals(read.node()) && read.spans(call.request()));
    List<String> unread =
        latestPerKey(call -> total(call.valueAfter()) != 0).stream()
            .filter(call -> seen.stream().noneMatch(call::hasSameLocation))
            .map(StoreCall::location)
            .toList();
    long sumOfResults = seen.stream().mapToLong(call -> total(call.result())).sum();
    if (sumOfResults == history.acknowledgedSumBefore(read)
        && seen.stream().anyMatch(call -> total(call.result()) == returned)) {
      return Optional.of(
          Finding.of(
                  Mistake.PARTIAL_SUM,
                  "The node read totals from the store that add up to the right sum, but returned"
                      + " only one of them.")
              .withRemedy("A read must add up the totals of all nodes.")
              .citing(seen.stream().map(StoreCall::reply).toList())
              .citing(read.reply()));
    }
    if (unread.isEmpty() || sumOfResults != returned) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.PARTIAL_SUM,
                "The store held the right sum in several keys, but the node did not read %s."
                    .formatted(unread.get(0)))
            .withRemedy("A read must add up the totals of all nodes.")
            .citing(seen.stream().map(StoreCall::reply).toList())
            .citing(read.reply()));
  }

  /** Finds a write of "what I read plus my delta" that replaced a value other than the one read. */
  private Optional<Finding> findLostUpdate() {
    for (ClientCall add : history.adds()) {
      List<StoreCall> during = record.storeCallsDuring(add);
      for (StoreCall write : during) {
        long base = total(write.proposal()) - CounterHistory.deltaOf(add);
        StoreCall overwritten = write.previousChange();
        if (!write.isPlainWrite()
            || overwritten == null
            || !counterKeys.contains(write.location())
            || isConsistent(write)) {
          continue;
        }
        for (StoreCall earlier : during) {
          if (earlier.isRead()
              && earlier.hasSameLocation(write)
              && earlier.reply().id() < write.request().id()
              && total(earlier.result()) == base
              && base != total(write.valueBefore())) {
            return Optional.of(
                StoredValueRules.lostUpdate(write, overwritten).citing(earlier.reply()));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether a write changed the total by the delta of some add that was in progress. */
  private boolean isConsistent(StoreCall write) {
    long increment = total(write.proposal()) - total(write.valueBefore());
    return history.addsAt(write.node()).stream()
        .anyMatch(add -> add.spans(write.request()) && CounterHistory.deltaOf(add) == increment);
  }

  /** Finds an add whose cas was refused, and for which the node did not make up later either. */
  private Optional<Finding> findIgnoredRefusal() {
    for (ClientCall add : record.successfulCalls("add")) {
      long delta = CounterHistory.deltaOf(add);
      List<StoreCall> during = record.storeCallsDuring(add);
      Optional<StoreCall> refused =
          during.stream()
              .filter(StoreCall::isRefusedCas)
              .filter(
                  cas ->
                      total(cas.proposal()) - total(JsonTree.of(cas.access().expected())) == delta)
              .findFirst();
      if (delta != 0
          && refused.isPresent()
          && during.stream()
              .noneMatch(call -> call.changedValue() && counterKeys.contains(call.location()))
          && storedBy(add.node()) != CounterHistory.sumOf(history.acknowledgedAt(add.node()))
          && record.peerMessages().isEmpty()
          && isFinal) {
        return Optional.of(StoredValueRules.ignoredRefusal(refused.get(), add));
      }
    }
    return Optional.empty();
  }

  /**
   * Finds a node that makes one successful cas for each add, but by another amount than its delta.
   */
  private Optional<Finding> findMiscalculatedCas() {
    for (ClientCall add : record.successfulCalls("add")) {
      List<StoreCall> during = record.storeCallsDuring(add);
      List<StoreCall> changes =
          during.stream()
              .filter(call -> call.changedValue() && counterKeys.contains(call.location()))
              .toList();
      if (changes.size() != 1
          || changes.get(0).isPlainWrite()
          || changes.get(0).valueAfter().integer().isEmpty()
          || increment(changes.get(0)) == CounterHistory.deltaOf(add)
          || !record.peerMessages().isEmpty()
          || record.concurrentCalls(add).stream().anyMatch(other -> other.hasType("add"))
          || !makesOneCasPerAdd(add.node())) {
        continue;
      }
      StoreCall cas = changes.get(0);
      Optional<StoreCall> refused =
          during.stream()
              .filter(
                  call -> call.isRefusedCas() && total(call.proposal()) == total(cas.proposal()))
              .findFirst();
      return Optional.of(
          Finding.of(
                  Mistake.ADDS_NOT_STORED,
                  "For an add of %d, %s changed %s from %d to %d."
                      .formatted(
                          CounterHistory.deltaOf(add),
                          add.node(),
                          cas.location(),
                          total(cas.valueBefore()),
                          total(cas.valueAfter())))
              .and(
                  refused.isPresent()
                      ? "Its retry had a new from, but the same to as the refused cas."
                      : "")
              .withRemedy("In each attempt, to must be from plus the delta.")
              .citing(add.request(), cas.request())
              .citing(refused.map(StoreCall::messages).orElse(List.of())));
    }
    return Optional.empty();
  }

  /**
   * Returns whether a node changes the counter only while an add is in progress, and so buffers
   * none.
   */
  private boolean makesOneCasPerAdd(String node) {
    return history.acknowledgedAt(node).stream()
        .filter(add -> CounterHistory.deltaOf(add) != 0)
        .allMatch(
            add ->
                record.storeCallsDuring(add).stream()
                    .anyMatch(call -> call.request().hasType("cas") && !call.isRefusedCas()));
  }

  private long storedBy(String node) {
    return calls.stream()
        .filter(call -> call.node().equals(node))
        .mapToLong(StoredCounterRules::increment)
        .sum();
  }

  /** Finds a write that lowered a total which may only grow, and which the read then reflected. */
  private Optional<Finding> findLoweredTotal() {
    List<StoreCall> changes = calls.stream().filter(StoreCall::changedValue).toList();
    Map<String, Set<Long>> totalsByKey = new HashMap<>();
    changes.forEach(
        call ->
            totalsByKey
                .computeIfAbsent(call.location(), unused -> new HashSet<>())
                .add(total(call.valueAfter())));
    boolean onlyGrows = history.onlyGrows();
    return changes.stream()
        .filter(call -> onlyGrows && increment(call) < 0 && call.reply().id() < read.reply().id())
        // A key that only moves between two values is a lock.
        .filter(call -> totalsByKey.getOrDefault(call.location(), Set.of()).size() > 2)
        .filter(call -> isFinal || total(call.valueAfter()) <= returned)
        .reduce((earlier, later) -> isFinal ? earlier : later)
        .map(
            call ->
                Finding.of(
                        Mistake.OVERWRITES_NEWER_VALUE,
                        "%s lowered %s from %d to %d, although no add is negative."
                            .formatted(
                                call.node(),
                                call.location(),
                                total(call.valueBefore()),
                                total(call.valueAfter())))
                    .withRemedy(
                        total(call.valueAfter()) == 0
                            ? "Do not initialize the key with a write, because other nodes may be"
                                + " using it already. Treat a missing key as 0, and pass"
                                + " create_if_not_exists with the cas."
                            : "A node must not replace the stored total with one that it computed"
                                + " from its own memory or an old read. Add to the stored value"
                                + " with cas, or give each node a key that one handler writes at"
                                + " a time.")
                    .citing(
                        Objects.requireNonNull(call.previousChange()).request(), call.request()));
  }

  /** Compares how much each node added to the store with how much its clients asked it to add. */
  private Optional<Finding> findWrongIncrements() {
    if (!record.peerMessages().isEmpty()
        || !record.transcript().kills().isEmpty()
        || !history.onlyGrows()) {
      return Optional.empty();
    }
    boolean holdsPlainNumbers =
        calls.stream()
            .map(StoreCall::valueAfter)
            .allMatch(value -> value.isMissing() || value.integer().isPresent());
    for (String node : record.nodes()) {
      long stored = storedBy(node);
      long acknowledged = CounterHistory.sumOf(history.acknowledgedAt(node));
      long requested = CounterHistory.sumOf(history.addsAt(node));
      boolean isShort = stored < acknowledged && returned < history.acknowledgedSumBefore(read);
      boolean isExcess = stored > requested && returned > CounterHistory.sumOf(history.adds());
      if (holdsPlainNumbers && (isShort || isExcess)) {

        return Optional.of(
            Finding.of(
                    isShort ? Mistake.ADDS_NOT_STORED : Mistake.APPLIED_TWICE,
                    "%s acknowledged adds with a sum of %d, but its writes raised the store by %d."
                        .formatted(node, acknowledged, stored))
                .withRemedy(
                    isShort
                        ? "Each delta must end up in a write that succeeds. If the node buffers"
                            + " deltas, keep them until then."
                        : "Add each delta once. A cas that timed out may have succeeded, and a"
                            + " buffer of deltas must be cleared once it is stored."));
      }
    }
    return Optional.empty();
  }
}
