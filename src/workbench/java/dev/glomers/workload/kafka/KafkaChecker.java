package dev.glomers.workload.kafka;

import dev.glomers.history.Evidence;
import dev.glomers.history.History;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.history.Operation;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import java.util.List;
import java.util.Optional;

/**
 * Checks that the nodes behave like one append-only log for each key. {@link KafkaAnomalies}
 * defines what it finds.
 *
 * <p>This checker applies Jepsen's definitions more strictly than Jepsen in three ways, and marks
 * an anomaly as beyond Maelstrom if only the stricter rule finds it:
 *
 * <ul>
 *   <li>The reply to a poll must be correct even if the commit after the poll fails.
 *   <li>A client's first poll of a key must begin at the requested offset.
 *   <li>A client's sends must ascend even across changes of its assigned keys.
 * </ul>
 */
final class KafkaChecker implements Checker {

  /**
   * The sum of all keys' highest offsets up to which Jepsen's checker is known to fit in memory.
   * That checker allocates a vector for each key with one slot for every offset.
   */
  private static final double HARMLESS_SLOTS = 1e7;

  /** This sum needs more than 5 GB, and exhausts Maelstrom's default heap on a machine of 20 GB. */
  private static final double FATAL_SLOTS = 1e9;

  private final List<PollReply> pollReplies;
  private final CommitTracker commits;
  private final Findings findings = new Findings();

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
    new FinalPollCheck(history, pollReplies, findings).run(endState);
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
      findings.add(KafkaAnomalies.INCONSISTENT_OFFSETS, maelstromMisses, evidence);
    }
  }

  private void checkOneOffsetPerMessage(KeyLog log, KeyLog maelstromLog) {
    for (Observation second : log.duplicates()) {
      int message = second.message();
      Observation first = log.observationOf(message).orElseThrow();
      boolean maelstromMisses =
          maelstromLog.duplicates().stream().noneMatch(duplicate -> duplicate.message() == message);
      Evidence evidence = new KafkaEvidence.Duplicate(log.key(), first, second);
      findings.add(KafkaAnomalies.DUPLICATE, maelstromMisses, evidence);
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
              KafkaAnomalies.LOST_WRITE,
              blameCommit(history, key, entry)
                  .orElse(
                      new KafkaEvidence.LostWrite(key, entry, send, poll, highestPolledOffset)));
        } else if (endState.allNodesRecovered()) {
          findings.add(
              KafkaAnomalies.UNSEEN,
              blameCommit(history, key, entry)
                  .orElse(new KafkaEvidence.Unseen(key, entry, send, history.lastPoll())));
        }
      }
    }
  }

  /**
   * If a poll did return a message that counts as never polled, the commit after that poll has
   * failed.
   */
  private static Optional<Evidence> blameCommit(KafkaHistory history, int key, LogEntry entry) {
    return history.uncommittedBatches().stream()
        .filter(poll -> poll.key() == key && poll.batch().entries().contains(entry))
        .flatMap(poll -> Optional.ofNullable(poll.operation()).stream())
        .findFirst()
        .map(poll -> new KafkaEvidence.Uncommitted(key, entry, poll));
  }

  /** Jepsen's checker may throw an exception if no poll had messages, or if offsets are huge. */
  private void predictMaelstromVerdict(KafkaHistory history) {
    double slots = history.logs().stream().mapToDouble(KeyLog::highestOffset).sum();
    if (slots > FATAL_SLOTS) {
      findings.addPrediction(
          MaelstromVerdict.objection(
              "the highest offsets of all logs add up to more than a billion, because its checker"
                  + " needs memory for every lower offset"));
    } else if (pollReplies.isEmpty() || slots > HARMLESS_SLOTS) {
      findings.addPrediction(MaelstromVerdict.UNKNOWN);
    }
  }

  private void addFigures(KafkaHistory history) {
    if (history.assignsAndPolls().stream().anyMatch(each -> each.result() instanceof PollReply)) {
      findings.addFigure("worst-lag-ms", RealtimeLag.worstNanos(history) / 1_000_000);
    }
    findings.addFigure("keys", history.logs().size());
    findings.addFigure("sends", history.acknowledgedSendCount());
    findings.addFigure(
        "largest-offset",
        history.logs().stream().mapToLong(KeyLog::highestOffset).max().orElse(-1));
  }
}
