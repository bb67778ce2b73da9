package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.DataRules;
import dev.glomers.simulation.diagnosis.Event;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.Symptoms;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.NoCommunicationRule;
import dev.glomers.simulation.diagnosis.delivery.Propagation;
import dev.glomers.simulation.workload.Anomaly;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Explains why a counter returned a wrong sum. An add carries no unique value that a {@link
 * Propagation} could follow, so the rules for counters do arithmetic instead: a mistake is proven
 * when it accounts for the numbers in the run's messages.
 *
 * <p>The rules follow an add on its way to a read. Between nodes, {@link CounterDeliveryRules}
 * checks that the numbers arrive, and {@link DeltaRules} and {@link MergeRules} check what the
 * receiver does with them. If a store held the right sum, {@link CounterReadRules} looks at the
 * read, and otherwise {@link CounterWriteRules} and {@link UnstoredAddRules} look at the writes.
 * {@link SumFormulaRules} comes last, because it needs only the clients' view.
 */
public final class CounterRules implements DataRules {
  /** The number of wrong reads in which the rules look for a mistake. */
  private static final int MAX_EXAMPLES = 6;

  private final RunRecord record;
  private final CounterHistory history;
  private final CounterStore store;
  private final List<CounterField> fields;

  public CounterRules(RunRecord record) {
    this.record = record;
    this.history = new CounterHistory(record);
    this.store = new CounterStore(history);
    this.fields = CounterField.allIn(record);
  }

  @Override
  public Optional<Finding> findMistake(Anomaly anomaly) {
    // A sum that has grown out of all bounds may show its cause only in the first wrong reads.
    List<ClientCall> reads =
        Stream.concat(
                readsWith(anomaly.kind()),
                readsWith("never-added").filter(read -> anomaly.kind().equals("wrong-sum")))
            .filter(read -> !anomaly.kind().equals("diverged") || history.deficitOf(read) > 0)
            .filter(read -> !anomaly.kind().equals("went-back") || !followsImpossibleSum(read))
            .toList();
    return Finding.firstAmong(
        reads, read -> explain(read).map(finding -> finding.after(symptomOf(anomaly, read))));
  }

  /** Returns whether a read only seems to go back, because the read before it was too high. */
  private boolean followsImpossibleSum(ClientCall read) {
    return history.onlyGrows() && history.previousValueOf(read) > history.requestedSumBefore(read);
  }

  /** Returns the first reads that have an anomaly, but only one final read of each node. */
  private Stream<ClientCall> readsWith(String anomalyKind) {
    Set<String> nodes = new HashSet<>();
    return record.run().anomalies().stream()
        .filter(anomaly -> anomaly.kind().equals(anomalyKind))
        .flatMap(anomaly -> anomaly.evidence().operations().stream().limit(1))
        .flatMap(operation -> record.firstCallOf(operation).stream())
        .filter(read -> read.hasType("read") && read.isOk())
        .filter(read -> !read.isFinal() || nodes.add(read.node()))
        .limit(MAX_EXAMPLES);
  }

  /** Describes an anomaly, and lists what the adds at each node sum to beside its last read. */
  @Override
  public Finding describe(Anomaly anomaly) {
    Finding symptom = Symptoms.describe(anomaly);
    Map<String, String> linesByNode = new LinkedHashMap<>();
    for (ClientCall read : history.finalReads()) {
      String node = read.node();
      linesByNode.put(
          node,
          "%s acknowledged adds with a sum of %d, and finally read %d"
              .formatted(node, history.shareOf(node), CounterHistory.valueOf(read)));
    }
    return symptom.withDetails(
        Stream.concat(symptom.details().stream(), linesByNode.values().stream().sorted().limit(5))
            .toList());
  }

  private String symptomOf(Anomaly anomaly, ClientCall read) {
    long value = CounterHistory.valueOf(read);
    return anomaly.kind().equals("went-back")
        ? "%s read %d after it had read %d."
            .formatted(read.node(), value, history.previousValueOf(read))
        : "%s read %d when the acknowledged adds summed to %d."
            .formatted(read.node(), value, history.acknowledgedSumBefore(read));
  }

  private Optional<Finding> explain(ClientCall read) {
    return Finding.first(
        () -> findKill(read),
        () -> read.isFinal() ? NoCommunicationRule.find(record) : Optional.empty(),
        () -> Finding.firstAmong(fields, field -> new PeerQueryRules(history, field, read).find()),
        () ->
            Finding.firstAmong(
                fields, field -> new CounterDeliveryRules(history, fields, field, read).find()),
        () -> DeltaRules.findCirculatingAdds(history, read),
        () -> Finding.firstAmong(fields, field -> new DeltaRules(history, field, read).find()),
        () -> Finding.firstAmong(fields, field -> new MergeRules(history, field, read).find()),
        () -> store.calls().isEmpty() ? Optional.empty() : explainByStore(read),
        () -> new SumFormulaRules(history, fields, read).find());
  }

