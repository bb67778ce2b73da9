package dev.glomers.workload.kafka;

import dev.glomers.simulation.workload.Operation;
import dev.glomers.workload.kafka.KafkaWorkload.Send;
import dev.glomers.workload.kafka.KafkaWorkload.SendOk;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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

  /** The log itself: one observation for each occupied offset, in ascending order of offset. */
  private final List<Observation> observations = new ArrayList<>();

  private final Map<LogEntry, Observation> duplicates = new LinkedHashMap<>();
  private final List<Observation> conflicts = new ArrayList<>();

  /** The position in the history at which the last send to this key was invoked. */
  private int lastSendInvocation;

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
    Set<Long> occupiedOffsets = new HashSet<>();
    for (SentMessage sent : sentByMessage.values()) {
      if (sent.observation != null) {
        occupyOffset(sent.observation, occupiedOffsets);
      }
    }
    duplicates.values().forEach(duplicate -> occupyOffset(duplicate, occupiedOffsets));
    observations.sort((left, right) -> Long.compare(left.offset(), right.offset()));
  }

  private void addSend(Operation send) {
    int message = send.request(Send.class).msg();
    SentMessage sent = new SentMessage(send);
    if (send.result() instanceof SendOk ok) {
      sent.observation = new Observation.Acknowledged(new LogEntry(ok.offset(), message), send);
    }
    sentByMessage.put(message, sent);
    lastSendInvocation = send.invocation();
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
        sent.observation = new Observation.Polled(entry, sent.send, poll);
      } else if (sent.observation.offset() != entry.offset()) {
        duplicates.putIfAbsent(entry, new Observation.Polled(entry, sent.send, poll));
      }
    }
  }

  private void occupyOffset(Observation observation, Set<Long> occupiedOffsets) {
    if (occupiedOffsets.add(observation.offset())) {
      observations.add(observation);
    } else {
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
    return observations.get(Offsets.firstIndexAtOrAbove(offset, observations, Observation::offset));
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

  /** Returns whether any send to this key was invoked after an operation had completed. */
  boolean hasSendAfter(Operation operation) {
    return operation.completion() < lastSendInvocation;
  }

  /** Returns the highest occupied offset, or -1 if the log is empty. */
  long highestOffset() {
    return observations.isEmpty() ? -1 : observations.get(observations.size() - 1).offset();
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
    int index = Offsets.firstIndexAtOrAbove(lowOffset + 1, observations, Observation::offset);
    boolean isBetween =
        index < observations.size() && observations.get(index).offset() < highOffset;
    return isBetween ? Optional.of(observations.get(index)) : Optional.empty();
  }

  /**
   * Returns the first message at or below {@code maxOffset} that none of the run's first {@code
   * replyCount} poll replies returned, if there is such a message.
   */
  Optional<Observation> firstUnpolled(long maxOffset, int replyCount) {
    for (Observation observation : observations) {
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
