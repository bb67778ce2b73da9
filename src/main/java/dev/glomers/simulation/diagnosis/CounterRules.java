package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.Anomaly;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Explains why a counter returned a wrong sum. An add carries no unique value that a {@link
 * Propagation} could follow, so the rules for counters do arithmetic instead: a mistake is proven
 * when it accounts for the numbers in the run's messages.
 */
record CounterRules(RunRecord record) implements DataRules {
  @Override
  public Optional<Finding> findMistake(Anomaly anomaly) {
    return anomaly.evidence().operations().stream()
        .findFirst()
        .flatMap(record::firstCallOf)
        .filter(read -> !anomaly.kind().equals("diverged") || isBelowSum(read))
        .flatMap(read -> explain(anomaly, read));
  }

  private boolean isBelowSum(ClientCall read) {
    return CounterHistory.valueOf(read) < new CounterHistory(record).acknowledgedSumBefore(read);
  }

  private Optional<Finding> explain(Anomaly anomaly, ClientCall read) {
    CounterHistory history = new CounterHistory(record);
    String symptom =
        anomaly.kind().equals("went-back")
            ? "%s read %d after it had read %d."
                .formatted(
                    read.node(),
                    CounterHistory.valueOf(read),
                    record.clues("went-back").get(0).value())
            : "%s read %d when the acknowledged adds summed to %d."
                .formatted(
                    read.node(), CounterHistory.valueOf(read), history.acknowledgedSumBefore(read));

    return Finding.first(
            () -> findKill(history, read),
            () -> new StoredCounterRules(history, read).find(),
            () -> new ReplicatedCounterRules(history, read).find())
        .map(finding -> finding.after(symptom));
  }

  /** Finds that a read lacks exactly the adds that were only in the memory of killed nodes. */
  private Optional<Finding> findKill(CounterHistory history, ClientCall read) {
    long deficit = history.acknowledgedSumBefore(read) - CounterHistory.valueOf(read);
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
