package dev.glomers.simulation.diagnosis.counter;

import static dev.glomers.simulation.diagnosis.counter.CounterHistory.deltaOf;
import static dev.glomers.simulation.diagnosis.counter.CounterStore.increment;
import static dev.glomers.simulation.diagnosis.counter.CounterStore.total;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds a write or a cas that put a wrong total into a store. */
record CounterWriteRules(CounterStore store, ClientCall read) {
  /** The fewest writes that must fit a pattern before it counts as more than chance. */
  private static final int MIN_WRITES_OF_A_PATTERN = 5;

  /** A change of the store that a node made while it was serving just one add. */
  private record Update(ClientCall add, StoreCall change) {
    /** A counter may keep its negative adds as positive numbers in a key of their own. */
    boolean isRight() {
      return increment(change) == deltaOf(add) || increment(change) == Math.abs(deltaOf(add));
    }
  }

  Optional<Finding> find() {
    return Finding.first(
        this::findSharesInOneKey,
        this::findWrongFormula,
        this::findLostUpdate,
        this::findMiscalculatedCas,
        this::findLoweredTotal);
  }

  private CounterHistory history() {
    return store.history();
  }

  /** Finds several nodes that each write the sum of their own adds to the same key. */
  private Optional<Finding> findSharesInOneKey() {
    List<StoreCall> changes =
        store.changes().stream().filter(call -> total(call.valueAfter()) != 0).toList();
    List<StoreCall> shares =
        changes.stream()
            .filter(call -> call.hasSameLocation(changes.get(0)))
            .filter(call -> history().isRunningTotal(call.node(), total(call.valueAfter())))
            .toList();
    if (shares.size() < MIN_WRITES_OF_A_PATTERN
        || 10 * shares.size() < 9 * changes.size()
        || shares.stream().allMatch(this::isDeltaOfAnAdd)) {
      return Optional.empty();
    }
    return shares.stream()
        .filter(call -> call.previousChange() != null && total(call.valueBefore()) != 0)
        .filter(call -> !previous(call).node().equals(call.node()))
        .reduce((earlier, later) -> later)
        .map(
            call ->
                Finding.of(
                        Mistake.OVERWRITES_NEWER_VALUE,
                        ("Each node writes the sum of only its own adds to the same key, %s, and"
                                + " so replaces the sums of the others.")
                            .formatted(call.location()))
                    .withRemedy(
                        "Add each delta to the stored value with cas, or give each node a key of"
                            + " its own and add them up for a read. A key that is built from the"
                            + " node's id must be built after init.")
                    .citing(previous(call).request(), call.request()));
  }

  private boolean isDeltaOfAnAdd(StoreCall change) {
    return history().addsDuring(change.request()).stream()
        .anyMatch(add -> deltaOf(add) == total(change.valueAfter()));
  }

  private static StoreCall previous(StoreCall call) {
    return Objects.requireNonNull(call.previousChange());
  }

  /** Returns the updates of the nodes that store each add before they acknowledge it. */
  private List<Update> updates() {
    List<Update> updates = new ArrayList<>();
    for (String node : history().record().nodes()) {
      if (store.writesOnlyDuringAdds(node) && store.holdsOnlyTotals()) {
        for (StoreCall call : store.callsBy(node)) {
          List<ClientCall> adds = history().addsDuring(call.request());
          if (increment(call) != 0 && adds.size() == 1) {
            updates.add(new Update(adds.get(0), call));
          }
        }
      }
    }
    updates.sort(Comparator.comparingLong(update -> update.change.reply().id()));
    return updates;
  }

  /** Finds a wrong way of computing the new value that fits every update. */
  private Optional<Finding> findWrongFormula() {
    List<Update> updates = updates();
    return Finding.first(
        () ->
            findFormula(
                updates,
                update -> total(update.change.valueAfter()) == deltaOf(update.add),
                "Every add replaces the stored value with its delta, instead of adding to it."),
        () ->
            findFormula(
                updates,
                update -> increment(update.change) == 1,
                "Every add raises the stored value by 1, whatever its delta is."));
  }

