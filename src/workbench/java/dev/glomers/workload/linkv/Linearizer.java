package dev.glomers.workload.linkv;

import dev.glomers.protocol.Json;
import dev.glomers.workload.linkv.RegisterOperation.Write;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;

/**
 * Decides whether the operations on one register are linearizable: whether they have a legal
 * sequential order in which each operation takes effect between its invocation and its completion.
 *
 * <p>The search walks through the invocations and completions in the order of the history, and
 * maintains every {@link Configuration} that the register may be in. An operation is <i>pending</i>
 * between its invocation and its completion. An <i>indeterminate</i> operation has an unknown
 * outcome, so it may take effect at any later time or never. When a pending operation completes,
 * the search extends each configuration, one operation at a time, until the completing operation
 * has taken effect. If no configuration can get there, the history is not linearizable.
 *
 * <p>These rules keep the number of configurations small without losing any valid order:
 *
 * <ol>
 *   <li>An operation that changes the value takes effect as late as possible, just before some
 *       completion.
 *   <li>A read, or another operation that checks the value without changing it, takes effect as
 *       soon as it is legal, because waiting cannot help.
 *   <li>A write is <i>hidden</i> if it writes the current value or is overwritten immediately. No
 *       operation can observe a hidden write, so the search does not try its possible positions. It
 *       only remembers that the write may be treated as having taken effect.
 *   <li>Because of rule 3, a write takes effect before it has to only if the next operation
 *       observes its value.
 *   <li>Among equivalent indeterminate operations, the earliest is used first. A compare-and-set is
 *       used before a write of the same value, unless the write would hide another write.
 *   <li>A configuration is dropped if another {@linkplain Configuration#subsumes subsumes} it, for
 *       example by having used up fewer indeterminate operations.
 * </ol>
 *
 * <p>{@code LinearizerTest} compares the verdicts with those of an exhaustive search.
 *
 * @see <a href="https://doi.org/10.1006/jpdc.1993.1015">Wing, Gong: Testing and Verifying
 *     Concurrent Objects</a>
 * @see <a href="https://doi.org/10.1002/cpe.3928">Lowe: Testing for Linearizability</a>, section 4:
 *     just-in-time linearization
 */
final class Linearizer {
  // The search may take exponential time, so it gives up beyond these limits for one register.
  private static final int MAX_PENDING = 64;
  private static final int MAX_INDETERMINATE = 64;
  private static final int MAX_EXTENDED_CONFIGURATIONS = 100_000;

  /**
   * The extended configurations for each completed operation that do not count toward the limit.
   * The limit therefore stops only an exponential search, and not the search of a long history.
   */
  private static final int FREE_EXTENSIONS_PER_OPERATION = 100;

  /** The pending operations by slot. A new operation takes the lowest free slot. */
  private final NavigableMap<Integer, RegisterOperation> pending = new TreeMap<>();

  /** The slots of the pending operations that are writes. */
  private SlotSet pendingWrites = SlotSet.EMPTY;

  /** The indeterminate operations invoked so far. Their slots are their indexes in this list. */
  private final List<RegisterOperation> indeterminate = new ArrayList<>();

  private List<Configuration> configurations = List.of(Configuration.INITIAL);
  private int extendedCount;

  /** The verdict of a search. */
  sealed interface Result {}

  record Linearizable() implements Result {}

  /**
   * The history is not linearizable.
   *
   * @param operation the first operation, by completion, that cannot take effect in any order
   * @param configurations the possible configurations just before that operation completed
   */
  record NotLinearizable(RegisterOperation operation, List<Configuration> configurations)
      implements Result {}

  /** The search stopped because a quantity, such as "operations at once", exceeded its limit. */
  record GaveUp(int limit, String quantity) implements Result {}

  /** The invocation or the completion of an operation, at a position in the history. */
  private record Event(int position, RegisterOperation operation) {
    boolean isInvocation() {
      return position == operation.operation().invocation();
    }
  }

  private Linearizer() {}

  static Result check(List<RegisterOperation> operations) {
    return new Linearizer().search(events(operations));
  }

