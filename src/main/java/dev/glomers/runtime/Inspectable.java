package dev.glomers.runtime;

import dev.glomers.protocol.Json;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A challenge that keeps one version of each key. Only the simulation asks for it, to know the
 * order of versions instead of guessing it.
 */
public interface Inspectable {
  /** The keys that have a version here, in any order. */
  Set<Json> keys();

  /** The version of a key that a read here would see now; null if there is none. */
  @Nullable Version version(Json key);

  /**
   * A committed value. All versions that one transaction wrote carry its timestamp.
   *
   * @param timestamp orders the versions, compared number by number; unique to its transaction
   */
  record Version(Json value, List<Long> timestamp) implements Comparable<Version> {
    public Version {
      timestamp = List.copyOf(timestamp);
    }

    @Override
    public int compareTo(Version other) {
      int length = Math.min(timestamp.size(), other.timestamp.size());
      int i = 0;
      while (i < length && Objects.equals(timestamp.get(i), other.timestamp.get(i))) {
        i++;
      }
      return i < length
          ? timestamp.get(i).compareTo(other.timestamp.get(i))
          : Integer.compare(timestamp.size(), other.timestamp.size());
    }
  }
}
