package dev.glomers.gossip.logs;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Consecutive items of a log, or how much of it is stable: what messages bring and backups keep.
 *
 * @param name as in {@link Arrival}
 * @param from how many items of the log come before these; or how many are stable
 * @param items none if this says how many are stable; {@link Json#NULL} for a dropped one
 */
public record Extent(String name, int from, List<Json> items) implements Tuple {
  private static final int MOST_ITEMS = 1000;

  /** The fewest extents that hold the arrivals in their order. */
  static List<Extent> of(List<Arrival> arrivals, Function<Arrival, Json> items) {
    List<Extent> extents = new ArrayList<>();
    Extent last = null;
    for (Arrival arrival : arrivals) {
      if (!arrival.isItem()) {
        last = new Extent(arrival.name(), arrival.end(), List.of());
        extents.add(last);
        continue;
      }
      if (last == null || !last.isContinuedBy(arrival)) {
        last = new Extent(arrival.name(), arrival.end() - 1, new ArrayList<>(2));
        extents.add(last);
      }
      last.items().add(items.apply(arrival));
    }
    return extents;
  }

  private boolean isContinuedBy(Arrival next) {
    // Not equals: linking a record's own takes a cold node over 20 ms
    return items.size() < MOST_ITEMS && next.name().equals(name) && next.end() == last().end() + 1;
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
