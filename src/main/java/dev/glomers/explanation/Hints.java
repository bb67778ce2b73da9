package dev.glomers.explanation;

import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Gravity;
import java.util.List;
import java.util.Optional;

/**
 * Chooses the one hint of an explanation. A hint says what usually helps; the run does not prove
 * it. A blocked goroutine supplies the hint first, then a violation of the protocol, then a fact,
 * and last the kind of the anomaly.
 */
final class Hints {
  static final String TOO_MANY_MESSAGES =
      "Send many values in one message, and send each value along fewer paths.";
  static final String TOO_SLOW = "Use fewer hops, or wait less before each hop.";

  private static final String LOCAL_STATE =
      "No fact points to a message, so look at how the nodes update and read their own state.";

  private Hints() {}

  /** Returns the hint, or an empty text if there is none. */
  static String choose(Focus focus, AnomalyKind kind, List<Fact> facts, Waits waits) {
    return forWaits(waits)
        .or(() -> ProtocolHints.forEvidence(focus.evidence(), focus.run()))
        .or(() -> kind.hint().filter(unused -> kind.gravity() == Gravity.BROKEN_PROTOCOL))
        .or(() -> facts.stream().flatMap(fact -> forFact(fact.kind()).stream()).findFirst())
        .or(kind::hint)
        .orElse(kind.gravity().isAboutData() ? LOCAL_STATE : "");
  }

  private static Optional<String> forWaits(Waits waits) {
    if (waits.hasActivity(Activity.WAITS_ON_NIL_CHANNEL)) {
      return Optional.of("Create the channel with make before any goroutine uses it.");
    }
    if (waits.hasActivity(Activity.WAITS_FOR_LOCK)) {
      return Optional.of(
          "Look for a path that keeps the lock: a return or continue without Unlock, a second Lock,"
              + " or a wait for a reply while it is held.");
    }
    if (waits.hasActivity(Activity.WAITS_TO_SEND)) {
      return Optional.of("A send blocks until a goroutine receives. Check that one still does.");
    }
    return Optional.empty();
  }

  private static Optional<String> forFact(Fact.Kind kind) {
    return Optional.ofNullable(
        switch (kind) {
          case LOGGED_ERROR ->
              "An exception ends the handler or the loop in which it occurs, so fix it first.";
          case MISADDRESSED_REPLY ->
              "A reply goes to the request's src, and has the request's msg_id as its in_reply_to.";
          case HUGE_NUMBER ->
              "JavaScript and the Reply of Maelstrom's Go library round such numbers. Send a"
                  + " string.";
          case FLOOD -> "Look for a message that is forwarded or retried without end.";
          case NO_COMMUNICATION ->
              "Nodes share no memory. They must exchange messages, or divide the work by their IDs.";
          case ALL_REFUSED -> "Compare the request with the error: a retry of it cannot succeed.";
          case REFUSED_REPEATEDLY ->
              "A retry needs a fresh read, and can still starve if many handlers compete for one key.";
          case KILLED -> "A kill erases a node's memory. Store data durably before you reply.";
          case VALUE_CHOSEN_LOCALLY ->
              "A unique value needs one authority. Let one node choose it, or derive it from the stored"
                  + " value and use it only once a cas of that value succeeds.";
          case OVERWRITE ->
              "Another write can come between a read and a write. Use cas, and start again when it"
                  + " fails.";
          case REFUSAL_NOT_RETRIED ->
              "A cas fails whenever another write was quicker. Read again, and retry until it"
                  + " succeeds.";
          case LOSSY_WRITE -> "Build the new value from the value that the key holds.";
          case STALE_REPLY ->
              "seq-kv and lww-kv may answer from the past. On seq-kv, write a unique value before a"
                  + " read that must be recent.";
          case ERROR_PASSED_ON ->
              "A missing key and a refused cas are normal. Handle them instead of failing.";
          case REFUSED_VALUE_RETURNED ->
              "A definite error promises that nothing changed. If the outcome is unknown, reply with"
                  + " error 0 or 13.";
          case DELIVERED_TWICE -> "A retry can arrive twice, so its handler must be idempotent.";
          case VALUE_DROPPED, DROPPED_FOR_GOOD ->
              "A message can be lost at any time. Use a timeout, and retry until the receiver"
                  + " acknowledges.";
          case PEER_NEVER_REPLIES -> "The sender may be waiting for that reply.";
          case VALUE_NOT_SENT -> "Look at how the nodes decide what to send, and to whom.";
          case VALUE_RECEIVED ->
              "Look at what the node does with the value after it arrives, and at how it builds the"
                  + " reply.";
          case VALUE_LATE -> "A node's own copy of the data may be behind.";
          case ANSWERED_ALONE ->
              "The reply came from the node's own copy of the data, so look at how that copy is kept up to date.";
          case UNANSWERED, TRAFFIC -> null;
        });
  }
}
