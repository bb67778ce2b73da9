package dev.glomers.simulation.service;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A read, write or compare-and-set of one key in a key-value store. As in Maelstrom, a field that
 * the message omits counts as the JSON value {@code null}.
 */
public sealed interface KvRequest {
  Json key();

  /**
   * Returns the value that the key has after this request.
   *
   * @param current the key's value before the request, or null if the key does not exist
   * @throws RpcException if the request fails on that value
   */
  Json applyTo(@Nullable Json current);

  /** Returns the body of the reply to a successful request that left the key with this value. */
  Record reply(Json value);

  /** Executes this request on the contents of a store, and returns the body of the reply. */
  default Record executeOn(Map<Json, Json> store) {
    Json value = applyTo(store.get(key()));
    store.put(key(), value);
    return reply(value);
  }

  /**
   * Parses a request.
   *
   * @throws IllegalArgumentException if the message's type is not read, write or cas
   */
  static KvRequest parse(Message message) {
    Fields fields = message.body(Fields.class);
    Json key = fields.key().orElse(Json.NULL);
    return switch (String.valueOf(message.type())) {
      case "read" -> new Read(key);
      case "write" -> new Write(key, fields.value().orElse(Json.NULL));
      case "cas" ->
          new Cas(
              key,
              fields.from().orElse(Json.NULL),
              fields.to().orElse(Json.NULL),
              isTruthy(fields.createIfNotExists().orElse(Json.NULL)));
      default -> throw new IllegalArgumentException("unsupported message type: " + message.type());
    };
  }

  /** Maelstrom is written in Clojure, where every value except null and false counts as true. */
  private static boolean isTruthy(Json value) {
    return !value.isNull() && !value.equals(Json.of(false));
  }

  private static RpcException keyDoesNotExist() {
    return new RpcException(ErrorCode.KEY_DOES_NOT_EXIST, "key does not exist");
  }

  /** The JSON fields that the body of a read, write or cas request may have. */
  record Fields(
      Optional<Json> key,
      Optional<Json> value,
      Optional<Json> from,
      Optional<Json> to,
      Optional<Json> createIfNotExists) {}

  record Read(Json key) implements KvRequest {
    @Override
    public Json applyTo(@Nullable Json current) {
      if (current == null) {
        throw keyDoesNotExist();
      }
      return current;
    }

    @Override
    public Record reply(Json value) {
      return new ReadOk(value);
    }
  }

  record Write(Json key, Json value) implements KvRequest {
    @Override
    public Json applyTo(@Nullable Json current) {
      return value;
    }

    @Override
    public Record reply(Json unused) {
      return new WriteOk();
    }
  }

  /** A compare-and-set, which replaces the key's value with {@code to} if it is {@code from}. */
  record Cas(Json key, Json from, Json to, boolean createIfNotExists) implements KvRequest {
    @Override
    public Json applyTo(@Nullable Json current) {
      if (current == null && !createIfNotExists) {
        throw keyDoesNotExist();
      }
      if (current != null && !from.equals(current)) {
        throw new RpcException(
            ErrorCode.PRECONDITION_FAILED, "current value " + current + " is not " + from);
      }
      return to;
    }

    @Override
    public Record reply(Json unused) {
      return new CasOk();
    }
  }

  record ReadOk(Json value) {}

  record WriteOk() {}

  record CasOk() {}
}
