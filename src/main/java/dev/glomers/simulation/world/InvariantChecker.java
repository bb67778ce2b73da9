package dev.glomers.simulation.world;

import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Node;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.simulation.world.Claims.Claim;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Checks the nodes' claims after each of their events. Sequences are compared among living nodes:
 * an item that only killed nodes had binds nobody any more.
 */
public final class InvariantChecker implements Invariants {
  /** Nodes make their expensive claims after one in this many events. */
  private static final int FULL = 64;

  private final Clock clock;
  private final boolean marking;
  private final Consumer<Invariants> world;
  private final Map<String, LifeClaims> lives = new HashMap<>();
  private final Map<Object, Sequence> sequences = new HashMap<>();
  private final Map<Object, Object> settled = new HashMap<>();
  private final Map<String, Situation> situations = new HashMap<>();
  private final LifeClaims theWorld = new LifeClaims("the world", -1, true);
  private LifeClaims life = theWorld;
  private Supplier<String> event = () -> "?";
  private boolean anyKilled;
  private long checks;

  /**
   * @param marking whether to record which situations are reached
   * @param world the world's own claims, made as often as the nodes' expensive ones; more rarely if
   *     there are more nodes than {@value #FULL}
   */
  InvariantChecker(Clock clock, boolean marking, Consumer<Invariants> world) {
    this.clock = clock;
    this.marking = marking;
    this.world = world;
  }

  /**
   * The claims of one life of a node.
   *
   * @param index the node's number
   * @param first whether the node has never been killed
   * @param situations 1 for those that it is in
   */
  private record LifeClaims(
      String node, int index, boolean first, Claims numbers, Claims situations) {
    LifeClaims(String node, int index, boolean first) {
      this(node, index, first, new Claims(), new Claims());
    }
  }

  /** The items that living nodes have claimed, and how many each has, by its number. */
  private static final class Sequence {
    final List<Object> items = new ArrayList<>();
    int[] counts = {};

    int count(LifeClaims life) {
      return life.index < counts.length ? counts[life.index] : 0;
    }
  }

  /** How many nodes are in a situation, and in which ways it was reached. */
  private static final class Situation {
    int nodes;
    int mostNodes;
    boolean whenKilled;
  }

  /** A node begins a life. */
  void born(String id) {
    lives.putIfAbsent(id, new LifeClaims(id, lives.size(), true));
  }

  /** A node's life has ended. Items that no living node has are forgotten. */
  void died(String id) {
    LifeClaims ended = life(id);
    situations.forEach(
        (name, situation) -> {
          if (ended.situations.get(name).value == 1) {
            situation.nodes--;
            situation.whenKilled = true;
          }
        });
    anyKilled = true;
    lives.put(id, new LifeClaims(id, ended.index, false));
    for (Sequence each : sequences.values()) {
      if (each.count(ended) > 0) {
        each.counts[ended.index] = 0;
        each.items.subList(Arrays.stream(each.counts).max().orElse(0), each.items.size()).clear();
      }
    }
  }

  /**
   * Checks a node's claims after an event, which {@code what} tells in words.
   *
   * @throws Violation if a claim fails
   */
  public void check(String id, Node node, Supplier<String> what) {
    life = life(id);
    event = what;
    checks++;
    node.invariants(this);
    if (lives.size() <= FULL ? inFull() : checks % lives.size() == 0) {
      life = theWorld;
      world.accept(this);
    }
  }

  /** The number of events after which claims were checked. */
  public long checks() {
    return checks;
  }

  /** The number of events after which all claims were checked. */
  public long fullChecks() {
    return checks / FULL;
  }

  /** The checks that were not made, with the reason. */
  public List<SkippedCheck> skippedChecks() {
    boolean none = lives.values().stream().allMatch(each -> each.numbers.isEmpty());
    return none && checks > 0 ? List.of(SkippedCheck.Simple.NO_INVARIANTS) : List.of();
  }

  @Override
  public void holds(String what, boolean condition) {
    if (!condition) {
      throw violation("it is false that " + what);
    }
  }

  @Override
  public long grows(String what, long value) {
    Claim last = life.numbers.get(what);
    long before = last.value;
    if (last.isMade && value < before) {
      throw violation(what + " fell from " + before + " to " + value);
    }
    last.isMade = true;
    last.value = value;
    return before;
  }

  @Override
  public void has(Object name, Object item) {
    Sequence sequence = sequence(name);
    if (sequence.counts.length < lives.size()) {
      sequence.counts = Arrays.copyOf(sequence.counts, lives.size());
    }
    List<Object> items = sequence.items;
    int index = sequence.counts[life.index]++;
    if (index == items.size()) {
      items.add(item);
    } else if (!Objects.equals(items.get(index), item)) {
      String words = "item %d of %s is %s, but another node has %s there";
      throw violation(words.formatted(index, name, item, items.get(index)));
    }
  }

  @Override
  public void settles(Object name, Object value) {
    Object before = settled.putIfAbsent(name, value);
    if (before != null && !before.equals(value)) {
      throw violation("%s is %s, but it was %s".formatted(name, value, before));
    }
  }

  @Override
  public void knows(String peer, Object name, long count) {
    LifeClaims other = life(peer);
    int has = sequence(name).count(other);
    if (other.first && has < count) {
      throw violation(
          "it assumes that %s has %d of %s, but it has %d".formatted(peer, count, name, has));
    }
  }

  @Override
  public void reaches(String name, BooleanSupplier asked) {
    if (!marking) {
      return;
    }
    int now = asked.getAsBoolean() ? 1 : 0;
    Claim last = life.situations.get(name);
    if (!last.isMade || last.value != now) {
      Situation situation = situations.computeIfAbsent(name, any -> new Situation());
      situation.nodes += now - (int) last.value;
      last.isMade = true;
      last.value = now;
      situation.mostNodes = Math.max(situation.mostNodes, situation.nodes);
    }
  }

  /** The situations that nodes have named, and whether a node was ever in each. */
  public SortedMap<String, Boolean> situations() {
    SortedMap<String, Boolean> reached = new TreeMap<>();
    situations.forEach(
        (name, situation) -> {
          reached.put(name, situation.mostNodes > 0);
          if (lives.size() > 1) {
            reached.put(name + ", two nodes at once", situation.mostNodes > 1);
          }
          if (anyKilled) {
            reached.put(name + ", when killed", situation.whenKilled);
          }
        });
    return reached;
  }

  @Override
  public boolean inFull() {
    return checks % FULL == 0;
  }

  private Sequence sequence(Object name) {
    Sequence known = sequences.get(name);
    return known != null ? known : sequences.computeIfAbsent(name, any -> new Sequence());
  }

  private LifeClaims life(String id) {
    return Objects.requireNonNull(lives.get(id));
  }

  private Violation violation(String claim) {
    String words = "at %.6f s, at %s, %s; just before, it %s";
    double seconds = clock.nowNanos() / 1e9;
    return new Violation(
        new Anomaly("invariant", words.formatted(seconds, life.node, claim, event.get()), true));
  }
}
