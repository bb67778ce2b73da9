package dev.glomers.output.store;

import dev.glomers.protocol.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.Keyword;

/**
 * Prints EDN with the same spaces, commas and line breaks as Maelstrom. The layout matters because
 * scripts read Maelstrom's files with {@code grep} and {@code tail}. The printers of the EDN
 * library have another layout.
 *
 * <p>A value is null, a boolean, a number, a string, a {@link Keyword}, a {@link Map}, a {@link
 * List}, which is printed as a vector, or a {@link Sequence}.
 */
final class Edn {
  /** The line width of the pretty printer that Maelstrom uses. */
  private static final int WIDTH = 70;

  /** An EDN list, which is printed in parentheses. */
  record Sequence(List<?> items) {}

  /** Builds a map whose keys are keywords, and are printed in the order of their addition. */
  static final class MapBuilder {
    private final Map<Keyword, Object> entries = new LinkedHashMap<>();

    MapBuilder put(String keyword, Object value) {
      entries.put(Keyword.newKeyword(keyword), value);
      return this;
    }

    Map<Keyword, Object> build() {
      return entries;
    }
  }

  private Edn() {}

  /** Prints a value on one line. */
  static String oneLine(@Nullable Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(entry -> oneLine(entry.getKey()) + " " + oneLine(entry.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (value instanceof List<?> vector) {
      return vector.stream().map(Edn::oneLine).collect(Collectors.joining(" ", "[", "]"));
    }
    if (value instanceof Sequence list) {
      return list.items().stream().map(Edn::oneLine).collect(Collectors.joining(" ", "(", ")"));
    }
    if (value instanceof String text) {
      // EDN readers accept all of JSON's escapes.
      return Json.of(text).toString();
    }
    return value == null ? "nil" : value.toString();
  }

  /** Prints a value, with one line for each item of a map or sequence that is too wide. */
  static String pretty(Object value) {
    return pretty(value, 0) + "\n";
  }

  private static String pretty(@Nullable Object value, int column) {
    String line = oneLine(value);
    if (column + line.length() <= WIDTH) {
      return line;
    }
    int itemColumn = column + 1;
    String lineBreak = "\n" + " ".repeat(itemColumn);
    List<String> items = new ArrayList<>();
    if (value instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        String key = oneLine(entry.getKey()) + " ";
        items.add(key + pretty(entry.getValue(), itemColumn + key.length()));
      }
      return "{" + String.join("," + lineBreak, items) + "}";
    }
    if (value instanceof Sequence list) {
      list.items().forEach(item -> items.add(pretty(item, itemColumn)));
      return "(" + String.join(lineBreak, items) + ")";
    }
    return line;
  }
}
