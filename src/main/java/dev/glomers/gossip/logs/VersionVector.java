package dev.glomers.gossip.logs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ObjIntConsumer;

/**
 * How many items of each life's log a node has, and how many of them it knows to be stable.
 *
 * @see <a href="https://doi.org/10.1109/TSE.1983.236733">Parker et al., Detection of Mutual
 *     Inconsistency in Distributed Systems (1983)</a>
 */
public final class VersionVector {
  private final Map<String, Integer> ends;

  VersionVector(Map<String, Integer> ends) {
    this.ends = new LinkedHashMap<>(ends);
  }

  /** By the names of {@link Arrival}s. */
  public Map<String, Integer> ends() {
    return new LinkedHashMap<>(ends);
  }

  /** Visits each life of which there are items, with their number. */
  public void forEachLife(ObjIntConsumer<String> visitor) {
    ends.forEach(
        (name, end) -> {
          if (Arrival.isItem(name)) {
            visitor.accept(name, end);
          }
        });
  }

  public int length(String life) {
    return ends.getOrDefault(life, 0);
  }

  public boolean has(Arrival arrival) {
    return arrival.end() <= length(arrival.name());
  }

  public void raise(Arrival arrival) {
    ends.merge(arrival.name(), arrival.end(), Math::max);
  }

  public void raise(VersionVector other) {
    other.ends.forEach((name, end) -> ends.merge(name, end, Math::max));
  }

  public boolean covers(VersionVector other) {
    return other.ends.entrySet().stream().allMatch(end -> end.getValue() <= length(end.getKey()));
  }
}
