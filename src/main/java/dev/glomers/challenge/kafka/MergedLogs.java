package dev.glomers.challenge.kafka;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Invariants;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * One node's view of the Kafka-style logs: it merges the gossip logs of all nodes into one log for
 * each key, ordered by offset.
 *
 * <p>An entry is <i>pending</i> when it arrives. It is <i>stable</i> once this node knows that
 * every node holds it. It becomes <i>visible</i> to polls once it is stable and no entry of its key
 * with a smaller offset is still pending. {@link Kafka} proves that no entry can arrive below a
 * visible entry.
 */
final class MergedLogs {
  /** Stands for "no offset". It is smaller than every real offset. */
  private static final long NO_OFFSET = -1;

  private static final Comparator<Entry> BY_OFFSET = Comparator.comparingLong(Entry::offset);

  private final int nodeIndex;
  private final int nodeCount;
  private final Map<String, GossipLog> gossipLogsByIncarnation = new HashMap<>();
  private final Map<String, KeyLog> keyLogs = new HashMap<>();

  /** The log that queries see for a key without entries. It is never modified. */
  private final KeyLog emptyLog = new KeyLog();

  /** The appends of all keys that are visible to polls, in the order in which they became so. */
  private final List<Item> visibleAppends = new ArrayList<>();

  /** The number of appends and commits that this node holds and does not know to be stable. */
  private int unstableCount;

  /** A message with its offset in a key's log. A poll returns it as {@code [offset, message]}. */
  record Entry(long offset, Json message) implements Tuple {}

  /**
   * An element of a node's gossip log: either the append of a message at an offset or, if there is
   * no message, the commit of an offset.
   */
  record Item(String key, long offset, Optional<Json> message) implements Tuple {
    static Item append(String key, long offset, Json message) {
      return new Item(key, offset, Optional.of(message));
    }

    static Item commit(String key, long offset) {
      return new Item(key, offset, Optional.empty());
    }

    boolean isCommit() {
      return message.isEmpty();
    }

    Entry toEntry() {
      return new Entry(offset, message.orElseThrow());
    }
  }

  /** Tracks which items of one incarnation's gossip log are stable, that is, held by all nodes. */
  private static final class GossipLog {
    /** The items that this node holds beyond the stable prefix, in log order. */
    final Queue<LoggedItem> unstableItems = new ArrayDeque<>();

    /** The length of the prefix of this gossip log that every node is known to hold. */
    int stableLength;
  }

  /** An append or commit, with the gossip log that contains it and its position there, from 1. */
  private record LoggedItem(Item item, GossipLog gossipLog, int position) {
    long offset() {
      return item.offset();
    }

    boolean isStable() {
      return position <= gossipLog.stableLength;
    }
  }

  /** The entries of one key, with the key's Lamport clock and committed offset. */
  private static final class KeyLog {
    /** The entries that polls return, in ascending order of offset. */
    final List<Entry> visibleEntries = new ArrayList<>();

    /** The appends that are not visible yet. The head of the queue has the smallest offset. */
    final Queue<LoggedItem> pendingAppends =
        new PriorityQueue<>(Comparator.comparingLong(LoggedItem::offset));

    /** The Lamport clock: one more than the highest offset that this node has seen for the key. */
    long clock;

    long lastVisibleOffset = NO_OFFSET;
    long committedOffset = NO_OFFSET;

    /** The highest commit that every node is known to hold. It is at most the committed offset. */
    long stableCommittedOffset = NO_OFFSET;

    /** The highest offset that this node held at the end of its recovery. */
    long lastRecoveredOffset = NO_OFFSET;

    void advanceClockPast(long offset) {
      clock = Math.max(clock, offset + 1);
    }

    boolean mustDelayCommit(long offset) {
      // A recovered entry may have been visible before the crash, so no cap may exclude it.
      long recovered = Math.min(offset, lastRecoveredOffset);
      return offset > lastVisibleOffset
          && pendingAppends.stream()
              .anyMatch(append -> append.offset() == offset || append.offset() <= recovered);
    }

    /** Returns up to {@code limit} visible entries, starting at the given offset or above it. */
    List<Entry> read(long fromOffset, int limit) {
      int found =
          Collections.binarySearch(visibleEntries, new Entry(fromOffset, Json.NULL), BY_OFFSET);
      int start = found >= 0 ? found : -found - 1;
      int count = Math.min(limit, visibleEntries.size() - start);
      return new ArrayList<>(visibleEntries.subList(start, start + count));
    }
  }

  MergedLogs(int nodeIndex, int nodeCount) {
    this.nodeIndex = nodeIndex;
    this.nodeCount = nodeCount;
  }

  /**
   * Returns the offset that this node would assign to its next append to a key. It is the smallest
   * offset that is at least {@code floor}, is above every offset seen for the key, and is congruent
   * to this node's index modulo the number of nodes.
   */
  long nextOffset(String key, long floor) {
    long minOffset = Math.max(floor, keyLogOrEmpty(key).clock);
    return minOffset + Math.floorMod(nodeIndex - minOffset, nodeCount);
  }

  /** Returns the highest offset that this node has seen for any key, or -1 if it has seen none. */
  long highestOffset() {
    return keyLogs.values().stream().mapToLong(log -> log.clock - 1).max().orElse(NO_OFFSET);
  }

  /** Records an append or commit that is at the given position of an incarnation's gossip log. */
  void add(String incarnation, int position, Item item) {
    GossipLog gossipLog = getOrCreateGossipLog(incarnation);
    KeyLog keyLog = getOrCreateKeyLog(item.key());
    LoggedItem logged = new LoggedItem(item, gossipLog, position);
    gossipLog.unstableItems.add(logged);
    unstableCount++;
    if (!item.isCommit()) {
      keyLog.advanceClockPast(item.offset());
      keyLog.pendingAppends.add(logged);
    }
  }

