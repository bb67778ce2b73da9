package dev.glomers.output.page;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.Tuple;
import dev.glomers.simulation.network.RegisterVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the changes to the registers of transactional nodes. An official test uses over a thousand
 * keys, which are too many to compare after every event. The watcher therefore compares only the
 * keys that clients wrote most recently, which are the keys that the visualizer draws.
 */
final class RegisterWatcher {
  /**
   * The number of watched keys. The constant of the same name in register-history.js must be equal.
   */
  static final int MAX_WATCHED_KEYS = 16;

  /** The watched keys, from the least to the most recently written. */
  private final Set<Json> watchedKeys = new LinkedHashSet<>();

  /** The registers of each running node that exposes them, by node ID. */
  private final Map<String, Registers> registersByNode = new TreeMap<>();

  /** The way to read a node's registers, and the versions that were last reported as changes. */
  private record Registers(
      Function<Json, @Nullable RegisterVersion> reader, Map<Json, RegisterVersion> reported) {}

  record TxnRequest(List<MicroOperation> txn) {}

  record MicroOperation(String function, Json key, Json value) implements Tuple {}

  void addNode(String node, Function<Json, @Nullable RegisterVersion> reader) {
    registersByNode.put(node, new Registers(reader, new HashMap<>()));
  }

  void removeNode(String node) {
    registersByNode.remove(node);
  }

  /** Returns the IDs of the running nodes that expose their registers. */
  Set<String> nodes() {
    return registersByNode.keySet();
  }

  /**
   * Starts to watch the keys that a client's transaction writes, and returns whether any is new.
   */
  boolean watchWrittenKeys(Message request) {
    boolean hasNewKey = false;
    for (MicroOperation operation : operationsOf(request)) {
      if (operation.function().equals("w")) {
        hasNewKey |= !watchedKeys.remove(operation.key());
        watchedKeys.add(operation.key());
        if (watchedKeys.size() > MAX_WATCHED_KEYS) {
          watchedKeys.remove(watchedKeys.iterator().next());
        }
      }
    }
    return hasNewKey;
  }

  private static List<MicroOperation> operationsOf(Message request) {
    try {
      return request.body(TxnRequest.class).txn();
    } catch (RpcException malformed) {
      // The user can type any request into the visualizer.
      return List.of();
    }
  }

  /**
   * Returns the changes to a node's watched registers since the previous call. Each element is
   * {@code [timestamp, [key, value], ...]} and holds the writes of one transaction. An empty
   * timestamp means that the keys no longer have a value.
   */
  List<List<Object>> takeChanges(String node) {
    Registers registers = registersByNode.get(node);
    if (registers == null) {
      return List.of();
    }
    Map<List<Long>, List<Object>> changes = new LinkedHashMap<>();
    RegisterVersion absent = new RegisterVersion(Json.NULL, List.of());
    for (Json key : watchedKeys) {
      RegisterVersion held = registers.reader().apply(key);
      RegisterVersion version = held == null ? absent : held;
      if (!version.equals(registers.reported().getOrDefault(key, absent))) {
        registers.reported().put(key, version);
        changes
            .computeIfAbsent(version.timestamp(), timestamp -> new ArrayList<>(List.of(timestamp)))
            .add(List.of(key, version.value()));
      }
    }
    return List.copyOf(changes.values());
  }
}
