package dev.glomers.explanation.fact;

import dev.glomers.explanation.recording.JsonTree;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Accounts for the amount by which a sum is wrong, if a node has taken that sum from a store. A
 * part of the amount was <i>hidden</i> by stale replies, and the rest is <i>absent</i> from the
 * store. The amount of a stored value is the sum of its numbers, and that of a missing key is 0.
 */
final class StoredSum {
  /** The replies that add up to the returned sum. Empty if the node returned something else. */
  private final List<StoreCall> terms;

  /** The writes without cas to the keys of the terms. */
  private final List<StoreCall> plainWrites;

  private final long missingAmount;
  private final long absentAmount;

  /**
   * Traces a returned sum to all keys that the nodes read, or else to one of them.
   *
   * @param lastSeen for each key, the last reply that the node had when it returned the sum
   */
  StoredSum(long returned, long expected, List<StoreCall> lastSeen, List<StoreCall> all) {
    Set<String> readLocations = StoreCall.locationsOf(all.stream().filter(StoreCall::isRead));
    List<StoreCall> data =
        lastSeen.stream().filter(call -> readLocations.contains(call.location())).toList();
    terms =
        data.stream().mapToLong(call -> amountOf(call.result())).sum() == returned
            ? data
            : data.stream().filter(call -> amountOf(call.result()) == returned).toList();
    Set<String> locations = StoreCall.locationsOf(terms.stream());
    plainWrites =
        all.stream()
            .filter(StoreCall::isPlainWrite)
            .filter(call -> locations.contains(call.location()))
            .toList();
    missingAmount = expected - returned;
    absentAmount = missingAmount - terms.stream().mapToLong(StoredSum::hiddenBy).sum();
  }

  /**
   * Finds a stale term, if the newest values would have brought the sum closer to the right one.
   */
  Optional<StoreCall> findStaleTerm() {
    return Math.abs(absentAmount) < Math.abs(missingAmount)
        ? terms.stream().filter(term -> hiddenBy(term) != 0).findFirst()
        : Optional.empty();
  }

  /** Returns the writes that erased what others had added, if they erased the absent amount. */
  Stream<StoreCall> overwrites() {
    return absentAmount != 0
            && plainWrites.stream().mapToLong(StoredSum::lossOf).sum() == absentAmount
        ? plainWrites.stream().filter(write -> lossOf(write) != 0)
        : Stream.empty();
  }

  /** Returns what a write's sender meant to add, less the amount by which the key has grown. */
  private static long lossOf(StoreCall write) {
    long intended = amountOf(write.result()) - amountOf(write.basis());
    return intended - (amountOf(write.newest()) - amountOf(write.previousWrite()));
  }

  private static long hiddenBy(StoreCall call) {
    return amountOf(call.newest()) - amountOf(call.result());
  }

  private static long amountOf(Optional<StoreCall> call) {
    return call.map(found -> amountOf(found.result())).orElse(0L);
  }

  private static long amountOf(JsonTree value) {
    return value.unquoted().integers().stream().mapToLong(Long::longValue).sum();
  }
}
