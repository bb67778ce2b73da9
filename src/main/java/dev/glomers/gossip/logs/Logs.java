package dev.glomers.gossip.logs;

import static java.util.stream.Collectors.toSet;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Invariants;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Everything that a node has: a log for each life of a node, and how much of each log is stable.
 * Peers acknowledge it in the order in which it came, and are told only what is <i>durable</i>.
 */
public final class Logs {
  private final Lives lives;

  /** Whether items are ever dropped. */
  private final BooleanSupplier dropping;

  /** The items of each name, by its number in {@link #present}. */
  private final List<List<Json>> logs = new ArrayList<>();

  private final List<String> names = new ArrayList<>();

  /** How much of each life's log is stable. */
  private final VersionVector stable = new VersionVector();

  private final List<Arrival> arrivals = new ArrayList<>();
  private final VersionVector present = new VersionVector();

  /** What the first {@link #durableCount} arrivals brought; all, unless writes are awaited. */
  private VersionVector durable = present;

  private int durableCount;

  /** Items to drop once their replacements are durable. */
  private final Queue<Replaced> replaced = new ArrayDeque<>();

  private int claimed;

  private record Replaced(Arrival item, int count) {}

  public Logs(Lives lives, BooleanSupplier dropping) {
    this.lives = lives;
    this.dropping = dropping;
  }

  /** What arrives from now on is not durable before {@link #durable(int)} says so. */
  public Logs awaitWrites() {
    durable = new VersionVector(present.ends());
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
    Arrival arrival = new Arrival(life, length(life) + 1);
    if (arrival.end() == 1) {
      lives.born(life);
      names.add(life);
    }
    arrive(arrival);
    log(arrival).add(item);
  }

  private void arrive(Arrival arrival) {
    present.raise(arrival);
    if (present.number(arrival.name()) == logs.size()) {
      logs.add(new ArrayList<>(2));
    }
    arrivals.add(arrival);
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
      durable.raise(arrivals.get(durableCount));
    }
    dropReplaced();
    return news;
  }

  /** Drops item number {@code end} of a log, because a later item that is here replaces it. */
  public void drop(String life, int end) {
    replaced.add(new Replaced(new Arrival(life, end), count()));
    dropReplaced();
  }

  private void dropReplaced() {
    // Not sooner, or others would be told of neither the item nor its replacement.
    while (!replaced.isEmpty() && replaced.element().count() <= durableCount) {
      Arrival item = replaced.remove().item();
      log(item).set(item.end() - 1, Json.NULL);
    }
  }

  /** Records that all nodes have so much of a log; returns whether that is news. */
  public boolean stable(String life, int end) {
    if (end <= stable(life)) {
      return false;
    }
    stable.raise(new Arrival(life, end));
    arrive(Arrival.stable(life, end));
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

  public int durableCount() {
    return durableCount;
  }

  /** How many arrivals there are, durable or not. */
  public int count() {
    return arrivals.size();
  }

  public Arrival arrival(int index) {
    return arrivals.get(index);
  }

  private Json item(Arrival item) {
    return log(item).get(item.end() - 1);
  }

  private List<Json> log(Arrival item) {
    return logs.get(present.number(item.name()));
  }

  /** What came after the first so many arrivals, in its order. */
  public List<Extent> since(int count) {
    return extents(arrivals.subList(count, count()), each -> true, present);
  }

  /** What a peer lacks that it may be told; it certainly has the first so many arrivals. */
  public List<Extent> lacking(VersionVector has, int confirmed) {
    return extents(arrivals.subList(confirmed, durableCount), each -> !has.has(each), durable);
  }

  /** Own items after the first so many, without those to be dropped once these are stored. */
  public List<Extent> own(int count) {
    Set<Arrival> leaving = replaced.stream().map(Replaced::item).collect(toSet());
    return extents(
        IntStream.rangeClosed(count + 1, length(own()))
            .mapToObj(end -> new Arrival(own(), end))
            .toList(),
        item -> present.endsWith(item) || !leaving.contains(item),
        present);
  }

  /** Leaves out what a later arrival of a version makes needless: dropped items, less stable. */
  private List<Extent> extents(List<Arrival> some, Predicate<Arrival> wanted, VersionVector until) {
    boolean drops = dropping.getAsBoolean();
    List<Arrival> needed = new ArrayList<>(some.size());
    for (Arrival each : some) {
      if (wanted.test(each)
          && ((each.isItem() && !(drops && item(each).isNull())) || until.endsWith(each))) {
        needed.add(each);
      }
    }
    return Extent.of(needed, this::item);
  }

  /** Items stay, and are the same on all nodes unless they are dropped. */
  public void invariants(Invariants always) {
    if (durable != present) {
      always.reaches("something is not durable yet", () -> durableCount < count());
    }
    always.grows("how much is here", count());
    for (; claimed < count(); claimed++) {
      Arrival next = arrival(claimed);
      if (next.isItem()) {
        always.has(next.name(), dropping.getAsBoolean() ? next.end() : item(next));
      } else {
        always.holds("what is stable is here", next.end() <= length(next.life()));
      }
    }
  }
}
