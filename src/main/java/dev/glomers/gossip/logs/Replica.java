package dev.glomers.gossip.logs;

import static java.util.Objects.requireNonNull;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Arrival.StabilityNotice;
import dev.glomers.gossip.logs.Slots.Slot;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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
 *
 * <p>An arrival keeps its index for ever, because acks count arrivals. The list is sparse, however:
 * the replica forgets {@linkplain #isObsolete obsolete} arrivals, and never stores the dropped
 * items that a peer or a journal has left out. Its memory therefore follows the live data.
 */
public final class Replica {
  /** A list with at most this many arrivals is not worth searching for obsolete ones. */
  private static final int MIN_SWEEP_THRESHOLD = 32_768;

  private final Incarnations incarnations;

  /** Whether the application drops replaced items, in which case batches may contain gaps. */
  private final BooleanSupplier dropsItems;

  /** The arrivals that the replica has not forgotten, by index. */
  private final Slots arrivals = new Slots(slot -> slot.index);

  /** The number of arrivals, including the forgotten ones. */
  private int arrivalCount;

  private final int minSweepThreshold;

  /** The size of {@link #arrivals} above which the obsolete arrivals are forgotten. */
  private int sweepThreshold;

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

  /** The number of durable arrivals, which always form a prefix of the list. */
  private int durableCount;

  /** The items that will be dropped once their replacements are durable, oldest request first. */
  private final Queue<PendingDrop> pendingDrops = new ArrayDeque<>();

  /** The number of arrivals that {@link #checkInvariants} has already checked. */
  private int checkedCount;

  /** The version vector of the items among those arrivals, if the logs may have gaps. */
  private final VersionVector checkedVersion = new VersionVector();

  /** A log's name, and the slots of its items by position. {@link #arrivals} has the same slots. */
  private record Log(String name, Slots items) {
    Log(String name) {
      this(name, new Slots(slot -> slot.arrival.end()));
    }
  }

  /** A request to drop an item once {@code requiredCount} arrivals are durable. */
  private record PendingDrop(Slot slot, int requiredCount) {}

  public Replica(Incarnations incarnations, BooleanSupplier dropsItems) {
    this(incarnations, dropsItems, MIN_SWEEP_THRESHOLD);
  }

  Replica(Incarnations incarnations, BooleanSupplier dropsItems, int minSweepThreshold) {
    this.incarnations = incarnations;
    this.dropsItems = dropsItems;
    this.minSweepThreshold = minSweepThreshold;
    sweepThreshold = minSweepThreshold;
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
    return arrivalCount;
  }

  public int durableCount() {
    return durableCount;
  }

  public boolean isAllDurable() {
    return durableCount == arrivalCount;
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
   * Adds an item to its log. If earlier items are missing because the sender had dropped them, they
   * count as held, and as dropped.
   *
   * @return false if this replica holds the item already
   * @throws IllegalStateException if there is a gap although the application never drops items
   */
  public boolean addIfNew(Item item) {
    Log log = logsByName.computeIfAbsent(item.log(), Log::new);
    int nextPosition = length(item.log()) + 1;
    if (item.end() < nextPosition) {
      return false;
    }
    if (item.end() > nextPosition && !dropsItems.getAsBoolean()) {
      throw new IllegalStateException(
          "gap in log %s: expected item %d but received item %d"
              .formatted(item.log(), nextPosition, item.end()));
    }
    if (nextPosition == 1) {
      incarnations.observe(log.name());
    }
    // All items share the log's copy of its name.
    Item stored = new Item(log.name(), item.end(), item.value());
    log.items().add(appendArrival(stored, item.end() - nextPosition));
    return true;
  }

  /**
   * Adds a notice that every node holds the first {@code end} items of a log. Returns false, and
   * adds nothing, if those items were stable already.
   */
  public boolean markStable(String log, int end) {
    if (end <= stableLength(log)) {
      return false;
    }
    appendArrival(new StabilityNotice(log, end), 0);
    return true;
  }

  /** Appends an arrival, after leaving out the indexes of some dropped items. */
  private Slot appendArrival(Arrival arrival, int gap) {
    if (arrivals.size() > sweepThreshold) {
      forgetObsoleteArrivals();
    }
    arrivalCount = Math.addExact(arrivalCount, gap + 1);
    Slot slot = new Slot(arrivalCount - 1, arrival);
    arrivals.add(slot);
    version.include(arrival);
    if (!tracksDurability) {
      durableCount = arrivalCount;
    }
    return slot;
  }

  /** The list must double before the next sweep, so each arrival costs constant time. */
  private void forgetObsoleteArrivals() {
    Predicate<Slot> isObsolete = slot -> isObsolete(slot.arrival, durableVersion);
    arrivals.removeIf(isObsolete);
    logsByName.values().forEach(log -> log.items().removeIf(isObsolete));
    sweepThreshold = Math.max(minSweepThreshold, 2 * arrivals.size());
  }

  /** Returns the number of arrivals that take up memory. */
  int storedCount() {
    return arrivals.size();
  }

  /** Makes all later arrivals non-durable until {@link #markDurable} reports them as persisted. */
  public void trackDurability() {
    tracksDurability = true;
    durableVersion = version.copy();
  }

  /** Records that the first {@code count} arrivals are persisted. Returns whether that is new. */
  public boolean markDurable(int count) {
    boolean advanced = durableCount < count;
    if (advanced) {
      includeIn(durableVersion, durableCount, count);
      durableCount = count;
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
    Slot slot = findItem(log, end);
    if (slot != null) {
      slot.isDropRequested = true;
      pendingDrops.add(new PendingDrop(slot, arrivalCount));
      applyPendingDrops();
    }
  }

  private void applyPendingDrops() {
    while (!pendingDrops.isEmpty() && pendingDrops.element().requiredCount() <= durableCount) {
      Slot slot = pendingDrops.remove().slot();
      slot.arrival = new Item(slot.arrival.log(), slot.arrival.end(), Json.NULL);
    }
  }

  /**
   * Returns whether an item was dropped, and a later item of its log preserves the log's length. A
   * drop counts even before it takes effect, so a write may omit the item only if that write covers
   * all current arrivals.
   */
  public boolean isReplaced(Arrival item) {
    Slot slot = findItem(item.log(), item.end());
    return slot == null
        || isObsolete(slot.arrival, version)
        || (slot.isDropRequested && dropsItems() && item.end() < length(item.log()));
  }

  /** Returns the number of arrivals that precede a live item, whose position counts from 1. */
  public int indexOfItem(String log, int position) {
    return requireNonNull(findItem(log, position)).index;
  }

  /** Returns null for an item that this replica holds, but has forgotten. */
  private @Nullable Slot findItem(String log, int position) {
    return requireNonNull(logsByName.get(log)).items().find(position);
  }

  /**
   * Returns the index of the first durable arrival that a peer lacks, or else the durable count.
   * The search begins at index {@code start}, and may pass over obsolete arrivals.
   */
  public int firstMissingIndex(VersionVector peerVersion, int start) {
    for (Slot slot : arrivals.between(start, durableCount)) {
      if (!peerVersion.contains(slot.arrival)) {
        return slot.index;
      }
    }
    return durableCount;
  }

  /**
   * Makes a version vector contain the arrivals from index {@code start} to {@code end}. Obsolete
   * arrivals may be left out.
   */
  public void includeIn(VersionVector peerVersion, int start, int end) {
    for (Slot slot : arrivals.between(start, end)) {
      peerVersion.include(slot.arrival);
    }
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
    for (Slot slot : arrivals.between(start, end)) {
      if (isMissing(slot.arrival, peerVersion)) {
        missing.add(slot.arrival);
      }
    }
    return missing;
  }

  /**
   * Returns the index at which the arrivals that a peer lacks have filled one message, or the
   * durable count if all of them fit. The search begins at index {@code start}.
   */
  public int endOfPayload(VersionVector peerVersion, int start) {
    long bytes = 0;
    for (Slot slot : arrivals.between(start, durableCount)) {
      bytes += isMissing(slot.arrival, peerVersion) ? slot.arrival.encodedSize() : 0;
      if (bytes >= Arrival.FULL_PAYLOAD_BYTES) {
        return slot.index + 1;
      }
    }
    return durableCount;
  }

  private boolean isMissing(Arrival arrival, VersionVector peerVersion) {
    return !peerVersion.contains(arrival) && !isObsolete(arrival, durableVersion);
  }

  /** Returns the arrivals after the first {@code count}, durable or not, without obsolete ones. */
  public List<Arrival> arrivalsAfter(int count) {
    List<Arrival> live = new ArrayList<>();
    for (Slot slot : arrivals.between(count, arrivalCount)) {
      // A journal is compacted more often than the list is swept, so remember the answer.
      slot.isKnownObsolete = slot.isKnownObsolete || isObsolete(slot.arrival, version);
      if (!slot.isKnownObsolete) {
        live.add(slot.arrival);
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
    always.grows("the number of items and stability notices held", arrivalCount);
    for (Slot slot : arrivals.between(checkedCount, arrivalCount)) {
      Arrival arrival = slot.arrival;
      if (!(arrival instanceof Item item)) {
        always.holds("the node holds every stable item", arrival.end() <= length(arrival.log()));
      } else if (!dropsItems()) {
        always.has(item.log(), item.value());
      } else {
        for (int end = checkedVersion.length(item.log()) + 1; end <= item.end(); end++) {
          always.has(item.log(), end);
        }
        checkedVersion.include(item);
      }
    }
    checkedCount = arrivalCount;
  }
}