  private static List<Event> events(List<RegisterOperation> operations) {
    List<Event> events = new ArrayList<>();
    for (RegisterOperation operation : operations) {
      events.add(new Event(operation.operation().invocation(), operation));
      if (!operation.isIndeterminate()) {
        events.add(new Event(operation.operation().completion(), operation));
      }
    }
    events.sort(Comparator.comparingInt(Event::position));
    return events;
  }

  private Result search(List<Event> events) {
    Map<RegisterOperation, Integer> slots = new HashMap<>();
    for (Event event : events) {
      RegisterOperation operation = event.operation();
      if (operation.isIndeterminate()) {
        if (indeterminate.size() == MAX_INDETERMINATE) {
          return new GaveUp(MAX_INDETERMINATE, "operations of unknown outcome");
        }
        indeterminate.add(operation);
      } else if (event.isInvocation()) {
        if (pending.size() == MAX_PENDING) {
          return new GaveUp(MAX_PENDING, "operations at once");
        }
        slots.put(operation, invoke(operation));
      } else {
        List<Configuration> before = configurations;
        complete(Objects.requireNonNull(slots.remove(operation)));
        if (extendedCount > MAX_EXTENDED_CONFIGURATIONS) {
          return new GaveUp(MAX_EXTENDED_CONFIGURATIONS, "possible states");
        }
        if (configurations.isEmpty()) {
          return new NotLinearizable(operation, before);
        }
        extendedCount = Math.max(0, extendedCount - FREE_EXTENSIONS_PER_OPERATION);
      }
    }
    return new Linearizable();
  }

  /** Makes an operation pending, and returns its slot. */
  private int invoke(RegisterOperation operation) {
    int slot = 0;
    while (pending.containsKey(slot)) {
      slot++;
    }
    pending.put(slot, operation);
    if (operation instanceof Write) {
      pendingWrites = pendingWrites.with(slot);
    }
    ConfigurationSet updated = new ConfigurationSet();
    configurations.forEach(configuration -> updated.add(applyNonMutating(configuration)));
    configurations = updated.toList();
    return slot;
  }

  /**
   * Replaces the configurations by those in which the pending operation in a slot has taken effect,
   * which a breadth-first search finds, and frees the slot.
   */
  private void complete(int slot) {
    ConfigurationSet survivors = new ConfigurationSet();
    ConfigurationSet visited = new ConfigurationSet();
    Queue<Configuration> toExtend = new ArrayDeque<>();
    List<Configuration> candidates = configurations;
    while (true) {
      for (Configuration candidate : candidates) {
        boolean isLinearized = candidate.linearized().contains(slot);
        boolean isHidden = candidate.hiddenWrites().contains(slot) && !candidate.needsObserver();
        if (isLinearized || isHidden) {
          survivors.add(candidate.withoutPending(slot));
        }
        if (!isLinearized && visited.add(candidate)) {
          toExtend.add(candidate);
        }
      }
      if (toExtend.isEmpty() || ++extendedCount > MAX_EXTENDED_CONFIGURATIONS) {
        break;
      }
      candidates = successors(toExtend.remove(), slot);
    }
    pending.remove(slot);
    pendingWrites = pendingWrites.without(slot);
    configurations = survivors.toList();
  }

  /** Returns the configurations that result when one more operation takes effect. */
  private List<Configuration> successors(Configuration from, int completingSlot) {
    List<Configuration> successors = new ArrayList<>();
    for (Map.Entry<Integer, RegisterOperation> entry : pending.entrySet()) {
      int slot = entry.getKey();
      RegisterOperation operation = entry.getValue();
      if (mayApplyPending(from, slot, operation)) {
        boolean needsObserver =
            operation instanceof Write
                && !operation.preserves(from.value())
                && slot != completingSlot;
        SlotSet linearized = from.linearized().with(slot);
        successors.add(apply(from, operation, linearized, from.usedIndeterminate(), needsObserver));
      }
    }
    for (int slot = 0; slot < indeterminate.size(); slot++) {
      RegisterOperation operation = indeterminate.get(slot);
      if (mayApplyIndeterminate(from, slot, operation)) {
        boolean needsObserver = !operation.preserves(from.value());
        SlotSet used = from.usedIndeterminate().with(slot);
        successors.add(apply(from, operation, from.linearized(), used, needsObserver));
      }
    }
    return successors;
  }

