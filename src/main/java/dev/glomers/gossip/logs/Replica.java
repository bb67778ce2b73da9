package dev.glomers.gossip.logs;

import static java.util.Objects.requireNonNull;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Arrival.StabilityNotice;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Invariants;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * One node's copy of the replicated data: a prefix of every log, and how much of each log is
 * stable. The replica keeps all {@link Arrival}s in one list, in the order in which they reached
 * this node. Only the durable prefix of that list is visible to peers.
 *
 * <pre>{@code
 * index       0        1        2          3        4
 * arrival   n1.0 #1  n2.0 #1  notice     n1.0 #2  n2.0 #2
 *                             n1.0 #1
 *           |------ durableCount = 3 --|
 *           |------ arrivalCount = 5 ---------------------|
 * }</pre>
 */
public final class Replica {
  private final Incarnations incarnations;

  /** Whether the application drops replaced items, in which case batches may contain gaps. */
  private final BooleanSupplier dropsItems;

  /** All arrivals, oldest first. An arrival never moves, and a dropped item keeps its slot. */
  private final List<Arrival> arrivals = new ArrayList<>();

  /**
   * The indexes of the arrivals that {@link #arrivalsAfter} has found obsolete, which they remain.
   * Without this set, every compaction of a journal would examine all arrivals since the start.
   */
  private final BitSet knownObsolete = new BitSet();

  private final Map<String, Log> logsByName = new HashMap<>();

  /** The version vector of all arrivals, durable or not. */
  private final VersionVector version = new VersionVector();

  /**
   * The version vector of the first {@link #durableCount} arrivals. Until {@link #trackDurability}
   * is called, this is the same object as {@link #version}.
   */
  private VersionVector durableVersion = version;

  /** Whether a new arrival must wait for {@link #markDurable}, instead of being durable at once. */
  private boolean tracksDurability;

  /** The number of durable arrivals, which always form a prefix of {@link #arrivals}. */
  private int durableCount;

  /** The items that will be dropped once their replacements are durable, oldest request first. */
  private final Queue<PendingDrop> pendingDrops = new ArrayDeque<>();

  /** The number of arrivals that {@link #checkInvariants} has already checked. */
  private int checkedCount;

  /** A log's name, and the index in {@link #arrivals} of each of the log's items, in log order. */
  private record Log(String name, List<Integer> itemIndexes) {
    Log(String name) {
      this(name, new ArrayList<>());
    }
  }

  /** A request to drop the arrival at {@code index} once {@code requiredCount} are durable. */
  private record PendingDrop(int index, int requiredCount) {}

  public Replica(Incarnations incarnations, BooleanSupplier dropsItems) {
    this.incarnations = incarnations;
    this.dropsItems = dropsItems;
  }

  public Incarnations incarnations() {
    return incarnations;
  }

  /** Returns whether the application drops the items that later items replace. */
  public boolean dropsItems() {
    return dropsItems.getAsBoolean();
  }

  /** Returns the name of the log to which this node appends its own items. */
  public String ownLog() {
    return incarnations.own();
  }

  /** Returns the names of all non-empty logs, in the order in which their first items arrived. */
  public Set<String> logNames() {
    return version.logNames();
  }

  public int length(String log) {
    return version.length(log);
  }

  /** Returns how many items of a log every node is known to hold. */
  public int stableLength(String log) {
    return version.stableLength(log);
  }

  /** Returns whether this replica holds every arrival of a version vector, durably or not. */
  public boolean holds(VersionVector other) {
    return version.dominates(other);
  }

  /** Returns the number of arrivals, durable or not. */
  public int arrivalCount() {
    return arrivals.size();
  }

  public int durableCount() {
    return durableCount;
  }

  public boolean isAllDurable() {
    return durableCount == arrivals.size();
  }

  /** Returns the version vector of the durable arrivals. Callers must not modify it. */
  public VersionVector durableVersion() {
    return durableVersion;
  }

