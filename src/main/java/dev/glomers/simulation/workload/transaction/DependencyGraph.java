package dev.glomers.simulation.workload.transaction;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A graph of transactions, by number, and of dependencies of several kinds between them. */
public final class DependencyGraph {
  private static final int NONE = -1;
  private static final int MOST_CYCLES = 8;

  /** The search for cycles starts from at most this many transactions. */
  private static final int MOST_ATTEMPTS = 256;

  private static final Kind[] KINDS = Kind.values();

  // A step is so many numbers in one array, since a run has a hundred thousand steps.
  private static final int FROM = 0;
  private static final int TO = 1;
  private static final int KIND = 2;
  private static final int KEY = 3;
  private static final int EARLIER = 4;
  private static final int NUMBERS = 5;

  private int[] steps;
  private int end;

  /** By transaction where the latest step from it is, which says where the one before is. */
  private final int[] latest;

  /** Why one transaction comes before another, in words that stand between the two. */
  public enum Kind {
    SESSION("preceded, in the same client,"),
    WRITE_READ("wrote to key %d what was read by"),
    WRITE_WRITE("wrote to key %d before"),
    READ_WRITE("read key %d without what was written by"),
    REAL_TIME("had ended before the beginning of");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /**
   * A dependency.
   *
   * @param key the key that it is about; 0 for {@link Kind#SESSION} and {@link Kind#REAL_TIME}
   */
  public record Step(int from, int to, Kind kind, int key) {
    String words() {
      return kind.words.formatted(key);
    }
  }

  /**
   * @param size the number of transactions
   */
  public DependencyGraph(int size) {
    steps = new int[NUMBERS * (2 * size + 1)];
    latest = new int[size];
    Arrays.fill(latest, NONE);
  }

  public void add(int before, int later, Kind kind, int key) {
    if (before != later) {
      steps = end < steps.length ? steps : Arrays.copyOf(steps, 2 * end);
      steps[end + FROM] = before;
      steps[end + TO] = later;
      steps[end + KIND] = kind.ordinal();
      steps[end + KEY] = key;
      steps[end + EARLIER] = latest[before];
      latest[before] = end;
      end += NUMBERS;
    }
  }

  private Step step(int at) {
    return new Step(steps[at + FROM], steps[at + TO], KINDS[steps[at + KIND]], steps[at + KEY]);
  }

  private List<Step> steps() {
    return IntStream.range(0, end / NUMBERS).mapToObj(i -> step(i * NUMBERS)).toList();
  }

  /** The dependencies of a transaction's dependents, the latest addition first. */
  private List<Step> after(int transaction) {
    List<Step> after = new ArrayList<>();
    for (int at = latest[transaction]; at != NONE; at = steps[at + EARLIER]) {
      after.add(step(at));
    }
    return after;
  }

  /** Visits the transactions that depend on one in these ways. */
  public void forEachAfter(int transaction, Set<Kind> kinds, IntConsumer visitor) {
    for (int at = latest[transaction]; at != NONE; at = steps[at + EARLIER]) {
      if (kinds.contains(KINDS[steps[at + KIND]])) {
        visitor.accept(steps[at + TO]);
      }
    }
  }

  /**
   * A topological order of the transactions by these kinds of dependencies, without those on or
   * after cycles.
   */
  public int[] order(Set<Kind> kinds) {
    boolean[] counts = new boolean[KINDS.length];
    kinds.forEach(kind -> counts[kind.ordinal()] = true);
    int[] pending = new int[latest.length];
    for (int at = 0; at < end; at += NUMBERS) {
      pending[steps[at + TO]] += counts[steps[at + KIND]] ? 1 : 0;
    }
    int[] order = new int[pending.length];
    int ordered = 0;
    for (int node = 0; node < order.length; node++) {
      if (pending[node] == 0) {
        order[ordered++] = node;
      }
    }
    for (int i = 0; i < ordered; i++) {
      for (int at = latest[order[i]]; at != NONE; at = steps[at + EARLIER]) {
        if (counts[steps[at + KIND]] && --pending[steps[at + TO]] == 0) {
          order[ordered++] = steps[at + TO];
        }
      }
    }
    return Arrays.copyOf(order, ordered);
  }

  public boolean hasCycles(Set<Kind> kinds) {
    return order(kinds).length < latest.length;
  }

