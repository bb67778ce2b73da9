// Values that change during a run. A moment is identified by the number of events that have
// happened, and is found by binary search, so a jump backwards costs as little as a step forwards.

/** @template T */
export class Timeline {
  /**
   * The index of the event that caused each change, in ascending order.
   *
   * @type {number[]}
   */
  #eventIndices = [];

  /** @type {T[]} */
  #values = [];

  /**
   * Records that an event changed the value. Changes must be recorded in the order of their events.
   *
   * @param {number} eventIndex
   * @param {T} value
   */
  set(eventIndex, value) {
    this.#eventIndices.push(eventIndex);
    this.#values.push(value);
  }

  /**
   * Returns the value after the given number of events, or undefined before the first change.
   *
   * @param {number} eventCount
   * @returns {T | undefined}
   */
  at(eventCount) {
    return this.#values[this.changeCount(eventCount) - 1];
  }

  /**
   * Returns the values of the last changes among the given number of events, oldest first.
   *
   * @param {number} eventCount
   * @param {number} maxCount
   */
  recent(eventCount, maxCount) {
    const end = this.changeCount(eventCount);
    return this.#values.slice(Math.max(0, end - maxCount), end);
  }

  /** Returns the value after all events that have been recorded. */
  latest() {
    return this.#values.at(-1);
  }

  /**
   * Returns the number of changes among the given number of events.
   *
   * @param {number} eventCount
   */
  changeCount(eventCount) {
    let low = 0;
    let high = this.#eventIndices.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#eventIndices[middle] < eventCount) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}

/**
 * The items that were used most recently, at each moment of a run.
 *
 * @template T
 */
export class RecentItems {
  /** @type {Timeline<T[]>} */
  #lists = new Timeline();
  #capacity;

  /** @param {number} capacity */
  constructor(capacity) {
    this.#capacity = capacity;
  }

  /**
   * @param {number} eventIndex
   * @param {T} item
   */
  use(eventIndex, item) {
    const items = this.#lists.latest() ?? [];
    if (items[0] !== item) {
      const others = items.filter((other) => other !== item);
      this.#lists.set(eventIndex, [item, ...others].slice(0, this.#capacity));
    }
  }

  /**
   * Returns the items after the given number of events, beginning with the most recently used.
   *
   * @param {number} eventCount
   */
  at(eventCount) {
    return this.#lists.at(eventCount) ?? [];
  }
}

/**
 * Returns a map's value for a key, after creating the value if the map has none.
 *
 * @template K, V
 * @param {Map<K, V>} map
 * @param {K} key
 * @param {() => V} create
 * @returns {V}
 */
export function getOrCreate(map, key, create) {
  const value = map.get(key) ?? create();
  map.set(key, value);
  return value;
}
