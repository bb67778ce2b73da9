package dev.glomers.consensus;

import dev.glomers.consensus.PersistentState.KeyValue;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The effect of one command on the state, which the log stores in place of the command. Applying
 * the changes runs no code of a bean, so it gives the same state whatever version a node runs.
 *
 * @param removed the keys to remove first. A key that is written too moves to the end of the map
 * @param written the entries to put into the map afterwards, in order
 * @param failure why the command failed, in which case it has removed and written nothing
 */
record Changes(List<Json> removed, List<KeyValue> written, Optional<Failure> failure)
    implements Tuple {
  static final Changes NONE = new Changes(List.of(), List.of(), Optional.empty());

  /** The error code and the text of a command's exception. A bug has the code of a crash. */
  record Failure(int code, String text) implements Tuple {}

  void applyTo(Map<Json, Json> state) {
    removed.forEach(state::remove);
    written.forEach(entry -> state.put(entry.key(), entry.value()));
  }

  boolean isEmpty() {
    return removed.isEmpty() && written.isEmpty();
  }

  /**
   * Returns whether other changes remove and write the same. The order does not count, because a
   * handler may iterate over a set whose order differs from one process to the next.
   */
  boolean hasSameEffect(Changes other) {
    return equals(other)
        || (Set.copyOf(removed).equals(Set.copyOf(other.removed))
            && Set.copyOf(written).equals(Set.copyOf(other.written)));
  }
}
