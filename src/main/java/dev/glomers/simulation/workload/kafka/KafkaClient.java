package dev.glomers.simulation.workload.kafka;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonReader;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.workload.Client;
import dev.glomers.simulation.workload.Connection;
import dev.glomers.simulation.workload.Schema;
import dev.glomers.simulation.workload.kafka.CommittedOffsets.Answer;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.ListCommitted;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Poll;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Send;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.SendOk;
import dev.glomers.simulation.workload.kafka.Log.Place;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Maelstrom's consumer and producer in one. For each assigned key it remembers the offset to poll
 * next; it commits at once what it has polled.
 *
 * <p>When it assigns keys, it asks for their committed offsets but then starts from 0, as
 * Maelstrom's client does. {@link CommittedOffsets} checks the answer.
 */
final class KafkaClient implements Client {
  private final Connection connection;
  private final KafkaWorkload workload;
  private Map<Integer, Long> positions = new LinkedHashMap<>();

  /** The request for these positions; null if they have changed, which few polls do. */
  private @Nullable PollBody poll;

  KafkaClient(Connection connection, KafkaWorkload workload) {
    this.connection = connection;
    this.workload = workload;
  }

  record SendBody(String key, int msg) {}

  record PollBody(Json offsets) {}

  record CommitOffsets(Map<Integer, Long> offsets) {}

  record CommitOffsetsOk() {}

  record ListCommittedOffsets(List<String> keys) {}

  @Override
  public CompletionStage<? extends @Nullable Object> invoke(Record operation) {
    if (operation instanceof Send send) {
      return send(send);
    } else if (operation instanceof Poll) {
      return poll();
    } else if (operation instanceof Assign assign) {
      return assign(assign);
    } else if (operation instanceof ListCommitted list) {
      return listCommitted(list.keys());
    }
    // A crash is indefinite, so that a new client replaces this one.
    return CompletableFuture.failedFuture(new RpcException(ErrorCode.CRASH, "by intent"));
  }

  private CompletionStage<SendOk> send(Send send) {
    return connection
        .call(new SendBody(String.valueOf(send.key()), send.msg()), "send_ok", KafkaClient::sendOk)
        .thenApply(
            ok -> {
              workload.sent(send, ok);
              return ok;
            });
  }

  static SendOk sendOk(Message reply) {
    return Schema.read(reply, "offset", in -> new SendOk(offset(in)));
  }

  private static long offset(JsonReader in) throws IOException {
    long offset = in.int64();
    if (offset < 0) {
      throw new IllegalArgumentException("a message at the offset " + offset);
    }
    return offset;
  }

  private CompletionStage<Polled> poll() {
    poll = poll == null ? new PollBody(Json.of(positions)) : poll;
    return connection
        .call(poll, "poll_ok", reply -> pollOk(reply, positions, workload::noteUnknownKey))
        .thenCompose(
            all -> {
              int number = workload.polls.size();
              List<Polled.Entries> logs =
                  all.isEmpty()
                      ? all
                      : all.stream().filter(log -> !log.places().isEmpty()).toList();
              Polled polled =
                  new Polled(number, connection.process(), connection.node(), logs, all);
              return logs.isEmpty() ? CompletableFuture.completedFuture(polled) : commit(polled);
            });
  }

  /**
   * The polled messages of each key, including keys without any, from the offsets asked for.
   *
   * @param onUnknownKey runs for each key of the reply that is skipped
   */
  static List<Polled.Entries> pollOk(
      Message reply, Map<Integer, Long> asked, Runnable onUnknownKey) {
    return Schema.read(
        reply,
        "msgs",
        in -> {
          List<Polled.Entries> logs = new ArrayList<>();
          in.fields(
              name -> {
                Integer key = key(name);
                // Keys ascend, so no client has sent to a higher one that nobody could ask for.
                if (key != null
                    && (asked.containsKey(key)
                        || asked.keySet().stream().anyMatch(last -> key <= last))) {
                  List<Place> places = places(in);
                  long first = places.isEmpty() ? 0 : places.get(0).offset();
                  logs.add(new Polled.Entries(key, asked.getOrDefault(key, first), places));
                } else {
                  onUnknownKey.run();
                }
              });
          return List.copyOf(logs);
        });
  }

  private static List<Place> places(JsonReader in) throws IOException {
    List<Place> places = new ArrayList<>();
    Schema.list(
        in,
        i -> {
          in.startArray();
          in.nextElement();
          long offset = offset(in);
          in.nextElement();
          places.add(new Place(in.int32(), offset));
          if (in.nextElement()) {
            throw new IllegalArgumentException("more than an offset and a message");
          }
        });
    return places;
  }

  /** The key that a name means; null for a name that no client uses. */
  private static @Nullable Integer key(String name) {
    try {
      return Integer.parseUnsignedInt(name);
    } catch (NumberFormatException e) {
      return null;
    }
  }

  private CompletionStage<Polled> commit(Polled polled) {
    workload.polls.add(polled);
    Map<Integer, Long> offsets = new LinkedHashMap<>();
    for (Polled.Entries log : polled.logs()) {
      offsets.put(log.key(), log.last());
      positions.merge(log.key(), log.last() + 1, Math::max);
    }

    poll = null;
    workload.committed.requested(offsets);
    return connection
        .call(new CommitOffsets(offsets), CommitOffsetsOk.class)
        .thenApply(
            ok -> {
              workload.committed.acknowledged(connection.node(), offsets);
              workload.polled(polled);
              return polled;
            });
  }

  private CompletionStage<? extends @Nullable Object> assign(Assign assign) {
    poll = null;
    if (assign.seekToBeginning()) {
      positions = positions(assign.keys(), Map.of());
      return CompletableFuture.completedFuture(null);
    }
    return listCommitted(assign.keys())
        .thenApply(
            answer -> {
              positions = positions(assign.keys(), positions);
              return answer;
            });
  }

  private static Map<Integer, Long> positions(List<Integer> keys, Map<Integer, Long> present) {
    Map<Integer, Long> positions = new LinkedHashMap<>();
    keys.forEach(key -> positions.put(key, present.getOrDefault(key, 0L)));
    return positions;
  }

  private CompletionStage<Answer> listCommitted(List<Integer> keys) {
    Map<Integer, Long> least = workload.committed.asked(connection.node(), keys);
    return connection
        .call(
            new ListCommittedOffsets(keys.stream().map(String::valueOf).toList()),
            "list_committed_offsets_ok",
            KafkaClient::listCommittedOffsetsOk)
        .thenApply(
            offsets -> {
              Answer answer = new Answer(offsets, workload.polls.size());
              workload.committed.answered(connection.node(), least, answer);
              return answer;
            });
  }

  /** A node may tell of more keys than it was asked for, and write -1 for none. */
  static Map<Integer, Long> listCommittedOffsetsOk(Message reply) {
    return Schema.read(
        reply,
        "offsets",
        in -> {
          Map<Integer, Long> offsets = new LinkedHashMap<>();
          in.fields(
              name -> {
                Integer key = key(name);
                long offset = in.int64();
                if (key != null && offset >= 0) {
                  offsets.put(key, offset);
                }
              });
          return offsets;
        });
  }
}
