package dev.glomers.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import java.util.List;
import java.util.Optional;

/**
 * The reason why this process was started, inferred from its {@code init} message. The node needs
 * the reason to decide whether an existing journal belongs to the current test.
 *
 * <p>With {@code --test-count}, one Maelstrom process runs several tests, so the {@link Harness}
 * does not identify a test. The {@code init} message does, for these reasons:
 *
 * <ol>
 *   <li>Maelstrom puts a sequence number, {@code id}, in the envelope of every message. In each
 *       test it numbers the messages and the clients from 0.
 *   <li>A test with n nodes begins with n {@code init} messages, from the clients c0 to c(n - 1).
 *   <li>Maelstrom restarts a node only after all n nodes have replied, so the {@code init} of a
 *       restart has an id of at least 2n. That {@code init} also comes from a new client.
 * </ol>
 *
 * @param nodeId the id that {@code init} assigns to the node
 */
record NodeStart(String nodeId, Reason reason) {
  enum Reason {
    /** Maelstrom is beginning a test, so anything that the node has stored is from another test. */
    NEW_TEST,
    /** Maelstrom has restarted the node during a test, and clients are already sending requests. */
    RESTART,
    /** A person or a script started the node: unlike Maelstrom's, its message has no {@code id}. */
    MANUAL
  }

  /** The part of a message's envelope that holds Maelstrom's sequence number for the message. */
  private record Envelope(Optional<Long> id) {}

  private record Init(String nodeId, List<String> nodeIds) {}

  /**
   * Classifies an {@code init} message. Returns empty if the message is malformed, and leaves it to
   * the node to report the error.
   */
  static Optional<NodeStart> of(Message message) {
    try {
      Init init = message.body(Init.class);
      Optional<Long> id = extractLine(message).as(Envelope.class).id();
      Reason reason =
          id.isEmpty() ? Reason.MANUAL : classify(id.get(), message, init.nodeIds().size());
      return Optional.of(new NodeStart(init.nodeId(), reason));
    } catch (RpcException malformed) {
      return Optional.empty();
    }
  }

  private static Reason classify(long messageId, Message init, long nodeCount) {
    // The init of a new test can have any id, because the nodes that were initialized sooner may
    // already have sent messages.
    boolean isNewTest = isFromInitialClient(init, nodeCount) || messageId < 2 * nodeCount;
    return isNewTest ? Reason.NEW_TEST : Reason.RESTART;
  }

  /** Returns whether the sender is one of the clients that initialize the nodes of a new test. */
  private static boolean isFromInitialClient(Message init, long nodeCount) {
    for (long client = 0; client < nodeCount; client++) {
      if (("c" + client).equals(init.src())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the complete JSON line of a message. The message's byte array may also contain the
   * other lines that were read in the same batch.
   */
  private static Json extractLine(Message message) {
    byte[] lines = message.line();
    int start = message.bodyOffset();
    while (start > 0 && lines[start - 1] != '\n') {
      start--;
    }
    int end = message.bodyOffset() + message.bodyLength();
    while (end < lines.length && lines[end] != '\n') {
      end++;
    }
    return Json.ofTrustedText(new String(lines, start, end - start, UTF_8).strip());
  }
}
