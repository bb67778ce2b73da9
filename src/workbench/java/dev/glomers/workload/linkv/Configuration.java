package dev.glomers.workload.linkv;

import dev.glomers.protocol.Json;
import org.jspecify.annotations.Nullable;

/**
 * One state that the register may be in at a point of the history, together with the operations
 * that have taken effect to reach that state. {@link Linearizer} explains the terms.
 *
 * @param value the register's value
 * @param writer the operation that wrote the value, or null if the register was never written
 * @param linearized the pending operations that have taken effect
 * @param hiddenWrites the pending writes that are not in {@code linearized}, but may be treated as
 *     having taken effect at a moment when no operation could observe them
 * @param usedIndeterminate the indeterminate operations that have taken effect
 * @param needsObserver whether {@code writer} was linearized only so that a later operation can
 *     observe its value, and no operation has done so yet
 */
record Configuration(
    Json value,
    @Nullable RegisterOperation writer,
    SlotSet linearized,
    SlotSet hiddenWrites,
    SlotSet usedIndeterminate,
    boolean needsObserver) {
  static final Configuration INITIAL =
      new Configuration(
          RegisterOperation.ABSENT, null, SlotSet.EMPTY, SlotSet.EMPTY, SlotSet.EMPTY, false);

  /**
   * Returns whether this configuration can continue in every way in which another can. Both must
   * have the same {@code value} and the same {@code linearized} operations.
   */
  boolean subsumes(Configuration other) {
    return other.usedIndeterminate.containsAll(usedIndeterminate)
        && hiddenWrites.containsAll(other.hiddenWrites)
        && (!needsObserver || other.needsObserver);
  }

  /** Returns this configuration without a pending operation that has completed. */
  Configuration withoutPending(int slot) {
    return new Configuration(
        value,
        writer,
        linearized.without(slot),
        hiddenWrites.without(slot),
        usedIndeterminate,
        needsObserver);
  }
}
