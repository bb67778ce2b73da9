package dev.glomers.gossip.logs;

import dev.glomers.gossip.logs.Arrival.Item;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * A summary of a node's state: for each log, how many items the node holds, and how many of those
 * items the node knows to be stable. A node always holds a prefix of a log, so these counts
 * identify its arrivals exactly. Counts only grow.
 *
 * @see <a href="https://doi.org/10.1109/TSE.1983.236733">Parker et al., Detection of Mutual
 *     Inconsistency in Distributed Systems (1983)</a>
 */
public final class VersionVector {
  /** The number of items, by log name. A missing log counts as zero. */
  private final Map<String, Count> lengths = new LinkedHashMap<>();

  /** The number of stable items, by log name. A missing log counts as zero. */
  private final Map<String, Count> stableLengths = new LinkedHashMap<>();

  /** A positive number that can be raised in place. */
  private static final class Count {
    int value;
  }

  /** Returns a live view of the names of all non-empty logs, in the order of first inclusion. */
  public Set<String> logNames() {
    return Collections.unmodifiableSet(lengths.keySet());
  }

  /** Returns a copy of the lengths of all non-empty logs, in the order of first inclusion. */
  public Map<String, Integer> lengths() {
    return valuesOf(lengths);
  }

  Map<String, Integer> stableLengths() {
    return valuesOf(stableLengths);
  }

  private static Map<String, Integer> valuesOf(Map<String, Count> counts) {
    Map<String, Integer> copy = new LinkedHashMap<>();
    counts.forEach((log, count) -> copy.put(log, count.value));
    return copy;
  }

  public int length(String log) {
    return valueOf(lengths, log);
  }

  int stableLength(String log) {
    return valueOf(stableLengths, log);
  }

  private static int valueOf(Map<String, Count> counts, String log) {
    Count count = counts.get(log);
    return count == null ? 0 : count.value;
  }

  /** Returns the length of an item's log, or the stable length of a stability notice's log. */
  int countFor(Arrival arrival) {
    return arrival instanceof Item ? length(arrival.log()) : stableLength(arrival.log());
  }

  public boolean contains(Arrival arrival) {
    return arrival.end() <= countFor(arrival);
  }

  /** Returns whether every count of this vector is at least the other vector's count. */
  public boolean dominates(VersionVector other) {
    return dominates(lengths, other.lengths) && dominates(stableLengths, other.stableLengths);
  }

  private static boolean dominates(Map<String, Count> counts, Map<String, Count> others) {
    return others.entrySet().stream()
        .allMatch(other -> valueOf(counts, other.getKey()) >= other.getValue().value);
  }

  /** Raises one count, if necessary, so that this vector contains the arrival. */
  public void include(Arrival arrival) {
    raise(arrival instanceof Item ? lengths : stableLengths, arrival.log(), arrival.end());
  }

  /** Raises the length of a log to at least {@code length}. */
  void includeItems(String log, int length) {
    raise(lengths, log, length);
  }

  /** Raises every count to the maximum of this vector's count and the other vector's count. */
  public void merge(VersionVector other) {
    other.lengths.forEach((log, count) -> raise(lengths, log, count.value));
    other.stableLengths.forEach((log, count) -> raise(stableLengths, log, count.value));
  }

  public VersionVector copy() {
    VersionVector copy = new VersionVector();
    copy.merge(this);
    return copy;
  }

  private static void raise(Map<String, Count> counts, String log, int value) {
    if (value <= 0) {
      return;
    }
    Count count = counts.get(log);
    if (count == null) {
      count = new Count();
      counts.put(log, count);
    }
    count.value = Math.max(count.value, value);
  }
}
