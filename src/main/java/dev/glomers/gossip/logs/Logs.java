package dev.glomers.gossip.logs;

import static java.util.stream.Collectors.toSet;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Invariants;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a node has: a log for each life of a node, and how much of each log is stable.
 * Peers acknowledge it in the order in which it came, and are told only what is <i>durable</i>.
 */
public final class Logs {
  private final Lives lives;

  /** Whether items are ever dropped. */
  private final BooleanSupplier dropping;

  /** The names of the logs, and of all arrivals, in the order in which each first came. */
  private final List<String> names = new ArrayList<>();

  private final List<String> arrived = new ArrayList<>();

  /** How much of each life's log is stable. */
  private final VersionVector stable;

  private final List<Held> arrivals = new ArrayList<>();

  /** For each log, the index in {@link #arrivals} of each of its items. */
  private final Map<String, List<Integer>> indexes = new HashMap<>();

  private final VersionVector present;

  /** What the first {@link #durableCount} arrivals brought; all, unless writes are awaited. */
  private VersionVector durable;

  private int durableCount;

  /** Items to drop once their replacements are durable. */
  private final Queue<Replaced> replaced = new ArrayDeque<>();

  private int claimed;

  private record Held(Arrival arrival, @Nullable Json item) {}

  private record Replaced(int index, int count) {}

  public Logs(Lives lives, BooleanSupplier dropping) {
    this.lives = lives;
    this.dropping = dropping;
    stable = version(Map.of());
    present = version(Map.of());
    durable = present;
  }

  /** A vector that can be compared with this node's others. */
  public VersionVector version(Map<String, Integer> ends) {
    return new VersionVector(ends);
  }

  /** What arrives from now on is not durable before {@link #durable(int)} says so. */
  public Logs awaitWrites() {
    durable = version(present.ends());
    return this;
  }

  public Lives lives() {
    return lives;
  }

  public String own() {
    return lives.own();
  }

  public Arrival add(Json item) {
    take(own(), item);
    return arrival(count() - 1);
  }

  public void take(String life, Json item) {
    int end = length(life) + 1;
    if (end == 1) {
      lives.born(life);
      names.add(life);
    }
    indexes.computeIfAbsent(life, unused -> new ArrayList<>()).add(count());
    arrive(life, end, item);
  }

  private void arrive(String name, int end, @Nullable Json item) {
    Arrival arrival = new Arrival(name, end);
    if (present.length(name) == 0) {
      arrived.add(name);
    }
    present.raise(arrival);
    arrivals.add(new Held(arrival, item));
    if (durable == present) {
      durableCount++;
    }
  }

  /** Extends a log to a length, if it is shorter, by items that were dropped on their way. */
  public void skip(String life, int length) {
    while (length(life) < length) {
      if (!dropping.getAsBoolean()) {
        throw new IllegalStateException(life + ": items before " + length + " are missing");
      }
      take(life, Json.NULL);
    }
  }

  /** Records that the first so many arrivals are durable; returns whether that is news. */
  public boolean durable(int count) {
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
    replaced.add(new Replaced(index(life, end), count()));
    dropReplaced();
  }

  private void dropReplaced() {
    // Not sooner, or others would be told of neither the item nor its replacement.
    while (!replaced.isEmpty() && replaced.element().count() <= durableCount) {
      int index = replaced.remove().index();
      arrivals.set(index, new Held(arrival(index), Json.NULL));
    }
  }

  /** Records that all nodes have so much of a log; returns whether that is news. */
  public boolean stable(String life, int end) {
    if (end <= stable(life)) {
      return false;
    }
    stable.raise(new Arrival(life, end));
    arrive(Arrival.stable(life, end).name(), end, null);
    return true;
  }

  public int stable(String life) {
    return stable.length(life);
  }

  public int length(String life) {
    return present.length(life);
  }

  public List<String> names() {
    return names;
  }

  /** What others may be told. */
  public VersionVector durable() {
    return durable;
  }

  /** The same as messages have it: in the order of arrival. */
  public Map<String, Integer> durableEnds() {
    Map<String, Integer> ends = new LinkedHashMap<>();
    for (String name : arrived) {
      if (durable.length(name) > 0) {
        ends.put(name, durable.length(name));
      }
    }
    return ends;
  }

  public int durableCount() {
    return durableCount;
  }

  /** How many arrivals there are, durable or not. */
  public int count() {
    return arrivals.size();
  }

  Arrival arrival(int index) {
    return arrivals.get(index).arrival();
  }

  private String name(int index) {
    return arrival(index).name();
  }

  private int index(String life, int end) {
    return Objects.requireNonNull(indexes.get(life)).get(end - 1);
  }

  /** Whether a vector has the arrival of this index. */
  public boolean isIn(VersionVector version, int index) {
    return version.has(arrival(index));
  }

  /** Makes it so. */
  public void raise(VersionVector version, int index) {
    version.raise(arrival(index));
  }

  /** What came after the first so many arrivals, in its order. */
  public List<Extent> since(int count) {
    return extents(count, count(), version(Map.of()), present);
  }

  /** What a peer lacks that it may be told; it certainly has the first so many arrivals. */
  public List<Extent> lacking(VersionVector has, int confirmed) {
    return extents(confirmed, durableCount, has, durable);
  }

  /** Own items after the first so many, without those to be dropped once these are stored. */
  public List<Extent> own(int count) {
    Set<Integer> leaving = replaced.stream().map(Replaced::index).collect(toSet());
    List<Extent> extents = new ArrayList<>();
    for (int end = count + 1; end <= length(own()); end++) {
      int index = index(own(), end);
      if (end == length(own()) || !leaving.contains(index)) {
        append(extents, index, present);
      }
    }
    return extents;
  }

  private List<Extent> extents(int from, int to, VersionVector without, VersionVector until) {
    List<Extent> extents = new ArrayList<>();
    for (int index = from; index < to; index++) {
      if (!isIn(without, index)) {
        append(extents, index, until);
      }
    }
    return extents;
  }

  /** Leaves out what a later arrival of a version makes needless: dropped items, less stable. */
  private void append(List<Extent> extents, int index, VersionVector until) {
    Json item = arrivals.get(index).item();
    int end = arrival(index).end();
    if ((item != null && !(item.isNull() && dropping.getAsBoolean()))
        || end == until.length(name(index))) {
      Extent.append(extents, name(index), end, item);
    }
  }

  /** Items stay, and are the same on all nodes unless they are dropped. */
  public void invariants(Invariants always) {
    if (durable != present) {
      always.reaches("something is not durable yet", () -> durableCount < count());
    }
    always.grows("how much is here", count());
    for (; claimed < count(); claimed++) {
      Json item = arrivals.get(claimed).item();
      if (item != null) {
        always.has(name(claimed), dropping.getAsBoolean() ? arrival(claimed).end() : item);
      } else {
        Arrival next = arrival(claimed);
        always.holds("what is stable is here", next.end() <= length(next.life()));
      }
    }
  }
}
