package dev.glomers.workload.uniqueids;

import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.PlainJson;
import dev.glomers.protocol.Json;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the generated IDs, to predict whether Maelstrom's checker can handle them.
 *
 * <p>The protocol allows any JSON value as an ID. But Maelstrom looks for the lowest and the
 * highest ID, and throws an exception if Clojure cannot compare two of them. It also reads decimals
 * as doubles, so two different decimal IDs may be equal for Maelstrom.
 */
final class IdTypes {
  private final List<@Nullable Object> ids = new ArrayList<>();

  /** Two values cannot be compared. The message says why, and follows the word "IDs". */
  private static final class IncomparableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    IncomparableException(String reason) {
      super(reason);
    }
  }

  void add(Json id) {
    ids.add(PlainJson.of(id));
  }

  MaelstromVerdict verdict() {
    Set<Object> decimals = new HashSet<>();
    if (ids.stream().anyMatch(id -> id instanceof Double && !decimals.add(id))) {
      return MaelstromVerdict.objection("two IDs round to the same double");
    }
    try {
      Object lowest = null;
      Object highest = null;
      for (Object id : ids) {
        lowest = lowest == null || compare(id, lowest) < 0 ? id : lowest;
        highest = compare(id, highest) > 0 ? id : highest;
      }
      return MaelstromVerdict.NO_OBJECTION;
    } catch (IncomparableException e) {
      return MaelstromVerdict.objection("IDs " + e.getMessage() + ", because it sorts the IDs");
    }
  }

  /** Compares two values as Clojure does. Null is the lowest, and a shorter array is lower. */
  private static int compare(@Nullable Object first, @Nullable Object second) {
    if (first == null || second == null) {
      return Boolean.compare(first != null, second != null);
    } else if (first instanceof String a && second instanceof String b) {
      return a.compareTo(b);
    } else if (first instanceof Boolean a && second instanceof Boolean b) {
      return a.compareTo(b);
    } else if (first instanceof Number && second instanceof Number) {
      return new BigDecimal(first.toString()).compareTo(new BigDecimal(second.toString()));
    } else if (first instanceof List<?> a && second instanceof List<?> b) {
      int order = Integer.compare(a.size(), b.size());
      for (int i = 0; order == 0 && i < a.size(); i++) {
        order = compare(a.get(i), b.get(i));
      }
      return order;
    }
    boolean hasObject = first instanceof Map || second instanceof Map;
    throw new IncomparableException(hasObject ? "contain JSON objects" : "differ in type");
  }
}
