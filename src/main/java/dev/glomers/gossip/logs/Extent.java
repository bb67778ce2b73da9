package dev.glomers.gossip.logs;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import java.util.List;

/**
 * A run of consecutive items, or one stability notice, in the form that messages, journals and
 * key-value stores use: the JSON array {@code [name, from, items]}. Only {@link Encoding} builds
 * and interprets extents; the rest of the engine works with {@link Arrival}s.
 *
 * @param name the log's name, which {@link Encoding} marks if this extent is a stability notice
 * @param from the number of items that precede the run in its log; in a stability notice, the
 *     number of stable items
 * @param items the values of the run's items; empty in a stability notice
 */
public record Extent(String name, int from, List<Json> items) implements Tuple {
  /** Returns the total number of items in the extents. An extent without items counts as one. */
  public static int totalSize(List<Extent> extents) {
    return extents.stream().mapToInt(extent -> Math.max(1, extent.items().size())).sum();
  }
}
