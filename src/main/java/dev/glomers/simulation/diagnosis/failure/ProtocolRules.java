package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.evidence.LineDefect;
import dev.glomers.simulation.evidence.MalformedReplyException;
import dev.glomers.simulation.evidence.ProtocolViolation;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Evidence;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Explains a violation of Maelstrom's protocol, which is its own proof, with the usual fix. */
public final class ProtocolRules {
  /** A fix that applies if the stderr of an exited process contains the pattern. */
  private record StderrHint(Pattern pattern, String remedy) {
    StderrHint(String regex, String remedy) {
      this(Pattern.compile(regex), remedy);
    }
  }

  /** Error messages of Go, Rust, Node.js and their Maelstrom libraries. The first match applies. */
  private static final List<StderrHint> STDERR_HINTS =
      List.of(
          new StderrHint(
              "concurrent map",
              "Go's library runs handlers at the same time: guard the map with a mutex, also while"
                  + " it is read or sent."),
          new StderrHint(
              "nil pointer dereference",
              "A pointer on the line below is nil. Check that it is set before the first message"
                  + " arrives, and that a lookup or a call has not failed."),
          new StderrHint(
              "index out of range|slice bounds out of range",
              "Check the index on the line below against the length, also for an empty list."),
          new StderrHint("nil map", "Create the map with make before you write to it."),
          new StderrHint(
              "interface conversion",
              "In Go, JSON numbers arrive as float64, lists as []any and missing fields as nil:"
                  + " decode the body into a struct."),
          new StderrHint(
              "KeyDoesNotExist|key does not exist",
              "A key does not exist until it is written. Treat that error as an empty value."),
          new StderrHint(
              "PreconditionFailed",
              "A cas fails whenever another write was quicker. Read again and repeat it."),
          new StderrHint(
              "context deadline exceeded",
              "A timeout is normal when messages can be lost. Retry or carry on instead of"
                  + " exiting."),
          new StderrHint(
              "No handler for(?!.*in_reply_to).*_ok\"",
              "That message has no in_reply_to, so it is no reply. Check whether a handler passes"
                  + " on a body whose type it has already changed for its reply."),
          new StderrHint(
              "No handler for.*_ok\"",
              "That is the reply to a message without a msg_id: send the message with RPC instead"
                  + " of Send, or do not reply to it."),
          new StderrHint(
              "No handler for",
              "Give the node a handler for this type, or test the part that the node is written"
                  + " for."),
          new StderrHint(
              "unknown variant|missing field",
              "The node's types must fit every message that it receives, including replies and"
                  + " errors."),
          new StderrHint(
              "No such file|Cannot find module",
              "A node starts in the directory for temporary files: name files by absolute paths."));

  /** Go's library logs a whole unhandled message, of which only the body's type matters. */
  private static final String UNHANDLED_MESSAGE = "No handler for ";

  private static final String SOURCE_REMEDY =
      "src must be the node_id from init: send nothing before init has arrived.";

  private ProtocolRules() {}

  public static Finding explain(Anomaly anomaly, RunRecord record) {
    Evidence evidence = anomaly.evidence();

    if (evidence instanceof ProtocolViolation violation) {
      Optional<ClientCall> call =
          violation.operations().stream()
              .flatMap(operation -> record.callsOf(operation).stream())
              .reduce((earlier, later) -> later);
      Finding finding =
          Finding.of(Mistake.BREAKS_PROTOCOL, headline(violation))
              .withRemedy(remedy(violation))
              .citing(call.map(ClientCall::request).stream().toList())
              .withDetails(violation.details());
      if (violation instanceof ProtocolViolation.MalformedReply reply && call.isPresent()) {
        return new MalformedReplyRules(record, call.get(), reply.failure().defect())
            .explain(finding);
      }
      return new TriggerRules(record, violation).explain(finding);
    }
    // The evidence against a simulated node names a line of its code, and has the fix as details.
    return Finding.of(Mistake.BREAKS_PROTOCOL, evidence.summary())
        .withRemedy(String.join(" ", evidence.details()));
  }

  private static String headline(ProtocolViolation violation) {
    if (violation instanceof ProtocolViolation.Silenced silenced) {
      return silenced.summaryWithoutTime();
    }
    if (violation instanceof ProtocolViolation.Exited exited && !exited.stderr().isError()) {
      Optional<JsonTree> body = unhandledBody(exited);
      if (body.isPresent()) {
        JsonTree type = body.get().get("type");
        return "%s exited by itself with exit status %d: no handler for %s"
            .formatted(
                exited.node(),
                exited.exitStatus(),
                type.isMissing() ? "a message whose body has no type" : type);
      }
    }
    return violation.summary();
  }

  /** Returns the body of the unhandled message that ended a node, unless its line was cut short. */
  private static Optional<JsonTree> unhandledBody(ProtocolViolation.Exited exited) {
    String line = exited.stderr().headline();
    int start = line.indexOf(UNHANDLED_MESSAGE);
    return start < 0
        ? Optional.empty()
        : Optional.of(
                JsonTree.parse(line.substring(start + UNHANDLED_MESSAGE.length())).get("body"))
            .filter(JsonTree::isObject);
  }

