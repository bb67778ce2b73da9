package dev.glomers.check.selection;

import dev.glomers.support.text.Sha256;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Identifies one version of everything on which the pass of a part depends.
 *
 * @param byName the {@linkplain HashKey keyed} hash of each input, by the name by which the user
 *     knows that input
 */
record InputHashes(SortedMap<String, String> byName) {
  /** Stands for a file that was written during the tests. No content has this hash. */
  static final String UNKNOWN = "unknown";

  /** The input that stands for the {@link HashKey}. If the key changes, every hash does. */
  static final String KEY = "the key of the cache";

  private static final int ABBREVIATED_LENGTH = 4;

  /**
   * Returns one hash of all inputs. This hash alone decides whether a pass holds. Its prefix
   * distinguishes it from the plain hashes of earlier releases.
   */
  String combined() {
    return "keyed-" + Sha256.of(byName.toString());
  }

  /** Returns the first digits of each hash, which nearly always suffice to name a changed input. */
  Map<String, String> abbreviated() {
    Map<String, String> abbreviated = new HashMap<>(byName);
    abbreviated.replaceAll((name, hash) -> hash.substring(0, ABBREVIATED_LENGTH));
    return abbreviated;
  }

  /**
   * Returns the names of the inputs that have been added, removed or changed. Short names come
   * first, because the products of an edit usually have longer paths than the edited file.
   *
   * @param earlier the {@link #abbreviated} hashes of another version
   */
  List<String> changedSince(Map<String, String> earlier) {
    Map<String, String> present = abbreviated();
    if (!Objects.equals(present.get(KEY), earlier.get(KEY))) {
      return List.of(KEY);
    }
    return Stream.concat(byName.keySet().stream(), earlier.keySet().stream())
        .filter(name -> !Objects.equals(present.get(name), earlier.get(name)))
        .distinct()
        .sorted(Comparator.comparingInt(String::length))
        .toList();
  }
}
