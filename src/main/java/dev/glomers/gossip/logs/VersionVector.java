package dev.glomers.gossip.logs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How many items of each life's log a node has, and how many of them it knows to be stable.
 *
 * @see <a href="https://doi.org/10.1109/TSE.1983.236733">Parker et al., Detection of Mutual
 *     Inconsistency in Distributed Systems (1983)</a>
 */
public final class VersionVector {
  // Arrays, not a map: nothing else is asked as often, and each node has one for each peer.
  private String[] names = new String[2];
  private int[] ends = new int[2];
  private int size;

  /** A hash table with linear probing: each name's number, plus one so that 0 is a free slot. */
  private int[] slots = new int[4];

  public VersionVector() {}

  public VersionVector(Map<String, Integer> ends) {
    ends.forEach(this::raise);
  }

  /** As messages have it: by the names of {@link Arrival}s. */
  public Map<String, Integer> ends() {
    Map<String, Integer> named = new LinkedHashMap<>();
    for (int i = 0; i < size; i++) {
      named.put(names[i], ends[i]);
    }
    return named;
  }

  public List<String> lives() {
    List<String> lives = new ArrayList<>(size);
    for (int i = 0; i < size; i++) {
      if (new Arrival(names[i], 0).isItem()) {
        lives.add(names[i]);
      }
    }
    return lives;
  }

  /** Names are numbered from 0 as they come; negative for one that has not come. */
  int number(String name) {
    return slots[slot(name)] - 1;
  }

  private int slot(String name) {
    int mask = slots.length - 1;
    int hash = name.hashCode();
    for (int slot = ((hash * 0x9e3779b9) >>> 12) & mask; ; slot = (slot + 1) & mask) {
      String there = slots[slot] == 0 ? name : names[slots[slot] - 1];
      if (there == name || (there.hashCode() == hash && there.equals(name))) {
        return slot;
      }
    }
  }

  public int length(String life) {
    int number = number(life);
    return number < 0 ? 0 : ends[number];
  }

  public boolean has(Arrival arrival) {
    return arrival.end() <= length(arrival.name());
  }

  /** Whether it has the arrival, and no later one of that name. */
  boolean endsWith(Arrival arrival) {
    return arrival.end() == length(arrival.name());
  }

  public void raise(Arrival arrival) {
    raise(arrival.name(), arrival.end());
  }

  public void raise(VersionVector other) {
    for (int i = 0; i < other.size; i++) {
      raise(other.names[i], other.ends[i]);
    }
  }

  private void raise(String name, int end) {
    int number = number(name);
    if (number < 0) {
      add(name, end);
    } else {
      ends[number] = Math.max(ends[number], end);
    }
  }

  private void add(String name, int end) {
    if (size == names.length) {
      names = Arrays.copyOf(names, 2 * size);
      ends = Arrays.copyOf(ends, 2 * size);
      slots = new int[4 * size];
      for (int i = 0; i < size; i++) {
        slots[slot(names[i])] = i + 1;
      }
    }
    names[size] = name;
    ends[size] = end;
    slots[slot(name)] = ++size;
  }

  public boolean covers(VersionVector other) {
    for (int i = 0; i < other.size; i++) {
      if (other.ends[i] > length(other.names[i])) {
        return false;
      }
    }
    return true;
  }
}