  /** Returns the fix, or an empty text if the violation is only a consequence of another one. */
  private static String remedy(ProtocolViolation violation) {
    if (violation instanceof ProtocolViolation.Silenced silenced) {
      return remedy(silenced.violation());
    } else if (violation instanceof ProtocolViolation.Exited exited) {
      return remedyForExit(exited);
    } else if (violation instanceof ProtocolViolation.InvalidLine line) {
      return remedyForLine(line.defect().kind());
    } else if (violation instanceof ProtocolViolation.UnknownSource) {
      return SOURCE_REMEDY;
    } else if (violation instanceof ProtocolViolation.UnknownDestination) {
      return "dest must be one of the node_ids from init, which begin at n0, the src of a request,"
          + " or a store such as seq-kv.";
    } else if (violation instanceof ProtocolViolation.TextAfterMessage) {
      return "Write a message and its newline in one step, under a lock.";
    } else if (violation instanceof ProtocolViolation.SecondReply reply) {
      return reply.requestType().equals("init")
          ? "Reply to init once. Go's library does it for you, so a handler of init must not reply."
          : "Reply to each request once.";
    } else if (violation instanceof ProtocolViolation.LateReply) {
      return "Reply before the client's timeout, or not at all.";
    } else if (violation instanceof ProtocolViolation.ClosedStdout) {
      return "Keep stdout open as long as the node runs.";
    } else if (violation instanceof ProtocolViolation.NotReadingStdin) {
      return "Keep reading stdin while handlers wait.";
    } else if (violation instanceof ProtocolViolation.InitTimedOut timeout) {
      return timeout.unterminatedLine().isEmpty()
          ? "Does the node flush stdout after each line? Does it read stdin line by line, rather"
              + " than to its end, and reply to init with init_ok?"
          : "End each message with a newline.";
    } else if (violation instanceof ProtocolViolation.MalformedReply reply) {
      boolean garblesSteps =
          reply.operation().name().equals("txn")
              && reply.failure().defect() == MalformedReplyException.Defect.WRONG_VALUE;
      return garblesSteps
          ? "The reply must repeat every step of the request once, in order, with only the reads"
              + " filled in. Reply when the last step has run, include writes that you skip, and"
              + " start a new result when you retry."
          : remedyForReply(reply.failure().defect());
    } else if (violation instanceof ProtocolViolation.SetUpFailed setUp
        && setUp.failure() instanceof MalformedReplyException malformed) {
      return remedyForReply(malformed.defect());
    }
    return "";
  }

  private static String remedyForExit(ProtocolViolation.Exited exited) {
    if (unhandledBody(exited).filter(body -> body.get("type").isMissing()).isPresent()) {
      return "The sender must pass a body with a field type in lower case: not a whole message, and"
          + " not a struct without json tags.";
    }
    String stderr =
        exited.stderr().headline() + "\n" + String.join("\n", exited.stderr().context());
    for (StderrHint hint : STDERR_HINTS) {
      if (hint.pattern().matcher(stderr).find()) {
        return hint.remedy();
      }
    }
    return exited.exitStatus() == 0
        ? "A node must go on reading stdin, line by line, until it is stopped."
        : "--log-stderr shows everything that the node wrote to stderr.";
  }

  private static String remedyForLine(LineDefect.Kind defect) {
    return switch (defect) {
      case TOO_LONG, TOO_COMPLEX -> "Send less data in one message.";
      case EMPTY -> "End each message with one newline, not two.";
      case BYTE_ORDER_MARK -> "Write UTF-8 without a byte-order mark.";
      case NOT_AN_OBJECT -> "stdout is for messages only: write logs to stderr.";
      case TRUNCATED ->
          "Write each message on one line, without indentation, and under a lock if several threads"
              + " write.";
      case BAD_SYNTAX ->
          "Write messages with a JSON library, and under a lock if several threads write.";
      case BAD_SOURCE -> SOURCE_REMEDY;
      case BAD_ENVELOPE ->
          "A message has src, dest and body, in lower case, and everything else belongs in the"
              + " body. If dest is missing, check where the node gets the receiver's id.";
    };
  }

  private static String remedyForReply(MalformedReplyException.Defect defect) {
    return switch (defect) {
      case WRONG_TYPE ->
          "The field type, in lower case, must be the request's type with _ok at the end. In Go, a"
              + " struct needs json tags.";
      case UNKNOWN_FIELD ->
          "Leave that field out, or check its spelling: build a new body for the reply instead of"
              + " changing the request's.";
      case MISSING_FIELD ->
          "The reply needs this field, even if it is 0 or empty (in Go: a capital letter, a json"
              + " tag, no omitempty).";
      case WRONG_VALUE -> "Give the field the right form.";
    };
  }
}