  private static Optional<Finding> findFormula(
      List<Update> updates, Predicate<Update> fits, String claim) {
    List<Update> wrong = updates.stream().filter(update -> !update.isRight()).toList();
    if (wrong.size() < 3 || !updates.stream().allMatch(fits)) {
      return Optional.empty();
    }
    return Optional.of(
        miscalculated(
                wrong.stream()
                    .max(Comparator.comparingLong(update -> deltaOf(update.add)))
                    .orElseThrow())
            .after(claim)
            .withRemedy(
                "The new value must be the stored value plus the request's delta. Check that the"
                    + " handler really obtains both numbers."));
  }

  private static Finding miscalculated(Update update) {
    StoreCall change = update.change;
    return Finding.of(
            Mistake.ADDS_NOT_STORED,
            "For an add of %d, %s changed %s from %d to %d."
                .formatted(
                    deltaOf(update.add),
                    change.node(),
                    change.location(),
                    total(change.valueBefore()),
                    total(change.valueAfter())))
        .citing(update.add.request(), change.request());
  }

  /** Finds a write of "what I read plus my delta" that replaced a value other than the one read. */
  private Optional<Finding> findLostUpdate() {
    if (store.changes().size() >= MIN_WRITES_OF_A_PATTERN
        && store.changes().stream().allMatch(this::isDeltaOfAnAdd)) {
      return Optional.empty(); // These nodes add nothing to what they have read.
    }
    return Finding.firstAmong(
        List.copyOf(history().record().nodes()),
        node ->
            findLostUpdateOf(node).filter(finding -> finding.lastEventNanos() <= read.endNanos()));
  }

  private Optional<Finding> findLostUpdateOf(String node) {
    Map<String, StoreCall> latestReads = new HashMap<>();
    Optional<Finding> first = Optional.empty();
    long intendedSum = 0;
    for (StoreCall call : store.callsBy(node)) {
      StoreCall base = latestReads.get(call.location());
      if (call.isRead()) {
        latestReads.put(call.location(), call);
      } else if (call.isPlainWrite()
          && base != null
          && total(call.proposal()) != total(base.result())) {
        intendedSum += total(call.proposal()) - total(base.result());
        Optional<StoreCall> readOfAdd = findOutdatedReadOfAdd(call);
        if (readOfAdd.isPresent()) {
          return Optional.of(lostUpdate(call, readOfAdd.get()));
        }
        if (first.isEmpty() && isOutdated(base, call)) {
          first = Optional.of(lostUpdate(call, base));
        }
      }
    }
    // A node that writes in the background has shown its intent if the amounts add up to its share.
    return intendedSum == history().shareOf(node) ? first : Optional.empty();
  }

  /** Finds the outdated read to whose result a write added the delta of an add in progress. */
  private Optional<StoreCall> findOutdatedReadOfAdd(StoreCall write) {
    List<ClientCall> adds = history().addsDuring(write.request());
    if (adds.stream().anyMatch(add -> deltaOf(add) == increment(write))) {
      return Optional.empty();
    }
    return adds.stream()
        .flatMap(
            add ->
                store.callsDuring(add).stream()
                    .filter(call -> call.isRead() && isOutdated(call, write))
                    .filter(call -> total(call.result()) + deltaOf(add) == total(write.proposal())))
        .findFirst();
  }

  private static boolean isOutdated(StoreCall base, StoreCall write) {
    return base.hasSameLocation(write)
        && write.previousChange() != null
        && base.reply().id() < write.request().id()
        && total(base.result()) != total(write.valueBefore());
  }

  private static Finding lostUpdate(StoreCall write, StoreCall base) {
    return StoredValueRules.lostUpdate(write, previous(write))
        .and(base.isStale() ? "The store had served that read from an outdated copy." : "")
        .citing(base.reply());
  }

