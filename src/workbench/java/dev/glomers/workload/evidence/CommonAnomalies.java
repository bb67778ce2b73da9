package dev.glomers.workload.evidence;

import static dev.glomers.workload.Certainty.AFTER_RECOVERY;
import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Certainty.AT_THE_END;
import static dev.glomers.workload.Gravity.BROKEN_PROTOCOL;
import static dev.glomers.workload.Gravity.FAILED_OPERATION;
import static dev.glomers.workload.Gravity.WRONG_DATA;

import dev.glomers.history.Basis;
import dev.glomers.history.Basis.Advice;
import dev.glomers.history.Basis.Requirement;
import dev.glomers.history.Source;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;

/** The kinds of anomalies that can occur in any workload. */
public final class CommonAnomalies {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Any workload");

  private static final Basis ONLY_MESSAGES =
      new Requirement(
          Source.PROTOCOL,
          "Keep reading stdin, and write only messages to stdout, one on each line,"
              + " with a `src` and a `dest` that exist.");

  private static final Basis WELL_FORMED_REPLIES =
      new Requirement(
          Source.WORKLOADS,
          "A reply must have exactly the type and the fields that its request calls" + " for.");

  private static final Basis REQUESTS_ARE_SERVED =
      new Requirement(
          Source.maelstromCode("core.clj").byInference(),
          "Serve every request once the faults have ended.");

  // The kinds of a ProtocolViolation.

  public static final AnomalyKind NO_INIT =
      ANOMALIES
          .kind("no-init", BROKEN_PROTOCOL, AT_ONCE)
          .meaning("A node did not reply to `init` with `init_ok` within 10 s.")
          .basis(
              new Requirement(
                  Source.maelstromCode("db.clj"),
                  "Reply to `init` with `init_ok`, for which Maelstrom waits 10 s."))
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind NO_SET_UP =
      ANOMALIES
          .kind("no-set-up", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A node replied to a set-up request, such as `topology`, with an error or a"
                  + " malformed reply.")
          .basis(WELL_FORMED_REPLIES)
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind ENDED =
      ANOMALIES
          .kind("ended", BROKEN_PROTOCOL, AT_ONCE)
          .meaning("A node's process exited although no fault had killed it.")
          .basis(
              new Requirement(
                  Source.maelstromCode("process.clj"), "Do not crash or exit during the test."))
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind CLOSED_STDOUT =
      ANOMALIES
          .kind("closed-stdout", BROKEN_PROTOCOL, AT_ONCE)
          .meaning("A node's process closed its stdout and kept running.")
          .basis(ONLY_MESSAGES)
          .declare();

  static final AnomalyKind DEAF =
      ANOMALIES
          .kind("deaf", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A node stopped reading its stdin, and the waiting messages filled an eighth of"
                  + " the workbench's heap.")
          .basis(ONLY_MESSAGES)
          .checkedByMaelstrom()
          .declare();

  static final AnomalyKind IGNORED_TEXT =
      ANOMALIES
          .kind("ignored-text", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A node wrote more text after a message, on the same line. Only the first"
                  + " message is delivered.")
          .basis(ONLY_MESSAGES)
          .declare();

  static final AnomalyKind NOT_A_MESSAGE =
      ANOMALIES
          .kind("not-a-message", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A node wrote a line to stdout that is no message, or whose `src` or `dest`"
                  + " does not exist.")
          .basis(ONLY_MESSAGES)
          .declare();

  static final AnomalyKind MALFORMED_REPLY =
      ANOMALIES
          .kind("malformed-reply", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A reply to a client has the wrong `type`, lacks a field, or has a field or a"
                  + " value that the protocol does not allow.")
          .basis(WELL_FORMED_REPLIES)
          .checkedByMaelstrom("but it only records the outcome as unknown")
          .declare();

  // Failed operations, gravest first: the later kinds follow from fewer failures.

  public static final AnomalyKind LATE_ANSWER =
      ANOMALIES
          .kind("late-answer", FAILED_OPERATION, AT_ONCE)
          .meaning(
              "A node wrote to a client that had closed its connection, after its reply to"
                  + " `init` or `topology`, or after a timeout. Maelstrom then stops reading the node.")
          .basis(
              new Requirement(
                  Source.maelstromCode("client.clj").byInference(),
                  "Send nothing to a client that no longer exists. A client may leave once"
                      + " it has its reply, or has waited for 5 s."))
          .declare();

