package dev.glomers.simulation.diagnosis.counter;

import static dev.glomers.simulation.diagnosis.counter.CounterStore.sumOfResults;
import static dev.glomers.simulation.diagnosis.counter.CounterStore.total;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains why a read did not return the total that a store held. */
record CounterReadRules(CounterStore store, ClientCall read) {
  /** Explains a final read for which the store held the right sum. */
  Optional<Finding> find() {
    return Finding.first(
        this::findEarlyReply, this::findStaleRead, this::findCachedRead, this::findUnreadKeys);
  }

  private RunRecord record() {
    return store.history().record();
  }

  private long returned() {
    return CounterHistory.valueOf(read);
  }

  /** Finds that the returned sum is what the store reported from an outdated copy. */
  Optional<Finding> findStaleRead() {
    if (store.history().onlyGrows() && returned() > store.history().requestedSumBefore(read)) {
      return Optional.empty(); // An old value of a growing counter cannot be too high.
    }
    List<StoreCall> seen =
        store.latestPerKey(
            read,
            call ->
                call.node().equals(read.node())
                    && !call.isRefusedCas()
                    && call.reply().arrivedNanos() <= read.endNanos());
    long missed =
        seen.stream().mapToLong(call -> total(call.valueAfter())).sum() - sumOfResults(seen);
    // The second test also fits a node that subtracts a key, or adds a number from its memory.
    boolean seenFits =
        sumOfResults(seen) == returned()
            || (read.isFinal() && Math.abs(missed) == Math.abs(store.history().deficitOf(read)));
    // A node that has several reads in progress may have used any of the store's recent replies.
    return Stream.concat(seen.stream(), store.callsDuring(read).stream())
        .filter(call -> call.isStale() && !call.isRefusedCas() && call.previousChange() != null)
        .filter(call -> call.reply().arrivedNanos() <= read.endNanos())
        .filter(call -> total(call.result()) != total(call.valueAfter()))
        .filter(
            call ->
                read.spans(call.request()) || store.history().addsDuring(call.request()).isEmpty())
        .filter(
            call ->
                (seenFits && seen.contains(call))
                    || (total(call.result()) == returned() && seen.size() == 1))
        .findFirst()
        .map(stale -> withFailedRefresh(StoredValueRules.staleRead(stale), stale));
  }

  /** Adds why a write that the node made during the read did not bring the node up to date. */
  private Finding withFailedRefresh(Finding finding, StoreCall stale) {
    Optional<StoreCall> refresh =
        record().storeCalls().stream()
            .filter(call -> call.node().equals(read.node()) && read.spans(call.request()))
            .filter(call -> !call.isRead() && record().concurrentCalls(read).isEmpty())
            .reduce((earlier, later) -> later);
    if (refresh.isEmpty()) {
      return finding;
    }
    StoreCall write = refresh.get();
    String reason;
    if (!write.store().equals(stale.store())) {
      reason = "it went to another store";
    } else if (write.isRefusedCas()) {
      reason = "the store refused it";
    } else if (write.changedValue() && write.reply().id() > stale.reply().id()) {
      reason = "the store executed it only after the read";
    } else if (!write.changedValue()) {
      reason = "it wrote a value that the key already had in the outdated copy";
    } else {
      return finding;
    }
    return finding
        .and("The node's %s did not bring it up to date, because %s.".formatted(write, reason))
        .citing(write.request());
  }

  /** Finds a node that asks the store for each read, but never waits for the answer. */
  private Optional<Finding> findEarlyReply() {
    List<ClientCall> reads =
        record().successfulCalls("read").stream()
            .filter(other -> other.node().equals(read.node()))
            .toList();
    long early = reads.stream().filter(other -> findUnawaitedRead(other).isPresent()).count();
    return findUnawaitedRead(read)
        .filter(question -> reads.size() > 2 && 3 * early >= 2L * reads.size())
        .map(
            question ->
                Finding.of(
                        Mistake.STALE_LOCAL_READ,
                        "The store held the right sum, and the node asked for it, but replied"
                            + " before the answer had arrived.")
                    .withRemedy(PeerQueryRules.AWAIT_ANSWERS)
                    .citing(question.withReply())
                    .citing(read.reply()));
  }

  private Optional<TracedMessage> findUnawaitedRead(ClientCall call) {
    return record().messagesDuring(call).stream()
        .filter(message -> message.src().equals(call.node()) && message.isToStore())
        .filter(message -> message.hasType("read"))
        .reduce((earlier, later) -> later)
        .filter(message -> message.replyArrivedNanos() > call.endNanos());
  }

  private Optional<Finding> findCachedRead() {
    boolean askedStore =
        record().messagesDuring(read).stream()
            .anyMatch(message -> message.src().equals(read.node()) && message.isToStore());
    Optional<StoreCall> lastChange =
        store.changes().stream()
            .filter(call -> call.reply().id() < read.request().id())
            .filter(call -> CounterStore.increment(call) != 0)
            .reduce((earlier, later) -> later);
    List<StoreCall> own =
        store.callsBy(read.node()).stream()
            .filter(call -> call.reply().id() < read.reply().id())
            .toList();
    if (lastChange.isEmpty()
        || askedStore
        || !record().peerMessages().isEmpty()
        || own.stream()
            .anyMatch(
                call -> call.reply().id() >= lastChange.get().reply().id() && !call.isStale())) {
      return Optional.empty();
    }
    return Optional.of(
        Finding.of(
                Mistake.STALE_LOCAL_READ,
                ("The store held the right sum, but %s replied from its"
                        + " own memory without reading it.")
                    .formatted(read.node()))
            .and(
                own.isEmpty()
                    ? ""
                    : "The node had last used the store at %s."
                        .formatted(Phrases.time(own.get(own.size() - 1).request().timeNanos())))
            .withRemedy(
                "Read the store for each request, or refresh the copy on a timer, also when the"
                    + " node has nothing to write.")
            .citing(lastChange.get().request(), read.reply()));
  }

