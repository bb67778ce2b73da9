package dev.glomers.simulation.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The acknowledged sends and the answered polls of the Kafka-style log. */
final class LogHistory {
  /** A message and its offset. */
  record Entry(long offset, long message) {}

  /** An acknowledged send. */
  record Send(ClientCall call, String key, Entry entry) {
    String node() {
      return call.node();
    }

    long offset() {
      return entry.offset;
    }

    ClientValue value() {
      return ClientValue.writtenBy(call).get(0);
    }

    @Override
    public String toString() {
      return "message %d of key %s".formatted(entry.message, key);
    }
  }

  /**
   * The entries that one poll returned for one key, possibly none.
   *
   * @param from the offset that the client asked for
   */
  record Batch(ClientCall call, String key, long from, List<Entry> entries) {
    String node() {
      return call.node();
    }

    long highestOffset() {
      return entries.stream().mapToLong(Entry::offset).max().orElse(-1);
    }

    /** Describes the batch alone, because the whole reply may cover many keys. */
    Event toEvent() {
      String pairs =
          entries.stream()
              .map(entry -> "[%d,%d]".formatted(entry.offset, entry.message))
              .collect(Collectors.joining(",", "[", "]"));
      return new Event.Note(
          call.endNanos(),
          "%s replies to a poll of key %s from offset %d with %s"
              .formatted(node(), key, from, Phrases.abbreviate(pairs)));
    }
  }

  private final List<Send> allSends = new ArrayList<>();
  private final List<Send> sends = new ArrayList<>();
  private final Map<String, List<Send>> sendsByKey = new HashMap<>();
  private final List<Batch> batches = new ArrayList<>();
  private final Map<ClientCall, List<Batch>> batchesByPoll = new HashMap<>();
  private final Map<String, List<Batch>> batchesByKey = new HashMap<>();

  LogHistory(RunRecord record) {
    for (ClientCall call : record.successfulCalls("send")) {

      Send send =
          new Send(
              call,
              call.body().get("key").text(),
              entry(call.result("offset"), call.body().get("msg")));
      allSends.add(send);
      if (call.isFinal()) {
        // No poll follows the last sends, which only test that the nodes are available.
        continue;
      }
      sends.add(send);
      sendsByKey.computeIfAbsent(send.key, unused -> new ArrayList<>()).add(send);
    }
    sendsByKey.values().forEach(log -> log.sort(Comparator.comparingLong(Send::offset)));
    for (ClientCall call : record.successfulCalls("poll")) {
      JsonTree offsets = call.body().get("offsets");
      JsonTree messages = call.result("msgs");
      for (String key : offsets.fieldNames()) {
        List<Entry> entries =
            messages.get(key).elements().stream()
                .map(pair -> entry(pair.get(0), pair.get(1)))
                .toList();
        Batch batch = new Batch(call, key, offsets.get(key).integer().orElse(0L), entries);
        batches.add(batch);
        batchesByPoll.computeIfAbsent(call, unused -> new ArrayList<>()).add(batch);
        batchesByKey.computeIfAbsent(key, unused -> new ArrayList<>()).add(batch);
      }
    }
  }

  private static Entry entry(JsonTree offset, JsonTree message) {
    return new Entry(offset.integer().orElse(-1L), message.integer().orElse(-1L));
  }

  /** Returns the sends, including those at the end of the run. */
  List<Send> allSends() {
    return allSends;
  }

  /** Returns the sends that polls can follow, in the order in which clients sent them. */
  List<Send> sends() {
    return sends;
  }

  /** Returns the sends to a key in the order of their offsets. */
  List<Send> logOf(String key) {
    return sendsByKey.getOrDefault(key, List.of());
  }

  Optional<Send> sendOf(String key, long message) {
    return logOf(key).stream().filter(send -> send.entry.message == message).findFirst();
  }

  List<Batch> batches() {
    return batches;
  }

  List<Batch> batchesOf(String key) {
    return batchesByKey.getOrDefault(key, List.of());
  }

  List<Batch> batchesOf(ClientCall poll) {
    return batchesByPoll.getOrDefault(poll, List.of());
  }
}
