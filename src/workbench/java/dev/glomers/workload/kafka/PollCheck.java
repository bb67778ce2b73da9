package dev.glomers.workload.kafka;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Findings;
import dev.glomers.workload.kafka.KafkaEvidence.Predecessor;
import dev.glomers.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.workload.kafka.PollReply.Batch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks the messages that polls returned: each message must have been sent, and each client must
 * receive a key's messages in ascending order of offset without skipping any.
 */
record PollCheck(KafkaHistory history, Findings findings) {
  void run() {
    // For each process and assigned key, the last offset in the latest batch that it received.
    Map<Integer, Map<Integer, Long>> lastOffsetsByProcess = new HashMap<>();
    for (Operation operation : history.assignsAndPolls()) {
      Map<Integer, Long> lastOffsets =
          lastOffsetsByProcess.computeIfAbsent(operation.process(), unused -> new HashMap<>());
      if (operation.request() instanceof Assign assign) {
        lastOffsets.keySet().retainAll(assign.keys());
      } else if (operation.result() instanceof PollReply reply) {
        reply.batches().forEach(batch -> checkSentBeforePolled(operation, batch));
        for (PolledBatch poll : PolledBatch.split(reply, operation)) {
          checkBatch(poll, lastOffsets.get(poll.key()));
          List<LogEntry> entries = poll.batch().entries();
          lastOffsets.put(poll.key(), entries.get(entries.size() - 1).offset());
        }
      }
    }
    history.uncommittedBatches().forEach(poll -> checkBatch(poll, null));
  }

  private void checkSentBeforePolled(Operation poll, Batch batch) {
    KeyLog log = history.log(batch.key());

    for (LogEntry entry : batch.entries()) {
      Optional<Operation> send = log.sendOf(entry.message());
      if (send.isPresent() && poll.endedBefore(send.get())) {
        Evidence evidence =
            new KafkaEvidence.PolledBeforeSent(batch.key(), entry.message(), poll, send.get());
        findings.add(KafkaAnomalies.G1C_REALTIME, !poll.isOfMaelstrom(), evidence);
      }
    }
  }

  /**
   * Checks each entry of a batch against the offset that precedes the entry.
   *
   * @param previousPollEnd the last offset of the same client's previous batch of this key, or null
   *     to compare the first entry with the requested offset instead
   */
  private void checkBatch(PolledBatch poll, @Nullable Long previousPollEnd) {
    KeyLog log = history.log(poll.key());
    Predecessor predecessor =
        previousPollEnd == null ? Predecessor.REQUESTED_OFFSET : Predecessor.PREVIOUS_POLL;
    long previousOffset = previousPollEnd == null ? poll.batch().fromOffset() - 1 : previousPollEnd;
    for (LogEntry entry : poll.batch().entries()) {
      if (!log.wasSent(entry.message())) {
        Evidence evidence = new KafkaEvidence.NeverSent(poll, entry.message());
        findings.add(KafkaAnomalies.NEVER_SENT, !poll.isVisibleToMaelstrom(), evidence);
      }
      if (entry.offset() <= previousOffset) {
        findings.add(
            predecessor == Predecessor.SAME_POLL
                ? KafkaAnomalies.INT_NONMONOTONIC_POLL
                : KafkaAnomalies.NONMONOTONIC_POLL,
            !maelstromCompares(poll, predecessor),
            new KafkaEvidence.NonmonotonicPoll(poll, predecessor, previousOffset, entry.offset()));
      } else if (entry.offset() > previousOffset + 1) {
        checkGap(poll, predecessor, previousOffset, entry.offset());
      }
      predecessor = Predecessor.SAME_POLL;
      previousOffset = entry.offset();
    }
  }

  /** Reports a skip if the log has a message between two successive offsets of a client's polls. */
  private void checkGap(
      PolledBatch poll, Predecessor predecessor, long previousOffset, long offset) {
    Optional<Observation> inGap = history.log(poll.key()).firstBetween(previousOffset, offset);
    if (inGap.isEmpty()) {
      return;
    }
    Optional<Observation> inMaelstromsGap =
        history.maelstromLog(poll.key()).firstBetween(previousOffset, offset);
    Observation skipped = inMaelstromsGap.orElse(inGap.get());
    AnomalyKind kind =
        predecessor == Predecessor.SAME_POLL
            ? KafkaAnomalies.INT_POLL_SKIP
            : KafkaAnomalies.POLL_SKIP;
    boolean maelstromMisses = !maelstromCompares(poll, predecessor) || inMaelstromsGap.isEmpty();
    findings.add(kind, maelstromMisses, new KafkaEvidence.PollSkip(poll, skipped, offset));
  }

  /**
   * Returns whether Maelstrom's checker compares an entry of this poll with that predecessor.
   * Maelstrom's history does not record which offset a poll requested.
   */
  private static boolean maelstromCompares(PolledBatch poll, Predecessor predecessor) {
    return poll.isVisibleToMaelstrom() && predecessor != Predecessor.REQUESTED_OFFSET;
  }
}
