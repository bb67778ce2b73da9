package dev.glomers.simulation.service;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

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

  /** Creates {@code lin-kv}, a linearizable key-value store with a single copy of its data. */
  static Service linearizableKv() {
    Map<Json, Json> store = new HashMap<>();
    return request -> KvRequest.parse(request).executeOn(store);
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
    return message -> {
      KvRequest request = KvRequest.parse(message);
      if (request instanceof KvRequest.Cas cas) {
        request = new KvRequest.Cas(cas.key(), cas.from(), cas.to(), false);
      }
      return request.executeOn(replicas.get(random.nextInt(replicas.size())));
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
