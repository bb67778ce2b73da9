package dev.glomers.simulation.workload;

import dev.glomers.simulation.workload.History.Clue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What a checker found and measured, and what it could not check. The first anomalies of each kind
 * are described in words; all are counted.
 */
public final class Findings {
  private static final int TOLD = 8;

  private final Predicate<String> ofMaelstrom;
  private final Predicate<String> allowed;
  private final List<Anomaly> anomalies = new ArrayList<>();
  private final List<Clue> clues = new ArrayList<>();
  private final List<SkippedCheck> skippedChecks = new ArrayList<>();
  private final Map<String, Number> figures = new LinkedHashMap<>();
  private final Map<String, Integer> counts = new LinkedHashMap<>();

  /** Counts those that Maelstrom's checker finds apart, so that no others crowd them out. */
  private final Map<String, Integer> told = new HashMap<>();

  private Optional<Latency> latency = Optional.empty();
  private MaelstromVerdict maelstrom = MaelstromVerdict.NO_OBJECTION;

  /** Maelstrom's checker looks for these kinds of anomalies too. */
  public Findings(Set<String> kindsOfMaelstrom) {
    this(kindsOfMaelstrom::contains, kind -> false);
  }

  /** The same; kinds that are allowed are no anomalies. */
  public Findings(Predicate<String> ofMaelstrom, Predicate<String> allowed) {
    this.ofMaelstrom = ofMaelstrom;
    this.allowed = allowed;
  }

  // TRANSITIONAL: pass an Evidence record
  public void add(String kind, Supplier<String> words) {
    add(kind, false, words);
  }

  // TRANSITIONAL: pass an Evidence record
  public void add(String kind, boolean hidden, Supplier<String> words) {
    add(kind, hidden, new Evidence.Text(words.get()));
  }

  /** Adds an anomaly, which Maelstrom finds too if it looks for that kind. */
  public void add(String kind, Evidence evidence) {
    add(kind, false, evidence);
  }

  /**
   * Adds an anomaly.
   *
   * @param hidden whether Maelstrom's checker misses this anomaly even if it looks for its kind
   */
  public void add(String kind, boolean hidden, Evidence evidence) {
    if (allowed.test(kind)) {
      return;
    }
    boolean beyondMaelstrom = hidden || !ofMaelstrom.test(kind);
    if (hidden) {
      noteMissedByMaelstrom(kind);
    }
    counts.merge(kind, 1, Integer::sum);
    if (told.merge(kind + beyondMaelstrom, 1, Integer::sum) <= TOLD) {
      anomalies.add(new Anomaly(kind, evidence, beyondMaelstrom));
    }
  }

  /** If Maelstrom looks for this kind, it may well find the same bug in a run of its own. */
  private void noteMissedByMaelstrom(String kind) {
    if (ofMaelstrom.test(kind)) {
      predict(MaelstromVerdict.UNKNOWN);
    }
  }

  /** Adds an anomaly together with the clue from which its diagnosis starts. */
  public void add(Clue clue, Evidence evidence) {
    note(clue);
    add(clue.kind(), evidence);
  }

  // TRANSITIONAL: pass an Evidence record
  public void add(Clue clue, Supplier<String> words) {
    note(clue);
    add(clue.kind(), words);
  }

  /** Keeps the operations of the anomaly that is added next, if it is the first of its kind. */
  public void note(Clue clue) {
    if (!counts.containsKey(clue.kind())) {
      clues.add(clue);
    }
  }

  public List<Clue> clues() {
    return List.copyOf(clues);
  }

  /** Adds the figures of other findings, and what they have of the kinds that are missing here. */
  public void addMissing(Findings others) {
    Set<String> known = Set.copyOf(counts.keySet());
    others.anomalies.stream().filter(each -> !known.contains(each.kind())).forEach(anomalies::add);
    others.counts.keySet().forEach(this::noteMissedByMaelstrom);
    clues.addAll(others.clues);
    others.counts.forEach(counts::putIfAbsent);
    figures.putAll(others.figures);
  }

  /** Adds a count or a measurement, whose name has its unit. They are shown in this order. */
  public void figure(String name, Number value) {
    figures.put(name, value);
  }

  /** Defines the latency that the limits apply to. Otherwise it is that of the operations. */
  public void latency(Optional<Latency> own) {
    latency = own;
  }

  /** Records that a check could not be made. */
  public void skip(SkippedCheck check) {
    skippedChecks.add(check);
  }

  /** Records something that bears on Maelstrom's verdict but is no anomaly. */
  public void predict(MaelstromVerdict verdict) {
    maelstrom = maelstrom.and(verdict);
  }

  /** Everything that {@link #predict} has recorded. */
  public MaelstromVerdict maelstrom() {
    return maelstrom;
  }

  /** The anomalies, the most telling first. */
  public List<Anomaly> anomalies() {
    return List.copyOf(anomalies);
  }

  public List<SkippedCheck> skippedChecks() {
    return List.copyOf(skippedChecks);
  }

  /** The figures, followed by the number of anomalies of each kind. */
  public Map<String, Number> figures() {
    Map<String, Number> all = new LinkedHashMap<>(figures);
    counts.forEach(all::putIfAbsent);
    return all;
  }

  public Optional<Latency> latency() {
    return latency;
  }
}