  /** Returns the version vector of the durable arrivals in the form that a sync message carries. */
  public Map<String, Integer> encodeDurableVersion() {
    return Encoding.encodeVersion(durableVersion);
  }

  /** Appends a value to this node's own log, and returns the new item. */
  public Item appendOwn(Json value) {
    Item item = new Item(ownLog(), length(ownLog()) + 1, value);
    addIfNew(item);
    return item;
  }

  /**
   * Adds an item to its log. If earlier items are missing because the sender had dropped them, null
   * items fill the gap.
   *
   * @return false if this replica holds the item already
   * @throws IllegalStateException if there is a gap although the application never drops items
   */
  public boolean addIfNew(Item item) {
    Log log = logsByName.computeIfAbsent(item.log(), Log::new);
    int nextPosition = log.itemIndexes().size() + 1;
    if (item.end() < nextPosition) {
      return false;
    }
    if (item.end() > nextPosition && !dropsItems.getAsBoolean()) {
      throw new IllegalStateException(
          "gap in log %s: expected item %d but received item %d"
              .formatted(item.log(), nextPosition, item.end()));
    }
    for (int position = nextPosition; position < item.end(); position++) {
      appendItem(log, Json.NULL);
    }
    appendItem(log, item.value());
    return true;
  }

  private void appendItem(Log log, Json value) {
    Item item = new Item(log.name(), log.itemIndexes().size() + 1, value);
    if (item.end() == 1) {
      incarnations.observe(log.name());
    }
    log.itemIndexes().add(arrivals.size());
    appendArrival(item);
  }

  /**
   * Adds a notice that every node holds the first {@code end} items of a log. Returns false, and
   * adds nothing, if those items were stable already.
   */
  public boolean markStable(String log, int end) {
    if (end <= stableLength(log)) {
      return false;
    }
    appendArrival(new StabilityNotice(log, end));
    return true;
  }

  private void appendArrival(Arrival arrival) {
    version.include(arrival);
    arrivals.add(arrival);
    if (!tracksDurability) {
      durableCount++;
    }
  }

  /** Makes all later arrivals non-durable until {@link #markDurable} reports them as persisted. */
  public void trackDurability() {
    tracksDurability = true;
    durableVersion = version.copy();
  }

  /** Records that the first {@code count} arrivals are persisted. Returns whether that is new. */
  public boolean markDurable(int count) {
    boolean advanced = durableCount < count;
    while (durableCount < count) {
      durableVersion.include(arrivals.get(durableCount));
      durableCount++;
    }
    applyPendingDrops();
    return advanced;
  }

  /**
   * Replaces an item's value with null, because a later item that this node holds replaces it. The
   * drop takes effect once all current arrivals are durable. An earlier drop would hide both the
   * item and its replacement from peers.
   *
   * @param end the item's position in the log, counted from 1
   */
  public void drop(String log, int end) {
    Objects.checkIndex(end - 1, length(log));
    pendingDrops.add(new PendingDrop(indexOfItem(log, end), arrivals.size()));
    applyPendingDrops();
  }

  private void applyPendingDrops() {
    while (!pendingDrops.isEmpty() && pendingDrops.element().requiredCount() <= durableCount) {
      int index = pendingDrops.remove().index();
      Arrival dropped = arrivals.get(index);
      arrivals.set(index, new Item(dropped.log(), dropped.end(), Json.NULL));
    }
  }

  /**
   * Returns whether an item was dropped, and a later item of its log preserves the log's length.
   */
  public boolean isReplaced(Arrival item) {
    return isObsolete(arrivals.get(indexOfItem(item.log(), item.end())), version);
  }

  /** Returns the number of arrivals that precede an item, whose position counts from 1. */
  public int indexOfItem(String log, int position) {
    return requireNonNull(logsByName.get(log)).itemIndexes().get(position - 1);
  }

