package dev.glomers.gossip.logs;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Tuple;
import java.util.List;

/**
 * One record of a message, a journal or a key-value store: the JSON array {@code [name, from,
 * items]}. Only {@link Encoding} builds and interprets extents; the rest of the engine works with
 * {@link Arrival}s. An extent is a run of consecutive items, a stability notice, or a journal's
 * start marker.
 *
 * @param name the log's name, which {@link Encoding} marks if this extent is a stability notice
 * @param from in a run, the number of items that precede the run in its log. In a stability notice,
 *     the number of stable items. In a start marker, a group size: that many of the next records
 *     are recovered together or not at all.
 * @param items the values of the run's items; empty in a stability notice and in a start marker
 */
public record Extent(String name, int from, List<Json> items) implements Tuple {
  /** Returns the total number of items in the extents. An extent without items counts as one. */
  public static int totalSize(List<Extent> extents) {
    int size = 0;
    for (Extent extent : extents) {
      size += Math.max(1, extent.items().size());
    }
    return size;
  }

  /**
   * Returns the same value as {@link Json#of}, but avoids its reflection, because a temporary
   * journal encodes one extent for every write.
   */
  public Json toJson() {
    JsonWriter out = new JsonWriter();
    out.put('[').string(name).put(',').number(from).put(',').put('[');
    for (Json item : items) {
      out.commaUnlessFirst();
      out.value(item);
    }
    return Json.ofTrustedText(out.put(']').put(']').toByteArray());
  }
}
