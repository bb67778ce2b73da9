package dev.glomers.explanation;

import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.RecordedRun;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.workload.evidence.MalformedReplyException;
import dev.glomers.workload.evidence.ProtocolViolation;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The hints for crashes and for violations of Maelstrom's protocol. */
record ProtocolHints(RecordedRun run, String node) {
  /** A hint that applies if the error with which a process exited contains the pattern. */
  private record StderrHint(String regex, String text) {}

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
              "interface \\{\\} is (float64|nil|\\S*interface \\{\\}), not",
              "In Go, JSON numbers arrive as float64, lists as []any and missing fields as nil:"
                  + " decode the body into a struct."),
          new StderrHint(
              "bufio.Scanner: token too long",
              "By default, Go's Scanner cannot read a line of more than 64 KiB. Send less in one"
                  + " message."),
          new StderrHint(
              "No handler for(?!.*in_reply_to).*_ok\"",
              "That message has no in_reply_to, so it is no reply. Send a reply with the library's"
                  + " function for replies, and do not pass its body on to other nodes."),
          new StderrHint(
              "No handler for.*in_reply_to\\W+(0|null|nil|None)",
              "That is the reply to a message without a msg_id: send the message as an RPC,"
                  + " or do not reply to it."),
          new StderrHint(
              "(unknown variant|missing field) `",
              "The node's types must fit every message that it receives, including replies and"
                  + " errors."),
          new StderrHint(
              "find or load main class",
              "Check the class's name and the class path. A node starts in the directory for"
                  + " temporary files, and not in its project."));

  /** Captures the name of a command that env or a shell did not find, and so exited with 127. */
  private static final Pattern MISSING_COMMAND =
      Pattern.compile(
          "(?:env: (?=.*No such file)(?:can't execute )?[‘']?|command not found: "
              + "|: (?=[^ ]+: (?:command )?not found$))(\\w[\\w.+-]*)(?:[’']?: |$)");

  /** Matches a usage message, a list of flags, or the crash on a missing first argument. */
  private static final Pattern ABOUT_ARGUMENTS =
      Pattern.compile(
          "(?im)usage( of .*)?:|^(?!TypeError).*\\b(miss|requir|expect|need).*argument|^ +--?[a-z]|\\$?1: (unbound|parameter)"
              + "|argv(?s:.*)IndexError|\\[1\\] with length 1$|len is 1 but the index is 1$"
              + "|Index 0 out of bounds for length 0");

  private static final String LOG_HINT = "stdout is for messages only: write logs to stderr.";
  private static final String SOURCE_HINT =
      "src must be the node_id from init, so store that id before you send anything.";

  /** Returns the hint, or an empty text if the evidence says no more than its kind. */
  String hintFor(ProtocolViolation violation) {
    if (violation instanceof ProtocolViolation.Silenced silenced) {
      return hintFor(silenced.violation());
    } else if (violation instanceof ProtocolViolation.Exited exited) {
      return hintForExit(exited);
    } else if (violation instanceof ProtocolViolation.InvalidLine line) {
      return hintForLine(line);
    } else if (violation instanceof ProtocolViolation.TextAfterMessage text) {
      return text.ignoredText().startsWith("{")
          ? "Write a message and its newline in one step, under a lock if several threads write."
          : "";
    } else if (violation instanceof ProtocolViolation.UnknownSource) {
      return SOURCE_HINT;
    } else if (violation instanceof ProtocolViolation.UnknownDestination) {
      return "dest must be one of the node_ids, the src of a request, or a store such as seq-kv.";
    } else if (violation instanceof ProtocolViolation.ReplyToRedelivery) {
      return "After a restart, do not reply to a request whose id, beside src and dest, is below"
          + " the id of init. If your library hides that id, as Maelstrom's Go library does, the"
          + " fault is Maelstrom's, and glomers simulate excuses it.";
    } else if (violation instanceof ProtocolViolation.SecondReply reply
        && reply.requestType().equals("init")) {
      return "Reply to init once. If your library replies for you, your handler must not.";
    } else if (violation instanceof ProtocolViolation.InitTimedOut timeout) {
      return hintForInit(timeout);
    } else if (violation instanceof ProtocolViolation.MalformedReply reply) {
      return hintForReply(reply.failure().defect());
    } else if (violation instanceof ProtocolViolation.SetUpFailed setUp
        && setUp.failure() instanceof MalformedReplyException malformed) {
      return hintForReply(malformed.defect());
    }
    return "";
  }

  private String hintForInit(ProtocolViolation.InitTimedOut timeout) {
    if (!timeout.unterminatedLine().isEmpty()) {
      return timeout.unterminatedLine().startsWith("{")
          ? "End each message with a newline."
          : LOG_HINT;
    } else if (hasSent() || !run.transcript().errors().isEmpty()) {
      return ""; // The node can read and write, or its error says more than a guess.
    }
    return timeout.isComputing()
        ? "All nodes start at the same time, and share this machine's cores. Make the start cheaper, or look for an endless loop."
        : "Does the node flush stdout after each line? Does it read stdin line by line, rather"
            + " than to its end, and reply to init with init_ok?";
  }

  private String hintForExit(ProtocolViolation.Exited exited) {
    // The lines around the error may be the log of errors that the node has handled.
    String error = exited.stderr().headline();
    Matcher command = MISSING_COMMAND.matcher(error);
    if (exited.exitStatus() == 127 && command.find()) {
      return "The command %s is missing: install it, or add its directory to the PATH."
          .formatted(command.group(1));
    } else if (exited.missedProjectFile()) {
      return "A node starts in the directory for temporary files: name files by absolute paths.";
    } else if (error.contains("context deadline exceeded")
        && run.messages().stream().anyMatch(RecordedMessage::wasDropped)) {
      return "A timeout is normal when messages can be lost. Retry or carry on instead of exiting.";
    }
    for (int i = run.serverMessages().size() - 1; i >= 0; i--) {
      RecordedMessage reply = run.serverMessages().get(i);
      if (reply.dest().equals(node) && reply.isError() && quotesErrorOfStore(error, reply)) {
        return FactHints.forErrorPassedOn(reply);
      }
    }
    for (StderrHint hint : STDERR_HINTS) {
      if (Pattern.compile(hint.regex()).matcher(error).find()) {
        return hint.text();
      }
    }
    // The status 64 is EX_USAGE of sysexits.h.
    String lastLines = String.join("\n", exited.details()) + "\n" + error;
    if (!hasSent()
        && run.run().operations() == 0
        && (exited.exitStatus() == 64 || ABOUT_ARGUMENTS.matcher(lastLines).find())) {
      return "If the node needs arguments, add a line such as 1.args=echo to glomers.properties, or"
          + " pass them after --.";
    }
    return exited.exitStatus() == 0 && !exited.stderr().isError()
        ? "A node must go on reading stdin, line by line, until it is stopped."
        : "";
  }

  private static boolean quotesErrorOfStore(String line, RecordedMessage error) {
    String name =
        error.isError(ErrorCode.KEY_DOES_NOT_EXIST) ? "KeyDoesNotExist" : "PreconditionFailed";
    return error.access().isPresent()
        && (line.contains(name) || line.contains(error.body().get("text").text()));
  }

  private boolean hasSent() {
    return run.messages().stream().anyMatch(sent -> sent.src().equals(node));
  }

  private static String hintForLine(ProtocolViolation.InvalidLine invalid) {
    return switch (invalid.defect().kind()) {
      case TOO_LONG, TOO_COMPLEX, BYTE_ORDER_MARK -> "";
      case EMPTY -> "Print no empty line, and end each message with only one newline.";
      // A message in a string or in a list is no log.
      case NOT_AN_OBJECT -> invalid.line().matches("[\"\\[]\\{.*") ? "" : LOG_HINT;
      case TRUNCATED ->
          "Write each message on one line, without indentation, and under a lock if several threads"
              + " write.";
      case BAD_SYNTAX ->
          "Write logs to stderr. Write messages with a JSON library, and under a lock if several threads write.";
      case BAD_SOURCE -> SOURCE_HINT;
      case BAD_ENVELOPE ->
          invalid.line().matches("(?i).*\"(src|dest|body|type)\".*")
              ? "A message has src, dest and body, in lower case, and everything else belongs in the"
                  + " body. If dest is missing, check where the node gets the receiver's id."
              : LOG_HINT;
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
    return run.hasGoSource() ? advice : "";
  }
}
