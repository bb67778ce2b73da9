package dev.glomers.simulation.diagnosis.transaction;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.DataRules;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.Symptoms;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import dev.glomers.simulation.diagnosis.delivery.DeliveryRules;
import dev.glomers.simulation.diagnosis.delivery.KeyCollisionRule;
import dev.glomers.simulation.diagnosis.delivery.NoCommunicationRule;
import dev.glomers.simulation.diagnosis.delivery.Propagation;
import dev.glomers.simulation.diagnosis.delivery.StoredValueRules;
import dev.glomers.simulation.diagnosis.delivery.ValueSearch;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.transaction.ReadEvidence;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Explains wrong data in the workloads with transactions, on registers and on lists. */
public final class TransactionRules implements DataRules {
  /** Kinds of anomalies in which a write did not reach a node that had to see it. */
  private static final Set<String> MISSED_WRITE_KINDS =
      Set.of("diverged", "lost-write", "lost-append");

  /** The number of transactions, besides those of an anomaly, that are searched for its cause. */
  private static final int MAX_READERS = 40;

  private final RunRecord record;
  private final ValueSearch search;
  private final StoredValueRules storeRules;
  private final boolean usesLists;

  public TransactionRules(RunRecord record) {
    this.record = record;
    this.search = new ValueSearch(record);
    this.storeRules = new StoredValueRules(record, search);
    this.usesLists =
        record.clientCalls("txn").stream()
            .flatMap(call -> call.body().get("txn").elements().stream())
            .anyMatch(step -> step.get(0).text().equals("append"));
  }

  @Override
  public Optional<Finding> findMistake(Anomaly anomaly) {
    List<ClientCall> calls =
        anomaly.evidence().operations().stream()
            .flatMap(operation -> record.firstCallOf(operation).stream())
            .toList();
    boolean missesWrites = MISSED_WRITE_KINDS.contains(anomaly.kind());
    boolean storesLists = usesLists && !record.storeCalls().isEmpty();
    IsolationRules isolationRules = new IsolationRules(record, search);
    return Finding.first(
        isolationRules::findEmptyReads,
        () -> findVisibleAbort(anomaly, calls),
        () -> usesLists ? new ListRules(record, search).find() : Optional.empty(),
        () -> storesLists ? new KeyCollisionRule(record).findAmongLists() : Optional.empty(),
        () ->
            storesLists
                ? Finding.firstAmong(calls, this::findListMistakeInStore)
                : Optional.empty(),
        () -> storesLists ? findMistakeAtRoot(calls) : Optional.empty(),
        () -> isolationRules.find(anomaly, calls),
        () -> findMissingReplication(anomaly, calls),
        () -> new MissedWriteRules(record, search).find(),
        () -> missesWrites ? new IgnoredReplicationRule(record, search).find() : Optional.empty(),
        () -> missesWrites ? findMissedWrite(anomaly.kind()) : Optional.empty(),
        () ->
            storesLists
                ? Finding.firstAmong(readersOfKeysIn(calls), this::findListMistakeInStore)
                : Optional.empty());
  }

  private Optional<Finding> findMistakeAtRoot(List<ClientCall> calls) {
    RootRules rules = new RootRules(record);
    return Finding.first(
        rules::findLostCommit,
        () ->
            Finding.firstAmong(
                calls.stream()
                    .filter(call -> call.isOk() && !missedAppends(call).isEmpty())
                    .toList(),
                rules::findOldRoot));
  }

  /** Returns the first transactions that missed an append to a key which the given ones access. */
  private List<ClientCall> readersOfKeysIn(List<ClientCall> calls) {
    Set<Integer> keys = new HashSet<>();
    calls.forEach(call -> TransactionStep.requestedBy(call).forEach(step -> keys.add(step.key())));
    return record.successfulCalls("txn").stream()
        .filter(
            call ->
                TransactionStep.requestedBy(call).stream()
                    .anyMatch(step -> step.isRead() && keys.contains(step.key())))
        .limit(MAX_READERS)
        .filter(call -> !missedAppends(call).isEmpty())
        .toList();
  }

  /** Finds the way by which a write got out of a transaction that lost its cas and aborted. */
  private Optional<Finding> findVisibleAbort(Anomaly anomaly, List<ClientCall> calls) {
    if (!(anomaly.evidence() instanceof ReadEvidence.AbortedRead read) || calls.size() != 2) {
      return Optional.empty();
    }
    ClientCall writer = calls.get(1);
    ClientValue value = new ClientValue(read.read().key(), read.value());
    List<StoreCall> during = record.storeCallsDuring(writer);
    Optional<StoreCall> refused = during.stream().filter(StoreCall::isRefusedCas).findFirst();
    if (refused.isEmpty()) {
      return Optional.empty();
    }
    // A value under a new key is harmless as long as nothing points to that key.
    Optional<StoreCall> stored =
        during.stream()
            .filter(call -> call.changedValue() && call.before() != null)
            .filter(call -> value.isStoredAs(call.access().key(), call.valueAfter()))
            .filter(call -> call.request().id() < refused.get().request().id())
            .findFirst();
    String claim =
        "%s aborted a transaction after a refused cas, but %s later read its %s."
            .formatted(writer.node(), calls.get(0).node(), value);
    return Optional.of(
        Finding.of(Mistake.REFUSED_WRITE_TOOK_EFFECT, claim)
            .and(
                stored
                    .map(
                        call ->
                            "The node had already put that value into %s."
                                .formatted(call.location()))
                    .orElse(""))
            .withRemedy(
                stored.isPresent()
                    ? "Nothing may become visible before the one cas that commits. Write new values"
                        + " under new keys, and then switch a single root to them."
                    : "Look for a cache, a state or a stored value that the transaction changes in"
                        + " place. Work on a deep copy, and keep it only if the cas succeeds.")
            .citing(writer.messages())
            .citing(
                stored.orElse(refused.get()).request(),
                refused.get().reply(),
                calls.get(0).reply()));
  }

