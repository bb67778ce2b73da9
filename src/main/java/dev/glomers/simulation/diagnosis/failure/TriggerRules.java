package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.evidence.ProtocolViolation;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the message that or the exception that led a node to exit, to miss init, or to write to an
 * empty id.
 */
record TriggerRules(RunRecord record, ProtocolViolation violation) {
  private static final Pattern UNHANDLED_ERROR =
      Pattern.compile("No handler for .*\"type\": ?\"error\"|No handler for .*\"code\": ?\\d+");

  /** Returns the finding for the violation, with its trigger if the messages show one. */
  Finding explain(Finding finding) {
    ProtocolViolation root =
        violation instanceof ProtocolViolation.Silenced silenced ? silenced.violation() : violation;
    if (root instanceof ProtocolViolation.Exited exited) {
      return findUnhandledError(exited).orElse(finding);
    }
    if (root instanceof ProtocolViolation.InitTimedOut) {
      return findExceptionBeforeInit(finding).orElse(finding);
    }
    return lacksReceiver(root) ? explainMissingReceiver(finding) : finding;
  }

  /** Another thread can keep a process alive after an exception has ended its handler of init. */
  private Optional<Finding> findExceptionBeforeInit(Finding timedOut) {
    return record.transcript().errors().stream()
        .filter(error -> error.node().equals(violation.node()) && !error.frames().isEmpty())
        .findFirst()
        .map(error -> MissingReplyRules.uncaughtException(timedOut.claim() + ".", error));
  }

  /** Go's library exits when a peer's failed handler replies to a message that has no msg_id. */
  private Optional<Finding> findUnhandledError(ProtocolViolation.Exited exited) {
    if (!UNHANDLED_ERROR.matcher(exited.stderr().headline()).find()) {
      return Optional.empty();
    }
    return record.peerMessages().stream()
        .filter(message -> message.hasType("error") && message.dest().equals(exited.node()))
        .findFirst()
        .map(
            error ->
                Finding.of(
                        Mistake.HANDLER_FAILED,
                        ("A handler of %s failed on a message from %s with the error %s. %s has no"
                                + " handler for that error, and exited.")
                            .formatted(
                                error.src(),
                                error.dest(),
                                Phrases.abbreviate(error.body().get("text").toString()),
                                error.dest()))
                    .withRemedy("Search the handlers for the source of that text.")
                    .citing(lastMessageBefore(error).stream().toList())
                    .citing(error));
  }

  private Optional<TracedMessage> lastMessageBefore(TracedMessage error) {
    return record.peerMessages().stream()
        .filter(message -> message.src().equals(error.dest()) && message.dest().equals(error.src()))
        .filter(message -> message.arrivedNanos() <= error.timeNanos())
        .reduce((earlier, later) -> later);
  }

  private static boolean lacksReceiver(ProtocolViolation violation) {
    if (violation instanceof ProtocolViolation.InvalidLine invalid) {
      JsonTree line = JsonTree.parse(invalid.line());
      return !line.get("body").isMissing()
          && !line.get("src").isMissing()
          && line.get("dest").text().isEmpty();
    }
    return violation instanceof ProtocolViolation.UnknownDestination unknown
        && unknown.dest().isEmpty();
  }

  private Finding explainMissingReceiver(Finding finding) {
    Finding missing =
        Finding.of(
                Mistake.BREAKS_PROTOCOL,
                ("%s sent a message to an empty node id, after which Maelstrom reads nothing more"
                        + " from it.")
                    .formatted(violation.node()))
            .withDetails(finding.details());
    return record.storeCalls().stream()
        .filter(call -> call.request().src().equals(violation.node()))
        .filter(call -> call.isRead() && call.request().wasRefused() && isNeverWritten(call))
        .findFirst()
        .map(
            read ->
                missing
                    .and("It had read %s, which no node ever wrote.".formatted(read.location()))
                    .withRemedy(
                        "If that read is to yield the receiver's id, check the key's name, and do"
                            + " not ignore the error.")
                    .citing(read.messages()))
        .orElseGet(
            () ->
                missing.withRemedy(
                    "Check that the receiver's id is assigned after init, and that a leader is"
                        + " known. A list of peers gets empty entries if it is created at its final"
                        + " length and then appended to, or if slices.Delete changes it in"
                        + " place."));
  }

  private boolean isNeverWritten(StoreCall read) {
    return record.storeCalls().stream()
        .allMatch(call -> call.isRead() || !call.location().equals(read.location()));
  }
}
