package dev.glomers.challenge.kafka;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Invariants;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The logs of all nodes, merged into one log for each key. */
final class MergedLogs {
  private static final KeyLog EMPTY = new KeyLog();

  private final int self;
  private final int nodes;
  private final Map<String, NodeLog> nodeLogs = new HashMap<>();
  private final Map<String, KeyLog> keyLogs = new HashMap<>();

  /** The entries that are shown, in the order in which that began. */
  private final List<Item> shown = new ArrayList<>();

  /** How many items of all logs are not stable. */
  private int unstable;

  /** A message and its offset. */
  record Entry(long offset, Json msg) implements Tuple {}

  /** An item of a node's log: an append of a message or, without one, a commit of the offset. */
  record Item(String key, long offset, Optional<Json> msg) implements Tuple {
    Entry entry() {
      return new Entry(offset, msg.orElseThrow());
    }
  }

  /** One node's log, of which others have a prefix. */
  private static final class NodeLog {
    final Queue<Placed> unstable = new ArrayDeque<>();
    int stable;
  }

  /** Item number {@code end} of a node's log, with the log of its key. */
  private record Placed(Item item, NodeLog log, int end, KeyLog ofKey) {}

  /** One key's entries by offset: those that are shown, then those that wait. */
  private static final class KeyLog {
    final List<Entry> shown = new ArrayList<>();
    final Queue<Placed> waiting =
        new PriorityQueue<>((a, b) -> Long.compare(a.item.offset, b.item.offset));

    /** The least offset above all that this node has seen here. */
    long clock;

    /** The offset of the last entry that is shown; -1 if there is none. */
    long last = -1;

    /** The committed offset; -1 if there is none. */
    long committed = -1;

    void use(long offset) {
      clock = Math.max(clock, offset + 1);
    }
  }

  MergedLogs(int self, int nodes) {
    this.self = self;
    this.nodes = nodes;
  }

  void invariants(Invariants always) {
    int before = (int) always.grows("the number of entries shown", shown.size());
    for (int i = before; i < shown.size(); i++) {
      Item item = shown.get(i);
      always.has(item.key(), item.entry());
    }
    always.reaches("an entry waits until all have it", () -> unstable > 0);
  }

  Map<String, ?> shows() {
    Map<String, Object> held = new LinkedHashMap<>();
    held.put("entries", shown.size());
    held.put("waiting", unstable);
    held.put("keys", keyLogs.size());
    return held;
  }

  /** The offset that this node's next entry of a key would get. */
  long nextOffset(String key, long floor) {
    long least = Math.max(floor, log(key).clock);
    return least + Math.floorMod(self - least, nodes);
  }

  /** Numbers an entry. The offset counts as used even if no log gets the entry. */
  Item number(String key, Json msg, long floor) {
    long offset = nextOffset(key, floor);
    log(key).use(offset);
    return new Item(key, offset, Optional.of(msg));
  }

  /** Appends an item to a node's log, as number {@code end}. */
  void add(String life, int end, Item item) {
    NodeLog log = ofNode(life);
    KeyLog ofKey = log(item.key());
    Placed place = new Placed(item, log, end, ofKey);
    log.unstable.add(place);
    unstable++;
    if (item.msg().isPresent()) {
      ofKey.use(item.offset());
      ofKey.waiting.add(place);
    }
  }

  /** Whether each key's log is shown up to this offset or further. */
  boolean haveShown(Map<String, Long> offsets) {
    for (Map.Entry<String, Long> each : offsets.entrySet()) {
      if (each.getValue() > present(each.getKey()).last) {
        return false;
      }
    }
    return true;
  }

  /** Whether an entry at one of these offsets is here and will be shown. */
  boolean willShow(Map<String, Long> offsets) {
    return !haveShown(offsets)
        && offsets.entrySet().stream()
            .anyMatch(
                each ->
                    present(each.getKey()).waiting.stream()
                        .anyMatch(place -> place.item().offset() == each.getValue()));
  }

  /** What a commit adds to the committed offsets; of what is not shown, it adds nothing. */
  List<Item> raised(Map<String, Long> offsets) {
    List<Item> raised = new ArrayList<>();
    offsets.forEach(
        (key, offset) -> {
          KeyLog log = present(key);
          long end = Math.min(offset, log.last);
          if (end > log.committed) {
            raised.add(new Item(key, end, Optional.empty()));
          }
        });
    return raised;
  }

  /** Shows a commit to clients. A higher offset stays. */
  void commit(Item item) {
    if (item.msg().isEmpty()) {
      KeyLog log = log(item.key());
      log.committed = Math.max(log.committed, item.offset());
    }
  }

  /** Every node has the first {@code end} items of this log, so its entries may be shown. */
  void stable(String life, int end) {
    NodeLog log = ofNode(life);
    log.stable = Math.max(log.stable, end);
    while (isStable(log.unstable.peek())) {
      Placed next = log.unstable.remove();
      unstable--;
      commit(next.item);
      show(next.ofKey);
    }
  }

  /** Shows a key's next entries, up to one that some node may lack. */
  private void show(KeyLog log) {
    while (isStable(log.waiting.peek())) {
      Item item = log.waiting.remove().item;
      if (item.offset() <= log.last) {
        throw new IllegalStateException(item + " is below what is shown");
      }
      log.shown.add(item.entry());
      log.last = item.offset();
      shown.add(item);
    }
  }

  private static boolean isStable(@Nullable Placed placed) {
    return placed != null && placed.end <= placed.log.stable;
  }

  /** Each key's first entries at an offset or above; leaves out keys that have none. */
  Map<String, List<Entry>> poll(Map<String, Long> offsets, int max) {
    Map<String, List<Entry>> polled = new LinkedHashMap<>();
    offsets.forEach(
        (key, offset) -> {
          KeyLog log = present(key);
          if (offset <= log.last) {
            Entry from = new Entry(offset, Json.NULL);
            int found =
                Collections.binarySearch(
                    log.shown, from, (a, b) -> Long.compare(a.offset, b.offset));
            int start = found < 0 ? -found - 1 : found;
            int end = start + Math.min(max, log.shown.size() - start);
            polled.put(key, new ArrayList<>(log.shown.subList(start, end)));
          }
        });
    return polled;
  }

  /** The committed offsets of these keys; leaves out keys that have none. */
  Map<String, Long> committed(List<String> keys) {
    Map<String, Long> known = new LinkedHashMap<>();
    for (String key : keys) {
      long offset = present(key).committed;
      if (offset >= 0) {
        known.put(key, offset);
      }
    }
    return known;
  }

  private NodeLog ofNode(String life) {
    NodeLog known = nodeLogs.get(life);
    return known != null ? known : nodeLogs.computeIfAbsent(life, any -> new NodeLog());
  }

  private KeyLog present(String key) {
    return keyLogs.getOrDefault(key, EMPTY);
  }

  private KeyLog log(String key) {
    KeyLog known = keyLogs.get(key);
    return known != null ? known : keyLogs.computeIfAbsent(key, any -> new KeyLog());
  }
}
