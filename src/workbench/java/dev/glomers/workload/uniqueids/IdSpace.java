package dev.glomers.workload.uniqueids;

import dev.glomers.history.Evidence;
import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.workload.uniqueids.UniqueIdsWorkload.GenerateOk;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Evidence that the IDs of a run, although they all differ, are random draws from a small set.
 *
 * <p>Duplicates are too rare to count, but near misses are not. A <i>near miss</i> is a pair of IDs
 * whose texts differ only in their last few characters. If the IDs are random, the expected number
 * of duplicates is the number of near misses, times the chance that two IDs agree in those last
 * characters. That holds for any format, so no ID is parsed.
 *
 * <p>IDs from a counter or a clock have near misses too, but those were issued in the order of
 * their texts, or their ends name different nodes, or they are so many that the run could not have
 * avoided a duplicate by luck.
 *
 * @param valueCount the number of equally likely values that would explain the IDs
 * @param idsPerRun the number of IDs for which the summary states the risk
 * @param operations two operations whose IDs are a near miss
 */
public record IdSpace(double valueCount, long idsPerRun, List<Operation> operations)
    implements Evidence {
  /** This many near misses give an estimate that is usually within a fifth of the truth. */
  private static final int MIN_NEAR_MISSES = 100;

  /** Fewer duplicates in a run are not worth a warning. */
  private static final double MIN_EXPECTED_DUPLICATES = 0.001;

  /** Random IDs with more expected duplicates have none in less than one run of 1,000. */
  private static final double MAX_EXPECTED_DUPLICATES = 7;

  /** Random near misses ascend and descend equally often, so each order has this share at least. */
  private static final double MIN_SHARE_OF_EACH_ORDER = 0.2;

  /** The JSON text of an ID, and the operation that received it. */
  private record Id(String text, Operation operation) {
    String start(int endLength) {
      return text.substring(0, Math.max(0, text.length() - endLength));
    }

    String end(int endLength) {
      return text.substring(Math.max(0, text.length() - endLength));
    }
  }

  /** Two IDs that are neighbors in sorted order. */
  private record Pair(Id first, Id second) {
    /** Returns the number of characters from the first difference to the end. */
    int differingLength() {
      if (first.text().length() != second.text().length()) {
        return Integer.MAX_VALUE;
      }
      int mismatch = Arrays.mismatch(first.text().toCharArray(), second.text().toCharArray());
      return mismatch < 0 ? 0 : first.text().length() - mismatch;
    }

    boolean ascends() {
      return first.operation().endedBefore(second.operation());
    }

    boolean descends() {
      return second.operation().endedBefore(first.operation());
    }
  }

  /** A number of pairs of IDs, by whether one node or two nodes have issued them. */
  private record PairCounts(double ofOneNode, double ofTwoNodes) {}

  /**
   * Returns the evidence if the IDs of a history without a duplicate imply a risk of one.
   *
   * @param idsPerRun the number of IDs that the test plans, which slow nodes do not reach
   */
  public static Optional<IdSpace> estimate(History history, long idsPerRun) {
    List<Id> ids = idsOf(history);
    List<Pair> closest = closestPairs(ids);
    if (closest.size() < MIN_NEAR_MISSES || !hasRandomOrder(closest)) {
      return Optional.empty();
    }
    int endLength = closest.get(closest.size() - 1).differingLength();
    PairCounts all = countEqualPairs(ids, id -> "");
    PairCounts nearMisses = countEqualPairs(ids, id -> id.start(endLength));
    PairCounts equalEnds = countEqualPairs(ids, id -> id.end(endLength));
    double expectedHere =
        nearMisses.ofOneNode() * equalEnds.ofOneNode() / Math.max(1, all.ofOneNode())
            + nearMisses.ofTwoNodes() * equalEnds.ofTwoNodes() / Math.max(1, all.ofTwoNodes());
    Pair example = closest.get(0);
    IdSpace space =
        new IdSpace(
            pairsOf(ids.size()) / expectedHere,
            idsPerRun,
            List.of(example.first().operation(), example.second().operation()));
    return expectedHere <= MAX_EXPECTED_DUPLICATES
            && space.expectedDuplicatesAmong(idsPerRun) >= MIN_EXPECTED_DUPLICATES
        ? Optional.of(space)
        : Optional.empty();
  }

  /**
   * Returns whether two runs have issued mostly the same IDs. Such IDs are not random, whatever
   * they look like: a scrambled counter is an example.
   */
  public static boolean haveSameIds(History first, History second) {
    Set<String> ofFirst = new HashSet<>();
    idsOf(first).forEach(id -> ofFirst.add(id.text()));
    List<Id> ofSecond = idsOf(second);
    long sharedCount = ofSecond.stream().filter(id -> ofFirst.contains(id.text())).count();
    return sharedCount > Math.min(ofFirst.size(), ofSecond.size()) / 2;
  }

  private static List<Id> idsOf(History history) {
    List<Id> ids = new ArrayList<>();
    for (Operation operation : history.operations()) {
      if (operation.result() instanceof GenerateOk reply) {
        ids.add(new Id(reply.id().toString(), operation));
      }
    }
    return ids;
  }

  /**
   * Returns the near misses with the shortest differing end that at least {@link #MIN_NEAR_MISSES}
   * pairs have, the closest first.
   */
  private static List<Pair> closestPairs(List<Id> ids) {
    List<Id> sorted = new ArrayList<>(ids);
    sorted.sort(Comparator.comparingInt((Id id) -> id.text().length()).thenComparing(Id::text));
    List<Pair> neighbors = new ArrayList<>();
    for (int index = 1; index < sorted.size(); index++) {
      neighbors.add(new Pair(sorted.get(index - 1), sorted.get(index)));
    }
    Map<Integer, List<Pair>> byLength =
        neighbors.stream().collect(Collectors.groupingBy(Pair::differingLength));
    List<Pair> closest = new ArrayList<>();
    for (int length : byLength.keySet().stream().sorted().toList()) {
      if (closest.size() < MIN_NEAR_MISSES && length != Integer.MAX_VALUE) {
        closest.addAll(byLength.getOrDefault(length, List.of()));
      }
    }
    return closest;
  }

  /** Concurrent operations have no order, so they count for neither direction. */
  private static boolean hasRandomOrder(List<Pair> pairs) {
    long ascending = pairs.stream().filter(Pair::ascends).count();
    long descending = pairs.stream().filter(Pair::descends).count();
    return Math.min(ascending, descending)
        >= MIN_SHARE_OF_EACH_ORDER * Math.max(MIN_NEAR_MISSES / 2, ascending + descending);
  }

  private static PairCounts countEqualPairs(List<Id> ids, Function<Id, String> piece) {
    double ofOneNode =
        countPairsWithEqual(ids, id -> id.operation().node() + " " + piece.apply(id));
    return new PairCounts(ofOneNode, countPairsWithEqual(ids, piece) - ofOneNode);
  }

  private static double countPairsWithEqual(List<Id> ids, Function<Id, String> piece) {
    Collection<Long> groupSizes =
        ids.stream().collect(Collectors.groupingBy(piece, Collectors.counting())).values();
    return groupSizes.stream().mapToDouble(IdSpace::pairsOf).sum();
  }

  private static double pairsOf(long count) {
    return count * (count - 1) / 2.0;
  }

  /** Returns the number of IDs among which a given mean number of duplicates is to be expected. */
  public double idCountFor(double duplicates) {
    return Math.sqrt(2 * duplicates * valueCount);
  }

  public double expectedDuplicatesAmong(long idCount) {
    return pairsOf(idCount) / valueCount;
  }

  @Override
  public String summary() {
    double percent = 100 * (1 - Math.exp(-expectedDuplicatesAmong(idsPerRun)));
    return "the IDs look like %d random bits. Unless the nodes prevent it, about %s %% of the runs with %,d IDs have a duplicate"
        .formatted(
            Math.round(Math.log(valueCount) / Math.log(2)),
            BigDecimal.valueOf(percent)
                .round(new MathContext(percent < 10 ? 1 : 2))
                .toPlainString(),
            idsPerRun);
  }
}