  /** Finds that the node added up correctly what it read, but left out keys that hold adds. */
  private Optional<Finding> findUnreadKeys() {
    List<StoreCall> seen =
        store.latestPerKey(
            read, call -> call.node().equals(read.node()) && read.spans(call.request()));
    List<StoreCall> unread =
        store.latestPerKey(read, call -> call.changedValue()).stream()
            .filter(call -> total(call.valueAfter()) != 0)
            .filter(call -> seen.stream().noneMatch(call::hasSameLocation))
            .toList();
    if (seen.isEmpty()
        || unread.isEmpty()
        || sumOfResults(seen) != returned()
        || record().consultedPeer(read)) {
      return Optional.empty();
    }
    StoreCall last = seen.get(seen.size() - 1);
    String remedy = "A read must add up the totals of all nodes.";
    String pattern = "";
    if (seen.stream().allMatch(call -> call.before() == null)) {
      pattern = "It read %s, which no node had written.".formatted(last.location());
      remedy =
          "Adds and reads must use the same store, and build the names of keys in the same way.";
    } else if (last.request().wasRefused()) {
      pattern = "It read no further key after it had found %s missing.".formatted(last.location());
      remedy += " Count a missing key as 0, and go on with the next key.";
    } else if (seen.size() == 1 && isOwnKey(last)) {
      pattern = "It read only its own key.";
    } else if (unread.stream().allMatch(this::isOwnKey)) {
      pattern = "That is its own key.";
    }
    return Optional.of(
        Finding.of(
                Mistake.PARTIAL_SUM,
                "The store held the right sum, but the node did not read %s, which held %d."
                    .formatted(unread.get(0).location(), total(unread.get(0).valueAfter())))
            .and(pattern)
            .withRemedy(remedy)
            .citing(seen.stream().limit(3).flatMap(call -> call.messages().stream()).toList())
            .citing(read.reply()));
  }

  private boolean isOwnKey(StoreCall call) {
    return store.changes().stream()
        .filter(call::hasSameLocation)
        .allMatch(change -> change.node().equals(read.node()));
  }

  /** Finds that the store's replies during the read had the right sum, which the node then lost. */
  Optional<Finding> findMisusedReplies(String formula) {
    List<StoreCall> seen =
        store.latestPerKey(
            read,
            call ->
                call.node().equals(read.node())
                    && read.spans(call.request())
                    && call.reply().arrivedNanos() <= read.endNanos());
    if (seen.isEmpty()
        || store.callsDuring(read).stream().anyMatch(StoreCall::isStale)
        || sumOfResults(seen) != store.history().acknowledgedSumBefore(read)) {
      return Optional.empty();
    }
    boolean returnedOne =
        seen.size() > 1 && seen.stream().anyMatch(call -> total(call.result()) == returned());
    return Optional.of(
        Finding.of(
                returnedOne ? Mistake.PARTIAL_SUM : Mistake.GARBLED_VALUE,
                returnedOne
                    ? "The totals that it read from the store add up to the right sum, but it"
                        + " returned only one of them."
                    : ("The store had just given it the right sum. " + formula).strip())
            .withRemedy(
                "The adds and the store are right. Look at how the read handler gets from the"
                    + " store's replies to the value that it returns. "
                    + (returned() == 0 ? Remedies.DECODE : "Each total must count exactly once."))
            .citing(seen.stream().limit(5).map(StoreCall::reply).toList())
            .citing(read.reply()));
  }

  /**
   * Finds a read that went back because it lacked the batch of adds that the node had just tried to
   * move from its memory into the store.
   */
  Optional<Finding> findUncountedBatch() {
    long fall = store.history().previousValueOf(read) - returned();
    if (read.isFinal() || fall <= 0 || store.writesOnlyDuringAdds(read.node())) {
      return Optional.empty();
    }
    List<StoreCall> calls = store.callsBy(read.node());
    // A flush begins with the first call after the previous cas, and ends with the next cas.
    StoreCall batch = null;
    boolean hasBegun = false;
    for (StoreCall call : calls) {
      boolean isBeforeReply = call.request().id() < read.reply().id();
      if (CounterStore.triesToRaise(call) && (isBeforeReply || hasBegun)) {
        batch = call;
      }
      hasBegun = !CounterStore.triesToRaise(call) && (isBeforeReply || hasBegun);
    }
    return Optional.ofNullable(batch)
        .filter(cas -> !cas.isPlainWrite() && fall <= CounterStore.proposedIncrement(cas))
        .filter(cas -> cas.isRefusedCas() || cas.reply().arrivedNanos() >= read.startNanos())
        .map(
            cas ->
                Finding.of(
                        Mistake.ADDS_NOT_STORED,
                        ("It was moving adds with a sum of %d from its memory"
                                + " to the store, and its cas %s.")
                            .formatted(
                                CounterStore.proposedIncrement(cas),
                                cas.reply().arrivedNanos() < read.startNanos()
                                    ? "had been refused"
                                    : "had not finished"))
                    .withRemedy(
                        "Keep the deltas in the buffer, and count them in"
                            + " reads, until a cas has succeeded.")
                    .citing(cas.messages())
                    .citing(read.reply()));
  }
}
