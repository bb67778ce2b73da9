package dev.glomers.simulation.diagnosis.kafka;

import static dev.glomers.simulation.diagnosis.kafka.OffsetCollision.reusedOffset;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains repeated offsets of nodes that use a store, but do not reserve an offset there. */
record UnclaimedOffsetRules(RunRecord record, LogStore store) {
  Optional<Finding> find(OffsetCollision collision) {
    return findEarlyReply(collision).or(() -> findNoCas(collision));
  }

  /** Finds two nodes that each gave out an offset without a cas and without asking a peer. */
  private Optional<Finding> findNoCas(OffsetCollision collision) {
    Send first = collision.first();
    Send second = collision.second();
    boolean isUncoordinated =
        Stream.of(first.call(), second.call())
            .allMatch(
                call ->
                    !store.callsFor(collision.key(), call).isEmpty()
                        && !record.consultedPeer(call)
                        && record.storeCallsDuring(call).stream()
                            .allMatch(each -> each.isRead() || each.isPlainWrite()));
    if (collision.isAtOneNode() || !isUncoordinated) {
      return Optional.empty();
    }
    Finding finding =
        reusedOffset(
            "Neither node claimed the offset with a cas or asked a peer for it.",
            "A counter in a node's memory lags behind the other nodes, even if they send updates."
                + " Take each offset from lin-kv with cas, or give each key one owner.");
    return Optional.of(
        findSighting(first, second)
            .or(() -> findSighting(second, first))
            .map(
                read ->
                    finding
                        .and(
                            ("%s had even read the other entry from the store, so it takes its"
                                    + " offsets from its own memory.")
                                .formatted(read.node()))
                        .citing(read.reply()))
            .orElse(finding));
  }

  /** Returns the first read of a log during one send, if it already shows another send's entry. */
  private Optional<StoreCall> findSighting(Send stored, Send reader) {
    return store.callsFor(reader.key(), reader.call()).stream()
        .findFirst()
        .filter(call -> call.isRead() && LogStore.holds(call, call.result(), stored));
  }

  /** Finds that a node acknowledged a send first, and advanced the counter or the log later. */
  private Optional<Finding> findEarlyReply(OffsetCollision collision) {
    Send send = collision.first();
    List<StoreCall> calls = store.callsFor(send.key(), send.call());
    if (calls.isEmpty() || !calls.stream().allMatch(StoreCall::isRead)) {
      return Optional.empty();
    }
    return store.callsFor(send.key()).stream()
        .filter(write -> !write.isRead() && write.node().equals(send.node()))
        .filter(write -> write.reply().id() > send.call().request().id())
        .filter(write -> calls.stream().anyMatch(write::hasSameLocation))
        .filter(write -> store.commitBehind(write, send.key()).isEmpty())
        .findFirst()
        .map(
            write ->
                reusedOffset(
                        "%s read %s and acknowledged its send before it had changed that key."
                            .formatted(send.node(), write.location()),
                        "Claim the offset with a cas, and reply only after the cas has succeeded.")
                    .citing(write.request()));
  }

  /** Adds what a send did in the store to the finding that its key's counter never advances. */
  Finding explainStandingCounter(Finding finding, Send send) {
    List<StoreCall> calls = store.callsFor(send.key(), send.call());
    for (StoreCall call : calls) {
      if (store.readsUnusedKey(call)
          && calls.get(0).equals(call)
          && store.hadNoRival(send.call(), send.key())) {
        return finding
            .and("A send reads %s, which no node ever writes.".formatted(call.location()))
            .withRemedy("Write the new value to the same key and store from which you read it.")
            .citing(call.messages());
      }
      boolean isCounter =
          !call.isRead()
              && call.keyNumbers().size() == 1
              && call.proposal().integer().isPresent()
              && store.commitBehind(call, send.key()).isEmpty();
      if (isCounter && call.isRefusedCas() && call.valueAfter().isMissing()) {
        return finding
            .and(
                "The store refuses the cas on %s, which does not exist.".formatted(call.location()))
            .withRemedy("Set create_if_not_exists, and do not ignore the error of a cas.")
            .citing(call.messages());
      }
      if (isCounter && !call.isRefusedCas() && !call.changedValue()) {
        return finding
            .and(
                "A send sets %s to %s, the value that it already has."
                    .formatted(call.location(), call.proposal()))
            .withRemedy(
                "Add one to the value that you read. If you do, check that the read succeeds and"
                    + " that its number is decoded.")
            .citing(call.request());
      }
    }
    return finding;
  }
}
