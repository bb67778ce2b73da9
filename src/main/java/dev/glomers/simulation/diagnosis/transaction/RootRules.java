package dev.glomers.simulation.diagnosis.transaction;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Explains lost and missed appends of nodes that commit each transaction by changing one key of a
 * store, the root. A root often holds only the id of the data, so these rules follow its versions
 * and not the clients' values.
 */
final class RootRules {
  /** The fewest changes by which a key is recognized as the root. */
  private static final int MIN_CHANGES = 3;

  private final RunRecord record;

  /** The acknowledged transactions that append. */
  private final List<ClientCall> writers;

  /** The root's location, or an empty text if the nodes have no root. */
  private final String root;

  RootRules(RunRecord record) {
    this.record = record;
    this.writers =
        record.successfulCalls("txn").stream()
            .filter(call -> !ClientValue.writtenBy(call).isEmpty())
            .toList();
    Map<String, Integer> changes = new HashMap<>();
    record.storeCalls().stream()
        .filter(StoreCall::changedValue)
        .forEach(change -> changes.merge(change.location(), 1, Integer::sum));
    // If a second key changes repeatedly, it holds data or a lock, and no key commits alone.
    List<String> mutable =
        changes.entrySet().stream()
            .filter(entry -> entry.getValue() >= MIN_CHANGES)
            .map(Map.Entry::getKey)
            .toList();
    this.root = mutable.size() == 1 && record.peerMessages().isEmpty() ? mutable.get(0) : "";
  }

  /** Finds an acknowledged transaction that was never committed, or whose commit was undone. */
  Optional<Finding> findLostCommit() {
    if (root.isEmpty()) {
      return Optional.empty();
    }
    Set<ClientValue> seenLater = new HashSet<>();
    for (ClientCall call : record.successfulCalls("txn")) {
      List<ClientValue> own = ClientValue.writtenBy(call);
      ClientValue.returnedBy(call).stream()
          .filter(value -> !own.contains(value))
          .forEach(seenLater::add);
    }
    return Finding.first(
        () ->
            Finding.firstAmong(
                writers.stream()
                    .filter(
                        call -> ClientValue.writtenBy(call).stream().noneMatch(seenLater::contains))
                    .toList(),
                this::findIgnoredRefusal),
        () -> Finding.firstAmong(writers, this::findPlainWrite));
  }

  private Optional<Finding> findIgnoredRefusal(ClientCall writer) {
    List<StoreCall> accesses = rootAccessesDuring(writer);
    if (accesses.stream().anyMatch(StoreCall::changedValue)) {
      return Optional.empty();
    }
    // A cas that left before the transaction had read anything belongs to an earlier transaction.
    long firstReplyId =
        record.storeCallsDuring(writer).stream()
            .filter(StoreCall::isRead)
            .mapToLong(read -> read.reply().id())
            .min()
            .orElse(0);
    return accesses.stream()
        .filter(cas -> cas.isRefusedCas() && cas.request().id() > firstReplyId)
        .reduce((earlier, later) -> later)
        .map(
            cas ->
                StoredValueRules.ignoredRefusal(cas, writer)
                    .and("No other transaction ever saw its appends."));
  }

  private Optional<Finding> findPlainWrite(ClientCall writer) {
    List<StoreCall> accesses = rootAccessesDuring(writer);
    for (StoreCall write : accesses) {
      StoreCall replaced = write.previousChange();
      if (replaced == null || !replaced.isPlainWrite() || !write.isPlainWrite()) {
        continue;
      }
      List<StoreCall> reads =
          accesses.stream()
              .filter(read -> read.isRead() && read.reply().id() < write.request().id())
              .toList();
      if (write.changedValue()
          && (!replaced.node().equals(write.node()) || reads.size() > 1)
          && !reads.isEmpty()
          && reads.stream().allMatch(read -> read.reply().id() < replaced.reply().id())) {
        return Optional.of(StoredValueRules.lostUpdate(write, replaced));
      }
    }
    return Optional.empty();
  }

  /** Explains a transaction that missed an earlier append, by the root on which it ran. */
  Optional<Finding> findOldRoot(ClientCall reader) {
    if (root.isEmpty()) {
      return Optional.empty();
    }
    List<StoreCall> accesses = rootAccessesDuring(reader);
    if (!accesses.isEmpty()) {
      return accesses.stream()
          .filter(access -> access.previousChange() != null)
          .findFirst()
          .filter(unused -> accesses.stream().allMatch(StoreCall::isStale))
          .map(StoredValueRules::staleRead)
          .map(finding -> finding.withRemedy("Keep the root in lin-kv, which is never stale."));
    }
    return record.storeCalls().stream()
        .filter(call -> call.changedValue() && call.location().equals(root))
        .filter(change -> change.reply().id() < reader.request().id())
        .reduce((earlier, later) -> later)
        .filter(change -> !change.node().equals(reader.node()))
        .map(
            change ->
                Finding.of(
                        Mistake.STALE_LOCAL_READ,
                        ("%s answered a txn without reading or checking %s, which %s had changed,"
                                + " and so missed an append.")
                            .formatted(reader.node(), root, change.node()))
                    .withRemedy(
                        "A cached root goes out of date whenever another node commits. Read it, or"
                            + " confirm it with a cas, even for a transaction that only reads.")
                    .citing(change.request())
                    .citing(reader.messages()));
  }

  private List<StoreCall> rootAccessesDuring(ClientCall call) {
    return record.storeCallsDuring(call).stream()
        .filter(access -> access.location().equals(root))
        .toList();
  }
}
