package dev.glomers.simulation.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * A summary of what the faults of one or more runs actually did, such as how many messages they
 * dropped. Reports show it because a passing run says nothing about a fault that had no effect.
 */
public final class FaultEffects {
  /** Separates the fault from its effect in a key such as {@code kill: killed}. */
  private static final String SEPARATOR = ": ";

  /** The ending of the keys that count how often a fault started, rather than what it did. */
  static final String STARTED_SUFFIX = SEPARATOR + "started";

  private final Map<String, Long> counts = new TreeMap<>();

  /** Adds the effect counts of one run, with keys such as {@code kill: killed}, to this summary. */
  public FaultEffects add(Map<String, Long> runCounts) {
    runCounts.forEach((key, count) -> counts.merge(key, count, Long::sum));
    return this;
  }

  /** Returns whether a fault did anything, such as dropping a message or killing a node. */
  public boolean hasAny() {
    return counts.keySet().stream().anyMatch(key -> !key.endsWith(STARTED_SUFFIX));
  }

  /** Returns whether faults were started but none had an effect, so that they tested nothing. */
  public boolean provesNothing() {
    return !counts.isEmpty() && !hasAny();
  }

  /**
   * Returns whether the only faults were partitions, and these dropped no message. That is to be
   * expected if the nodes never send messages to each other.
   */
  public boolean onlyHarmlessPartitions() {
    return counts.keySet().equals(Set.of(Fault.PARTITION.id() + STARTED_SUFFIX));
  }

  /**
   * Lists each fault with how often it started and what it did, as in {@code kill 1: killed 3;
   * partition 2: dropped 310}. The text is empty if there were no faults.
   */
  public String describe() {
    StringJoiner text = new StringJoiner("; ");
    effectsByFault()
        .forEach(
            (fault, effects) -> {
              Long startCount = counts.get(fault + STARTED_SUFFIX);
              String label = startCount == null ? fault : fault + " " + startCount;
              String outcome = effects.isEmpty() ? "did nothing" : String.join(", ", effects);
              text.add(label + SEPARATOR + outcome);
            });
    return text.toString();
  }

  /** Returns the {@linkplain #describe description}, with a warning if no fault had an effect. */
  @Override
  public String toString() {
    return describe() + (provesNothing() ? "; so this proves nothing" : "");
  }

  /** Maps the name of each fault to its effects with their counts, such as {@code dropped 310}. */
  private Map<String, List<String>> effectsByFault() {
    Map<String, List<String>> byFault = new TreeMap<>();
    counts.forEach(
        (key, count) -> {
          String[] faultAndEffect = key.split(SEPARATOR, 2);
          List<String> effects =
              byFault.computeIfAbsent(faultAndEffect[0], unused -> new ArrayList<>());
          if (!key.endsWith(STARTED_SUFFIX)) {
            effects.add(faultAndEffect[1] + " " + count);
          }
        });
    return byFault;
  }
}