  /** Finds a node that makes one successful cas for each add, but not by the add's delta. */
  private Optional<Finding> findMiscalculatedCas() {
    List<Update> updates = updates();
    List<Update> wrong =
        updates.stream()
            .filter(update -> !update.isRight() && !update.change.isPlainWrite())
            .toList();
    if (wrong.isEmpty()
        || !history().record().peerMessages().isEmpty()
        || !makesOneCasPerAdd(wrong.get(0).add.node())) {
      return Optional.empty();
    }
    Update first = wrong.get(0);
    List<StoreCall> refused = refusalsDuring(first);
    Finding finding =
        miscalculated(first).withRemedy("In each attempt, to must be from plus the delta.");
    if (!wrong.stream().allMatch(update -> !refusalsDuring(update).isEmpty())) {
      return Optional.of(finding);
    }
    boolean keptTo = total(refused.get(0).proposal()) == total(first.change.proposal());
    return Optional.of(
        finding
            .and(
                keptTo
                    ? "Its retry had a new from, but the same to as the refused cas."
                    : "Only retries after a refused cas go wrong, and first attempts are right.")
            .citing(refused.get(0).messages()));
  }

  private List<StoreCall> refusalsDuring(Update update) {
    return store.callsDuring(update.add).stream().filter(StoreCall::isRefusedCas).toList();
  }

  /** Returns whether a node has a cas accepted during each add, and so carries no delta over. */
  private boolean makesOneCasPerAdd(String node) {
    return history().addsAt(node).stream()
        .filter(add -> deltaOf(add) != 0)
        .allMatch(
            add ->
                store.callsDuring(add).stream()
                    .anyMatch(call -> call.request().hasType("cas") && !call.isRefusedCas()));
  }

  /** Finds a write that lowered a total which may only grow, and which the read then reflected. */
  private Optional<Finding> findLoweredTotal() {
    boolean isFinal = read.isFinal();
    return store.changes().stream()
        .filter(call -> history().onlyGrows() && increment(call) < 0)
        .filter(call -> call.reply().id() < read.reply().id())
        .filter(call -> isFinal || total(call.valueAfter()) <= CounterHistory.valueOf(read))
        .reduce((earlier, later) -> isFinal ? earlier : later)
        .map(this::lowered);
  }

  private Finding lowered(StoreCall call) {
    long after = total(call.valueAfter());
    Finding finding =
        Finding.of(
                Mistake.OVERWRITES_NEWER_VALUE,
                "%s lowered %s from %d to %d, although no add is negative."
                    .formatted(call.node(), call.location(), total(call.valueBefore()), after))
            .citing(previous(call).request(), call.request());
    boolean hasOneWriter =
        store.changes().stream()
            .filter(call::hasSameLocation)
            .allMatch(other -> other.node().equals(call.node()));
    boolean isWriteBack =
        history().addsDuring(call.request()).isEmpty()
            && history().record().successfulCalls("read").stream()
                .filter(other -> other.node().equals(call.node()) && other.spans(call.request()))
                .flatMap(other -> store.callsDuring(other).stream())
                .anyMatch(other -> other.isRead() && total(other.result()) == after);
    if (isWriteBack && call.isPlainWrite()) {
      return finding
          .and("It wrote back the value that it had just read for a client's read.")
          .withRemedy(
              "A read must not write the counter's key. To make the read fresh,"
                  + " write a new value to another key first.");
    }
    if (after == 0) {
      return finding.withRemedy(
          "Do not initialize the key with a write, because other nodes may be using it already, and"
              + " even error 20 of seq-kv may be stale. Treat a missing key as 0, and pass"
              + " create_if_not_exists with the cas.");
    }
    if (hasOneWriter && call.isPlainWrite() && history().isRunningTotal(call.node(), after)) {
      return finding
          .and("It wrote an earlier total of its own adds after a later one.")
          .withRemedy(
              "Concurrent writes reach the store in any order. Let one handler at a time write the"
                  + " key, and wait for the reply before the next write.");
    }
    return finding.withRemedy(
        "A node must not replace the stored total with one that it computed from its own memory or"
            + " an old read. Add to the stored value with cas, or give each node a key that one"
            + " handler writes at a time.");
  }
}
