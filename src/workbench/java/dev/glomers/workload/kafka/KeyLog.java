package dev.glomers.workload.kafka;

import dev.glomers.history.Operation;
import dev.glomers.workload.kafka.KafkaWorkload.Send;
import dev.glomers.workload.kafka.KafkaWorkload.SendOk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The log of one key, reconstructed from the replies to sends and polls.
 *
 * <p>Offsets may have gaps. Where replies contradict each other, the log keeps one observation and
 * lists the others as {@link #duplicates} or {@link #conflicts}. Polled messages that no client
 * sent are left out.
 */
final class KeyLog {
  private final int key;
  private final List<PolledBatch> polls;

  /** Every message sent to this key, whatever the outcome, in the order of the sends. */
  private final Map<Integer, SentMessage> sentByMessage = new LinkedHashMap<>();

  /** The log itself: one observation for each occupied offset. */
  private final NavigableMap<Long, Observation> observations = new TreeMap<>();

  private final Map<LogEntry, Observation> duplicates = new LinkedHashMap<>();
  private final List<Observation> conflicts = new ArrayList<>();

  /** A message that a client sent, and what the replies say about it. */
  private static final class SentMessage {
    private final Operation send;

    /** The acknowledgment or, failing that, the first poll of the message; null if neither. */
    private @Nullable Observation observation;

    /** The first poll reply that returned the message, or null if none did. */
    private @Nullable PollReply firstReply;

    SentMessage(Operation send) {
      this.send = send;
    }
  }

  /** Reconstructs a key's log from the sends to that key and the batches polled from that key. */
  KeyLog(int key, List<Operation> sends, List<PolledBatch> polls) {
    this.key = key;
    this.polls = polls;
    sends.forEach(this::addSend);
    polls.forEach(this::addPoll);

    for (SentMessage sent : sentByMessage.values()) {
      if (sent.observation != null) {
        occupyOffset(sent.observation);
      }
    }
    duplicates.values().forEach(this::occupyOffset);
  }

  private void addSend(Operation send) {
    int message = send.request(Send.class).msg();
    SentMessage sent = new SentMessage(send);
    if (send.result() instanceof SendOk ok) {
      sent.observation = Observation.acknowledged(new LogEntry(ok.offset(), message), send);
    }
    sentByMessage.put(message, sent);
  }

  private void addPoll(PolledBatch poll) {
    for (LogEntry entry : poll.batch().entries()) {
      SentMessage sent = sentByMessage.get(entry.message());
      if (sent == null) {
        continue;
      }
      if (sent.firstReply == null) {
        sent.firstReply = poll.reply();
      }
      if (sent.observation == null) {
        sent.observation = Observation.polled(entry, sent.send, poll);
      } else if (sent.observation.offset() != entry.offset()) {
        duplicates.putIfAbsent(entry, Observation.polled(entry, sent.send, poll));
      }
    }
  }

  private void occupyOffset(Observation observation) {
    if (observations.putIfAbsent(observation.offset(), observation) != null) {
      conflicts.add(observation);
    }
  }

  int key() {
    return key;
  }

  /** Returns the messages that clients tried to send to this key, in the order of the sends. */
  Collection<Integer> sentMessages() {
    return Collections.unmodifiableSet(sentByMessage.keySet());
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
    return Optional.ofNullable(sentByMessage.get(message)).map(sent -> sent.send);
  }

  /** Returns the observation that establishes a message's offset, or empty if no reply did. */
  Optional<Observation> observationOf(int message) {
    return Optional.ofNullable(sentByMessage.get(message)).map(sent -> sent.observation);
  }

  /** Returns the observation of the message at an offset, which must be occupied. */
  Observation observationAt(long offset) {
    return Objects.requireNonNull(observations.get(offset));
  }

  boolean wasPolled(int message) {
    return firstReplyWith(message) != null;
  }

  private @Nullable PollReply firstReplyWith(int message) {
    SentMessage sent = sentByMessage.get(message);
    return sent == null ? null : sent.firstReply;
  }

  boolean wasSent(int message) {
    return sentByMessage.containsKey(message);
  }

  /** Returns the highest occupied offset, or -1 if the log is empty. */
  long highestOffset() {
    return observations.isEmpty() ? -1 : observations.lastKey();
  }

  /** Returns the highest offset of any message that a poll returned, or -1 if there is none. */
  long highestPolledOffset() {
    long highest = -1;
    for (SentMessage sent : sentByMessage.values()) {
      if (sent.firstReply != null) {
        highest = Math.max(highest, Objects.requireNonNull(sent.observation).offset());
      }
    }
    return highest;
  }

  /** Returns the last poll that began at or before an offset, and reached or passed it. */
  Optional<Operation> lastPollAcross(long offset) {
    return polls.stream()
        .filter(
            poll -> poll.batch().fromOffset() <= offset && offset <= poll.batch().highestOffset())
        .reduce((earlier, later) -> later)
        .map(PolledBatch::operation);
  }

  /** Returns the first message whose offset lies strictly between two offsets, if there is one. */
  Optional<Observation> firstBetween(long lowOffset, long highOffset) {
    return Optional.ofNullable(observations.higherEntry(lowOffset))
        .map(Map.Entry::getValue)
        .filter(next -> next.offset() < highOffset);
  }

  /**
   * Returns the first message at or below {@code maxOffset} that none of the run's first {@code
   * replyCount} poll replies returned, if there is such a message.
   */
  Optional<Observation> firstUnpolled(long maxOffset, int replyCount) {
    for (Observation observation : observations.values()) {
      if (observation.offset() > maxOffset) {
        break;
      }
      PollReply firstReply = firstReplyWith(observation.message());
      if (firstReply == null || firstReply.index() >= replyCount) {
        return Optional.of(observation);
      }
    }
    return Optional.empty();
  }
}
