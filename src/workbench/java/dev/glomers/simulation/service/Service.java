package dev.glomers.simulation.service;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A service that Maelstrom offers to nodes, such as a key-value store. A service handles one
 * request at a time. The key-value stores differ only in how stale the state that a request sees
 * can be; {@link SequentialKv} is the one that has its own class.
 *
 * @see <a
 *     href="https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/service.clj">Maelstrom's
 *     source</a>
 */
public interface Service {
  /**
   * Handles a request and returns the body of the reply.
   *
   * @throws dev.glomers.protocol.RpcException if the reply is an error
   * @throws IllegalArgumentException if the request's type is unknown, in which case the service
   *     sends no reply
   */
  Record handle(Message request);

  /**
   * Returns the value that was most recently written to a key, which a stale read does not see.
   * Returns null if the key was never written, or if this service is not a key-value store.
   */
  default @Nullable Json newestValue(Json key) {
    return null;
  }

  /** Creates {@code lin-kv}, a linearizable key-value store with a single copy of its data. */
  static Service linearizableKv() {
    Map<Json, Json> store = new HashMap<>();
    return new Service() {
      @Override
      public Record handle(Message request) {
        return KvRequest.parse(request).executeOn(store);
      }

      @Override
      public @Nullable Json newestValue(Json key) {
        return store.get(key);
      }
    };
  }

  /**
   * Creates {@code lww-kv}, a key-value store that runs each request on a random one of its two
   * replicas, and ignores {@code create_if_not_exists}.
   *
   * <p>The replicas never converge, because Maelstrom's do not: its {@code Eventual} service merges
   * two replicas before each request, but then discards the merged state.
   */
  static Service lastWriteWinsKv(RandomGenerator random) {
    List<Map<Json, Json>> replicas = List.of(new HashMap<>(), new HashMap<>());
    // The value that was last written to each key, on either replica.
    Map<Json, Json> newestValues = new HashMap<>();
    return new Service() {
      @Override
      public Record handle(Message message) {
        KvRequest request = KvRequest.parse(message);
        if (request instanceof KvRequest.Cas cas) {
          request = new KvRequest.Cas(cas.key(), cas.from(), cas.to(), false);
        }
        Map<Json, Json> replica = replicas.get(random.nextInt(replicas.size()));
        Record reply = request.executeOn(replica);
        if (!(request instanceof KvRequest.Read)) {
          newestValues.put(request.key(), replica.get(request.key()));
        }
        return reply;
      }

      @Override
      public @Nullable Json newestValue(Json key) {
        return newestValues.get(key);
      }
    };
  }

  /** Creates {@code lin-tso}, a timestamp oracle that replies with 0, 1, 2 and so on. */
  static Service timestampOracle() {
    AtomicLong nextTimestamp = new AtomicLong();
    return request -> {
      if (!"ts".equals(request.type())) {
        throw new IllegalArgumentException("unsupported message type: " + request.type());
      }
      return new TsOk(nextTimestamp.getAndIncrement());
    };
  }

  /** The timestamp oracle's reply, in which {@code ts} is the timestamp. */
  record TsOk(long ts) {}
}
