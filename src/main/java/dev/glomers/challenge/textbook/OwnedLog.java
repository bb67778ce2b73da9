package dev.glomers.challenge.textbook;

import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Stages;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Challenge 5c: each key has one owner, which keeps the key's log and committed offset in memory. A
 * node forwards the parts of a request that concern other owners' keys, and merges their replies.
 * For simplicity, it sends one RPC for each key, and not one for each owner.
 *
 * <p>Invariant: only the owner of a key reads or changes the key's state, so each key behaves as in
 * {@link LocalLog} and needs no compare-and-set. In exchange, a key is unavailable while its owner
 * is unreachable, and is lost if its owner crashes.
 */
@Singleton
@Named("textbook-owned-log")
public final class OwnedLog implements Challenge {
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

  private final MessageBus bus;
  private final Map<String, List<Entry>> logs = new HashMap<>();
  private final Map<String, Integer> committedOffsets = new HashMap<>();
  private String self = "";
  private List<String> nodes = List.of();

  OwnedLog(MessageBus bus) {
    this.bus = bus;
  }

  @Override
  public void start(Cluster cluster, Handlers on) {
    self = cluster.self();
    nodes = cluster.nodes();
    on.request(Send.class, this::send);
    on.request(Poll.class, this::poll);
    on.request(CommitOffsets.class, this::commit);
    on.request(ListCommittedOffsets.class, this::listCommitted);
  }

  /** Returns the same node on every node, because {@link String#hashCode} is a fixed function. */
  private String ownerOf(String key) {
    return nodes.get(Math.floorMod(key.hashCode(), nodes.size()));
  }

  private boolean isOwn(String key) {
    return ownerOf(key).equals(self);
  }

  private CompletionStage<SendOk> send(Send request) {
    if (!isOwn(request.key())) {
      // The node does not retry after a timeout, because the owner could append the message twice.
      return bus.request(ownerOf(request.key()), request, SendOk.class);
    }
    List<Entry> log = logs.computeIfAbsent(request.key(), key -> new ArrayList<>());
    int offset = log.size();
    log.add(new Entry(offset, request.msg()));
    return CompletableFuture.completedFuture(new SendOk(offset));
  }

  private CompletionStage<PollOk> poll(Poll request) {
    Map<String, List<Entry>> entries = new TreeMap<>();
    List<CompletionStage<?>> forwarded = new ArrayList<>();
    for (String key : request.offsets().keySet()) {
      int offset = request.offsets().get(key);
      if (isOwn(key)) {
        List<Entry> log = logs.getOrDefault(key, List.of());
        entries.put(key, log.stream().filter(entry -> entry.offset() >= offset).toList());
      } else {
        forwarded.add(
            bus.request(ownerOf(key), new Poll(Map.of(key, offset)), PollOk.class)
                .thenAccept(reply -> entries.putAll(reply.msgs())));
      }
    }
    return Stages.all(forwarded).thenApply(unused -> new PollOk(entries));
  }

  private CompletionStage<CommitOffsetsOk> commit(CommitOffsets request) {
    List<CompletionStage<?>> forwarded = new ArrayList<>();
    for (String key : request.offsets().keySet()) {
      int offset = request.offsets().get(key);
      if (isOwn(key)) {
        committedOffsets.merge(key, offset, Math::max);
      } else {
        CommitOffsets oneKey = new CommitOffsets(Map.of(key, offset));
        forwarded.add(bus.request(ownerOf(key), oneKey, CommitOffsetsOk.class));
      }
    }
    return Stages.all(forwarded).thenApply(unused -> new CommitOffsetsOk());
  }

  private CompletionStage<ListCommittedOffsetsOk> listCommitted(ListCommittedOffsets request) {
    Map<String, Integer> offsets = new TreeMap<>();
    List<CompletionStage<?>> forwarded = new ArrayList<>();
    for (String key : request.keys()) {
      if (!isOwn(key)) {
        ListCommittedOffsets oneKey = new ListCommittedOffsets(List.of(key));
        forwarded.add(
            bus.request(ownerOf(key), oneKey, ListCommittedOffsetsOk.class)
                .thenAccept(reply -> offsets.putAll(reply.offsets())));
      } else if (committedOffsets.containsKey(key)) {
        offsets.put(key, committedOffsets.get(key));
      }
    }
    return Stages.all(forwarded).thenApply(unused -> new ListCommittedOffsetsOk(offsets));
  }
}
