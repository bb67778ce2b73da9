package dev.glomers.node;

import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.host.Restart;
import java.util.List;
import java.util.Optional;

/**
 * The reason why this process was started, inferred from its {@code init} message. The node needs
 * the reason to decide whether an existing journal belongs to the current test.
 *
 * <p>With {@code --test-count}, one Maelstrom process runs several tests, so the {@link Harness}
 * does not identify a test. The {@code init} message does, as {@link Restart} explains.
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

  private record Init(String nodeId, List<String> nodeIds) {}

  /**
   * Classifies an {@code init} message. Returns empty if the message is malformed, and leaves it to
   * the node to report the error.
   */
  static Optional<NodeStart> of(Message message) {
    try {
      Init init = message.body(Init.class);
      return Optional.of(new NodeStart(init.nodeId(), classify(message, init.nodeIds().size())));
    } catch (RpcException malformed) {
      return Optional.empty();
    }
  }

  private static Reason classify(Message init, int nodeCount) {
    if (init.id() == Message.NO_ID) {
      return Reason.MANUAL;
    }
    return Restart.isAnnouncedBy(init, nodeCount) ? Reason.RESTART : Reason.NEW_TEST;
  }
}
