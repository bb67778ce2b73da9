package dev.glomers.simulation.workload.txn;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Inspectable;
import dev.glomers.runtime.Inspectable.Version;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.IntMap;
import dev.glomers.simulation.workload.transaction.Txn;
import dev.glomers.simulation.workload.transaction.Txn.TxnOk;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The versions of keys that were seen by inspecting the nodes. */
final class ObservedVersions {
  private final IntMap<OfKey> keys = new IntMap<>();
  private final List<Superseded> superseded = new ArrayList<>();
  private final List<Anomaly> strange = new ArrayList<>();

  /**
   * A write that the node which had just acknowledged it did not show, because by its account there
   * was a later one.
   *
   * @param by the value that the node showed instead
   */
  record Superseded(int key, int value, int by) {}

  private static final class OfKey {
    final Json name;
    final IntMap<Version> seen = new IntMap<>();
    final List<Version> inOrder = new ArrayList<>();

    // By identity: a restarted node has forgotten its versions, and may go back.
    final Map<Inspectable, Version> lastAt = new IdentityHashMap<>(2);

    OfKey(int key) {
      name = Json.of(key);
    }
  }

  private OfKey of(int key) {
    return keys.computeIfAbsent(key, OfKey::new);
  }

  /** Inspects a node that has just answered. */
  void look(Inspectable node, String id, TxnOk ok) {
    Txn txn = ok.txn();
    for (int i = 0; i < txn.size(); i++) {
      if (txn.writesLast(i) || (!txn.writes(i) && !isKnown(txn.key(i), ok.last(i)))) {
        Version version = node.version(of(txn.key(i)).name);
        if (version != null) {
          see(node, id, txn.key(i), version);
        }
        if (txn.writesLast(i)) {
          written(id, txn.key(i), ok.last(i), version);
        }
      }
    }
  }

  private void written(String id, int key, int value, @Nullable Version present) {
    if (present == null) {
      strange.add(
          new Anomaly(
              "lost-write",
              "%s acknowledged key %d = %d, but then had no value of that key"
                  .formatted(id, key, value)));
    } else if (value(present) != value) {
      superseded.add(new Superseded(key, value, value(present)));
    }
  }

  private boolean isKnown(int key, int value) {
    return value == 0 || of(key).seen.get(value) != null;
  }

  /** Inspects all versions that a node has, if it shows them. */
  void seeAll(String id, Challenge challenge) {
    if (challenge instanceof Inspectable node) {
      for (Json key : node.keys()) {
        Version version = node.version(key);
        if (version != null) {
          see(node, id, key.as(Integer.class), version);
        }
      }
    }
  }

  /** Records a version seen at a node. */
  void see(Inspectable node, String id, int key, Version version) {
    int value = value(version);
    OfKey others = of(key);
    Version before = others.seen.get(value);
    if (before == null) {
      others.seen.put(value, version);
      // As a rule it is among the latest.
      int place = others.inOrder.size();
      while (place > 0 && others.inOrder.get(place - 1).compareTo(version) > 0) {
        place--;
      }
      if (place > 0) {
        requireApart(key, others.inOrder.get(place - 1), version);
      }
      others.inOrder.add(place, version);
    }
    if (before != null && before.compareTo(version) != 0) {
      strange.add(
          new Anomaly(
              "unstable-version",
              "key %d = %d at %s has the timestamp %s, elsewhere or earlier %s"
                  .formatted(key, value, id, version.timestamp(), before.timestamp())));
    }
    Version last = others.lastAt.put(node, version);
    if (last != null && last.compareTo(version) > 0) {
      strange.add(
          new Anomaly(
              "version-went-back",
              "key %d at %s went from %s to the older %s".formatted(key, id, last, version)));
    }
  }

  private void requireApart(int key, Version first, Version second) {
    if (first.compareTo(second) == 0) {
      strange.add(
          new Anomaly(
              "reused-version",
              "key %d = %d and key %d = %d both have the timestamp %s"
                  .formatted(key, value(first), key, value(second), first.timestamp())));
    }
  }

  /** The values of a key in the order of their versions. */
  int[] order(int key) {
    return of(key).inOrder.stream().mapToInt(ObservedVersions::value).toArray();
  }

  /** Writes that lost to others at once. */
  List<Superseded> superseded() {
    return superseded;
  }

  /** What is impossible, whatever the clients saw. */
  List<Anomaly> strange() {
    return strange;
  }

  static int value(Version version) {
    return version.value().as(Integer.class);
  }
}
