package dev.glomers.workload.kafka;

import static dev.glomers.workload.Certainty.AFTER_RECOVERY;
import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Gravity.MISSING_DATA;
import static dev.glomers.workload.Gravity.WRONG_DATA;

import dev.glomers.history.Anomaly;
import dev.glomers.history.Basis;
import dev.glomers.history.Basis.Advice;
import dev.glomers.history.Basis.Requirement;
import dev.glomers.history.Source;
import dev.glomers.part.OfficialTest;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;

/** The kinds of anomalies that {@link KafkaChecker} finds. Most have the names that Jepsen uses. */
public final class KafkaAnomalies {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Kafka");

  private static final Basis OFFSETS_ARE_UNIQUE =
      new Requirement(
          Source.statement("5a"),
          "Each message must have one offset of its own, the same at all nodes, and"
              + " a log's offsets must increase.");

  private static final Basis POLLS_ARE_CONTIGUOUS =
      new Requirement(
          Source.workload("kafka"),
          "A poll must return sent messages in order, from the requested offset on,"
              + " and skip none.");

  private static final Basis MESSAGES_ARE_POLLED =
      new Requirement(
          Source.KAFKA_CHECKER,
          "By the end of the test, some poll must return each acknowledged message."
              + " A poll counts only if the commit after it succeeds.");

  private static final Basis LISTINGS_SKIP_NOTHING =
      new Requirement(
          Source.workload("kafka"),
          "A client resumes at the listed offset, so list at most the highest"
              + " commit plus 1, and no offset above an unprocessed message.");

  static final AnomalyKind INCONSISTENT_OFFSETS =
      ANOMALIES
          .kind("inconsistent-offsets", WRONG_DATA, AT_ONCE)
          .meaning("Two different messages have the same offset in one log.")
          .basis(OFFSETS_ARE_UNIQUE)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind DUPLICATE =
      ANOMALIES
          .kind("duplicate", WRONG_DATA, AT_ONCE)
          .meaning("One message has two offsets.")
          .basis(OFFSETS_ARE_UNIQUE)
          .checkedByMaelstrom()
          .declare();

  /** This kind is graver than the skips, because a reply that is out of order seems to skip too. */
  static final AnomalyKind INT_NONMONOTONIC_POLL =
      ANOMALIES
          .kind("int-nonmonotonic-poll", WRONG_DATA, AT_ONCE)
          .meaning("The offsets within one poll do not ascend.")
          .basis(POLLS_ARE_CONTIGUOUS)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind POLL_SKIP =
      ANOMALIES
          .kind("poll-skip", WRONG_DATA, AT_ONCE)
          .meaning("A poll began too far into the log, so the client missed a message.")
          .basis(POLLS_ARE_CONTIGUOUS)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind INT_POLL_SKIP =
      ANOMALIES
          .kind("int-poll-skip", WRONG_DATA, AT_ONCE)
          .meaning("One poll omitted a message between two messages that it returned.")
          .basis(POLLS_ARE_CONTIGUOUS)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind NONMONOTONIC_POLL =
      ANOMALIES
          .kind("nonmonotonic-poll", WRONG_DATA, AT_ONCE)
          .meaning("A poll began before the offset that the client requested.")
          .basis(POLLS_ARE_CONTIGUOUS)
          .checkedByMaelstrom()
          .certainOnlyIf(KafkaAnomalies::isInMaelstromsHistory)
          .declare();

  static final AnomalyKind NONMONOTONIC_SEND =
      ANOMALIES
          .kind("nonmonotonic-send", WRONG_DATA, AT_ONCE)
          .meaning(
              "A message received a lower offset than the same client's previous message to"
                  + " that key.")
          .basis(OFFSETS_ARE_UNIQUE)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind LOST_WRITE =
      ANOMALIES
          .kind("lost-write", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "No poll returned an acknowledged message, although a poll reached the same or"
                  + " a higher offset.")
          .basis(MESSAGES_ARE_POLLED)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind UNSEEN =
      ANOMALIES
          .kind("unseen", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "No poll returned an acknowledged message at the end of a log, not even a final"
                  + " poll.")
          .basis(MESSAGES_ARE_POLLED)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind UNREACHED =
      ANOMALIES
          .kind("unreached", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "The final polls of one client did not reach the end of a log, so its node"
                  + " lacks messages.")
          .basis(
              new Advice(
                  Source.workload("kafka"),
                  "In the end, every node should return every message.",
                  "The document sets no deadline for a message to appear in a poll."))
          .declare();