  private Optional<Finding> explainByStore(ClientCall read) {
    CounterReadRules readRules = new CounterReadRules(store, read);
    if (read.isFinal() && store.heldSumFor(read)) {
      Optional<String> formula = new SumFormulaRules(history, fields, read).findClaim();
      return readRules.find().or(() -> readRules.findMisusedReplies(formula.orElse("")));
    }
    return Finding.first(
        () ->
            new CounterWriteRules(store, read)
                .find()
                .or(() -> UnstoredAddRules.find(store, fields, read))
                .map(this::withStaleFinalRead),
        readRules::findStaleRead,
        readRules::findUncountedBatch);
  }

  /** Mentions a stale final read, which would remain after the fix of a wrong write. */
  private Finding withStaleFinalRead(Finding finding) {
    return Finding.firstAmong(
            history.finalReads().stream().limit(MAX_EXAMPLES).toList(),
            read -> new CounterReadRules(store, read).findStaleRead())
        .map(
            stale ->
                finding
                    .and("Apart from that, a final read returned a stale reply of the store.")
                    .withRemedy(finding.remedy() + " " + stale.remedy()))
        .orElse(finding);
  }

  /** Finds that a read lacks exactly the adds that were only in the memory of killed nodes. */
  private Optional<Finding> findKill(ClientCall read) {
    long deficit = history.deficitOf(read);
    long uncertain =
        history.adds().stream()
            .filter(add -> !(add.isOk() && add.precedes(read)) && !read.precedes(add))
            .mapToLong(add -> Math.abs(CounterHistory.deltaOf(add)))
            .sum();
    Map<ClientCall, Event.Kill> unsaved = new LinkedHashMap<>();
    for (Event.Kill kill : record.transcript().kills()) {
      if (kill.timeNanos() < read.startNanos()) {
        long savedNanos = lastSaveNanos(kill);
        history.acknowledgedAt(kill.node()).stream()
            .filter(add -> add.startNanos() > savedNanos && add.endNanos() <= kill.timeNanos())
            .filter(add -> CounterHistory.deltaOf(add) != 0)
            .forEach(add -> unsaved.putIfAbsent(add, kill));
      }
    }
    long lost = CounterHistory.sumOf(List.copyOf(unsaved.keySet()));
    // Adds with an unknown outcome may have taken effect, and so may hide a part of the loss.
    boolean accountsForDeficit =
        deficit == lost
            || (history.onlyGrows()
                && deficit < lost
                && lost <= deficit + Math.min(uncertain, deficit));
    if (unsaved.isEmpty()
        || deficit == 0
        || !accountsForDeficit
        || record.nodesNeverCommunicated()) {
      return Optional.empty();
    }
    Map.Entry<ClientCall, Event.Kill> first = unsaved.entrySet().iterator().next();
    String others =
        unsaved.size() == 1
            ? ""
            : "In all, %d adds with a sum of %d were lost in this way."
                .formatted(unsaved.size(), lost);
    return Optional.of(
        Finding.of(
                Mistake.LOST_IN_KILL,
                ("%s acknowledged an add of %d, and was killed before the add had"
                        + " reached a store or another node.")
                    .formatted(first.getKey().node(), CounterHistory.deltaOf(first.getKey())))
            .and(others)
            .withRemedy(Remedies.PERSIST)
            .citing(first.getKey().messages())
            .citing(first.getValue()));
  }

  /** Returns when a node last sent, before its kill, a message that may have saved its adds. */
  private long lastSaveNanos(Event.Kill kill) {
    // A write to a key that nobody reads only serves to make later reads fresh.
    Set<String> readKeys =
        record.storeCalls().stream()
            .filter(call -> !call.isPlainWrite())
            .map(StoreCall::location)
            .collect(Collectors.toSet());
    Set<TracedMessage> changesOfReadKeys =
        record.storeCalls().stream()
            .filter(
                call ->
                    call.changedValue()
                        && (readKeys.contains(call.location()) || readKeys.isEmpty()))
            .map(StoreCall::request)
            .collect(Collectors.toSet());
    return record.serverMessages().stream()
        .filter(message -> message.src().equals(kill.node()) && message.hasArrived())
        .filter(message -> message.timeNanos() <= kill.timeNanos())
        .filter(message -> !message.isToStore() || changesOfReadKeys.contains(message))
        .mapToLong(TracedMessage::timeNanos)
        .max()
        .orElse(-1);
  }
}
