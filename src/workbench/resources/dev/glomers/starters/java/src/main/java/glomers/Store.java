package glomers;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A client of one of Maelstrom's key-value stores, whose name is "seq-kv" or "lin-kv". */
record Store(Node node, String name, Duration timeout) {
  Store(Node node, String name) {
    this(node, name, Duration.ofSeconds(1));
  }

  /** Returns the value of a key, if the key exists. For a list, pass an array's class. */
  <T> Optional<T> read(String key, Class<T> type) {
    try {
      return Optional.ofNullable(call(Map.of("type", "read", "key", key)).field("value", type));
    } catch (RpcException e) {
      if (e.code == RpcException.KEY_DOES_NOT_EXIST) {
        return Optional.empty();
      }
      throw e;
    }
  }

  void write(String key, Object value) {
    call(Map.of("type", "write", "key", key, "value", value));
  }

  /**
   * Sets a key to {@code to} if its value is {@code from}, or if the key does not exist. Returns
   * whether the store did so. For a key that may be missing, {@code from} can be null.
   */
  boolean cas(String key, Object from, Object to) {
    Map<String, Object> body =
        new HashMap<>(Map.of("type", "cas", "key", key, "to", to, "create_if_not_exists", true));
    body.put("from", from); // Map.of refuses null.
    try {
      call(body);
      return true;
    } catch (RpcException e) {
      if (e.code == RpcException.PRECONDITION_FAILED) {
        return false;
      }
      throw e;
    }
  }

  private Node.Message call(Map<String, Object> body) {
    return node.rpc(name, body, timeout);
  }
}
