package dev.glomers.explanation.recording;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compares the fields of each node's beans after an event with those after its previous event. */
final class FieldChanges {
  private final Map<String, Supplier<Map<String, String>>> readersByNode = new HashMap<>();
  private final Map<String, Map<String, String>> fieldsByNode = new HashMap<>();

  /** Begins to follow a new incarnation of a node. */
  void follow(String node, Supplier<Map<String, String>> reader) {
    readersByNode.put(node, reader);
    fieldsByNode.put(node, reader.get());
  }

  /** Returns the changes since the last call for this node. */
  List<FieldChange> takeChanges(String node) {
    Map<String, String> before = fieldsByNode.getOrDefault(node, Map.of());
    Map<String, String> after = readersByNode.getOrDefault(node, Map::of).get();
    fieldsByNode.put(node, after);
    return Stream.concat(after.keySet().stream(), before.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
        // The entries of a map that has grown too large to list are not gone.
        .filter(
            name -> after.containsKey(name) || !after.containsKey(name.replaceFirst("\\[.*", "")))
        .map(name -> new FieldChange(name, before.get(name), after.get(name)))
        .toList();
  }
}
