package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.kafka.KafkaHistory.KnownOffset;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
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

  /** Two replies place different messages at the same offset of a key. */
  record InconsistentOffsets(int key, Observation first, Observation second)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "offset %d of key %d holds both message %d and message %d"
          .formatted(first.offset(), key, first.message(), second.message());
    }

    @Override
    public List<String> details() {
      return List.of(first.toString(), second.toString());
    }

    @Override
    public List<Operation> operations() {
      return concat(first.operations(), second.operations());
    }
  }

  /** Two replies place the message of one send at different offsets. */
  record Duplicate(int key, Operation send, Observation first, Observation second)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "message %d of key %d was sent once, but is at both offset %d and offset %d"
          .formatted(first.message(), key, first.offset(), second.offset());
    }

    @Override
    public List<String> details() {
      return List.of(first.toString(), second.toString());
    }

    @Override
    public List<Operation> operations() {
      return concat(List.of(send), concat(first.operations(), second.operations()));
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(first.message());
    }
  }

  /** A poll returned a message that no client sent to that key. */
  record NeverSent(PolledBatch poll, int message) implements KafkaEvidence {
    @Override
    public String summary() {
      return "a poll returned message %d for key %d, but no client sent that message to that key"
          .formatted(message, poll.key());
    }

    @Override
    public List<String> details() {
      return List.of(poll.toString());
    }

    @Override
    public List<Operation> operations() {
      return poll.operations();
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
      return "a poll returned message %d of key %d before a client sent that message at %.3f s"
          .formatted(message, key, send.invokedAtNanos() / 1e9);
    }

    @Override
    public List<String> details() {
      return List.of(poll.toString(), send.toString());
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
    public String summary() {
      String contradiction =
          switch (predecessor) {
            case REQUESTED_OFFSET ->
                "although the client requested offsets from " + (previousOffset + 1);
            case PREVIOUS_POLL ->
                "although the client's previous poll ended at offset " + previousOffset;
            case SAME_POLL -> "after offset " + previousOffset + " in the same reply";
          };
      return "a poll of key %d returned offset %d %s".formatted(poll.key(), offset, contradiction);
    }

    @Override
    public List<String> details() {
      return List.of(poll.toString());
    }

    @Override
    public List<Operation> operations() {
      return poll.operations();
    }
  }

  /** A poll continued at {@code nextOffset} without returning a message that lies before it. */
  record PollSkip(PolledBatch poll, Observation skipped, long nextOffset) implements KafkaEvidence {
    @Override
    public String summary() {
      return "a poll of key %d skipped message %d at offset %d and continued at offset %d"
          .formatted(poll.key(), skipped.message(), skipped.offset(), nextOffset);
    }

    @Override
    public List<String> details() {
      return List.of(poll.toString(), skipped.toString());
    }

    @Override
    public List<Operation> operations() {
      return concat(poll.operations(), skipped.operations());
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(skipped.message());
    }
  }

  /** A node refused a send with a definite error, but a poll returned the message. */
  record RefusedButPolled(int key, Operation send, Observation polled) implements KafkaEvidence {
    @Override
    public String summary() {
      return "the send of message %d to key %d was refused, but a poll returned it at offset %d"
          .formatted(polled.message(), key, polled.offset());
    }

    @Override
    public List<String> details() {
      return List.of(send.toString(), polled.toString());
    }

    @Override
    public List<Operation> operations() {
      return concat(List.of(send), polled.operations());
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
      return "a client sent message %d and then message %d to key %d, but they got offsets %d and %d"
          .formatted(earlier.message(), later.message(), key, earlier.offset(), later.offset());
    }

    @Override
    public List<String> details() {
      return List.of(earlier.toString(), later.toString());
    }

    @Override
    public List<Operation> operations() {
      return concat(later.operations(), earlier.operations());
    }
  }

  /** No poll returned an acknowledged message, although polls reached or passed its offset. */
  record LostWrite(int key, LogEntry entry, Operation send, long highestPolledOffset)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return ("message %d of key %d was acknowledged at offset %d, but no successful poll returned it,"
              + " although polls reached offset %d")
          .formatted(entry.message(), key, entry.offset(), highestPolledOffset);
    }

    @Override
    public List<String> details() {
      return List.of(send.toString());
    }

    @Override
    public List<Operation> operations() {
      return List.of(send);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(entry.message());
    }
  }

  /** No poll returned an acknowledged message, nor any message with a higher offset. */
  record Unseen(int key, LogEntry entry, Operation send) implements KafkaEvidence {
    @Override
    public String summary() {
      return "message %d of key %d was acknowledged at offset %d, but no successful poll returned it"
          .formatted(entry.message(), key, entry.offset());
    }

    @Override
    public List<String> details() {
      return List.of(send.toString());
    }

    @Override
    public List<Operation> operations() {
      return List.of(send);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(entry.message());
    }
  }

  /**
   * The final polls of a client thread stopped before the end of a log.
   *
   * @param reachedOffset the highest offset that those polls returned, or null if they returned no
   *     message of the key
   * @param end the operation that had revealed the log's highest offset before the final polls
   */
  record Unreached(int thread, @Nullable Long reachedOffset, KnownOffset end)
      implements KafkaEvidence {
    @Override
    public String summary() {
      String progress =
          reachedOffset == null ? "returned no message" : "stopped at offset " + reachedOffset;
      return "the log of key %d extends to offset %d, but the final polls of client thread %d %s"
          .formatted(end.key(), end.offset(), thread, progress);
    }

    @Override
    public List<String> details() {
      return List.of(end.operation().toString());
    }

    @Override
    public List<Operation> operations() {
      return List.of(end.operation());
    }
  }

  /**
   * A node listed a committed offset that is higher than any that a client had tried to commit.
   *
   * @param highestRequested the highest offset that a client had tried to commit, or null if none
   */
  record CommitBeyond(Operation listing, int key, long listed, @Nullable Long highestRequested)
      implements KafkaEvidence {
    @Override
    public String summary() {
      String requested =
          highestRequested == null ? "any offset" : "an offset above " + highestRequested;
      return "%s, but no client had tried to commit %s"
          .formatted(describeListing(listing, key, listed), requested);
    }

    @Override
    public List<Operation> operations() {
      return List.of(listing);
    }
  }

  /**
   * A node listed a lower committed offset than the same node had listed or acknowledged before.
   *
   * @param listed the listed offset, or null if the reply has no offset for the key
   */
  record CommitWentBack(Operation listing, int key, @Nullable Long listed, long confirmedBefore)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "%s, but had already listed or acknowledged offset %d"
          .formatted(describeListing(listing, key, listed), confirmedBefore);
    }

    @Override
    public List<Operation> operations() {
      return List.of(listing);
    }
  }

  /**
   * After the faults had ended, a node listed a lower committed offset than some node had
   * acknowledged.
   *
   * @param listed the listed offset, or null if the reply has no offset for the key
   */
  record LostCommit(Operation listing, int key, @Nullable Long listed, long acknowledged)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "%s, but a commit of offset %d had been acknowledged"
          .formatted(describeListing(listing, key, listed), acknowledged);
    }

    @Override
    public List<Operation> operations() {
      return List.of(listing);
    }
  }

  /** A node listed a committed offset that covers a message that no poll had returned yet. */
  record CommitSkip(Operation listing, int key, long listed, Observation skipped)
      implements KafkaEvidence {
    @Override
    public String summary() {
      return "%s, but no poll had returned message %d at offset %d yet"
          .formatted(describeListing(listing, key, listed), skipped.message(), skipped.offset());
    }

    @Override
    public List<String> details() {
      return List.of(skipped.toString());
    }

    @Override
    public List<Operation> operations() {
      return concat(List.of(listing), skipped.operations());
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(skipped.message());
    }
  }

  /** Describes one key of a reply to {@code list_committed_offsets}, which may have hundreds. */
  private static String describeListing(Operation listing, int key, @Nullable Long listed) {
    String offset = listed == null ? "no committed offset" : "committed offset " + listed;
    return "%s listed %s for key %d at %.3f s"
        .formatted(listing.node(), offset, key, listing.completedAtNanos() / 1e9);
  }

  /** Joins two lists of operations, omitting repetitions. */
  private static List<Operation> concat(List<Operation> first, List<Operation> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}
