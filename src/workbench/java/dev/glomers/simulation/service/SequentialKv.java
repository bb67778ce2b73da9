package dev.glomers.simulation.service;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Maelstrom's {@code seq-kv}, a sequentially consistent key-value store that serves stale reads.
 *
 * <p>Every update creates a new, numbered version of the whole store, and Maelstrom keeps the last
 * 32 versions in a ring buffer. A request runs on a random version between the last one that its
 * sender saw and the newest one. If the request would modify that version, it runs on the newest
 * version instead.
 */
public final class SequentialKv implements Service {
  private static final int RING_SIZE = 32;

  private final RandomGenerator random;
  private final boolean wrapsAround;

  /**
   * The recent values of each key, indexed by the store version that wrote them. This avoids
   * copying the whole store for each version.
   */
  private final Map<Json, NavigableMap<Integer, Json>> historyByKey = new HashMap<>();

  /** The store version on which each sender's latest request ran. */
  private final Map<String, Integer> lastSeenVersions = new HashMap<>();

  /** The newest version that the ring buffer has really yielded to each sender. */
  private final Map<String, Integer> newestServedVersions = new HashMap<>();

  private int newestVersion;
  private boolean hasGoneBackInTime;

  /**
   * Creates an empty store.
   *
   * @param wrapsAround decides what a request sees if its version has left the ring buffer. If
   *     true, the index wraps around as it does in Maelstrom, so a sender's reads can go back in
   *     time. If false, the request sees the oldest version in the ring buffer.
   */
  public SequentialKv(RandomGenerator random, boolean wrapsAround) {
    this.random = random;
    this.wrapsAround = wrapsAround;
  }

  @Override
  public Record handle(Message message) {
    String sender = Objects.requireNonNull(message.src());
    KvRequest request = KvRequest.parse(message);
    NavigableMap<Integer, Json> history =
        historyByKey.computeIfAbsent(request.key(), unused -> new TreeMap<>());

    int lastSeen = lastSeenVersions.getOrDefault(sender, 0);
    int version = lastSeen + random.nextInt(newestVersion - lastSeen + 1);
    lastSeenVersions.put(sender, version);
    Json before = valueAt(versionInRing(version), history);
    Json after = request.applyTo(before);
    if (Objects.equals(after, before)) {
      recordServed(sender, versionInRing(version), history);
      return request.reply(after);
    }

    // The new version is created first: a request that fails on the newest version still adds a
    // version, with unchanged contents.
    newestVersion++;
    lastSeenVersions.put(sender, newestVersion);
    Json written = request.applyTo(valueAt(newestVersion - 1, history));
    history.put(newestVersion, written);
    recordServed(sender, newestVersion, history);
    discardInvisibleValues(history);
    return request.reply(written);
  }

  private void recordServed(String sender, int version, NavigableMap<Integer, Json> history) {
    int newestServed = newestServedVersions.merge(sender, version, Math::max);
    Integer overwrittenIn = history.higherKey(version);
    hasGoneBackInTime |= overwrittenIn != null && overwrittenIn <= newestServed;
  }

  /**
   * Returns whether the wrap-around has violated sequential consistency: a sender has received a
   * value that was already overwritten in a version that the same sender had seen before.
   */
  public boolean hasGoneBackInTime() {
    return hasGoneBackInTime;
  }

  @Override
  public @Nullable Json newestValue(Json key) {
    NavigableMap<Integer, Json> history = historyByKey.get(key);
    return history == null ? null : valueAt(newestVersion, history);
  }

  /** Returns the version that the ring buffer yields when the given version is requested. */
  private int versionInRing(int version) {
    int lag = newestVersion - version;
    return newestVersion - (wrapsAround ? lag % RING_SIZE : Math.min(lag, RING_SIZE - 1));
  }

  /** Discards a key's values that were overwritten by the oldest version in the ring buffer. */
  private void discardInvisibleValues(NavigableMap<Integer, Json> history) {
    Integer oldestVisible = history.floorKey(newestVersion - RING_SIZE + 1);
    // In the browser build, headMap(oldestVisible).clear() can remove newer values too.
    while (oldestVisible != null && history.firstKey() < oldestVisible) {
      history.remove(history.firstKey());
    }
  }

  private static @Nullable Json valueAt(int version, NavigableMap<Integer, Json> history) {
    Map.Entry<Integer, Json> lastWrite = history.floorEntry(version);
    return lastWrite == null ? null : lastWrite.getValue();
  }
}
