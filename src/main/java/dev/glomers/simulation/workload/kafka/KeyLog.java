package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Send;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.SendOk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The log of one key, reconstructed from the replies to sends and polls.
 *
 * <p>Offsets may have gaps. Where replies contradict each other, the log keeps one observation and
 * lists the others as {@link #duplicates} or {@link #conflicts}. Polled messages that no client
 * sent are left out.
 */
final class KeyLog {
  private final int key;

  /** Every send to this key, whatever its outcome, in the order of invocation. */
  private final Map<Integer, Operation> sendByMessage = new LinkedHashMap<>();

  /** Each message's acknowledgment or, if it has none, the first poll that returned the message. */
  private final Map<Integer, Observation> observationByMessage = new HashMap<>();

  /** The first poll reply that returned each message. */
  private final Map<Integer, PollReply> firstReplyByMessage = new HashMap<>();

  private final NavigableMap<Long, Observation> observationByOffset = new TreeMap<>();
  private final Map<LogEntry, Observation> duplicates = new LinkedHashMap<>();
  private final List<Observation> conflicts = new ArrayList<>();

  /** Reconstructs a key's log from the sends to that key and the batches polled from that key. */
  KeyLog(int key, List<Operation> sends, List<PolledBatch> polls) {
    this.key = key;
    sends.forEach(this::addSend);
    polls.forEach(this::addPoll);
    for (int message : sendByMessage.keySet()) {
      observationOf(message).ifPresent(this::occupyOffset);
    }
    duplicates.values().forEach(this::occupyOffset);
  }

  private void addSend(Operation send) {
    int message = send.request(Send.class).msg();
    sendByMessage.put(message, send);
    if (send.result() instanceof SendOk ok) {
      LogEntry entry = new LogEntry(ok.offset(), message);
      observationByMessage.put(message, new Observation.Acknowledged(entry, send));
    }
  }

  private void addPoll(PolledBatch poll) {
    for (LogEntry entry : poll.batch().entries()) {
      if (!sendByMessage.containsKey(entry.message())) {
        continue;
      }
      firstReplyByMessage.putIfAbsent(entry.message(), poll.reply());
      Observation earlier = observationByMessage.get(entry.message());
      if (earlier == null) {
        observationByMessage.put(entry.message(), new Observation.Polled(entry, poll));
      } else if (earlier.offset() != entry.offset()) {
        duplicates.putIfAbsent(entry, new Observation.Polled(entry, poll));
      }
    }
  }

  private void occupyOffset(Observation observation) {
    Observation occupant = observationByOffset.putIfAbsent(observation.offset(), observation);
    if (occupant != null) {
      conflicts.add(observation);
    }
  }

  int key() {
    return key;
  }

  /** Returns the messages that clients tried to send to this key, in the order of the sends. */
  Collection<Integer> sentMessages() {
    return Collections.unmodifiableSet(sendByMessage.keySet());
  }

  /** Returns the observations that place a message at a second or further offset. */
  Collection<Observation> duplicates() {
    return Collections.unmodifiableCollection(duplicates.values());
  }

  /** Returns the observations that place a message at an offset that another message occupies. */
  List<Observation> conflicts() {
    return Collections.unmodifiableList(conflicts);
  }

  /** Returns the operation that sent a message, or empty if no client sent that message. */
  Optional<Operation> sendOf(int message) {
    return Optional.ofNullable(sendByMessage.get(message));
  }

  /** Returns the observation that establishes a message's offset, or empty if no reply did. */
  Optional<Observation> observationOf(int message) {
    return Optional.ofNullable(observationByMessage.get(message));
  }

  /** Returns the observation of the message at an offset, which must be occupied. */
  Observation observationAt(long offset) {
    return Objects.requireNonNull(observationByOffset.get(offset));
  }

  boolean wasPolled(int message) {
    return firstReplyByMessage.containsKey(message);
  }

  /** Returns the highest occupied offset, or -1 if the log is empty. */
  long highestOffset() {
    return observationByOffset.isEmpty() ? -1 : observationByOffset.lastKey();
  }

  /** Returns the highest offset of any message that a poll returned, or -1 if there is none. */
  long highestPolledOffset() {
    long highest = -1;
    for (int message : firstReplyByMessage.keySet()) {
      highest = Math.max(highest, observationOf(message).orElseThrow().offset());
    }
    return highest;
  }

  /** Returns the first message whose offset lies strictly between two offsets, if there is one. */
  Optional<Observation> firstBetween(long lowOffset, long highOffset) {
    Long next = observationByOffset.higherKey(lowOffset);
    return next != null && next < highOffset ? Optional.of(observationAt(next)) : Optional.empty();
  }

  /**
   * Returns the first message at or below {@code maxOffset} that none of the run's first {@code
   * replyCount} poll replies returned, if there is such a message.
   */
  Optional<Observation> firstUnpolled(long maxOffset, int replyCount) {
    for (Observation observation : observationByOffset.values()) {
      if (observation.offset() > maxOffset) {
        break;
      }
      PollReply firstReply = firstReplyByMessage.get(observation.message());
      if (firstReply == null || firstReply.index() >= replyCount) {
        return Optional.of(observation);
      }
    }
    return Optional.empty();
  }
}
