package dev.glomers.output.page;

import dev.glomers.protocol.Json;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Computes the difference between two versions of a node's displayed state, so that the visualizer
 * receives only the changes. The result has the form of a JSON merge patch.
 */
final class StateDiff {
  private StateDiff() {}

  /**
   * Returns the entries of {@code after} that are new or changed, and JSON {@code null} for each
   * key that was removed. Nested maps are compared recursively. The result is empty if nothing
   * changed.
   */
  static Map<Object, Object> between(Map<?, ?> before, Map<?, ?> after) {
    Map<Object, Object> changes = new LinkedHashMap<>();
    after.forEach(
        (key, newValue) -> {
          Object oldValue = before.get(key);
          if (oldValue instanceof Map<?, ?> oldMap && newValue instanceof Map<?, ?> newMap) {
            Map<Object, Object> nestedChanges = between(oldMap, newMap);
            if (!nestedChanges.isEmpty()) {
              changes.put(key, nestedChanges);
            }
          } else if (!newValue.equals(oldValue)) {
            changes.put(key, newValue);
          }
        });
    for (Object key : before.keySet()) {
      if (!after.containsKey(key)) {
        changes.put(key, Json.NULL);
      }
    }
    return changes;
  }
}
