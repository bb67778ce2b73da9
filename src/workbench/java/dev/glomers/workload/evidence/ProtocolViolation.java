package dev.glomers.workload.evidence;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.workload.AnomalyKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evidence that a node broke Maelstrom's protocol: it exited, stopped reading, or wrote something
 * that Maelstrom does not accept.
 *
 * <p>A component named {@code stderr} holds the last lines that the node's process wrote there.
 */
public sealed interface ProtocolViolation extends Evidence {
  /** Returns the id of the node that broke the protocol. */
  String node();

  /** Returns the kind of the anomaly that this evidence proves. */
  AnomalyKind kind();

  @Override
  default List<Operation> operations() {
    return List.of();
  }

  /** Returns the client to which the node wrote although that client had closed its connection. */
  default Optional<String> closedClient() {
    return Optional.empty();
  }

  /** Returns the lines of the node's own code that the node has named, such as those of a panic. */
  default List<SourceLine> sourceLines() {
    return List.of();
  }

  /**
   * The node's process exited although nobody had killed it.
   *
   * @param sourceLines the lines of the node's own code that panicked or exited, if they are known
   * @param missedProjectFile whether the process looked in its working directory for a file that is
   *     in the user's project
   */
  record Exited(
      String node,
      int exitStatus,
      StderrExcerpt stderr,
      List<SourceLine> sourceLines,
      boolean missedProjectFile)
      implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.ENDED;
    }

    @Override
    public String summary() {
      String exited = node + " exited by itself with exit status " + exitStatus;
      if (stderr.headline().isEmpty()) {
        return exited;
      }
      return exited + (stderr.isError() ? ": " : "; its last line on stderr: ") + stderr.headline();
    }

    @Override
    public List<String> details() {
      return stderr.headline().isEmpty() ? quote(List.of()) : stderr.context();
    }
  }

  /** The node's process closed its stdout and kept running. */
  record ClosedStdout(String node, List<String> stderr) implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.CLOSED_STDOUT;
    }

    @Override
    public String summary() {
      return node + " closed its stdout";
    }

    @Override
    public List<String> details() {
      return quote(stderr);
    }
  }

  /** More than {@code waitingBytes} of messages piled up in front of the node's stdin. */
  record NotReadingStdin(String node, long waitingBytes, List<String> stderr)
      implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.DEAF;
    }

    @Override
    public String summary() {
      return node + " does not read its stdin: " + waitingBytes + " bytes are waiting there";
    }

    @Override
    public List<String> details() {
      return quote(stderr);
    }
  }

  /**
   * The node did not reply to {@code init} in time.
   *
   * @param unterminatedLine the text on stdout that no newline has ended yet; usually empty
   * @param isComputing whether the node was still using a processor just before the deadline
   */
  record InitTimedOut(
      String node,
      long timeoutSeconds,
      String unterminatedLine,
      boolean isComputing,
      List<String> stderr)
      implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.NO_INIT;
    }

    @Override
    public String summary() {
      String timedOut =
          node
              + " did not reply to init within "
              + timeoutSeconds
              + " s"
              + (isComputing ? ", and was still computing" : "");
      return unterminatedLine.isEmpty()
          ? timedOut
          : timedOut + "; it wrote this without a newline: " + unterminatedLine;
    }

    @Override
    public List<String> details() {
      return quote(stderr);
    }
  }

  /** The node was {@link Silenced} before it replied to {@code init}. */
  record SilencedBeforeInit(String node) implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.NO_INIT;
    }

    @Override
    public String summary() {
      return "Maelstrom would never read " + node + "'s reply to init, so the test cannot begin";
    }
  }

  /** The node failed {@code init}, or a workload's set-up request such as {@code topology}. */
  record SetUpFailed(String node, String requestType, Throwable failure, List<String> stderr)
      implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return requestType.equals("init") ? CommonAnomalies.NO_INIT : CommonAnomalies.NO_SET_UP;
    }

    @Override
    public String summary() {
      String reason =
          failure instanceof MalformedReplyException malformed
              ? malformed.reason()
              : failure.getMessage();
      return node + " did not accept " + requestType + ": " + reason;
    }

    @Override
    public List<String> details() {
      return failure instanceof MalformedReplyException malformed
          ? Stream.concat(Stream.of(malformed.reply()), quote(stderr).stream()).toList()
          : quote(stderr);
    }
  }

  /** The node wrote a line that is not a message. {@code line} may be only its beginning. */
  record InvalidLine(String node, LineDefect defect, String line) implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.NOT_A_MESSAGE;
    }

    @Override
    public String summary() {
      String verdict = defect.kind() == LineDefect.Kind.TOO_LONG ? "%s" : "not a message (%s)";
      return node + " wrote a line that is " + verdict.formatted(defect.description());
    }

    @Override
    public List<String> details() {
      return List.of("the line: " + line);
    }
  }

  /** The node wrote a message whose {@code src} names no node, client or service. */
  record UnknownSource(String node, String src) implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.NOT_A_MESSAGE;
    }

    @Override
    public String summary() {
      return node + " wrote a message from " + visible(src) + ", which does not exist";
    }
  }

  /**
   * The node wrote a message whose {@code dest} names no node, client or service.
   *
   * @param nodeIds the nodes that exist
   */
  record UnknownDestination(String node, String dest, List<String> nodeIds)
      implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.NOT_A_MESSAGE;
    }

    @Override
    public String summary() {
      return node + " wrote to " + visible(dest) + ", which does not exist";
    }

    @Override
    public List<String> details() {
      return List.of("node_ids in this test: " + nodeIds);
    }
  }

  /** The node wrote more text after a message, on the same line. Maelstrom ignores that text. */
  record TextAfterMessage(String node, String ignoredText) implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.IGNORED_TEXT;
    }

    @Override
    public String summary() {
      return "%s wrote more text after a message, on the same line; Maelstrom ignores this: %s"
          .formatted(node, ignoredText);
    }
  }

  /** The node replied to a client that had timed out and closed its connection. */
  record LateReply(String node, String client, long timeoutMillis) implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.LATE_ANSWER;
    }

    @Override
    public Optional<String> closedClient() {
      return Optional.of(client);
    }

    @Override
    public String summary() {
      return "%s replied to %s, which had timed out after %d ms"
          .formatted(node, client, timeoutMillis);
    }
  }

  /** The node answered a request that had waited for its restart, and whose client had closed. */
  record ReplyToRedelivery(String node, String client, String requestType)
      implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.LATE_ANSWER;
    }

    @Override
    public Optional<String> closedClient() {
      return Optional.of(client);
    }

    @Override
    public String summary() {
      return "%s replied to %s's %s, which was redelivered after the restart, but %s had timed out"
          .formatted(node, client, requestType, client);
    }
  }

  /** The node wrote to a client that had received its reply and closed its connection. */
  record SecondReply(String node, String client, String requestType) implements ProtocolViolation {
    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.LATE_ANSWER;
    }

    @Override
    public Optional<String> closedClient() {
      return Optional.of(client);
    }

    @Override
    public String summary() {
      return "%s replied to %s, which had already received its reply to %s"
          .formatted(node, client, requestType);
    }
  }

  /** The node's reply to an operation does not fit Maelstrom's schema for that reply. */
  record MalformedReply(Operation operation, MalformedReplyException failure)
      implements ProtocolViolation {
    @Override
    public String node() {
      return operation.node();
    }

    @Override
    public AnomalyKind kind() {
      return CommonAnomalies.MALFORMED_REPLY;
    }

    @Override
    public List<Operation> operations() {
      return List.of(operation);
    }

    @Override
    public String summary() {
      return node() + " sent a reply that the client cannot accept: " + failure.reason();
    }

    @Override
    public List<String> details() {
      return List.of(failure.reply());
    }
  }

  /**
   * A violation that kills the thread with which Maelstrom reads the node's stdout. The node keeps
   * running, but none of its messages is delivered until it restarts.
   */
  record Silenced(long timeNanos, ProtocolViolation violation) implements ProtocolViolation {
    @Override
    public String node() {
      return violation.node();
    }

    @Override
    public AnomalyKind kind() {
      return violation.kind();
    }

    @Override
    public Optional<String> closedClient() {
      return violation.closedClient();
    }

    @Override
    public String summary() {
      return "%.3f s: %s".formatted(timeNanos / 1e9, summaryWithoutTime());
    }

    /** Returns the violation and its consequence. */
    String summaryWithoutTime() {
      return violation.summary() + "; after that, Maelstrom reads nothing more from this node";
    }

    @Override
    public List<String> details() {
      return violation.details();
    }
  }

  private static List<String> quote(List<String> stderr) {
    return stderr.isEmpty()
        ? List.of("it has written nothing to stderr")
        : Stream.concat(Stream.of("from its stderr:"), stderr.stream()).toList();
  }

  private static String visible(String id) {
    return id.isEmpty() ? "\"\"" : id;
  }
}
