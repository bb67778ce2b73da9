package dev.glomers.workload.kafka;

import static dev.glomers.workload.Certainty.AFTER_RECOVERY;
import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Gravity.MISSING_DATA;
import static dev.glomers.workload.Gravity.WRONG_DATA;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;

/** The kinds of anomalies that {@link KafkaChecker} finds. Most have the names that Jepsen uses. */
public final class KafkaAnomalies {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Kafka");

  static final AnomalyKind INCONSISTENT_OFFSETS =
      ANOMALIES
          .kind("inconsistent-offsets", WRONG_DATA, AT_ONCE)
          .meaning("Two different messages have the same offset in one log.")
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind DUPLICATE =
      ANOMALIES
          .kind("duplicate", WRONG_DATA, AT_ONCE)
          .meaning("One message has two offsets.")
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind POLL_SKIP =
      ANOMALIES
          .kind("poll-skip", WRONG_DATA, AT_ONCE)
          .meaning("A poll began too far into the log, so the client missed a message.")
          .checkedByMaelstrom("except in a client's first poll of a key")
          .declare();

  static final AnomalyKind INT_POLL_SKIP =
      ANOMALIES
          .kind("int-poll-skip", WRONG_DATA, AT_ONCE)
          .meaning("One poll omitted a message between two messages that it returned.")
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind NONMONOTONIC_POLL =
      ANOMALIES
          .kind("nonmonotonic-poll", WRONG_DATA, AT_ONCE)
          .meaning("A poll began before the offset that the client requested.")
          .checkedByMaelstrom("except in a client's first poll of a key")
          .certainOnlyIf(KafkaAnomalies::isInMaelstromsHistory)
          .declare();

  static final AnomalyKind INT_NONMONOTONIC_POLL =
      ANOMALIES
          .kind("int-nonmonotonic-poll", WRONG_DATA, AT_ONCE)
          .meaning("The offsets within one poll do not ascend.")
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind NONMONOTONIC_SEND =
      ANOMALIES
          .kind("nonmonotonic-send", WRONG_DATA, AT_ONCE)
          .meaning(
              "A message received a lower offset than the same client's previous message to"
                  + " that key.")
          .checkedByMaelstrom("unless the client polled other keys in between")
          .declare();

  static final AnomalyKind LOST_WRITE =
      ANOMALIES
          .kind("lost-write", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "No poll returned an acknowledged message, although a poll reached the same or"
                  + " a higher offset.")
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind UNSEEN =
      ANOMALIES
          .kind("unseen", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "No poll returned an acknowledged message at the end of a log, not even a final"
                  + " poll.")
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind UNREACHED =
      ANOMALIES
          .kind("unreached", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "The final polls of one client did not reach the end of a log, so its node"
                  + " lacks messages.")
          .declare();

  static final AnomalyKind NEVER_SENT =
      ANOMALIES
          .kind("never-sent", WRONG_DATA, AT_ONCE)
          .meaning("A poll returned a message that no client sent to that key.")
          .checkedByMaelstrom("in that its checker crashes")
          .certainOnlyIf(KafkaAnomalies::isInMaelstromsHistory)
          .declare();

  static final AnomalyKind G1A =
      ANOMALIES
          .kind("G1a", WRONG_DATA, AT_ONCE)
          .meaning("A poll returned a message whose send was refused.")
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind G1C_REALTIME =
      ANOMALIES
          .kind("G1c-realtime", WRONG_DATA, AT_ONCE)
          .meaning("A poll returned a message before any client had sent it.")
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind COMMIT_BEYOND =
      ANOMALIES
          .kind("commit-beyond", WRONG_DATA, AT_ONCE)
          .meaning("A node listed a higher committed offset than any client has tried to commit.")
          .declare();

  static final AnomalyKind COMMIT_SKIP =
      ANOMALIES
          .kind("commit-skip", WRONG_DATA, AT_ONCE)
          .meaning(
              "A node listed a committed offset at or above a message that no poll has"
                  + " returned yet, so a consumer that resumed there would miss the message.")
          .declare();

  static final AnomalyKind COMMIT_WENT_BACK =
      ANOMALIES
          .kind("commit-went-back", WRONG_DATA, AT_ONCE)
          .meaning(
              "A node listed a lower committed offset than it had acknowledged or listed"
                  + " before, or none.")
          .declare();

  static final AnomalyKind LOST_COMMIT =
      ANOMALIES
          .kind("lost-commit", MISSING_DATA, AFTER_RECOVERY)
          .meaning(
              "At the end, a node listed a lower committed offset than some node had"
                  + " acknowledged, or none.")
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
