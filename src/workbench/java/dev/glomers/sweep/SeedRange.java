package dev.glomers.sweep;

/**
 * The seeds that one machine runs in a sweep: {@code first}, {@code first + step}, and so on.
 *
 * @param count the number of seeds in this range
 * @param step the number of shards. Each shard starts at a different remainder modulo the step, so
 *     two shards never run the same seed, however long they run.
 */
public record SeedRange(long first, long count, int step) {
  /** Returns a shard's share of the {@code total} consecutive seeds that begin at {@code start}. */
  public static SeedRange of(Shard shard, long start, long total) {
    long count = (total - shard.index() - 1) / shard.count() + 1;
    return new SeedRange(start + shard.index(), count, shard.count());
  }

  /** Returns the seed at a zero-based position in this range. */
  public long get(long index) {
    return first + index * step;
  }
}
