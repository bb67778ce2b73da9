package dev.glomers.gossip.logs;

import java.util.Arrays;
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
  private final LogNames names;
  private int[] ends = {};

  /** It can be compared with the others that have these names: those of the same node. */
  VersionVector(LogNames names, Map<String, Integer> ends) {
    this.names = names;
    ends.forEach((name, end) -> raise(names.number(name), end));
  }

  /** By the names of {@link Arrival}s. */
  public Map<String, Integer> ends() {
    Map<String, Integer> named = new LinkedHashMap<>();
    for (int i = 0; i < ends.length; i++) {
      if (ends[i] > 0) {
        named.put(names.name(i), ends[i]);
      }
    }
    return named;
  }

  /** Visits each life of which there are items, with their number. */
  public void forEachLife(ObjIntConsumer<String> visitor) {
    for (int i = 0; i < ends.length; i++) {
      if (ends[i] > 0 && Arrival.isItem(names.name(i))) {
        visitor.accept(names.name(i), ends[i]);
      }
    }
  }

  public int length(String life) {
    return end(names.number(life));
  }

  int end(int number) {
    return number < ends.length ? ends[number] : 0;
  }

  public boolean has(Arrival arrival) {
    return arrival.end() <= length(arrival.name());
  }

  public void raise(Arrival arrival) {
    raise(names.number(arrival.name()), arrival.end());
  }

  public void raise(VersionVector other) {
    for (int i = 0; i < other.ends.length; i++) {
      raise(i, other.ends[i]);
    }
  }

  void raise(int number, int end) {
    if (end > end(number)) {
      if (number >= ends.length) {
        ends = Arrays.copyOf(ends, 2 * number + 2);
      }
      ends[number] = end;
    }
  }

  public boolean covers(VersionVector other) {
    for (int i = 0; i < other.ends.length; i++) {
      if (other.ends[i] > end(i)) {
        return false;
      }
    }
    return true;
  }
}
