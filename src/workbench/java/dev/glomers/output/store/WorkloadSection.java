package dev.glomers.output.store;

import dev.glomers.history.Anomaly;
import dev.glomers.history.JepsenForm;
import dev.glomers.history.Latency;
import dev.glomers.history.Operation;
import dev.glomers.output.store.Edn.MapBuilder;
import dev.glomers.output.store.Edn.Sequence;
import dev.glomers.simulation.Run;
import dev.glomers.workload.set.SetStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.Keyword;

/** Builds the section {@code :workload} of {@link ResultsEdn}, whose keys differ by workload. */
final class WorkloadSection {
  /** The anomalies that make {@code :availability} or {@code :stats} invalid instead. */
  private static final Set<String> KINDS_OF_OTHER_SECTIONS = Set.of("availability", "never-ok");

  private static final double MILLIS_PER_SECOND = 1000;

  private final MapBuilder section = new MapBuilder();

  private WorkloadSection() {}

  /**
   * Returns the section.
   *
   * @param operations the operations of the run that Maelstrom's clients would perform too
   */
  static Map<Keyword, Object> of(String workload, Run run, List<Operation> operations) {
    WorkloadSection builder = new WorkloadSection();
    builder.addVerdict(run);
    switch (workload) {
      case "broadcast", "g-set" -> builder.addSet(SetStatistics.of(run.history().orElseThrow()));
      case "g-counter", "pn-counter" -> builder.addFinalReads(operations);
      case "unique-ids" -> builder.addIds(operations);
      case "kafka" -> builder.addLag(run);
      default -> {}
    }
    return builder.section.build();
  }

  private void addVerdict(Run run) {
    List<Keyword> kinds =
        run.anomalies().stream()
            .map(Anomaly::kind)
            .filter(kind -> !KINDS_OF_OTHER_SECTIONS.contains(kind))
            .distinct()
            .map(Keyword::newKeyword)
            .toList();
    section.put("valid?", kinds.isEmpty()).put("anomaly-types", new Sequence(kinds));
  }

  private void addSet(SetStatistics set) {
    // Without final reads, an element that seems lost may still have been on its way.
    if (set.hasFinalReads()) {
      section.put("lost-count", set.lost().size()).put("lost", new Sequence(set.lost()));
    }
    section
        .put("stable-count", set.stableLatenciesNanos().size())
        .put("stale-count", set.stale().size())
        .put("stale", new Sequence(set.stale()))
        .put("never-read-count", set.neverRead().size());
    addStableLatencies(set.stableLatenciesNanos());
    section.put("attempt-count", set.attemptCount());
    section.put("never-read", new Sequence(set.neverRead()));
  }

  private void addStableLatencies(List<Long> ascendingNanos) {
    Latency.of(ascendingNanos.stream().mapToLong(Long::longValue).toArray())
        .ifPresent(
            latency -> {
              Map<Number, Long> quantiles = new LinkedHashMap<>();
              quantiles.put(0, ascendingNanos.get(0));
              quantiles.put(0.5, latency.p50Nanos());
              quantiles.put(0.95, latency.p95Nanos());
              quantiles.put(0.99, latency.p99Nanos());
              quantiles.put(1, latency.maxNanos());
              quantiles.replaceAll((quantile, nanos) -> TimeUnit.NANOSECONDS.toMillis(nanos));
              section.put("stable-latencies", quantiles);
            });
  }

  private void addFinalReads(List<Operation> operations) {
    List<?> values =
        operations.stream()
            .filter(operation -> operation.isFinal() && operation.isOk())
            .map(WorkloadSection::resultValue)
            .toList();
    section.put("final-reads", new Sequence(values));
  }

  private static @Nullable Object resultValue(Operation operation) {
    Object result = Objects.requireNonNull(operation.result());
    return ((JepsenForm) operation.request()).completionValue(result);
  }

  private void addIds(List<Operation> operations) {
    List<Object> replies =
        operations.stream().filter(Operation::isOk).map(ok -> ok.result(Object.class)).toList();
    Map<Object, Long> countByReply =
        replies.stream().collect(Collectors.groupingBy(reply -> reply, Collectors.counting()));
    section
        .put("attempted-count", operations.size())
        .put("acknowledged-count", replies.size())
        .put("duplicated-count", countByReply.values().stream().filter(count -> count > 1).count());
  }

  private void addLag(Run run) {
    Number lagMillis = run.figures().get("worst-lag-ms");
    if (lagMillis != null) {
      double lagSeconds = lagMillis.doubleValue() / MILLIS_PER_SECOND;
      section.put("worst-realtime-lag", new MapBuilder().put("lag", lagSeconds).build());
    }
  }
}