  public static final AnomalyKind AVAILABILITY =
      ANOMALIES
          .kind("availability", FAILED_OPERATION, AT_THE_END)
          .meaning(
              "Fewer operations succeeded than `--availability` requires. Failures at a"
                  + " killed or paused node do not count.")
          .basis(
              new Requirement(
                  Source.maelstromCode("checker.clj"),
                  "Be as available as the test asks: the required share of the requests must"
                      + " succeed."))
          .possibleOnlyIf(test -> test.share() > 0)
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind UNANSWERED =
      ANOMALIES
          .kind("unanswered", FAILED_OPERATION, AFTER_RECOVERY)
          .meaning(
              "A final operation timed out, or got an error in up to nine attempts. In the"
                  + " simulator, this kind also covers any timeout during an endless loop of"
                  + " messages.")
          .basis(REQUESTS_ARE_SERVED)
          .declare();

  public static final AnomalyKind NEVER_OK =
      ANOMALIES
          .kind("never-ok", FAILED_OPERATION, AT_THE_END)
          .meaning("No operation of some type succeeded, and no fault explains that.")
          .basis(
              new Requirement(
                  Source.maelstromCode("core.clj"),
                  "Each type of request must succeed at least once."))
          .needsManyOperations()
          .checkedByMaelstrom("even with faults")
          .declare();

  public static final AnomalyKind REJECTED =
      ANOMALIES
          .kind("rejected", FAILED_OPERATION, AT_THE_END)
          .meaning(
              "Maelstrom would [reject the run](../from-maelstrom.md#the-verdict-can-differ), although it has no other failure.")
          .basis(
              new Requirement(
                  Source.maelstromCode("core.clj").byInference(),
                  "Give Maelstrom replies with which it can finish its test and its checks."))
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind TIMEOUTS =
      ANOMALIES
          .kind("timeouts", FAILED_OPERATION, AT_THE_END)
          .meaning(
              "Requests to running nodes got no reply within 5 s. Only `glomers check`"
                  + " reports this kind. The other commands print the number, and the run"
                  + " stays valid.")
          .basis(
              new Advice(
                  Source.PROTOCOL,
                  "Reply to every request, even during a partition, if only with an error.",
                  "A timeout is a permitted outcome, unless the test asks for total"
                      + " availability."))
          .declare();

  // The bugs that only the simulator can see.

  public static final AnomalyKind STORM =
      ANOMALIES
          .kind("storm", BROKEN_PROTOCOL, AT_THE_END)
          .meaning(
              "Simulated nodes pass messages on or start timers without end, and their work grows without bound. Outside `glomers check`, this kind also covers a `busy-loop` that stops the virtual clock.")
          .basis(
              new Requirement(
                  Source.maelstromCode("net.clj").byInference(),
                  "Do not pass messages on or start timers without end, because such work grows until requests time out. Maelstrom may pass such a node if its test ends before that."))
          .checkedByMaelstrom("through the timeouts, but it may pass traffic that grows slowly")
          .declare();

  public static final AnomalyKind BUSY_LOOP =
      ANOMALIES
          .kind("busy-loop", FAILED_OPERATION, AT_THE_END)
          .meaning(
              "Simulated nodes exchange messages without a pause, but their traffic is bounded. Only `glomers check` reports this kind.")
          .basis(
              new Advice(
                  Source.PROTOCOL,
                  "Wait before you repeat a message, or the nodes keep the processors busy.",
                  "The protocol does not limit the messages between nodes."))
          .declare();

  public static final AnomalyKind INVARIANT =
      ANOMALIES
          .kind("invariant", WRONG_DATA, AT_ONCE)
          .meaning("A simulated Java node broke an invariant that it states about itself.")
          .basis(
              new Advice(
                  Source.WORKLOADS,
                  "Keep the invariants that the node states about itself.",
                  "A workload judges only the replies to its clients."))
          .declare();

  public static final AnomalyKind BLOCKED =
      ANOMALIES
          .kind("blocked", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A simulated Java node made its event loop wait, for example with `join()` on a"
                  + " stage that only the event loop can complete.")
          .basis(REQUESTS_ARE_SERVED)
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind NOT_A_REPLY =
      ANOMALIES
          .kind("not-a-reply", BROKEN_PROTOCOL, AT_ONCE)
          .meaning(
              "A request's handler in a simulated Java node returned neither a record nor a"
                  + " stage of a record.")
          .basis(WELL_FORMED_REPLIES)
          .declare();

  public static final AnomalyKind INDETERMINATE =
      ANOMALIES
          .kind("indeterminate", WRONG_DATA, AT_ONCE)
          .meaning(
              "Under `--reconcile`, two runs of one seed differed, so a node depends on"
                  + " something that the simulator does not control, such as the system clock.")
          .basis(
              new Advice(
                  Source.PROTOCOL,
                  "Take time and randomness only from the runtime, so that a seed repeats"
                      + " its run.",
                  "A node may be any program."))
          .declare();

  private CommonAnomalies() {}
}
