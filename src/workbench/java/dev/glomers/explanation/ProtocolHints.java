package dev.glomers.explanation;

import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.RecordedRun;
import dev.glomers.workload.evidence.LineDefect;
import dev.glomers.workload.evidence.MalformedReplyException;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The hints for crashes and for violations of Maelstrom's protocol.
 *
 * @param hasStarted whether the node has got beyond its start
 */
record ProtocolHints(boolean isGo, boolean hasStarted) {
  /** A hint that applies if the error with which a process exited contains the pattern. */
  private record StderrHint(Pattern pattern, String text) {
    StderrHint(String regex, String text) {
      this(Pattern.compile(regex), text);
    }
  }

  /**
   * Error messages of runtimes and of Maelstrom's libraries. The first match applies. A hint here
   * names a language only if no other language has its pattern.
   */
  private static final List<StderrHint> STDERR_HINTS =
      List.of(
          new StderrHint(
              "concurrent map",
              "Goroutines share this map. Guard it with a mutex, also while it is read or sent."),
          new StderrHint("nil map", "Create the map with make before you write to it."),
          new StderrHint(
              "interface conversion: interface \\{\\} is",
              "In Go, JSON numbers arrive as float64, lists as []any and missing fields as nil:"
                  + " decode the body into a struct."),
          new StderrHint(
              "KeyDoesNotExist|key does not exist",
              "A store sends this error until the key is written, and an outdated seq-kv even"
                  + " afterwards. Handle the error instead of exiting."),
          new StderrHint(
              "PreconditionFailed",
              "A cas fails whenever another write was quicker. Read again and repeat it."),
          new StderrHint(
              "bufio.Scanner: token too long",
              "By default, Go's Scanner cannot read a line of more than 64 KiB. Send less in one"
                  + " message."),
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
              "That is the reply to a message without a msg_id: send the message as an RPC,"
                  + " or do not reply to it."),
          new StderrHint(
              "No handler for",
              "Each body needs the field type, in lower case, and the node needs a handler for that"
                  + " type."),
          new StderrHint(
              "(unknown variant|missing field) `",
              "The node's types must fit every message that it receives, including replies and"
                  + " errors."),
          new StderrHint(
              "No such file|Cannot find module '/|Unable to access jarfile|find or load main class",
              "A node starts in the directory for temporary files: name files by absolute paths."));

  private static final String ARGUMENTS_HINT =
      "If the node needs arguments, add a line such as 1.args=echo to glomers.properties, or pass"
          + " them after --.";

  private static final String SOURCE_HINT =
      "src must be the node_id from init: send nothing before init has arrived.";

  /** Returns the hint for a violation of the protocol, and nothing for other evidence. */
  static Optional<String> choose(Focus focus) {
    RecordedRun run = focus.run();
    if (!(focus.evidence() instanceof ProtocolViolation violation)) {
      return Optional.empty();
    }
    boolean hasSent = run.messages().stream().anyMatch(sent -> sent.src().equals(violation.node()));
    // A node that has sent a message can read and write, so its silence has another reason.
    boolean isStuckInInit =
        violation instanceof ProtocolViolation.InitTimedOut timeout
            && timeout.unterminatedLine().isEmpty()
            && hasSent;
    String hint =
        new ProtocolHints(run.hasGoSource(), hasSent || run.run().operations() > 0)
            .hintFor(violation);
    return isStuckInInit || hint.isEmpty() ? Optional.empty() : Optional.of(hint);
  }

  /** Returns the hint, or an empty text if the evidence says no more than its kind. */
  private String hintFor(ProtocolViolation violation) {
    if (violation instanceof ProtocolViolation.Silenced silenced) {
      return hintFor(silenced.violation());
    } else if (violation instanceof ProtocolViolation.Exited exited) {
      return hintForExit(exited);
    } else if (violation instanceof ProtocolViolation.InvalidLine line) {
      return hintForLine(line.defect().kind());
    } else if (violation instanceof ProtocolViolation.UnknownSource) {
      return SOURCE_HINT;
    } else if (violation instanceof ProtocolViolation.UnknownDestination) {
      return "dest must be one of the node_ids from init, which begin at n0, the src of a request,"
          + " or a store such as seq-kv.";
    } else if (violation instanceof ProtocolViolation.ReplyToRedelivery) {
      return "After a restart, do not reply to a request whose id, beside src and dest, is below"
          + " the id of init. If your library hides that id, as Maelstrom's Go library does, the"
          + " fault is Maelstrom's, and glomers simulate excuses it.";
    } else if (violation instanceof ProtocolViolation.SecondReply reply) {
      return reply.requestType().equals("init")
          ? "Reply to init once. If your library replies for you, your handler must not."
          : "Reply to each request once.";
    } else if (violation instanceof ProtocolViolation.InitTimedOut timeout) {
      if (timeout.isComputing()) {
        return "All nodes start at the same time, and share this machine's cores. Make the start cheaper, or look for an endless loop.";
      }
      return timeout.unterminatedLine().isEmpty()
          ? "Does the node flush stdout after each line? Does it read stdin line by line, rather"
              + " than to its end, and reply to init with init_ok?"
          : "End each message with a newline.";
    } else if (violation instanceof ProtocolViolation.MalformedReply reply) {
      return hintForReply(reply.failure().defect());
    } else if (violation instanceof ProtocolViolation.SetUpFailed setUp
        && setUp.failure() instanceof MalformedReplyException malformed) {
      return hintForReply(malformed.defect());
    }
    return "";
  }

  private String hintForExit(ProtocolViolation.Exited exited) {
    // The lines around the error may be the log of errors that the node has handled.
    String error = exited.stderr().headline();
    for (StderrHint hint : STDERR_HINTS) {
      if (hint.pattern().matcher(error).find()) {
        return hint.text();
      }
    }
    // A program that reads a missing argument without a check crashes with an error about an index.
    boolean mayLackArgument =
        !hasStarted
            && (!exited.stderr().isError() || error.toLowerCase(Locale.ROOT).contains("index"));
    String aboutStdin =
        exited.exitStatus() == 0 && !exited.stderr().isError()
            ? "A node must go on reading stdin, line by line, until it is stopped. "
            : "";
    return (aboutStdin + (mayLackArgument ? ARGUMENTS_HINT : "")).strip();
  }

  private static String hintForLine(LineDefect.Kind defect) {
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
      case BAD_SOURCE -> SOURCE_HINT;
      case BAD_ENVELOPE ->
          "A message has src, dest and body, in lower case, and everything else belongs in the"
              + " body. If dest is missing, check where the node gets the receiver's id.";
    };
  }

  private String hintForReply(MalformedReplyException.Defect defect) {
    return switch (defect) {
      case WRONG_TYPE ->
          "The field type, in lower case, must be the request's type with _ok at the end."
              + onlyInGo(" A struct needs json tags.");
      case UNKNOWN_FIELD -> "Check the spelling and the case of that field, or leave it out.";
      case MISSING_FIELD ->
          "The reply needs this field, even if it is 0 or empty."
              + onlyInGo(
                  " In a struct, it needs a capital letter and a json tag without omitempty.");
      case WRONG_VALUE -> "";
    };
  }

  private String onlyInGo(String advice) {
    return isGo ? advice : "";
  }
}
