package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Event;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.delivery.ClientValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The acknowledged sends, the answered polls and the commits of the Kafka-style log. */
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

    /** Returns the requests by which the node passed this send on, before it had an offset. */
    List<TracedMessage> forwards(RunRecord record) {
      return record.messagesDuring(call).stream()
          .filter(message -> message.src().equals(node()) && record.isBetweenNodes(message))
          .filter(message -> message.isRpc() && message.body().get("offset").isMissing())
          .filter(value()::isIn)
          .toList();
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

    boolean isEmpty() {
      return entries.isEmpty();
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

  /** The offset that a call of {@code commit_offsets}, answered or not, names for one key. */
  record Commit(ClientCall call, String key, long offset) {
    Event toEvent() {
      return new Event.Note(
          call.startNanos(),
          "a client commits offset %d of key %s at %s".formatted(offset, key, call.node()));
    }
  }

  private final List<Send> allSends = new ArrayList<>();
  private final List<Send> sends = new ArrayList<>();
  private final Map<String, List<Send>> sendsByKey = new HashMap<>();
  private final Map<List<Object>, Send> sendsByMessage = new HashMap<>();
  private final Map<List<Object>, ClientCall> requestsByMessage = new HashMap<>();
  private final Map<Send, Integer> positions = new HashMap<>();
  private final List<Batch> batches = new ArrayList<>();
  private final Map<ClientCall, List<Batch>> batchesByPoll = new HashMap<>();
  private final Map<String, List<Batch>> batchesByKey = new HashMap<>();
  private final Map<String, List<Commit>> commitsByKey = new HashMap<>();

  LogHistory(RunRecord record) {
    record.clientCalls("send").forEach(this::addSend);
    for (List<Send> log : sendsByKey.values()) {
      log.sort(Comparator.comparingLong(Send::offset));
      for (int position = 0; position < log.size(); position++) {
        positions.put(log.get(position), position);
      }
    }
    record.successfulCalls("poll").forEach(this::addPoll);
    record.clientCalls("commit_offsets").forEach(this::addCommit);
  }

  private void addSend(ClientCall call) {
    String key = call.body().get("key").text();
    JsonTree message = call.body().get("msg");
    List<Object> id = List.of(key, message.integer().orElse(-1L));
    requestsByMessage.put(id, call);
    if (call.isOk()) {
      Send send = new Send(call, key, entry(call.result("offset"), message));
      allSends.add(send);
      sendsByMessage.put(id, send);
      sendsByKey.computeIfAbsent(key, unused -> new ArrayList<>()).add(send);
      if (!call.isFinal()) {
        sends.add(send);
      }
    }
  }

  private void addPoll(ClientCall call) {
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

  private void addCommit(ClientCall call) {
    JsonTree offsets = call.body().get("offsets");
    for (String key : offsets.fieldNames()) {
      commitsByKey
          .computeIfAbsent(key, unused -> new ArrayList<>())
          .add(new Commit(call, key, offsets.get(key).integer().orElse(-1L)));
    }
  }

  private static Entry entry(JsonTree offset, JsonTree message) {
    return new Entry(offset.integer().orElse(-1L), message.integer().orElse(-1L));
  }

  /** Returns the sends, including the last ones, which only test that the nodes are available. */
  List<Send> allSends() {
    return allSends;
  }

  /** Returns the sends that the final polls follow, in the order in which clients sent them. */
  List<Send> sends() {
    return sends;
  }

  /** Returns all sends to a key in the order of their offsets. */
  List<Send> logOf(String key) {
    return sendsByKey.getOrDefault(key, List.of());
  }

  /** Returns the part of a batch's log that begins at the requested offset. */
  List<Send> requestedBy(Batch batch) {
    List<Send> log = logOf(batch.key);
    int low = 0;
    int high = log.size();
    while (low < high) {
      int middle = (low + high) / 2;
      if (log.get(middle).offset() < batch.from) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return log.subList(low, log.size());
  }

  /** Returns the index of a send in the log of its key. */
  int positionOf(Send send) {
    return positions.getOrDefault(send, -1);
  }

  /** Returns the send that comes a number of places later in the same log. */
  Optional<Send> successorOf(Send send, int distance) {
    List<Send> log = logOf(send.key);
    int position = positionOf(send) + distance;
    return position < log.size() ? Optional.of(log.get(position)) : Optional.empty();
  }

  Optional<Send> sendOf(String key, long message) {
    return Optional.ofNullable(sendsByMessage.get(List.<Object>of(key, message)));
  }

  /** Returns whether a client had sent a message, with any outcome, before a poll returned it. */
  boolean wasSentBefore(Batch batch, long message) {
    ClientCall request = requestsByMessage.get(List.<Object>of(batch.key, message));
    return request != null && !batch.call.precedes(request);
  }

  List<Batch> batches() {
    return batches;
  }

  List<Batch> batchesOf(String key) {
    return batchesByKey.getOrDefault(key, List.of());
  }

  /** Returns the batches of a poll, in the order of the keys in its request. */
  List<Batch> batchesOf(ClientCall poll) {
    return batchesByPoll.getOrDefault(poll, List.of());
  }

  /** Returns the commits of a key in the order in which clients sent them. */
  List<Commit> commitsOf(String key) {
    return commitsByKey.getOrDefault(key, List.of());
  }
}
