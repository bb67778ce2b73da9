package dev.glomers.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.RpcException;
import java.util.List;
import java.util.Optional;

/**
 * Why this process was started, as far as its {@code init} message shows.
 *
 * <p>With {@code --test-count}, one Maelstrom process runs several tests, so the parent process
 * does not identify a test. But Maelstrom numbers messages and clients from 0 in each test. A test
 * of n nodes begins with n {@code init} messages from the clients 0 to n - 1. A node is restarted
 * only after all of these are answered, and its new {@code init} comes from a new client.
 *
 * @param nodeId the name that {@code init} gives the node
 */
record NodeStart(String nodeId, Reason reason) {
  enum Reason {
    /** Maelstrom is beginning a test, so nothing that the node has stored belongs to this test. */
    NEW_TEST,
    /** Maelstrom has killed the node during a test, and clients are already sending requests. */
    RESTART,
    /** The message has no {@code id}, so it comes from a person or a script. */
    BY_HAND
  }

  private record MessageId(Optional<Long> id) {}

  private record Init(String nodeId, List<String> nodeIds) {}

  /** Classifies an {@code init} message; empty if it is malformed, which the node will report. */
  static Optional<NodeStart> of(Message message) {
    try {
      Init init = message.body(Init.class);
      Optional<Long> id = wholeLine(message).as(MessageId.class).id();
      Reason reason =
          id.isEmpty() ? Reason.BY_HAND : reason(id.get(), message, init.nodeIds().size());
      return Optional.of(new NodeStart(init.nodeId(), reason));
    } catch (RpcException malformed) {
      return Optional.empty();
    }
  }

  private static Reason reason(long messageId, Message init, long nodes) {
    if (messageId < 2 * nodes) {
      return Reason.NEW_TEST;
    }
    // Nodes that started sooner may have exchanged a few messages each before this init was sent.
    boolean isEarly = messageId < 4 * nodes * nodes;
    return isEarly && isFromOneOfTheFirstClients(init, nodes) ? Reason.NEW_TEST : Reason.RESTART;
  }

  private static boolean isFromOneOfTheFirstClients(Message init, long count) {
    for (long client = 0; client < count; client++) {
      if (("c" + client).equals(init.src())) {
        return true;
      }
    }
    return false;
  }

  /** The message's own line, out of the block of lines that was read with it. */
  private static Json wholeLine(Message message) {
    byte[] block = message.line();
    int start = message.bodyOffset();
    while (start > 0 && block[start - 1] != '\n') {
      start--;
    }
    int end = message.bodyOffset() + message.bodyLength();
    while (end < block.length && block[end] != '\n') {
      end++;
    }
    return Json.ofTrustedText(new String(block, start, end - start, UTF_8).strip());
  }
}