  static final AnomalyKind UNREPLICATED =
      ANOMALIES
          .kind("unreplicated", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "In the whole run, a node's polls returned none of the messages that the"
                  + " other nodes' polls returned.")
          .basis(new Requirement(Source.statement("5b"), "Replicate the logs among the nodes."))
          .possibleOnlyIf(test -> test.nodeCount() > 1)
          .needsManyOperations()
          .declare();

  static final AnomalyKind NEVER_SENT =
      ANOMALIES
          .kind("never-sent", WRONG_DATA, AT_ONCE)
          .meaning("A poll returned a message that no client sent to that key.")
          .basis(POLLS_ARE_CONTIGUOUS)
          .checkedByMaelstrom()
          .certainOnlyIf(KafkaAnomalies::isInMaelstromsHistory)
          .declare();

  static final AnomalyKind G1A =
      ANOMALIES
          .kind("G1a", WRONG_DATA, AT_ONCE)
          .meaning("A poll returned a message whose send was refused.")
          .basis(
              new Requirement(
                  Source.PROTOCOL, "A request that gets a definite error must have no effect."))
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind G1C_REALTIME =
      ANOMALIES
          .kind("G1c-realtime", WRONG_DATA, AT_ONCE)
          .meaning("A poll returned a message before any client had sent it.")
          .basis(POLLS_ARE_CONTIGUOUS)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind COMMIT_BEYOND =
      ANOMALIES
          .kind("commit-beyond", WRONG_DATA, AT_ONCE)
          .meaning(
              "A node listed a committed offset that is more than 1 above the highest"
                  + " offset that a client has tried to commit.")
          .basis(LISTINGS_SKIP_NOTHING)
          .declare();

  static final AnomalyKind COMMIT_SKIP =
      ANOMALIES
          .kind("commit-skip", WRONG_DATA, AT_ONCE)
          .meaning(
              "A node listed a committed offset above a message that no poll has"
                  + " returned yet, so a consumer that resumed there would miss the message.")
          .basis(LISTINGS_SKIP_NOTHING)
          .declare();

  static final AnomalyKind COMMIT_WENT_BACK =
      ANOMALIES
          .kind("commit-went-back", WRONG_DATA, AT_ONCE)
          .meaning(
              "A node listed a lower committed offset than it had acknowledged or listed"
                  + " before, or none.")
          .basis(
              new Advice(
                  Source.workload("kafka"),
                  "A committed offset should never decrease, or a consumer processes"
                      + " messages again.",
                  "Resuming at a lower offset loses no message."))
          .declare();

  static final AnomalyKind LOST_COMMIT =
      ANOMALIES
          .kind("lost-commit", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "At the end, a node listed a lower committed offset than some node had"
                  + " acknowledged, or none.")
          .basis(
              new Advice(
                  Source.workload("kafka"),
                  "In the end, every node should list the highest commit, or a consumer"
                      + " processes messages again.",
                  "Resuming at a lower offset loses no message."))
          .declare();

  static final AnomalyKind IGNORED_COMMITS =
      ANOMALIES
          .kind("ignored-commits", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "A node acknowledged commits, but never listed an offset past the first"
                  + " message of any log.")
          .basis(
              new Requirement(
                  Source.workload("kafka"),
                  "Keep a committed offset for each key, and list it on request."))
          .needsManyOperations()
          .declare();

  private KafkaAnomalies() {}

  /**
   * A poll is judged by other rules until its commit succeeds, and only then does Maelstrom's
   * history contain the poll.
   */
  private static boolean isInMaelstromsHistory(Anomaly anomaly, OfficialTest unused) {
    return !anomaly.beyondMaelstrom();
  }
}
