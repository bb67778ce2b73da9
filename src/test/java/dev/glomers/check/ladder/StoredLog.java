package dev.glomers.check.ladder;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** A node of part 5b that keeps everything in a store, and commits in one of several ways. */
record StoredLog(KvClient kv, Commit commit) implements Challenge {
  private static final TypeReference<List<Integer>> LOG = new TypeReference<>() {};

  enum Commit {
    COMPARE_AND_SET,
    WRITE,
    READ_THEN_WRITE
  }

  record Send(String key, int msg) {}

  record SendOk(int offset) {}

  record Poll(Map<String, Integer> offsets) {}

  record PollOk(Map<String, List<List<Integer>>> msgs) {}

  record CommitOffsets(Map<String, Integer> offsets) {}

  record CommitOffsetsOk() {}

  record ListCommittedOffsets(List<String> keys) {}

  record ListCommittedOffsetsOk(Map<String, Integer> offsets) {}

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Send.class, this::send);
    on.request(Poll.class, this::poll);
    on.request(CommitOffsets.class, this::commitAll);
    on.request(ListCommittedOffsets.class, this::list);
  }

  private CompletionStage<SendOk> send(Send send) {
    return kv.update("log/" + send.key(), LOG, old -> append(old, send.msg()))
        .thenApply(log -> new SendOk(log.size() - 1));
  }

  private static List<Integer> append(Optional<List<Integer>> old, int message) {
    List<Integer> log = new ArrayList<>(old.orElse(List.of()));
    log.add(message);
    return log;
  }

  private CompletionStage<PollOk> poll(Poll poll) {
    Map<String, CompletionStage<List<List<Integer>>>> reads = new TreeMap<>();
    poll.offsets().forEach((key, from) -> reads.put(key, read(key, from)));
    return Stages.all(reads).thenApply(PollOk::new);
  }

  private CompletionStage<List<List<Integer>>> read(String key, int from) {
    return kv.read("log/" + key, LOG)
        .thenApply(log -> log.orElse(List.of()))
        .thenApply(
            log ->
                IntStream.range(from, log.size()).mapToObj(i -> List.of(i, log.get(i))).toList());
  }

  private CompletionStage<CommitOffsetsOk> commitAll(CommitOffsets request) {
    List<CompletionStage<?>> writes = new ArrayList<>();
    request.offsets().forEach((key, offset) -> writes.add(store("commit/" + key, offset)));
    return Stages.all(writes).thenApply(unused -> new CommitOffsetsOk());
  }

  private CompletionStage<?> store(String key, int offset) {
    return switch (commit) {
      case COMPARE_AND_SET -> kv.update(key, Integer.class, old -> Math.max(old.orElse(0), offset));
      case WRITE -> kv.write(key, offset);
      case READ_THEN_WRITE ->
          kv.read(key, Integer.class)
              .thenCompose(
                  old ->
                      old.orElse(-1) < offset
                          ? kv.write(key, offset)
                          : CompletableFuture.completedStage(null));
    };
  }

  private CompletionStage<ListCommittedOffsetsOk> list(ListCommittedOffsets request) {
    Map<String, Integer> offsets = new TreeMap<>();
    List<CompletionStage<Void>> reads = new ArrayList<>();
    for (String key : request.keys()) {
      reads.add(
          kv.read("commit/" + key, Integer.class)
              .thenAccept(stored -> stored.ifPresent(offset -> offsets.put(key, offset))));
    }
    return Stages.all(reads).thenApply(unused -> new ListCommittedOffsetsOk(offsets));
  }
}