  /**
   * Some short, disjoint cycles.
   *
   * @param first the kind of one of their dependencies
   * @param rest the kinds of all others
   */
  public List<List<Step>> cycles(Kind first, Set<Kind> rest) {
    Set<Kind> kinds = EnumSet.of(first);
    kinds.addAll(rest);
    if (!hasCycles(kinds)) {
      return List.of(); // Found out sooner than the components
    }
    int[] components = components(kinds);
    BitSet used = new BitSet();
    List<List<Step>> cycles = new ArrayList<>();
    int attempts = 0;
    for (int node = 0; node < components.length && cycles.size() < MOST_CYCLES; node++) {
      if (!used.get(node) && leads(node, first, components) && attempts++ < MOST_ATTEMPTS) {
        List<Step> cycle = shortestCycle(node, first, rest, used, components);
        if (!cycle.isEmpty()) {
          cycles.add(cycle);
          cycle.forEach(step -> used.set(step.from));
        }
      }
    }
    return cycles;
  }

  /** Whether such a dependency leads from a transaction to another of its component. */
  private boolean leads(int node, Kind kind, int[] components) {
    for (Step step : after(node)) {
      if (step.kind == kind && components[step.to] == components[node]) {
        return true;
      }
    }
    return false;
  }

  /** The shortest cycle through a transaction, which comes first; empty if there is none. */
  private List<Step> shortestCycle(
      int start, Kind first, Set<Kind> rest, BitSet used, int[] components) {
    @Nullable Step[] into = new Step[components.length];
    Deque<Integer> queue = new ArrayDeque<>(List.of(start));
    while (!queue.isEmpty() && into[start] == null) {
      int node = queue.remove();
      for (Step step : after(node)) {
        if ((node == start ? step.kind == first : rest.contains(step.kind))
            && !used.get(step.to)
            && components[step.to] == components[start]
            && into[step.to] == null) {
          into[step.to] = step;
          queue.add(step.to);
        }
      }
    }
    Deque<Step> cycle = new ArrayDeque<>();
    for (Step step = into[start]; step != null; step = into[step.from]) {
      cycle.addFirst(step);
      into[step.to] = null;
    }
    return List.copyOf(cycle);
  }

  /**
   * Some cycles in which dependencies of one kind do not follow each other.
   *
   * @param apart that kind; each cycle begins with one of them
   * @param rest the kinds of all others
   */
  public List<List<Step>> cyclesApart(Kind apart, Set<Kind> rest) {
    // The second half are the same transactions, reached by the first kind: it ends there.
    int size = latest.length;
    DependencyGraph twice = new DependencyGraph(2 * size);
    for (Step step : steps()) {
      if (step.kind == apart) {
        twice.add(step.from, step.to + size, apart, step.key);
      } else if (rest.contains(step.kind)) {
        twice.add(step.from, step.to, step.kind, step.key);
        twice.add(step.from + size, step.to, step.kind, step.key);
      }
    }
    Set<Kind> all = EnumSet.of(apart);
    all.addAll(rest);
    return twice.cycles(apart, all).stream()
        .map(
            cycle ->
                cycle.stream()
                    .map(s -> new Step(s.from % size, s.to % size, s.kind, s.key))
                    .toList())
        .toList();
  }

  /**
   * For each transaction the number of the one that represents its strongly connected component:
   * each cycle lies within one.
   *
   * @see <a href="https://doi.org/10.1016/0898-1221(81)90008-0">Sharir: A strong-connectivity
   *     algorithm</a>
   */
  private int[] components(Set<Kind> kinds) {
    int size = latest.length;
    List<Step> edges = steps().stream().filter(step -> kinds.contains(step.kind)).toList();
    // By transaction the end of its part in the list of those that it depends on
    int[] ends = new int[size + 1];
    edges.forEach(step -> ends[step.to + 1]++);
    Arrays.parallelPrefix(ends, Integer::sum);
    int[] before = new int[edges.size()];
    int[] next = ends.clone();
    edges.forEach(step -> before[next[step.to]++] = step.from);

    // A depth-first search; the complement of a number says that all after it has been seen.
    BitSet seen = new BitSet();
    int[] left = new int[size];
    int count = 0;
    int[] open = new int[2 * size + edges.size() + 1];
    for (int start = 0; start < size; start++) {
      int top = 0;
      open[top++] = start;
      while (top > 0) {
        int node = open[--top];
        if (node < 0) {
          left[count++] = ~node;
        } else if (!seen.get(node)) {
          seen.set(node);
          open[top++] = ~node;
          for (Step step : after(node)) {
            if (kinds.contains(step.kind)) {
              open[top++] = step.to;
            }
          }
        }
      }
    }
    int[] components = new int[size];
    Arrays.fill(components, NONE);
    while (count > 0) {
      int root = left[--count];
      int top = 0;
      open[top++] = root;
      while (top > 0) {
        int node = open[--top];
        if (components[node] == NONE) {
          components[node] = root;
          for (int i = ends[node]; i < ends[node + 1]; i++) {
            open[top++] = before[i];
          }
        }
      }
    }
    return components;
  }
}
