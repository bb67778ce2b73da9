package dev.glomers.workload;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.history.Latency;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.SkippedCheck;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The output of a {@link Checker}: anomalies, measured figures, and the checks that were skipped.
 * All anomalies are counted, but only the first few of each kind are kept with their evidence.
 */
public final class Findings {
  private static final int MAX_KEPT_PER_GROUP = 8;

  /**
   * The anomalies that share one limit on how many are kept. Anomalies that Maelstrom finds have a
   * group of their own, so that anomalies which it misses cannot use up their limit.
   */
  private record Group(AnomalyKind kind, boolean beyondMaelstrom) {}

  private final Predicate<AnomalyKind> isCheckedByMaelstrom;
  private final Predicate<AnomalyKind> isAllowed;
  private final List<Anomaly> anomalies = new ArrayList<>();
  private final List<SkippedCheck> skippedChecks = new ArrayList<>();
  private final Map<String, Number> figures = new LinkedHashMap<>();
  private final Map<AnomalyKind, Integer> countByKind = new LinkedHashMap<>();
  private final Map<Group, Integer> countByGroup = new HashMap<>();
  private Optional<Latency> latency = Optional.empty();
  private Optional<Evidence> slowestValue = Optional.empty();
  private MaelstromVerdict verdict = MaelstromVerdict.NO_OBJECTION;

  /** Creates empty findings that report every kind of anomaly. */
  public Findings() {
    this(AnomalyKind::isCheckedByMaelstrom, kind -> false);
  }

  /**
   * Creates empty findings for a checker whose rules depend on the test.
   *
   * @param isCheckedByMaelstrom tests whether Maelstrom's checker looks for a kind too
   * @param isAllowed tests whether a kind is to be ignored, as under a weak consistency model
   */
  public Findings(Predicate<AnomalyKind> isCheckedByMaelstrom, Predicate<AnomalyKind> isAllowed) {
    this.isCheckedByMaelstrom = isCheckedByMaelstrom;
    this.isAllowed = isAllowed;
  }

  /** Adds an anomaly that Maelstrom finds too, provided that it looks for this kind. */
  public void add(AnomalyKind kind, Evidence evidence) {
    add(kind, false, evidence);
  }

  /**
   * Adds an anomaly, unless its kind is allowed.
   *
   * @param missedByMaelstrom whether Maelstrom's checker misses this particular anomaly even if it
   *     looks for this kind
   */
  public void add(AnomalyKind kind, boolean missedByMaelstrom, Evidence evidence) {
    if (isAllowed.test(kind)) {
      return;
    }
    if (missedByMaelstrom) {
      recordMissedByMaelstrom(kind);
    }
    boolean beyondMaelstrom = missedByMaelstrom || !isCheckedByMaelstrom.test(kind);
    countByKind.merge(kind, 1, Integer::sum);
    int groupCount = countByGroup.merge(new Group(kind, beyondMaelstrom), 1, Integer::sum);
    if (groupCount <= MAX_KEPT_PER_GROUP) {
      anomalies.add(kind.toAnomaly(evidence, beyondMaelstrom));
    }
  }

  /**
   * Makes Maelstrom's verdict unpredictable if Maelstrom looks for this kind of anomaly. It missed
   * the anomaly in this history, but the same bug may show in a run of its own.
   */
  private void recordMissedByMaelstrom(AnomalyKind kind) {
    if (isCheckedByMaelstrom.test(kind)) {
      addPrediction(MaelstromVerdict.UNKNOWN);
    }
  }

  /**
   * Merges in the findings of a stricter check than Maelstrom's. All figures are copied, but
   * anomalies are copied only if these findings have none of their kind yet.
   */
  public void mergeNewKinds(Findings stricter) {
    for (Anomaly anomaly : stricter.anomalies) {
      if (countByKind.keySet().stream().noneMatch(kind -> kind.matches(anomaly))) {
        anomalies.add(anomaly);
      }
    }
    stricter.countByKind.keySet().forEach(this::recordMissedByMaelstrom);
    stricter.countByKind.forEach(countByKind::putIfAbsent);
    figures.putAll(stricter.figures);
  }

  /** Removes the anomalies and the figures whose names a predicate selects. */
  public void removeKinds(Predicate<String> isRemoved) {
    anomalies.removeIf(anomaly -> isRemoved.test(anomaly.kind()));
    figures.keySet().removeIf(isRemoved);
    countByKind.keySet().removeIf(kind -> isRemoved.test(kind.name()));
    countByGroup.keySet().removeIf(group -> isRemoved.test(group.kind().name()));
  }

  /**
   * Adds a count or a measurement to the report. The name includes the unit, as in {@code
   * worst-lag-ms}. Figures are shown in the order in which they were added.
   */
  public void addFigure(String name, Number value) {
    figures.put(name, value);
  }

  /** Records that a check could not be made. */
  public void skip(SkippedCheck check) {
    skippedChecks.add(check);
  }

  /** Records a fact that affects whether Maelstrom would pass the run, but is not an anomaly. */
  public void addPrediction(MaelstromVerdict prediction) {
    verdict = verdict.and(prediction);
  }

  /**
   * Sets the latency that is compared with the test's latency limits, such as the time for a
   * broadcast to reach all nodes. If it is empty, the limits apply to the latency of operations,
   * unless the workload {@linkplain dev.glomers.workload.catalog.Trait#OWN_LATENCY has its own
   * measure}.
   */
  public void setLatency(Optional<Latency> workloadLatency) {
    latency = workloadLatency;
  }

  /** Returns the workload's own measure of latency, if the checker has set one. */
  public Optional<Latency> latency() {
    return latency;
  }

  /** Records which value took longest to reach all nodes. */
  public void setSlowestValue(Evidence evidence) {
    slowestValue = Optional.of(evidence);
  }

  public Optional<Evidence> slowestValue() {
    return slowestValue;
  }

  /** Returns the combination of all predictions about Maelstrom's verdict on the run. */
  public MaelstromVerdict maelstromVerdict() {
    return verdict;
  }

  /** Returns the kept anomalies in the order of addition. Checkers add the most useful first. */
  public List<Anomaly> anomalies() {
    return List.copyOf(anomalies);
  }

  public List<SkippedCheck> skippedChecks() {
    return List.copyOf(skippedChecks);
  }

  /**
   * Returns the figures, followed by the number of anomalies of each kind. A figure takes
   * precedence over an anomaly count with the same name.
   */
  public Map<String, Number> figures() {
    Map<String, Number> figuresAndCounts = new LinkedHashMap<>(figures);
    countByKind.forEach((kind, count) -> figuresAndCounts.putIfAbsent(kind.name(), count));
    return figuresAndCounts;
  }
}
