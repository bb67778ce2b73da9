package dev.glomers.gossip.logs;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** A sparse list of arrivals. Each has a key, and the keys increase strictly along the list. */
final class Slots {
  /** An arrival, with the number of the replica's arrivals that precede it. */
  static final class Slot {
    final int index;

    /** Changes only when an item is dropped, and then keeps its log and its position. */
    Arrival arrival;

    /** Whether the replica has found the arrival obsolete, which it then remains. */
    boolean isKnownObsolete;

    /** Whether the application has dropped the item. The drop may not have taken effect yet. */
    boolean isDropRequested;

    Slot(int index, Arrival arrival) {
      this.index = index;
      this.arrival = arrival;
    }
  }

  private final ToIntFunction<Slot> keyOf;
  private final List<Slot> slots = new ArrayList<>();

  Slots(ToIntFunction<Slot> keyOf) {
    this.keyOf = keyOf;
  }

  void add(Slot slot) {
    slots.add(slot);
  }

  int size() {
    return slots.size();
  }

  void removeIf(Predicate<Slot> condition) {
    slots.removeIf(condition);
  }

  @Nullable Slot find(int key) {
    int count = countBelow(key);
    return count < slots.size() && keyAt(count) == key ? slots.get(count) : null;
  }

  /** Returns a view of the slots whose keys are at least {@code start} and below {@code end}. */
  List<Slot> between(int start, int end) {
    return slots.subList(countBelow(start), countBelow(end));
  }

  /** A binary search, which takes one step if no key is missing after the given one. */
  private int countBelow(int key) {
    int high = slots.size();
    int keysAfter = high == 0 ? 0 : Math.max(0, keyAt(high - 1) - key + 1);
    int low = Math.max(0, high - keysAfter);
    for (int probe = low; low < high; probe = (low + high) >>> 1) {
      if (keyAt(probe) < key) {
        low = probe + 1;
      } else {
        high = probe;
      }
    }
    return low;
  }

  private int keyAt(int offset) {
    return keyOf.applyAsInt(slots.get(offset));
  }
}