  /** Returns whether it is legal and useful for a pending operation to take effect next. */
  private boolean mayApplyPending(Configuration from, int slot, RegisterOperation operation) {
    if (from.linearized().contains(slot) || !operation.isLegalOn(from.value())) {
      return false;
    }
    if (!(operation instanceof Write)) {
      return true;
    }
    if (from.needsObserver()) {
      return false; // Rule 4: a write does not observe the value.
    }
    // Writing the current value is useful only to hide other writes.
    return !operation.preserves(from.value()) || !unhiddenWrites(from).without(slot).isEmpty();
  }

  /** Returns whether it is legal and useful for an indeterminate operation to take effect next. */
  private boolean mayApplyIndeterminate(Configuration from, int slot, RegisterOperation operation) {
    Json value = from.value();
    if (from.usedIndeterminate().contains(slot) || !operation.isLegalOn(value)) {
      return false;
    }
    boolean isWrite = operation instanceof Write;
    if (isWrite && from.needsObserver()) {
      return false; // Rule 4: a write does not observe the value.
    }
    boolean hidesWrites = isWrite && !unhiddenWrites(from).isEmpty();
    if (operation.preserves(value) && !hidesWrites) {
      return false;
    }
    // Rule 5: leave this operation unused if a preferred operation has the same effect.
    for (int otherSlot = 0; otherSlot < indeterminate.size(); otherSlot++) {
      RegisterOperation other = indeterminate.get(otherSlot);
      boolean isSameType = (other instanceof Write) == isWrite;
      boolean isPreferred = isSameType ? otherSlot < slot : isWrite && !hidesWrites;
      if (isPreferred
          && !from.usedIndeterminate().contains(otherSlot)
          && other.isLegalOn(value)
          && other.valueAfter(value).equals(operation.valueAfter(value))) {
        return false;
      }
    }
    return true;
  }

  /** Returns the pending writes that are neither linearized nor hidden in a configuration. */
  private SlotSet unhiddenWrites(Configuration configuration) {
    return pendingWrites
        .withoutAll(configuration.linearized())
        .withoutAll(configuration.hiddenWrites());
  }

  /**
   * Returns the configuration that results when a write or a compare-and-set takes effect. The last
   * three arguments are components of the new configuration, and already account for the operation.
   */
  private Configuration apply(
      Configuration from,
      RegisterOperation operation,
      SlotSet linearized,
      SlotSet usedIndeterminate,
      boolean needsObserver) {
    // Rule 3: every pending write may have taken effect immediately before this write.
    SlotSet hiddenWrites = operation instanceof Write ? pendingWrites : from.hiddenWrites();
    return applyNonMutating(
        new Configuration(
            operation.valueAfter(from.value()),
            operation,
            linearized,
            hiddenWrites.withoutAll(linearized),
            usedIndeterminate,
            needsObserver));
  }

  /** Applies rules 2 and 3 to the pending operations that are legal and keep the current value. */
  private Configuration applyNonMutating(Configuration from) {
    Json value = from.value();
    SlotSet linearized = from.linearized();
    SlotSet hiddenWrites = from.hiddenWrites();
    boolean needsObserver = from.needsObserver();
    for (Map.Entry<Integer, RegisterOperation> entry : pending.entrySet()) {
      int slot = entry.getKey();
      RegisterOperation operation = entry.getValue();
      if (!linearized.contains(slot) && operation.isLegalOn(value) && operation.preserves(value)) {
        if (operation instanceof Write) {
          hiddenWrites = hiddenWrites.with(slot);
        } else {
          linearized = linearized.with(slot);
          needsObserver = false;
        }
      }
    }
    return new Configuration(
        value, from.writer(), linearized, hiddenWrites, from.usedIndeterminate(), needsObserver);
  }
}