  /** Follows the appends that a transaction made or missed through the stores. */
  private Optional<Finding> findListMistakeInStore(ClientCall call) {
    if (!call.isOk()) {
      return Optional.empty();
    }
    List<ClientValue> missed = missedAppends(call);
    return Finding.first(
        () -> Finding.firstAmong(ClientValue.writtenBy(call), storeRules::findLoss),
        () -> Finding.firstAmong(missed, storeRules::findLoss),
        () -> Finding.firstAmong(missed, value -> storeRules.findStaleRead(value, call)),
        () ->
            Finding.firstAmong(missed, value -> storeRules.findUnusedRead(value, call))
                .map(finding -> addOrigin(finding, call)),
        () -> Finding.firstAmong(missed, value -> storeRules.findAnswerFromMemory(value, call)));
  }

  /** Rules out a mistake in decoding if the node does return other values of its peers. */
  private Finding addOrigin(Finding unusedRead, ClientCall reader) {
    if (record.successfulCalls("txn").stream()
        .filter(call -> call.node().equals(reader.node()))
        .allMatch(call -> search.foreignValuesOf(call).isEmpty())) {
      return unusedRead;
    }
    return unusedRead
        .and("It does return other values that its peers have stored, so it can decode them.")
        .withRemedy(
            "Check that all nodes look for a key in the same place. Look for a hash function that"
                + " differs between processes, as the built-in ones of Ruby and Python do, or for a"
                + " local copy that takes precedence over the store.");
  }

  /** Returns the appends that were acknowledged before a transaction, and that its reads lack. */
  private List<ClientValue> missedAppends(ClientCall reader) {
    Set<String> readKeys = new HashSet<>();
    for (JsonTree step : reader.body().get("txn").elements()) {
      if (step.get(0).text().equals("r")) {
        readKeys.add(step.get(1).text());
      }
    }
    List<ClientValue> returned = ClientValue.returnedBy(reader);
    return record.successfulCalls("txn").stream()
        .filter(writer -> writer.precedes(reader))
        .flatMap(writer -> ClientValue.writtenBy(writer).stream())
        .filter(
            value -> readKeys.contains(String.valueOf(value.key())) && !returned.contains(value))
        .toList();
  }

  private Optional<Finding> findMissingReplication(Anomaly anomaly, List<ClientCall> calls) {
    if (calls.stream().map(ClientCall::node).distinct().count() < 2) {
      return Optional.empty();
    }
    return NoCommunicationRule.find(record)
        .map(finding -> finding.and("Each therefore runs transactions on a database of its own."))
        .map(
            finding ->
                finding
                    .withRemedy(
                        Remedies.REPLICATE
                            + " This workload sends no topology, so take the peers from init.")
                    .withDetails(Symptoms.linesOf(anomaly)));
  }

  /**
   * Follows the write that a final read missed. If two nodes ended with different values, either
   * one of the two writes never reached the other node, or the nodes chose different winners.
   */
  private Optional<Finding> findMissedWrite(String kind) {
    List<Propagation> writes =
        record.clues(kind).stream()
            .limit(2)
            .flatMap(clue -> Propagation.of(clue, record, search).stream())
            .toList();
    Optional<Finding> loss =
        Finding.firstAmong(
            writes,
            write ->
                Finding.first(
                    () -> storeRules.findStaleRead(write.value(), write.read()),
                    () ->
                        record.storeCalls().isEmpty() && !usesLists
                            ? new DeliveryRules(record, search, write).find()
                            : Optional.empty()));
    if (loss.isPresent()
        || !kind.equals("diverged")
        || writes.size() < 2
        || !record.storeCalls().isEmpty()) {
      return loss;
    }
    if (!writes.stream().allMatch(Propagation::readerHeldValue)
        || writes.stream()
            .anyMatch(write -> record.transcript().wasKilledOrPaused(write.reader()))) {
      return Optional.empty();
    }
    Propagation one = writes.get(0);
    Propagation other = writes.get(1);
    String claim =
        "%s and %s both received the values %d and %d of key %d, but %s kept %d and %s kept %d."
            .formatted(
                one.reader(),
                other.reader(),
                one.value().value(),
                other.value().value(),
                one.value().key(),
                one.reader(),
                other.value().value(),
                other.reader(),
                one.value().value());
    Finding finding =
        Finding.of(Mistake.DIFFERENT_WINNERS, claim)
            .withRemedy(
                "Each node must apply the writes that it receives, and they arrive in different"
                    + " orders. Choose the winner by the same rule everywhere, such as a timestamp"
                    + " and then the node's id.");
    return Optional.of(finding.citing(one.evidence()).citing(other.evidence()));
  }
}
