package dev.glomers.gossip.logs;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The names of {@link Arrival}s that a node has heard of, numbered from 0 as they come, so that all
 * else is arrays by these numbers. No map: a thousand simulated nodes each have a thousand names.
 */
final class LogNames {
  private String[] names = new String[4];
  private int size;

  /** A hash table with linear probing: each name's number, plus one so that 0 is a free slot. */
  private int[] slots = new int[8];

  /** A name is asked for several times in a row. */
  private @Nullable String last;

  private int lastNumber;

  String name(int number) {
    return names[number];
  }

  int number(String name) {
    if (name != last) {
      int slot = slot(name);
      lastNumber = slots[slot] == 0 ? add(name) : slots[slot] - 1;
      last = name;
    }
    return lastNumber;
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

  private int add(String name) {
    if (size == names.length) {
      names = Arrays.copyOf(names, 2 * size);
      slots = new int[4 * size];
      for (int i = 0; i < size; i++) {
        slots[slot(names[i])] = i + 1;
      }
    }
    names[size] = name;
    slots[slot(name)] = size + 1;
    return size++;
  }
}
