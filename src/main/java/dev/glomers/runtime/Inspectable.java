package dev.glomers.runtime;

import dev.glomers.protocol.Json;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Exposes the current version of each key in a transactional challenge to the simulator's checker.
 *
 * <p>A history of reads and writes does not always reveal the order in which a key's versions were
 * installed. If the challenge implements this interface, the checker reads that order from the
 * nodes and does not have to infer it. Only the simulator calls these methods.
 *
 * <pre>{@code
 * private final Map<Json, Version> latest = new HashMap<>();
 *
 * public Set<Json> keys() {
 *   return latest.keySet();
 * }
 *
 * public Version version(Json key) {
 *   return latest.get(key);
 * }
 * }</pre>
 */
public interface Inspectable {
  /** Returns the keys for which this node holds a version, in any order. */
  Set<Json> keys();

  /** Returns the version that a read of the key at this node would see now, or null if none. */
  @Nullable Version version(Json key);

  /**
   * A committed value of a key, with the timestamp of the transaction that wrote the value.
   *
   * @param timestamp orders the versions of a key, and is compared lexicographically. Each
   *     transaction has a unique timestamp, such as {@code [logical clock, node index]}, which all
   *     of its writes share.
   */
  record Version(Json value, List<Long> timestamp) implements Comparable<Version> {
    public Version {
      timestamp = List.copyOf(timestamp);
    }

    @Override
    public int compareTo(Version other) {
      int commonLength = Math.min(timestamp.size(), other.timestamp.size());
      for (int i = 0; i < commonLength; i++) {
        int order = timestamp.get(i).compareTo(other.timestamp.get(i));
        if (order != 0) {
          return order;
        }
      }
      return Integer.compare(timestamp.size(), other.timestamp.size());
    }
  }
}
