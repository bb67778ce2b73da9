package dev.glomers.workload.uniqueids;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.workload.MaelstromVerdict;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Collects the JSON types of the generated ids, to predict whether Maelstrom's checker can handle
 * them.
 *
 * <p>The protocol allows any JSON value as an id. But Maelstrom sorts the ids to report the lowest
 * and the highest, and throws an exception if Clojure cannot compare two of them. It also reads
 * decimals as doubles, so two different decimal ids may be equal for Maelstrom.
 */
final class IdTypes {
  private static final String STRING_SHAPE = "\"\"";
  private static final String INTEGER_SHAPE = "0";
  private static final Pattern STRING_LITERAL = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
  private static final Pattern INTEGER_LITERAL = Pattern.compile("-?\\d+");

  /** Matches the shape of a string, an integer, or an array that nests only those types. */
  private static final Pattern SORTABLE_SHAPE = Pattern.compile("[\"0\\[\\],\\s]+");

  /**
   * The distinct shapes of the ids. The shape of an id is its JSON text with every string emptied
   * and every integer replaced by 0, so {@code ["n1",42]} has the shape {@code ["",0]}.
   */
  private final Set<String> shapes = new HashSet<>();

  private int nonNullIdCount;

  void add(Json id) {
    if (!id.isNull()) {
      shapes.add(shape(id.toString()));
      nonNullIdCount++;
    }
  }

  private static String shape(String text) {

    String withEmptyStrings = STRING_LITERAL.matcher(text).replaceAll(STRING_SHAPE);
    return INTEGER_LITERAL.matcher(withEmptyStrings).replaceAll(INTEGER_SHAPE);
  }

  /** Predicts whether Maelstrom can sort the collected ids, and objects if it cannot. */
  MaelstromVerdict verdict() {
    if (nonNullIdCount < 2) {
      return MaelstromVerdict.NO_OBJECTION;
    } else if (shapes.stream().anyMatch(shape -> shape.startsWith("{"))) {
      return MaelstromVerdict.objection("an id is a JSON object, because it sorts the ids");
    } else if (shapes.contains(STRING_SHAPE) && shapes.contains(INTEGER_SHAPE)) {
      return MaelstromVerdict.objection("ids are both strings and numbers, because it sorts them");
    }
    boolean sortable =
        shapes.size() == 1 && SORTABLE_SHAPE.matcher(shapes.iterator().next()).matches();
    return sortable ? MaelstromVerdict.NO_OBJECTION : MaelstromVerdict.UNKNOWN;
  }
}
