package dev.glomers.simulation.workload;

import dev.glomers.protocol.Json;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The JSON types of the ids of a run. The protocol allows any value, but Jepsen's checker reports
 * the least and the greatest id, and throws an exception if Clojure cannot compare two ids. It also
 * reads decimals as doubles, so ids that differ may be equal there.
 */
final class IdTypes {
  private static final String STRING = "\"\"";
  private static final String INTEGER = "0";
  private static final Pattern STRINGS = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
  private static final Pattern INTEGERS = Pattern.compile("-?\\d+");

  /** The text of each id, with all strings emptied and all runs of digits replaced by 0. */
  private final Set<String> shapes = new HashSet<>();

  private int count;

  void add(Json id) {
    if (!id.isNull()) {
      shapes.add(shape(id.toString()));
      count++;
    }
  }

  private static String shape(String text) {
    if (text.startsWith("\"")) {
      return STRING;
    } else if (isNatural(text)) {
      return INTEGER;
    }
    return INTEGERS.matcher(STRINGS.matcher(text).replaceAll(STRING)).replaceAll(INTEGER);
  }

  private static boolean isNatural(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (!Character.isDigit(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  MaelstromVerdict verdict() {
    if (count < 2) {
      return MaelstromVerdict.NO_OBJECTION;
    } else if (shapes.stream().anyMatch(shape -> shape.startsWith("{"))) {
      return MaelstromVerdict.objection("an id is a JSON object, because it sorts the ids");
    } else if (shapes.contains(STRING) && shapes.contains(INTEGER)) {
      return MaelstromVerdict.objection("ids are both strings and numbers, because it sorts them");
    }
    // Strings, integers and arrays of these are safe if all ids have the same shape.
    boolean safe = shapes.size() == 1 && shapes.iterator().next().matches("[\"0\\[\\],\\s]+");
    return safe ? MaelstromVerdict.NO_OBJECTION : MaelstromVerdict.UNKNOWN;
  }
}
