package dev.glomers.simulation.evidence;

import static dev.glomers.workload.Certainty.AFTER_RECOVERY;
import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Certainty.AT_THE_END;
import static dev.glomers.workload.Gravity.BROKEN_PROTOCOL;
import static dev.glomers.workload.Gravity.FAILED_OPERATION;
import static dev.glomers.workload.Gravity.WRONG_DATA;

import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;

/** The kinds of anomalies that can occur in any workload. */
public final class CommonAnomalies {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Any workload");

  // The kinds of a ProtocolViolation.

  public static final AnomalyKind NO_INIT =
      ANOMALIES
          .kind("no-init", BROKEN_PROTOCOL, AT_ONCE)
          .meaning("A node did not reply to `init` with `init_ok` within 10 s.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind NO_SET_UP =
      ANOMALIES
          .kind("no-set-up", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A node replied to a set-up request, such as `topology`, with an error or a"
                  + " malformed reply.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind ENDED =
      ANOMALIES
          .kind("ended", BROKEN_PROTOCOL, AT_ONCE)
          .meaning("A node's process exited although no fault had killed it.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind CLOSED_STDOUT =
      ANOMALIES
          .kind("closed-stdout", BROKEN_PROTOCOL, AT_ONCE)
          .meaning("A node's process closed its stdout and kept running.")
          .hint("Keep stdout open as long as the node runs.")
          .declare();

  public static final AnomalyKind DEAF =
      ANOMALIES
          .kind("deaf", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A node stopped reading its stdin, and the waiting messages filled an eighth of"
                  + " the tester's heap.")
          .checkedByMaelstrom("through the timeouts")
          .hint("Keep reading stdin while handlers wait.")
          .declare();

  public static final AnomalyKind IGNORED_TEXT =
      ANOMALIES
          .kind("ignored-text", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A node wrote more text after a message, on the same line. Only the first"
                  + " message is delivered.")
          .hint("Write a message and its newline in one step, under a lock.")
          .declare();

  public static final AnomalyKind NOT_A_MESSAGE =
      ANOMALIES
          .kind("not-a-message", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A node wrote a line to stdout that is no message, or whose `src` or `dest`"
                  + " does not exist.")
          .declare();

  public static final AnomalyKind MALFORMED_REPLY =
      ANOMALIES
          .kind("malformed-reply", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A reply to a client has the wrong `type`, lacks a field, or has a field or a"
                  + " value that the protocol does not allow.")
          .checkedByMaelstrom("but it only records the outcome as unknown")
          .declare();

  // Failed operations, gravest first: the later kinds follow from fewer failures.

  public static final AnomalyKind LATE_ANSWER =
      ANOMALIES
          .kind("late-answer", FAILED_OPERATION, AT_ONCE)
          .meaning(
              "A node wrote to a client that had closed its connection, after its reply to"
                  + " `init` or `topology`, or after a timeout of 5 s.")
          .hint("Reply before the client's timeout, or not at all.")
          .declare();

  public static final AnomalyKind AVAILABILITY =
      ANOMALIES
          .kind("availability", FAILED_OPERATION, AT_THE_END)
          .meaning(
              "Fewer operations succeeded than `--availability` requires. Failures at a"
                  + " killed or paused node do not count.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind UNANSWERED =
      ANOMALIES
          .kind("unanswered", FAILED_OPERATION, AFTER_RECOVERY)
          .meaning(
              "A final operation timed out or failed, even after eight retries of error 11 or"
                  + " 30. In a simulated module, so did any operation during an endless loop of"
                  + " messages.")
          .declare();

  public static final AnomalyKind NEVER_OK =
      ANOMALIES
          .kind("never-ok", FAILED_OPERATION, AT_THE_END)
          .meaning("No operation of some type succeeded, although the test had no faults.")
          .checkedByMaelstrom("even with faults")
          .declare();

  // The bugs that only the simulator can see.

  public static final AnomalyKind INVARIANT =
      ANOMALIES
          .kind("invariant", WRONG_DATA, AT_ONCE)
          .meaning("A simulated Java node broke an invariant that it states about itself.")
          .hint("Look at how the event that is named above changes the node's state.")
          .declare();

  public static final AnomalyKind BLOCKED =
      ANOMALIES
          .kind("blocked", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A simulated Java node made its event loop wait, for example with `join()` on a"
                  + " stage that only the event loop can complete.")
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind NOT_A_REPLY =
      ANOMALIES
          .kind("not-a-reply", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A request's handler in a simulated Java node returned neither a record nor a"
                  + " stage of a record.")
          .declare();

  public static final AnomalyKind INDETERMINATE =
      ANOMALIES
          .kind("indeterminate", WRONG_DATA, AT_ONCE)
          .meaning(
              "Under `--reconcile`, two runs of one seed differed, so a node depends on"
                  + " something that the simulator does not control, such as the system clock.")
          .declare();

  private CommonAnomalies() {}
}