  /**
   * Records that every node holds the first {@code length} items of an incarnation's gossip log.
   * The commits among these items take effect, and the appends may become visible.
   */
  void markStable(String incarnation, int length) {
    GossipLog gossipLog = getOrCreateGossipLog(incarnation);
    gossipLog.stableLength = Math.max(gossipLog.stableLength, length);
    while (startsWithStableItem(gossipLog.unstableItems)) {
      Item item = gossipLog.unstableItems.remove().item();
      unstableCount--;
      KeyLog keyLog = getOrCreateKeyLog(item.key());
      if (item.isCommit()) {
        applyCommit(item);
        keyLog.stableCommittedOffset = Math.max(keyLog.stableCommittedOffset, item.offset());
      }
      revealStableEntries(keyLog);
    }
  }

  /**
   * Makes a key's pending entries visible in the order of their offsets, and stops at the first
   * entry that some node may still lack.
   */
  private void revealStableEntries(KeyLog keyLog) {
    while (startsWithStableItem(keyLog.pendingAppends)) {
      Item append = keyLog.pendingAppends.remove().item();
      if (append.offset() <= keyLog.lastVisibleOffset) {
        throw new IllegalStateException(
            append + " is not above the last visible offset, " + keyLog.lastVisibleOffset);
      }
      keyLog.visibleEntries.add(append.toEntry());
      keyLog.lastVisibleOffset = append.offset();
      visibleAppends.add(append);
    }
  }

  private static boolean startsWithStableItem(Queue<LoggedItem> items) {
    return !items.isEmpty() && items.element().isStable();
  }

  /**
   * Returns up to {@code limit} visible entries for each key, starting at the key's requested
   * offset. The result omits keys that have no such entries.
   */
  Map<String, List<Entry>> poll(Map<String, Long> offsets, int limit) {
    Map<String, List<Entry>> entriesByKey = new LinkedHashMap<>();
    offsets.forEach(
        (key, offset) -> {
          KeyLog keyLog = keyLogOrEmpty(key);
          if (offset <= keyLog.lastVisibleOffset) {
            entriesByKey.put(key, keyLog.read(offset, limit));
          }
        });
    return entriesByKey;
  }

  /** Returns whether every given key has a visible entry at or above its given offset. */
  boolean isVisibleUpTo(Map<String, Long> offsets) {
    for (Map.Entry<String, Long> keyAndOffset : offsets.entrySet()) {
      if (keyAndOffset.getValue() > keyLogOrEmpty(keyAndOffset.getKey()).lastVisibleOffset) {
        return false;
      }
    }
    return true;
  }

  void markEndOfRecovery() {
    keyLogs.values().forEach(log -> log.lastRecoveredOffset = log.clock - 1);
  }

  /**
   * Returns whether a commit names a pending entry, or covers a recovered entry that is pending.
   */
  boolean mustDelayCommit(Map<String, Long> offsets) {
    for (Map.Entry<String, Long> keyAndOffset : offsets.entrySet()) {
      if (keyLogOrEmpty(keyAndOffset.getKey()).mustDelayCommit(keyAndOffset.getValue())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the commits that a client's commit request amounts to. Each requested offset is capped
   * at the key's last visible entry, and keys with a stable commit of that offset or a higher one
   * are omitted.
   */
  List<Item> unstableCommits(Map<String, Long> requestedOffsets) {
    List<Item> commits = new ArrayList<>();
    requestedOffsets.forEach(
        (key, requestedOffset) -> {
          KeyLog keyLog = keyLogOrEmpty(key);
          long offset = Math.min(requestedOffset, keyLog.lastVisibleOffset);
          if (offset > keyLog.stableCommittedOffset) {
            commits.add(Item.commit(key, offset));
          }
        });
    return commits;
  }

  /** Raises a key's committed offset to the offset of a commit, unless it is already higher. */
  void applyCommit(Item commit) {
    KeyLog keyLog = getOrCreateKeyLog(commit.key());
    keyLog.committedOffset = Math.max(keyLog.committedOffset, commit.offset());
  }

  /** Returns the committed offsets of the given keys, omitting keys that have none. */
  Map<String, Long> committedOffsets(List<String> keys) {
    Map<String, Long> offsets = new LinkedHashMap<>();
    for (String key : keys) {
      long offset = keyLogOrEmpty(key).committedOffset;
      if (offset != NO_OFFSET) {
        offsets.put(key, offset);
      }
    }
    return offsets;
  }

  /**
   * Reports the entries that became visible since the previous call to the simulator, which checks
   * that all nodes serve prefixes of the same log for each key.
   */
  void checkInvariants(Invariants always) {
    int reportedCount = (int) always.grows("the number of visible entries", visibleAppends.size());
    for (int i = reportedCount; i < visibleAppends.size(); i++) {
      Item append = visibleAppends.get(i);
      always.has(append.key(), append.toEntry());
    }
  }

  /** Returns the numbers of visible entries, unstable items and keys, for the visualizer. */
  Map<String, ?> summary() {
    Map<String, Object> summary = new LinkedHashMap<>();
    summary.put("entries", visibleAppends.size());
    summary.put("waiting", unstableCount);
    summary.put("keys", keyLogs.size());
    return summary;
  }

  private GossipLog getOrCreateGossipLog(String incarnation) {
    return gossipLogsByIncarnation.computeIfAbsent(incarnation, unused -> new GossipLog());
  }

  private KeyLog getOrCreateKeyLog(String key) {
    return keyLogs.computeIfAbsent(key, unused -> new KeyLog());
  }

  private KeyLog keyLogOrEmpty(String key) {
    return keyLogs.getOrDefault(key, emptyLog);
  }
}
