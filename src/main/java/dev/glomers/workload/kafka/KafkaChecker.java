package dev.glomers.workload.kafka;

import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.kafka.KafkaHistory.KnownOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the nodes behave like one append-only log for each key.
 *
 * <p>These anomalies are those of Jepsen's Kafka checker, which Maelstrom uses:
 *
 * <ul>
 *   <li>{@code inconsistent-offsets}: replies place two messages at the same offset.
 *   <li>{@code duplicate}: replies place one message at two offsets.
 *   <li>{@code nonmonotonic-poll}: a poll begins at or before the offset at which the same client's
 *       previous poll ended. {@code int-nonmonotonic-poll}: offsets within one poll do not ascend.
 *   <li>{@code poll-skip}: the log has a message between the end of a client's previous poll and
 *       the start of its next poll. {@code int-poll-skip}: the log has a message between two
 *       successive entries of one poll.
 *   <li>{@code nonmonotonic-send}: a message gets a lower offset than the same client's previous
 *       message to that key.
 *   <li>{@code lost-write}: no poll returned an acknowledged message, although a poll returned a
 *       message at the same or a higher offset.
 *   <li>{@code unseen}: no poll returned an acknowledged message at the end of a log, although the
 *       faults ended for all nodes.
 *   <li>{@code G1a} (aborted read): a poll returned a message whose send was refused.
 *   <li>{@code G1c-realtime}: a poll returned a message, and ended before that message was sent.
 *   <li>{@code never-sent}: a poll returned a message that no client sent. Jepsen has no name for
 *       this; its checker fails on such a history.
 * </ul>
 *
 * <p>This checker applies those definitions more strictly than Jepsen in three ways, and marks an
 * anomaly as beyond Maelstrom if only the stricter rule finds it. The reply to a poll must be
 * correct even if the commit after the poll fails. A client's first poll of a key must begin at the
 * requested offset. A client's sends must ascend even across changes of its assigned keys.
 *
 * <p>Jepsen does not look for the following anomalies at all:
 *
 * <ul>
 *   <li>{@code unreached}: the final polls of a client thread, which start from offset 0, did not
 *       reach the last message that was known before them. Jepsen requires only that some client
 *       receives each message.
 *   <li>{@code commit-beyond}: a node lists a committed offset that is higher than 0 and higher
 *       than any offset that a client has tried to commit.
 *   <li>{@code commit-went-back}: a node lists a lower committed offset than the same node had
 *       listed or acknowledged before.
 *   <li>{@code lost-commit}: after the faults have ended, a node lists a lower committed offset
 *       than some node had acknowledged.
 *   <li>{@code commit-skip}: a node lists a committed offset at or above a message that no poll had
 *       returned yet, so a consumer that resumed after that offset would miss the message.
 * </ul>
 */
final class KafkaChecker implements Checker {
  private static final Set<String> KINDS_BEYOND_MAELSTROM =
      Set.of("unreached", "commit-beyond", "commit-went-back", "lost-commit", "commit-skip");

  /**
   * The sum of all keys' highest offsets up to which Jepsen's checker is known to fit in memory.
   * That checker allocates a vector for each key with one slot for every offset.
   */
  private static final double MAX_JEPSEN_SLOTS = 1e7;

  private final List<PollReply> pollReplies;
  private final CommitTracker commits;
  private final Findings findings =
      new Findings(kind -> !KINDS_BEYOND_MAELSTROM.contains(kind), kind -> false);

  /**
   * Creates a checker for one run.
   *
   * @param pollReplies every poll reply that had messages, in the order of arrival, including the
   *     replies whose commit failed
   */
  KafkaChecker(List<PollReply> pollReplies, CommitTracker commits) {
    this.pollReplies = pollReplies;
    this.commits = commits;
  }

  @Override
  public Findings check(History rawHistory, EndState endState) {
    KafkaHistory history = new KafkaHistory(rawHistory, pollReplies);
    for (KeyLog log : history.logs()) {
      checkOneMessagePerOffset(log, history.maelstromLog(log.key()));
      checkOneOffsetPerMessage(log, history.maelstromLog(log.key()));
    }
    new PollCheck(history, findings).run();
    new SendCheck(history, findings).run();
    checkAcknowledgedMessagesWerePolled(history, endState);
    checkFinalPollsReachTheEnd(history, endState);
    new CommitCheck(history, findings).run(commits.acknowledgedBeforeFinalPhase(endState.core()));
    predictMaelstromVerdict(history);
    addFigures(history);
    return findings;
  }

  private void checkOneMessagePerOffset(KeyLog log, KeyLog maelstromLog) {
    for (Observation second : log.conflicts()) {
      long offset = second.offset();
      Observation first = log.observationAt(offset);
      boolean maelstromMisses =
          maelstromLog.conflicts().stream().noneMatch(conflict -> conflict.offset() == offset);
      Evidence evidence = new KafkaEvidence.InconsistentOffsets(log.key(), first, second);
      findings.add("inconsistent-offsets", maelstromMisses, evidence);
    }
  }

