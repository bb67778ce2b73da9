package dev.glomers.workload.kafka;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.workload.kafka.KafkaHistory.KnownOffset;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The evidence for the anomalies that {@link KafkaChecker} finds, one record for each kind. */
sealed interface KafkaEvidence extends Evidence {
  /** The source of the offset with which the checker compares an entry of a poll. */
  enum Predecessor {
    /** The request: the entry is the first of its poll, and no previous poll is compared. */
    REQUESTED_OFFSET,
    /** The last entry of the same client's previous poll of the key. */
    PREVIOUS_POLL,
    /** The preceding entry of the same poll. */
    SAME_POLL
  }

  /** Returns the key whose log the anomaly is in. */
  int key();

  @Override
  default OptionalLong subjectKey() {
    return OptionalLong.of(key());
  }

  /** Evidence in which a poll operation matters for its commit, and not for its messages. */
  sealed interface AboutCommits extends KafkaEvidence {
    @Override
    default boolean concernsRequest(String type) {
      return !type.equals("poll");
    }
  }

  /** Two replies place different messages at the same offset of a key. */
  record InconsistentOffsets(int key, Observation first, Observation second)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "offset %d of key %d holds message %d at %s and message %d at %s"
          .formatted(
              first.offset(), key, first.message(), first.node(), second.message(), second.node());
    }

    @Override
    public List<Operation> operations() {
      return operationsOf(second, first);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(first.offset());
    }
  }

  /** Two replies place the message of one send at different offsets. */
  record Duplicate(int key, Observation first, Observation second) implements KafkaEvidence {
    @Override
    public String summary() {
      return "message %d of key %d was sent once, but has offset %d at %s and offset %d at %s"
          .formatted(
              first.message(), key, first.offset(), first.node(), second.offset(), second.node());
    }

    @Override
    public List<Operation> operations() {
      return operationsOf(second, first);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(first.message());
    }
  }

  /** A poll returned a message that no client sent to that key. */
  record NeverSent(PolledBatch poll, int message) implements KafkaEvidence {
    @Override
    public int key() {
      return poll.key();
    }

    @Override
    public String summary() {
      return "%s returned message %d, which no client sent to that key"
          .formatted(describe(poll), message);
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(poll.operation());
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(message);
    }
  }

  /** A poll returned a message, and completed before the send of that message was invoked. */
  record PolledBeforeSent(int key, int message, Operation poll, Operation send)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "%s's poll of key %d returned message %d before a client sent that message"
          .formatted(poll.node(), key, message);
    }

    @Override
    public List<Operation> operations() {
      return List.of(poll, send);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(message);
    }
  }

  /**
   * A poll returned an offset that is not higher than the offset before it.
   *
   * @param predecessor the source of {@code previousOffset}
   * @param previousOffset the offset that {@code offset} had to exceed; for {@link
   *     Predecessor#REQUESTED_OFFSET}, one less than the requested offset
   */
  record NonmonotonicPoll(
      PolledBatch poll, Predecessor predecessor, long previousOffset, long offset)
      implements KafkaEvidence {
    @Override
    public int key() {
      return poll.key();
    }

    @Override
    public String summary() {
      String contradiction =
          switch (predecessor) {
            case REQUESTED_OFFSET ->
                ", although the client requested offsets from " + (previousOffset + 1);
            case PREVIOUS_POLL ->
                ", although the client's previous poll ended at offset " + previousOffset;
            case SAME_POLL -> " after offset " + previousOffset + " in the same reply";
          };
      return "%s returned offset %d%s".formatted(describe(poll), offset, contradiction);
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(poll.operation());
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(offset);
    }
  }

  /** A poll continued at {@code nextOffset} without returning a message that lies before it. */
  record PollSkip(PolledBatch poll, Observation skipped, long nextOffset) implements KafkaEvidence {
    @Override
    public int key() {
      return poll.key();
    }

    @Override
    public String summary() {
      return "%s skipped message %d at offset %d and continued at offset %d"
          .formatted(describe(poll), skipped.message(), skipped.offset(), nextOffset);
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(poll.operation(), skipped.send(), skipped.operation());
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(skipped.message());
    }
  }

  /** A node refused a send with a definite error, but a poll returned the message. */
  record RefusedButPolled(int key, Observation polled) implements KafkaEvidence {
    @Override
    public String summary() {
      return "%s's poll of key %d returned message %d, although %s refused its send"
          .formatted(polled.node(), key, polled.message(), polled.send().node());
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(polled.operation(), polled.send());
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(polled.message());
    }
  }

  /** One client sent two messages to a key, and the later message got the lower offset. */
  record NonmonotonicSend(int key, Observation earlier, Observation later)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "a client of %s sent message %d and then message %d to key %d, but they got offsets %d and %d"
          .formatted(
              later.send().node(),
              earlier.message(),
              later.message(),
              key,
              earlier.offset(),
              later.offset());
    }

    @Override
    public List<Operation> operations() {
      return operationsOf(later, earlier);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(later.offset());
    }
  }

  /**
   * No poll returned an acknowledged message, although polls reached or passed its offset.
   *
   * @param poll the last poll that went across the message's offset, or else the last of all polls
   */
  record LostWrite(
      int key, LogEntry entry, Operation send, @Nullable Operation poll, long highestPolledOffset)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return describeUnpolled(key, entry, send)
          + ", although polls reached offset "
          + highestPolledOffset;
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(poll, send);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(entry.message());
    }
  }

  /**
   * No poll returned an acknowledged message, nor any message with a higher offset.
   *
   * @param lastPoll null if no poll succeeded
   */
  record Unseen(int key, LogEntry entry, Operation send, @Nullable Operation lastPoll)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return describeUnpolled(key, entry, send);
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(lastPoll, send);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(entry.message());
    }
  }

  /** Only polls whose commit failed have returned an acknowledged message. */
  record Uncommitted(int key, LogEntry entry, Operation poll) implements AboutCommits {
    @Override
    public String summary() {
      return "%s's poll of key %d returned message %d, but that does not count, because the commit_offsets after it failed"
          .formatted(poll.node(), key, entry.message());
    }

    @Override
    public List<Operation> operations() {
      return List.of(poll);
    }
  }

  /**
   * The final polls of a client thread stopped before the end of a log.
   *
   * @param reachedOffset the highest offset that those polls returned, or null if they returned no
   *     message of the key
   * @param next the first message after that offset, or null if no client sent any of those
   *     messages
   * @param end the operation that had revealed the log's highest offset before the final polls
   */
  record Unreached(
      Operation lastPoll, @Nullable Long reachedOffset, @Nullable Observation next, KnownOffset end)
      implements KafkaEvidence {
    @Override
    public int key() {
      return end.key();
    }

    @Override
    public String summary() {
      String progress =
          reachedOffset == null ? "got no message" : "stopped at offset " + reachedOffset;
      return "a client's final polls of key %d at %s %s, but %s had shown that the log extends to offset %d"
          .formatted(key(), lastPoll.node(), progress, end.operation().node(), end.offset());
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(lastPoll, next == null ? null : next.send(), end.operation());
    }

    @Override
    public OptionalLong subjectValue() {
      return next == null ? OptionalLong.empty() : OptionalLong.of(next.message());
    }
  }

  /**
   * A node listed a committed offset that is more than 1 above any that a client had tried to
   * commit.
   *
   * @param highestRequested the highest offset that a client had tried to commit
   */
  record CommitBeyond(Operation listing, int key, long listed, long highestRequested)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "%s, but no client had tried to commit an offset above %d"
          .formatted(describeListing(listing, key, listed), highestRequested);
    }

    @Override
    public List<Operation> operations() {
      return List.of(listing);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(listed);
    }
  }

  /**
   * A node listed a lower committed offset than the same node had listed or acknowledged before.
   *
   * @param listed the listed offset, or null if the reply has no offset for the key
   * @param earlier the poll that committed {@code confirmed}, or the listing that showed it
   * @param lowerCommit the poll that committed the listed offset, if there is one
   */
  record CommitWentBack(
      Operation listing,
      int key,
      @Nullable Long listed,
      long confirmed,
      @Nullable Operation earlier,
      @Nullable Operation lowerCommit)
      implements AboutCommits {
    @Override
    public String summary() {
      return "%s, although it had already acknowledged or listed offset %d"
          .formatted(describeListing(listing, key, listed), confirmed);
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(listing, earlier, lowerCommit);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(confirmed);
    }
  }

  /**
   * After the faults had ended, a node listed a lower committed offset than some node had
   * acknowledged.
   *
   * @param listed the listed offset, or null if the reply has no offset for the key
   * @param commit the poll that committed {@code acknowledged}
   * @param lowerCommit the poll that committed the listed offset, if there is one
   */
  record LostCommit(
      Operation listing,
      int key,
      @Nullable Long listed,
      long acknowledged,
      @Nullable Operation commit,
      @Nullable Operation lowerCommit)
      implements AboutCommits {
    @Override
    public String summary() {
      return "%s at the end, although a commit of offset %d had been acknowledged"
          .formatted(describeListing(listing, key, listed), acknowledged);
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(listing, commit, lowerCommit);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(acknowledged);
    }
  }

  /** A node listed a committed offset above a message that no poll had returned yet. */
  record CommitSkip(Operation listing, int key, long listed, Observation skipped)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "%s, but no poll had returned message %d at offset %d yet"
          .formatted(describeListing(listing, key, listed), skipped.message(), skipped.offset());
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(listing, skipped.send(), skipped.operation());
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(listed);
    }
  }

  private static String describe(PolledBatch poll) {
    return "%s's poll of key %d".formatted(poll.node(), poll.key());
  }

  private static String describeUnpolled(int key, LogEntry entry, Operation send) {
    return "%s acknowledged message %d of key %d at offset %d, but no successful poll returned it"
        .formatted(send.node(), entry.message(), key, entry.offset());
  }

  /** Describes one key of a reply to {@code list_committed_offsets}, which may have hundreds. */
  private static String describeListing(Operation listing, int key, @Nullable Long listed) {
    String offset = listed == null ? "no committed offset" : "committed offset " + listed;
    return "%s listed %s for key %d".formatted(listing.node(), offset, key);
  }

  /** Returns the operations that received two replies, and then the sends of their messages. */
  private static List<Operation> operationsOf(Observation wrong, Observation other) {
    return Evidence.distinct(wrong.operation(), other.operation(), wrong.send(), other.send());
  }
}
