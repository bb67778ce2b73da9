package dev.glomers.simulation.diagnosis.kafka;

import static dev.glomers.simulation.diagnosis.kafka.OffsetCollision.reusedOffset;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Commit;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains two sends with the same offset, for nodes that keep a log or its counter in a store. */
record StoredOffsetRules(RunRecord record, LogStore store, StoredValueRules valueRules) {
  /** A read of a key in a store, and a later plain write of that key. */
  private record Update(StoreCall read, StoreCall write) {}

  Optional<Finding> find(OffsetCollision collision) {
    if (record.storeCalls().isEmpty()) {
      return Optional.empty();
    }
    Send first = collision.first();
    Send second = collision.second();
    return Finding.first(
        () -> valueRules.findLoss(first.value()),
        () -> valueRules.findLoss(second.value()),
        () -> findSharedRead(collision),
        () -> findLostRace(first, second),
        () -> findLostRace(second, first),
        () -> findRefusedAppend(second),
        () -> findRefusedAppend(first),
        () -> findCounterSetBack(collision),
        () -> findTwoCounters(collision));
  }

  /** Finds that both sends read the same contents of a key, and then each wrote it without cas. */
  private Optional<Finding> findSharedRead(OffsetCollision collision) {
    List<Update> ofSecond = updatesOf(collision.second());
    for (Update first : updatesOf(collision.first())) {
      for (Update second : ofSecond) {
        if (first.write.hasSameLocation(second.write)
            && !first.read.equals(second.read)
            && !first.write.equals(second.write)
            && Objects.equals(first.read.access().result(), second.read.access().result())) {
          boolean inOrder = first.write.reply().id() < second.write.reply().id();
          Update winner = inOrder ? first : second;
          Update loser = inOrder ? second : first;
          if (winner.write.changedValue()
              && (loser.read.reply().id() < winner.write.reply().id() || loser.read.isStale())) {
            return Optional.of(
                StoredValueRules.lostUpdate(loser.write, winner.write)
                    .citing(winner.read.reply(), loser.read.reply()));
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the updates of a send's log during that send, except those that a commit explains. */
  private List<Update> updatesOf(Send send) {
    List<StoreCall> calls = store.callsFor(send.key(), send.call());
    List<Update> updates = new ArrayList<>();
    for (StoreCall write : calls) {
      if (write.isPlainWrite()
          && store.commitBehind(write, send.key()).isEmpty()
          && !isLock(write)) {
        calls.stream()
            .filter(read -> read.isRead() && read.hasSameLocation(write))
            .filter(read -> read.reply().id() < write.request().id())
            .forEach(read -> updates.add(new Update(read, write)));
      }
    }
    return updates;
  }

  /** Finds that two sends tried to move a counter in a store to the same value, and one lost. */
  private Optional<Finding> findLostRace(Send winner, Send loser) {
    List<StoreCall> ofLoser = counterUpdates(loser);
    for (StoreCall won : counterUpdates(winner)) {
      for (StoreCall lost : ofLoser) {
        if (won.changedValue()
            && won.hasSameLocation(lost)
            && won.reply().id() < lost.reply().id()
            && won.proposal().toString().equals(lost.proposal().toString())) {
          Optional<Finding> finding = explainLostRace(won, lost, winner, loser);
          if (finding.isPresent()) {
            return finding;
          }
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> explainLostRace(
      StoreCall won, StoreCall lost, Send winner, Send loser) {
    List<StoreCall> calls =
        record.storeCallsDuring(loser.call()).stream().filter(lost::hasSameLocation).toList();
    if (lost.isPlainWrite()) {
      List<StoreCall> reads = calls.stream().filter(StoreCall::isRead).toList();
      if (reads.isEmpty()) {
        return Optional.of(
            reusedOffset(
                    "%s wrote the counter %s without reading it, so it counts in its own memory."
                        .formatted(lost.node(), lost.location()),
                    "Another handler may have advanced the counter. Take each offset with a cas.")
                .citing(won.request(), lost.request()));
      }
      return reads.stream()
          .filter(read -> read.reply().id() < won.reply().id() || read.isStale())
          .findFirst()
          .map(read -> StoredValueRules.lostUpdate(lost, won));
    }
    // If the counter was set back, another cas to the same value may have succeeded before.
    boolean succeededToo =
        calls.stream()
            .filter(call -> call.changedValue() && !call.equals(won))
            .anyMatch(call -> call.proposal().toString().equals(lost.proposal().toString()));
    if (!lost.isRefusedCas() || succeededToo) {
      return Optional.empty();
    }
    // If one node served both sends, the refused cas may belong to either.
    Optional<StoreCall> retry =
        Stream.concat(calls.stream(), record.storeCallsDuring(winner.call()).stream())
            .filter(call -> call.node().equals(lost.node()) && call.hasSameLocation(lost))
            .filter(call -> call.request().id() > lost.reply().id() && call.changedValue())
            .findFirst();
    if (retry.isEmpty()) {
      return Optional.of(StoredValueRules.ignoredRefusal(lost, loser.call()));
    }
    return retry
        .filter(cas -> isOnlySendAtItsNode(loser))
        .map(
            cas ->
                reusedOffset(
                        ("%s repeated its refused cas with success, but replied with the offset of"
                                + " the refused attempt.")
                            .formatted(loser.node()),
                        "Compute the offset again in each attempt.")
                    .citing(lost.reply(), cas.request()));
  }

  /**
   * Returns the writes during a send that set a counter to the send's offset or to the next. A
   * write of an offset that a client has committed may belong to that commit instead.
   */
  private List<StoreCall> counterUpdates(Send send) {
    return record.storeCallsDuring(send.call()).stream()
        .filter(call -> !call.isRead() && store.commitBehind(call, send.key()).isEmpty())
        .filter(
            call ->
                call.proposal().isInteger(send.offset())
                    || call.proposal().isInteger(send.offset() + 1))
        .filter(
            call -> call.keyNumbers().isEmpty() || call.keyNumbers().equals(Numbers.in(send.key())))
        .filter(call -> !isLock(call))
        .toList();
  }

  private boolean isOnlySendAtItsNode(Send send) {
    return record.concurrentCalls(send.call()).stream()
        .noneMatch(
            other -> other.hasType("send") && other.body().get("key").text().equals(send.key()));
  }

  /** Finds a send whose every attempt to store its message was a refused cas. */
  private Optional<Finding> findRefusedAppend(Send send) {
    List<StoreCall> attempts =
        store.callsFor(send.key(), send.call()).stream()
            .filter(call -> !call.isRead() && LogStore.holds(call, call.proposal(), send))
            .toList();
    return !attempts.isEmpty() && attempts.stream().allMatch(StoreCall::isRefusedCas)
        ? Optional.of(StoredValueRules.ignoredRefusal(attempts.get(0), send.call()))
        : Optional.empty();
  }

  /** Finds that a write lowered the counter that both sends advanced. */
  private Optional<Finding> findCounterSetBack(OffsetCollision collision) {
    for (StoreCall update : counterUpdates(collision.first())) {
      for (StoreCall write : store.callsAt(update)) {
        long before = write.valueBefore().integer().orElse(Long.MIN_VALUE);
        long after = write.valueAfter().integer().orElse(Long.MAX_VALUE);
        if (update.changedValue()
            && write.reply().id() > update.reply().id()
            && write.reply().id() < collision.second().call().reply().id()
            && after < before) {
          return Optional.of(counterSetBack(write, collision.key()));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns whether a key only alternates between values up to 1, as a lock in a store does. */
  private boolean isLock(StoreCall update) {
    List<StoreCall> calls = store.callsAt(update);
    return calls.stream().allMatch(call -> call.valueAfter().integer().orElse(0L) <= 1)
        && calls.stream()
            .anyMatch(call -> call.valueBefore().isInteger(1) && call.valueAfter().isInteger(0));
  }

  private Finding counterSetBack(StoreCall write, String key) {
    Finding finding =
        reusedOffset(
                "In between, %s set the counter %s back from %s to %s."
                    .formatted(
                        write.node(), write.location(), write.valueBefore(), write.valueAfter()),
                "Change the counter only with a cas from the value that you have just read.")
            .citing(write.request());
    Optional<Commit> commit =
        store.commitBehind(write, key).filter(found -> found.call().spans(write.request()));
    return commit.isEmpty()
        ? finding
        : finding
            .and("A client was committing that very offset.")
            .withRemedy("Keep the committed offset and the counter under different keys.")
            .citing(commit.get().toEvent());
  }

  /** Finds that the two sends took their offsets from keys that only their own nodes use. */
  private Optional<Finding> findTwoCounters(OffsetCollision collision) {
    List<StoreCall> first = counterUpdates(collision.first());
    List<StoreCall> second = counterUpdates(collision.second());
    if (collision.isAtOneNode()
        || first.isEmpty()
        || second.isEmpty()
        || !first.stream().allMatch(this::isPrivate)
        || !second.stream().allMatch(this::isPrivate)) {
      return Optional.empty();
    }
    return Optional.of(
        reusedOffset(
                "Each node has a counter of its own: %s and %s."
                    .formatted(first.get(0).location(), second.get(0).location()),
                "All nodes must take the offsets of a log from one key.")
            .citing(first.get(0).request(), second.get(0).request()));
  }

  private boolean isPrivate(StoreCall update) {
    return store.callsAt(update).stream().allMatch(call -> call.node().equals(update.node()));
  }
}
