package dev.glomers.gossip.logs;

import static java.util.stream.Collectors.toSet;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Arrival.StabilityNotice;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Invariants;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Everything that a node has: a log for each life of a node, and how much of each log is stable.
 * Peers acknowledge it in the order in which it came, and are told only what is <i>durable</i>.
 */
public final class Replica {
  private final Incarnations incarnations;

  /** Whether items are ever dropped. */
  private final BooleanSupplier dropping;

  /** The first item and the first stability notice of each log, in their order. */
  private final List<Arrival> firstArrivals = new ArrayList<>();

  private final List<Arrival> arrivals = new ArrayList<>();

  /** For each log, the index in {@link #arrivals} of each of its items. */
  private final Map<String, List<Integer>> indexes = new HashMap<>();

  private final VersionVector present;

  /** What the first {@link #durableCount} arrivals brought; all, unless writes are awaited. */
  private VersionVector durable;

  private int durableCount;

  /** Items to drop once their replacements are durable. */
  private final Queue<Replaced> replaced = new ArrayDeque<>();

  private int claimed;

  private record Replaced(int index, int count) {}

  public Replica(Incarnations incarnations, BooleanSupplier dropping) {
    this.incarnations = incarnations;
    this.dropping = dropping;
    present = new VersionVector();
    durable = present;
  }

  /** What arrives from now on is not durable before {@link #markDurable(int)} says so. */
  public Replica trackDurability() {
    durable = new VersionVector();
    durable.merge(present);
    return this;
  }

  public Incarnations incarnations() {
    return incarnations;
  }

  public String ownLog() {
    return incarnations.own();
  }

  public Arrival appendOwn(Json item) {
    append(ownLog(), item);
    return arrival(arrivalCount() - 1);
  }

  public void append(String life, Json item) {
    int end = length(life) + 1;
    if (end == 1) {
      incarnations.observe(life);
    }
    indexes.computeIfAbsent(life, unused -> new ArrayList<>()).add(arrivalCount());
    arrive(new Item(life, end, item));
  }

  private void arrive(Arrival arrival) {
    if (present.countFor(arrival) == 0) {
      firstArrivals.add(arrival);
    }
    present.include(arrival);
    arrivals.add(arrival);
    if (durable == present) {
      durableCount++;
    }
  }

  /** Extends a log to a length, if it is shorter, by items that were dropped on their way. */
  public void fillGap(String life, int length) {
    while (length(life) < length) {
      if (!dropping.getAsBoolean()) {
        throw new IllegalStateException(life + ": items before " + length + " are missing");
      }
      append(life, Json.NULL);
    }
  }

  /** Records that the first so many arrivals are durable; returns whether that is news. */
  public boolean markDurable(int count) {
    boolean news = durableCount < count;
    for (; durableCount < count; durableCount++) {
      raise(durable, durableCount);
    }
    dropReplaced();
    return news;
  }

  /** Drops item number {@code end} of a log, because a later item that is here replaces it. */
  public void drop(String life, int end) {
    Objects.checkIndex(end - 1, length(life));
    replaced.add(new Replaced(index(life, end), arrivalCount()));
    dropReplaced();
  }

  private void dropReplaced() {
    // Not sooner, or others would be told of neither the item nor its replacement.
    while (!replaced.isEmpty() && replaced.element().count() <= durableCount) {
      int index = replaced.remove().index();
      arrivals.set(index, new Item(arrival(index).log(), arrival(index).end(), Json.NULL));
    }
  }

  /** Records that all nodes have so much of a log; returns whether that is news. */
  public boolean markStable(String life, int end) {
    if (end <= stableLength(life)) {
      return false;
    }
    arrive(new StabilityNotice(life, end));
    return true;
  }

  public int stableLength(String life) {
    return present.stableLength(life);
  }

  public int length(String life) {
    return present.length(life);
  }

  public Set<String> logNames() {
    return present.lengths().keySet();
  }

  /** What others may be told. */
  public VersionVector durableVersion() {
    return durable;
  }

  /** The same as messages have it: in the order of arrival. */
  public Map<String, Integer> encodeDurableVersion() {
    return Encoding.encodeVersion(durable, firstArrivals);
  }

  public int durableCount() {
    return durableCount;
  }

  /** How many arrivals there are, durable or not. */
  public int arrivalCount() {
    return arrivals.size();
  }

  Arrival arrival(int index) {
    return arrivals.get(index);
  }

  private int index(String life, int end) {
    return Objects.requireNonNull(indexes.get(life)).get(end - 1);
  }

  /** Whether a vector has the arrival of this index. */
  public boolean isIn(VersionVector version, int index) {
    return version.contains(arrival(index));
  }

  /** Makes it so. */
  public void raise(VersionVector version, int index) {
    version.include(arrival(index));
  }

  /** What came after the first so many arrivals, in its order. */
  public List<Arrival> arrivalsAfter(int count) {
    return extents(count, arrivalCount(), new VersionVector(), present);
  }

  /** What a peer lacks that it may be told; it certainly has the first so many arrivals. */
  public List<Arrival> missingFrom(VersionVector has, int confirmed) {
    return extents(confirmed, durableCount, has, durable);
  }

  /** Own items after the first so many, without those to be dropped once these are stored. */
  public List<Arrival> ownItemsAfter(int count) {
    Set<Integer> leaving = replaced.stream().map(Replaced::index).collect(toSet());
    List<Arrival> extents = new ArrayList<>();
    for (int end = count + 1; end <= length(ownLog()); end++) {
      int index = index(ownLog(), end);
      if (end == length(ownLog()) || !leaving.contains(index)) {
        addUnlessSuperseded(extents, index, present);
      }
    }
    return extents;
  }

  private List<Arrival> extents(int from, int to, VersionVector without, VersionVector until) {
    List<Arrival> extents = new ArrayList<>();
    for (int index = from; index < to; index++) {
      if (!isIn(without, index)) {
        addUnlessSuperseded(extents, index, until);
      }
    }
    return extents;
  }

  /** Leaves out what a later arrival of a version makes needless: dropped items, less stable. */
  private void addUnlessSuperseded(List<Arrival> extents, int index, VersionVector until) {
    Arrival arrival = arrival(index);
    if ((arrival instanceof Item item && !(item.value().isNull() && dropping.getAsBoolean()))
        || arrival.end() == until.countFor(arrival)) {
      extents.add(arrival);
    }
  }

  /** Items stay, and are the same on all nodes unless they are dropped. */
  public void invariants(Invariants always) {
    if (durable != present) {
      always.reaches("something is not durable yet", () -> durableCount < arrivalCount());
    }
    always.grows("how much is here", arrivalCount());
    for (; claimed < arrivalCount(); claimed++) {
      if (arrival(claimed) instanceof Item item) {
        always.has(item.log(), dropping.getAsBoolean() ? item.end() : item.value());
      } else {
        Arrival next = arrival(claimed);
        always.holds("what is stable is here", next.end() <= length(next.log()));
      }
    }
  }
}
