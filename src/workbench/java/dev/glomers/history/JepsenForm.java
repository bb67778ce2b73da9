package dev.glomers.history;

import dev.glomers.protocol.Json;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says how an operation is written in a Jepsen history (an EDN file). Every operation that
 * Maelstrom's clients perform too implements this interface.
 *
 * <p>The returned values are numbers, strings, booleans, null, {@link us.bpsm.edn.Keyword}s, and
 * lists and maps of those.
 */
public interface JepsenForm {
  /** Returns the {@code :value} of the operation's invocation and of an unsuccessful completion. */
  default @Nullable Object invocationValue() {
    return null;
  }

  /** Returns the {@code :value} of a successful completion that has the given result. */
  default @Nullable Object completionValue(Object result) {
    return invocationValue();
  }

  /**
   * Returns further fields of the operation's entries in the history.
   *
   * @param isFinal whether the operation is a final operation, invoked after the faults ended
   */
  default Map<String, ?> attributes(boolean isFinal) {
    return Map.of();
  }

  /** Converts JSON to plain Java values: numbers, strings, booleans, null, lists and maps. */
  static @Nullable Object toPlainValue(Json json) {
    return PlainJson.of(json);
  }
}
