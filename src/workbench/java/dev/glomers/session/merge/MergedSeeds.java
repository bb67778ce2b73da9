package dev.glomers.session.merge;

import dev.glomers.support.error.UserError;
import dev.glomers.sweep.SeedRange;
import dev.glomers.sweep.Shard;
import dev.glomers.sweep.SweepLine;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Tracks which seeds of one test {@code glomers merge} has read. It detects duplicates, which occur
 * when a shard is restarted, and missing seeds, which occur when a shard dies.
 */
final class MergedSeeds {
  private final SeedSet passedSeeds = new SeedSet();
  private final SeedSet failedSeeds = new SeedSet();

  /** The number of distinct seeds read from each shard, including shards without any line yet. */
  private final Map<Shard, Long> runsByShard = new LinkedHashMap<>();

  /** The number of seeds that all shards together should run, or 0 if there is no fixed number. */
  private long plannedSeeds;

  /**
   * Records a run, and returns false if the same seed was recorded before.
   *
   * @throws UserError if the seed was recorded before with the opposite verdict
   */
  boolean add(SweepLine line, boolean passed) {
    SeedSet sameVerdict = passed ? passedSeeds : failedSeeds;
    SeedSet oppositeVerdict = passed ? failedSeeds : passedSeeds;
    UserError.throwUnless(
        !oppositeVerdict.contains(line.seed()),
        line.test() + ", seed " + line.seed() + ", occurs twice, with different verdicts");
    if (sameVerdict.contains(line.seed())) {
      return false;
    }
    sameVerdict.add(line.seed());
    plannedSeeds = Math.max(plannedSeeds, line.plannedSeeds());
    countRun(line.shard().isEmpty() ? Shard.WHOLE : Shard.parse(line.shard(), Map.of()));
    return true;
  }

  private void countRun(Shard shard) {
    if (!runsByShard.containsKey(shard)) {
      // Register all shards of the sweep, so that a shard without any output is reported too.
      for (int index = 0; index < shard.count(); index++) {
        runsByShard.put(new Shard(index, shard.count()), 0L);
      }
    }
    runsByShard.merge(shard, 1L, Long::sum);
  }

  /** Returns a warning that names the incomplete shards, or empty if no seed is missing. */
  Optional<String> missingSeedsWarning() {
    long runs = runsByShard.values().stream().mapToLong(Long::longValue).sum();
    String incompleteShards =
        runsByShard.entrySet().stream()
            .filter(entry -> entry.getValue() < expectedRuns(entry.getKey()))
            .map(entry -> "--shard " + entry.getKey())
            .collect(Collectors.joining(", "));
    if (incompleteShards.isEmpty() || (plannedSeeds > 0 && runs >= plannedSeeds)) {
      return Optional.empty();
    }
    String count = plannedSeeds > 0 ? (plannedSeeds - runs) + " of " + plannedSeeds + " " : "";
    return Optional.of(count + "seeds are missing; run again with " + incompleteShards);
  }

  /** Returns the shard's share of the planned seeds, or 1 if the sweep had no fixed number. */
  private long expectedRuns(Shard shard) {
    return plannedSeeds > 0 ? SeedRange.of(shard, 0, plannedSeeds).count() : 1;
  }

  /**
   * A set of seeds, stored as bitmaps of 65,536 consecutive seeds each. A sweep can have many
   * millions of nearly consecutive seeds. Each takes about one bit here, but about 50 bytes in a
   * {@code HashSet<Long>}.
   */
  private static final class SeedSet {
    private static final int BLOCK_SIZE = 1 << 16;

    private final Map<Long, BitSet> blocks = new HashMap<>();

    boolean contains(long seed) {
      BitSet block = blocks.get(Math.floorDiv(seed, BLOCK_SIZE));
      return block != null && block.get(Math.floorMod(seed, BLOCK_SIZE));
    }

    void add(long seed) {
      BitSet block =
          blocks.computeIfAbsent(Math.floorDiv(seed, BLOCK_SIZE), unused -> new BitSet());
      block.set(Math.floorMod(seed, BLOCK_SIZE));
    }
  }
}
