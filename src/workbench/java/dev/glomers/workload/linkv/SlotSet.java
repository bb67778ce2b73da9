package dev.glomers.workload.linkv;

import java.util.BitSet;

/**
 * An immutable set of slots. A slot is the small integer by which {@link Linearizer} identifies an
 * operation.
 *
 * @param bits the members; never modified
 */
record SlotSet(BitSet bits) {
  static final SlotSet EMPTY = new SlotSet(new BitSet());

  boolean contains(int slot) {
    return bits.get(slot);
  }

  boolean containsAll(SlotSet other) {
    for (int slot = other.bits.nextSetBit(0); slot >= 0; slot = other.bits.nextSetBit(slot + 1)) {
      if (!contains(slot)) {
        return false;
      }
    }
    return true;
  }

  boolean isEmpty() {
    return bits.isEmpty();
  }

  SlotSet with(int slot) {
    BitSet result = (BitSet) bits.clone();
    result.set(slot);
    return new SlotSet(result);
  }

  SlotSet without(int slot) {
    BitSet result = (BitSet) bits.clone();
    result.clear(slot);
    return new SlotSet(result);
  }

  SlotSet withoutAll(SlotSet other) {
    BitSet result = (BitSet) bits.clone();
    result.andNot(other.bits);
    return new SlotSet(result);
  }
}
