package dev.glomers.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Generates random reads and writes of keys, with the distribution that Jepsen uses.
 *
 * <p>The pool has a fixed number of slots, each with one active key. Each slot is drawn twice as
 * often as the previous slot. The writes of a key have the values 1, 2, 3 and so on, so every write
 * is unique. When a key has had its maximum number of writes, a fresh key takes over its slot.
 *
 * @see <a href="https://github.com/jepsen-io/elle/blob/main/src/elle/txn.clj">Elle's wr-txns</a>
 */
public final class KeyPool {
  /** A key that is in use, with the number of writes that have been generated for it. */
  private record ActiveKey(int key, int writeCount) {}

  private final List<ActiveKey> slots = new ArrayList<>();
  private final int maxWritesPerKey;
  private final RandomGenerator random;
  private int nextFreshKey;

  public KeyPool(WorkloadContext context) {
    this(context.test().keyCount(), context.test().maxWritesPerKey(), context.random());
  }

  KeyPool(int slotCount, int maxWritesPerKey, RandomGenerator random) {
    this.maxWritesPerKey = maxWritesPerKey;
    this.random = random;
    while (slots.size() < slotCount) {
      slots.add(new ActiveKey(nextFreshKey++, 0));
    }
  }

  /** Draws a read or a write, with equal probability, of one of the active keys. */
  public Access next() {
    while (true) {
      boolean isWrite = random.nextBoolean();
      int slot = drawSlot();
      ActiveKey active = slots.get(slot);
      if (!isWrite) {
        return new Access(active.key(), 0);
      }
      if (active.writeCount() < maxWritesPerKey) {
        int value = active.writeCount() + 1;
        slots.set(slot, new ActiveKey(active.key(), value));
        return new Access(active.key(), value);
      }
      slots.set(slot, new ActiveKey(nextFreshKey++, 0));
    }
  }

  /**
   * Draws a slot as the index of the highest set bit of a random number. That is the last slot
   * about half of the time, the slot before it a quarter of the time, and so on.
   */
  private int drawSlot() {
    long bits = random.nextLong(1, 1L << slots.size());
    return Long.SIZE - 1 - Long.numberOfLeadingZeros(bits);
  }

  /** Returns the number of keys that have been active so far. Keys are numbered from 0. */
  public int usedKeyCount() {
    return nextFreshKey;
  }

  /**
   * A read or a write of one key.
   *
   * @param value the positive value to write, or 0 for a read
   */
  public record Access(int key, int value) {
    public boolean isWrite() {
      return value > 0;
    }
  }
}