  /**
   * Returns the index of the first durable arrival that a peer lacks, or else the durable count.
   * The search begins at index {@code start}, and may pass over obsolete arrivals.
   */
  public int firstMissingIndex(VersionVector peerVersion, int start) {
    int index = start;
    while (index < durableCount && peerVersion.contains(arrivals.get(index))) {
      index++;
    }
    return index;
  }

  /**
   * Makes a version vector contain the arrivals from index {@code start} to {@code end}. Obsolete
   * arrivals may be left out.
   */
  public void includeIn(VersionVector peerVersion, int start, int end) {
    arrivals.subList(start, end).forEach(peerVersion::include);
  }

  /**
   * Returns the durable arrivals that a peer lacks, in arrival order, without obsolete arrivals.
   *
   * @param matchCount how many of this node's arrivals the peer certainly holds, so that the search
   *     can skip them
   */
  public List<Arrival> missingFrom(VersionVector peerVersion, int matchCount) {
    return missingFrom(peerVersion, matchCount, durableCount);
  }

  /**
   * Returns the arrivals that a peer lacks, among those from index {@code start} to {@code end}.
   */
  public List<Arrival> missingFrom(VersionVector peerVersion, int start, int end) {
    List<Arrival> missing = new ArrayList<>();
    for (Arrival arrival : arrivals.subList(start, end)) {
      if (isMissing(arrival, peerVersion)) {
        missing.add(arrival);
      }
    }
    return missing;
  }

  /**
   * Returns the index at which the arrivals that a peer lacks have filled one message, or the
   * durable count if all of them fit. The search begins at index {@code start}.
   */
  public int endOfPayload(VersionVector peerVersion, int start) {
    int end = start;
    for (long bytes = 0; end < durableCount && bytes < Arrival.FULL_PAYLOAD_BYTES; end++) {
      if (isMissing(arrivals.get(end), peerVersion)) {
        bytes += arrivals.get(end).encodedSize();
      }
    }
    return end;
  }

  private boolean isMissing(Arrival arrival, VersionVector peerVersion) {
    return !peerVersion.contains(arrival) && !isObsolete(arrival, durableVersion);
  }

  /** Returns the arrivals after the first {@code count}, durable or not, without obsolete ones. */
  public List<Arrival> arrivalsAfter(int count) {
    List<Arrival> live = new ArrayList<>();
    for (int index = knownObsolete.nextClearBit(count);
        index < arrivals.size();
        index = knownObsolete.nextClearBit(index + 1)) {
      if (isObsolete(arrivals.get(index), version)) {
        knownObsolete.set(index);
      } else {
        live.add(arrivals.get(index));
      }
    }
    return live;
  }

  /**
   * Returns whether a later arrival within {@code scope} makes this arrival unnecessary. A
   * stability notice is obsolete after a later notice for the same log. A dropped item is obsolete
   * after a later item of the same log, because the receiver fills the gap with nulls.
   */
  private boolean isObsolete(Arrival arrival, VersionVector scope) {
    if (arrival instanceof Item item && !isDropped(item)) {
      return false;
    }
    return arrival.end() < scope.countFor(arrival);
  }

  private boolean isDropped(Item item) {
    return item.value().isNull() && dropsItems.getAsBoolean();
  }

  /**
   * Reports the arrivals since the last call to the simulator, which checks that all nodes agree on
   * each log. If the application drops items, only the positions must agree, not the values.
   */
  public void checkInvariants(Invariants always) {
    always.grows("the number of items and stability notices held", arrivals.size());
    for (; checkedCount < arrivals.size(); checkedCount++) {
      Arrival arrival = arrivals.get(checkedCount);
      if (arrival instanceof Item item) {
        always.has(item.log(), dropsItems.getAsBoolean() ? item.end() : item.value());
      } else {
        always.holds("the node holds every stable item", arrival.end() <= length(arrival.log()));
      }
    }
  }
}