  private void checkOneOffsetPerMessage(KeyLog log, KeyLog maelstromLog) {
    for (Observation second : log.duplicates()) {
      int message = second.message();
      Observation first = log.observationOf(message).orElseThrow();
      boolean maelstromMisses =
          maelstromLog.duplicates().stream().noneMatch(duplicate -> duplicate.message() == message);
      Evidence evidence = new KafkaEvidence.Duplicate(log.key(), first, second);
      findings.add("duplicate", maelstromMisses, evidence);
    }
  }

  /**
   * Finds {@code lost-write} and {@code unseen}. As in Jepsen, a poll whose commit failed does not
   * count as having delivered its messages.
   */
  private void checkAcknowledgedMessagesWerePolled(KafkaHistory history, EndState endState) {
    for (int key = 0; key < history.logs().size(); key++) {
      KeyLog log = history.maelstromLog(key);
      long highestPolledOffset = log.highestPolledOffset();
      for (int message : log.sentMessages()) {
        Operation send = log.sendOf(message).orElseThrow();
        if (!send.isOk() || !send.isOfMaelstrom() || log.wasPolled(message)) {
          continue;
        }
        LogEntry entry = log.observationOf(message).orElseThrow().entry();
        if (entry.offset() <= highestPolledOffset) {
          Operation poll = log.lastPollAcross(entry.offset()).orElse(history.lastPoll());
          findings.add(
              "lost-write",
              new KafkaEvidence.LostWrite(key, entry, send, poll, highestPolledOffset));
        } else if (endState.allNodesRecovered()) {
          findings.add("unseen", new KafkaEvidence.Unseen(key, entry, send, history.lastPoll()));
        }
      }
    }
  }

  /** Finds {@code unreached}. Only the nodes for which the faults ended define a log's end. */
  private void checkFinalPollsReachTheEnd(KafkaHistory history, EndState endState) {
    Map<Integer, KnownOffset> endByKey = new TreeMap<>();
    for (KnownOffset known : history.knownOffsets()) {
      if (!known.operation().isFinal() && endState.isAtCoreNode(known.operation())) {
        endByKey.merge(
            known.key(), known, (end, next) -> next.offset() > end.offset() ? next : end);
      }
    }
    highestFinalOffsetsByThread(history)
        .forEach(
            (thread, reachedByKey) -> {
              for (KnownOffset end : endByKey.values()) {
                Long reached = reachedByKey.get(end.key());
                if (reached == null || reached < end.offset()) {
                  reportUnreached(history, thread, reached, end);
                }
              }
            });
  }

  private void reportUnreached(
      KafkaHistory history, int thread, @Nullable Long reached, KnownOffset end) {
    Operation lastPoll = Objects.requireNonNull(history.lastFinalOperationByThread().get(thread));
    Observation next =
        history
            .log(end.key())
            .firstBetween(reached == null ? -1 : reached, end.offset() + 1)
            .orElse(null);
    findings.add("unreached", new KafkaEvidence.Unreached(lastPoll, reached, next, end));
  }

  /**
   * Returns, for each client thread that has final operations in Maelstrom's history, the highest
   * offset of each key that those operations returned.
   */
  private static Map<Integer, Map<Integer, Long>> highestFinalOffsetsByThread(
      KafkaHistory history) {
    Map<Integer, Map<Integer, Long>> offsetsByThread = new TreeMap<>();
    history
        .lastFinalOperationByThread()
        .keySet()
        .forEach(thread -> offsetsByThread.put(thread, new HashMap<>()));
    for (KnownOffset known : history.knownOffsets()) {
      Operation operation = known.operation();
      if (operation.isFinal() && operation.isOfMaelstrom()) {
        Objects.requireNonNull(offsetsByThread.get(operation.thread()))
            .merge(known.key(), known.offset(), Math::max);
      }
    }
    return offsetsByThread;
  }

  /** Jepsen's checker may throw an exception if no poll had messages, or if offsets are huge. */
  private void predictMaelstromVerdict(KafkaHistory history) {
    double slots = history.logs().stream().mapToDouble(KeyLog::highestOffset).sum();
    if (pollReplies.isEmpty() || slots > MAX_JEPSEN_SLOTS) {
      findings.addPrediction(MaelstromVerdict.UNKNOWN);
    }
  }

  private void addFigures(KafkaHistory history) {
    findings.addFigure("worst-lag-ms", RealtimeLag.worstNanos(history) / 1_000_000);
    findings.addFigure("keys", history.logs().size());
    findings.addFigure("sends", history.acknowledgedSendCount());
    findings.addFigure(
        "largest-offset",
        history.logs().stream().mapToLong(KeyLog::highestOffset).max().orElse(-1));
  }
}
