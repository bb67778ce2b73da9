package dev.glomers.challenge.textbook;

import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Challenge 5a: a single node keeps a list of messages for each key. The offset of a message is its
 * position in that list.
 *
 * <p>Invariants: a log only grows at its end, so an offset always means the same message, and no
 * message appears behind a consumer. A committed offset never decreases.
 *
 * <p>Two such nodes would give the same offset to different messages. {@link SharedLog} is the next
 * step.
 */
@Singleton
@Named("textbook-local-log")
public final class LocalLog implements Challenge {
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

  private final Map<String, List<Entry>> logs = new HashMap<>();
  private final Map<String, Integer> committedOffsets = new HashMap<>();

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Send.class, this::send);
    on.request(Poll.class, this::poll);
    on.request(CommitOffsets.class, this::commit);
    on.request(ListCommittedOffsets.class, this::listCommitted);
  }

  private SendOk send(Send request) {
    List<Entry> log = logs.computeIfAbsent(request.key(), key -> new ArrayList<>());
    int offset = log.size();
    log.add(new Entry(offset, request.msg()));
    return new SendOk(offset);
  }

  private PollOk poll(Poll request) {
    Map<String, List<Entry>> entries = new TreeMap<>();
    request.offsets().forEach((key, offset) -> entries.put(key, entriesFrom(key, offset)));
    return new PollOk(entries);
  }

  private List<Entry> entriesFrom(String key, int offset) {
    List<Entry> log = logs.getOrDefault(key, List.of());
    return log.stream().filter(entry -> entry.offset() >= offset).toList();
  }

  /** Keeps the higher offset, because a slow consumer may commit after a faster one. */
  private CommitOffsetsOk commit(CommitOffsets request) {
    request.offsets().forEach((key, offset) -> committedOffsets.merge(key, offset, Math::max));
    return new CommitOffsetsOk();
  }

  /** Omits the keys for which nothing has been committed. */
  private ListCommittedOffsetsOk listCommitted(ListCommittedOffsets request) {
    Map<String, Integer> offsets = new TreeMap<>();
    for (String key : request.keys()) {
      if (committedOffsets.containsKey(key)) {
        offsets.put(key, committedOffsets.get(key));
      }
    }
    return new ListCommittedOffsetsOk(offsets);
  }
}
