package dev.glomers.gossip.logs;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive items of a log, or how much of it is stable: what messages bring and backups keep.
 *
 * @param name as in {@link Arrival}
 * @param from how many items of the log come before these; or how many are stable
 * @param items none if this says how many are stable; {@link Json#NULL} for a dropped one
 */
public record Extent(String name, int from, List<Json> items) implements Tuple {
  private static final int MOST_ITEMS = 1000;

  /**
   * Appends an arrival to extents that were made so, and keeps them as few as can be.
   *
   * @param item null for news of what is stable
   */
  static void append(List<Extent> extents, String name, int end, @Nullable Json item) {
    if (item == null) {
      extents.add(new Extent(name, end, List.of()));
      return;
    }
    Extent last = extents.isEmpty() ? null : extents.get(extents.size() - 1);
    if (last == null || !last.isContinuedBy(name, end)) {
      last = new Extent(name, end - 1, new ArrayList<>(2));
      extents.add(last);
    }
    last.items.add(item);
  }

  private boolean isContinuedBy(String nextName, int end) {
    return end == from + items.size() + 1 && items.size() < MOST_ITEMS && nextName.equals(name);
  }

  public Arrival last() {
    return new Arrival(name, from + items.size());
  }

  /** The items that come after the log's first so many. */
  public List<Json> after(int count) {
    return count <= from
        ? items
        : items.subList(Math.min(items.size(), count - from), items.size());
  }

  public static int sizeOf(List<Extent> extents) {
    return extents.stream().mapToInt(extent -> Math.max(1, extent.items().size())).sum();
  }
}
