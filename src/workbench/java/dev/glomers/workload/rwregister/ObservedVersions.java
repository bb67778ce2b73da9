package dev.glomers.workload.rwregister;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Inspectable;
import dev.glomers.runtime.Inspectable.Version;
import dev.glomers.workload.rwregister.VersionViolation.MissingAfterWrite;
import dev.glomers.workload.rwregister.VersionViolation.Regression;
import dev.glomers.workload.rwregister.VersionViolation.ReusedTimestamp;
import dev.glomers.workload.rwregister.VersionViolation.UnstableTimestamp;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.Txn;
import dev.glomers.workload.transaction.TxnOk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The versions that the simulator saw by inspecting the nodes' state during a run. A version is a
 * value of a key with the timestamp that the node gave it. The timestamps yield each key's version
 * order, which Elle can only infer in part. Inspection also finds each {@link VersionViolation}.
 */
final class ObservedVersions {
  private final Map<Integer, KeyVersions> versionsByKey = new HashMap<>();
  private final List<SupersededWrite> supersededWrites = new ArrayList<>();
  private final List<VersionViolation> violations = new ArrayList<>();

  /**
   * A write that was already obsolete when its node acknowledged it. The write's own timestamp
   * could not be observed, but the write is known to be older than the value that the node held.
   *
   * @param newerValue the value that the node held instead
   */
  record SupersededWrite(int key, int value, int newerValue) {}

  /** The observed versions of one key. */
  private static final class KeyVersions {
    /** Maps each value to the version, and so to the timestamp, with which it was first seen. */
    final Map<Integer, Version> firstSeen = new HashMap<>();

    /** The values in timestamp order. Only a broken node has several values for one timestamp. */
    final List<Integer> valuesByTimestamp = new ArrayList<>();

    /**
     * The version seen last at each incarnation of a node. A restart creates a new node object,
     * which may have lost its state and so may rightly hold an older version.
     */
    final IdentityHashMap<Inspectable, Version> lastSeenAt = new IdentityHashMap<>(2);

    /** Returns the version of the value at an index of {@link #valuesByTimestamp}. */
    Version versionAt(int index) {
      return Objects.requireNonNull(firstSeen.get(valuesByTimestamp.get(index)));
    }
  }

  /**
   * Inspects a node that has just acknowledged a transaction. The node is asked for its version of
   * each key that the transaction wrote, and of each key from which it read a value not seen yet.
   */
  void inspectAfterCommit(String nodeId, Inspectable node, TxnOk result) {
    Txn txn = result.completed();
    for (int i = 0; i < txn.accesses().size(); i++) {
      KeyAccess access = txn.accesses().get(i);
      if (txn.isFinalWrite(i)) {
        inspectWrite(nodeId, node, access);
      } else if (access.isRead() && isUnseen(access)) {
        inspectKey(nodeId, node, access.key());
      }
    }
  }

  /** Records the current version of every key that a node holds. */
  void inspectAllKeys(String nodeId, Inspectable node) {
    for (Json key : node.keys()) {
      inspectKey(nodeId, node, key.as(Integer.class));
    }
  }

  private void inspectWrite(String nodeId, Inspectable node, KeyAccess write) {
    Version current = inspectKey(nodeId, node, write.key());
    if (current == null) {
      violations.add(new MissingAfterWrite(nodeId, write.key(), write.value()));
    } else if (valueOf(current) != write.value()) {
      supersededWrites.add(new SupersededWrite(write.key(), write.value(), valueOf(current)));
    }
  }

  /** Records a node's current version of a key and returns it, or null if the node has none. */
  private @Nullable Version inspectKey(String nodeId, Inspectable node, int key) {
    Version current = node.version(Json.of(key));
    if (current != null) {
      observe(nodeId, node, key, current);
    }
    return current;
  }

  /** Returns whether a read returned a value whose timestamp has not been observed yet. */
  private boolean isUnseen(KeyAccess read) {
    KeyVersions versions = versionsByKey.get(read.key());
    return read.value() != KeyAccess.NO_VALUE
        && (versions == null || !versions.firstSeen.containsKey(read.value()));
  }

  /** Records that a node holds a version, and checks that against the earlier observations. */
  void observe(String nodeId, Inspectable node, int key, Version version) {
    KeyVersions versions = versionsByKey.computeIfAbsent(key, unused -> new KeyVersions());
    int value = valueOf(version);
    Version firstSeen = versions.firstSeen.putIfAbsent(value, version);
    if (firstSeen == null) {
      insertByTimestamp(key, versions, value, version);
    } else if (firstSeen.compareTo(version) != 0) {
      violations.add(new UnstableTimestamp(nodeId, key, firstSeen, version));
    }
    Version previous = versions.lastSeenAt.put(node, version);
    if (previous != null && previous.compareTo(version) > 0) {
      violations.add(new Regression(nodeId, key, previous, version));
    }
  }

  /** Adds a new value to a key's order, after all values whose timestamps are not greater. */
  private void insertByTimestamp(int key, KeyVersions versions, int value, Version version) {
    // The search runs backward, because a new value is usually the newest.
    List<Integer> values = versions.valuesByTimestamp;
    int index = values.size();
    while (index > 0 && versions.versionAt(index - 1).compareTo(version) > 0) {
      index--;
    }
    int firstEqual = index;
    while (firstEqual > 0 && versions.versionAt(firstEqual - 1).compareTo(version) == 0) {
      firstEqual--;
    }
    if (firstEqual < index) {
      violations.add(new ReusedTimestamp(key, values.get(firstEqual), value, version.timestamp()));
    }
    values.add(index, value);
  }

  /** Returns the observed values of a key in the order of their timestamps. */
  List<Integer> versionOrder(int key) {
    KeyVersions versions = versionsByKey.get(key);
    return versions == null ? List.of() : versions.valuesByTimestamp;
  }

  List<SupersededWrite> supersededWrites() {
    return supersededWrites;
  }

  /** Returns the anomalies that inspection has found, in the order in which they were seen. */
  List<VersionViolation> violations() {
    return violations;
  }

  private static int valueOf(Version version) {
    return version.value().as(Integer.class);
  }
}
