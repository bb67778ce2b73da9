package dev.glomers.runtime.host;

import dev.glomers.protocol.Message;

/**
 * Recognizes the {@code init} message with which Maelstrom restarts a node during a test.
 *
 * <ol>
 *   <li>Maelstrom puts a sequence number, {@link Message#id}, in the envelope of every message. In
 *       each test it numbers the messages and the clients from 0.
 *   <li>A test with n nodes begins with n {@code init} messages, from the clients c0 to c(n - 1).
 *   <li>Maelstrom restarts a node only after all n nodes have replied, so the {@code init} of a
 *       restart has an id of at least 2n. That {@code init} also comes from a new client.
 * </ol>
 */
public final class Restart {
  private Restart() {}

  /** Returns false if an {@code init} message begins a test, or does not come from Maelstrom. */
  public static boolean isAnnouncedBy(Message init, int nodeCount) {
    // The init of a new test can have any id, because the nodes that were initialized sooner may
    // already have sent messages.
    return init.id() >= 2L * nodeCount && !isFromInitialClient(init, nodeCount);
  }

  /** Returns whether the sender is one of the clients that initialize the nodes of a new test. */
  private static boolean isFromInitialClient(Message init, int nodeCount) {
    for (int client = 0; client < nodeCount; client++) {
      if (("c" + client).equals(init.src())) {
        return true;
      }
    }
    return false;
  }
}
