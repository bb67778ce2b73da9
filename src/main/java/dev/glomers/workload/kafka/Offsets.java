package dev.glomers.workload.kafka;

import java.util.List;
import java.util.function.ToLongFunction;

/** Binary search in lists that are sorted by offset. */
final class Offsets {
  private Offsets() {}

  /** Returns the index of the first element at or above an offset, or the size if there is none. */
  static <T> int firstIndexAtOrAbove(long offset, List<T> sorted, ToLongFunction<T> offsetOf) {
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (offsetOf.applyAsLong(sorted.get(middle)) < offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
