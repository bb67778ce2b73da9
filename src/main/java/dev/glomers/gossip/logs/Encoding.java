package dev.glomers.gossip.logs;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Arrival.StabilityNotice;
import dev.glomers.protocol.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Converts arrivals and version vectors to and from their JSON form. Journals and key-value stores
 * hold this form, so it must not change.
 *
 * <p>The JSON form has no type field. Instead, "=" before a log's name marks a stability notice. No
 * other class knows that spelling.
 *
 * <pre>
 * ["n1.0", 4, ["a", "b"]]    items 5 and 6 of the log n1.0
 * ["=n1.0", 4, []]           every node holds the first 4 items of n1.0
 * ["n1.0", 0, []]            the incarnation n1.0 has started (in journals only)
 * ["n1.0", 3, []]            the same, and the next 3 records count only together
 * {"n1.0": 6, "=n1.0": 4}    a version vector: 6 items of n1.0, of which 4 are stable
 * </pre>
 */
public final class Encoding {
  private static final String NOTICE_PREFIX = "=";

  /** A longer run of items is split, which bounds the size of one journal record. */
  private static final int MAX_ITEMS_PER_EXTENT = 1000;

  private Encoding() {}

  /** Encodes arrivals in their order. Consecutive items of one log share an extent. */
  public static List<Extent> encode(List<Arrival> arrivals) {
    List<Extent> extents = new ArrayList<>();
    for (Arrival arrival : arrivals) {
      if (arrival instanceof Item item) {
        if (extents.isEmpty() || !canAppend(extents.get(extents.size() - 1), item)) {
          extents.add(new Extent(item.log(), item.end() - 1, new ArrayList<>()));
        }
        extents.get(extents.size() - 1).items().add(item.value());
      } else {
        extents.add(new Extent(NOTICE_PREFIX + arrival.log(), arrival.end(), List.of()));
      }
    }
    return extents;
  }

  private static boolean canAppend(Extent extent, Item item) {
    int size = extent.items().size();
    return item.end() == extent.from() + size + 1
        && size < MAX_ITEMS_PER_EXTENT
        && item.log().equals(extent.name());
  }

  /** Decodes extents in their order. The start marker of an incarnation yields no arrival. */
  public static List<Arrival> decode(List<Extent> extents) {
    List<Arrival> arrivals = new ArrayList<>(extents.size());
    for (Extent extent : extents) {
      if (isNotice(extent.name())) {
        arrivals.add(decodeNotice(extent.name(), extent.from()));
      } else {
        int position = extent.from();
        for (Json value : extent.items()) {
          position++;
          arrivals.add(new Item(extent.name(), position, value));
        }
      }
    }
    return arrivals;
  }

  /**
   * Returns the journal record which says that an incarnation has started.
   *
   * @param groupSize how many of the next records must be recovered together or not at all
   */
  public static Extent startMarker(String incarnation, int groupSize) {
    return new Extent(incarnation, groupSize, List.of());
  }

  public static int groupSize(Extent startMarker) {
    return startMarker.from();
  }

  /** Returns whether the extent is a {@link #startMarker}, whose name is the incarnation. */
  public static boolean isStartMarker(Extent extent) {
    return extent.items().isEmpty() && !isNotice(extent.name());
  }

  /** Encodes a version vector, omitting counts of zero. */
  static Map<String, Integer> encodeVersion(VersionVector version) {
    Map<String, Integer> fields = version.lengths();
    version.stableLengths().forEach((log, length) -> fields.put(NOTICE_PREFIX + log, length));
    return fields;
  }

  public static VersionVector decodeVersion(Map<String, Integer> fields) {
    VersionVector version = new VersionVector();
    fields.forEach(
        (name, count) -> {
          if (isNotice(name)) {
            version.include(decodeNotice(name, count));
          } else {
            version.includeItems(name, count);
          }
        });
    return version;
  }

  private static boolean isNotice(String encodedName) {
    return encodedName.startsWith(NOTICE_PREFIX);
  }

  private static StabilityNotice decodeNotice(String encodedName, int end) {
    return new StabilityNotice(encodedName.substring(NOTICE_PREFIX.length()), end);
  }
}
