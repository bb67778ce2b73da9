package dev.glomers.gossip.logs;

import dev.glomers.protocol.Json;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node's {@link Arrival}s in their order, with their items. Arrays, for they are never freed. */
final class Arrivals {
  private int[] names = new int[16];
  private int[] ends = new int[16];
  private @Nullable Json[] items = new Json[16];
  private int count;

  /** By name and end the indexes of the first so many items; most challenges never ask for one. */
  private final List<int[]> indexes = new ArrayList<>();

  private int indexed;

  void add(int name, int end, @Nullable Json item) {
    if (count == names.length) {
      names = Arrays.copyOf(names, 2 * count);
      ends = Arrays.copyOf(ends, 2 * count);
      items = Arrays.copyOf(items, 2 * count);
    }
    names[count] = name;
    ends[count] = end;
    items[count++] = item;
  }

  int count() {
    return count;
  }

  /** As {@link LogNames} numbers it. */
  int name(int index) {
    return names[index];
  }

  int end(int index) {
    return ends[index];
  }

  /** Null for news of what is stable. */
  @Nullable Json item(int index) {
    return items[index];
  }

  void drop(int index) {
    items[index] = Json.NULL;
  }

  /** Where an item is that has arrived. */
  int index(int name, int end) {
    for (; indexed < count; indexed++) {
      if (items[indexed] != null) {
        indexes(names[indexed], ends[indexed])[ends[indexed] - 1] = indexed;
      }
    }
    return indexes.get(name)[end - 1];
  }

  private int[] indexes(int name, int length) {
    while (indexes.size() <= name) {
      indexes.add(new int[0]);
    }
    if (indexes.get(name).length < length) {
      indexes.set(name, Arrays.copyOf(indexes.get(name), 2 * length));
    }
    return indexes.get(name);
  }
}
