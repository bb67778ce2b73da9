package dev.glomers.challenge.textbook;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Stages;
import dev.glomers.runtime.Store;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * Challenge 5b: the logs and the committed offsets are in {@code lin-kv}, and the nodes keep no
 * state. Each log is one value in the store, a list to which a node appends with a compare-and-set
 * (cas). The offset of a message is its position in that list.
 *
 * <p>Invariants: a log only grows at its end, and a committed offset never decreases. One cas both
 * assigns an offset and stores the message, so a log never has a gap that a consumer could skip.
 *
 * <p>Every request needs the store, and sends to one key compete for the same cas. {@link OwnedLog}
 * is the next step.
 */
@Singleton
@Named("textbook-shared-log")
public final class SharedLog implements Challenge {
  record Send(String key, long msg) {}

  record SendOk(int offset) {}

  record Poll(Map<String, Integer> offsets) {}

  record PollOk(Map<String, List<Entry>> msgs) {}

  record CommitOffsets(Map<String, Integer> offsets) {}

  record CommitOffsetsOk() {}

  record ListCommittedOffsets(List<String> keys) {}

  record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}

  /** One message of a log, which is the array {@code [offset, msg]} in JSON. */
  record Entry(int offset, long msg) implements Tuple {}

  private static final TypeReference<List<Entry>> LOG_TYPE = new TypeReference<>() {};

  private final KvClient kv;

  SharedLog(@Store("lin-kv") KvClient kv) {
    this.kv = kv;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Send.class, this::send);
    on.request(Poll.class, this::poll);
    on.request(CommitOffsets.class, this::commit);
    on.request(ListCommittedOffsets.class, this::listCommitted);
  }

  /** Appends with {@link KvClient#update}, which is the cas loop of challenge 4 with a backoff. */
  private CompletionStage<SendOk> send(Send request) {
    return kv.update(logKey(request.key()), LOG_TYPE, log -> append(log, request.msg()))
        .thenApply(log -> new SendOk(log.size() - 1));
  }

  private static List<Entry> append(Optional<List<Entry>> storedLog, long msg) {
    List<Entry> log = new ArrayList<>(storedLog.orElse(List.of()));
    log.add(new Entry(log.size(), msg));
    return log;
  }

  /** Reads the logs of all keys concurrently. The store is linearizable, so no read is stale. */
  private CompletionStage<PollOk> poll(Poll request) {
    Map<String, CompletionStage<List<Entry>>> reads = new TreeMap<>();
    request.offsets().forEach((key, offset) -> reads.put(key, readEntriesFrom(key, offset)));
    return Stages.all(reads).thenApply(PollOk::new);
  }

  private CompletionStage<List<Entry>> readEntriesFrom(String key, int offset) {
    return kv.read(logKey(key), LOG_TYPE)
        .thenApply(log -> log.orElse(List.of()))
        .thenApply(log -> log.stream().filter(entry -> entry.offset() >= offset).toList());
  }

  private CompletionStage<CommitOffsetsOk> commit(CommitOffsets request) {
    List<CompletionStage<Integer>> updates = new ArrayList<>();
    request.offsets().forEach((key, offset) -> updates.add(raiseCommittedOffset(key, offset)));
    return Stages.all(updates).thenApply(unused -> new CommitOffsetsOk());
  }

  /** Uses a cas, because a plain write by a slow consumer could replace a higher offset. */
  private CompletionStage<Integer> raiseCommittedOffset(String key, int offset) {
    return kv.update(commitKey(key), Integer.class, old -> Math.max(old.orElse(offset), offset));
  }

  /** Omits the keys for which nothing has been committed. */
  private CompletionStage<ListCommittedOffsetsOk> listCommitted(ListCommittedOffsets request) {
    Map<String, Integer> offsets = new TreeMap<>();
    List<CompletionStage<Void>> reads = new ArrayList<>();
    for (String key : request.keys()) {
      reads.add(
          kv.read(commitKey(key), Integer.class)
              .thenAccept(stored -> stored.ifPresent(offset -> offsets.put(key, offset))));
    }
    return Stages.all(reads).thenApply(unused -> new ListCommittedOffsetsOk(offsets));
  }

  private static String logKey(String key) {
    return "log/" + key;
  }

  private static String commitKey(String key) {
    return "committed/" + key;
  }
}
