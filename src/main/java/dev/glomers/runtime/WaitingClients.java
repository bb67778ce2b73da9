package dev.glomers.runtime;

import java.time.Duration;

/**
 * Knows how long a client may have waited for its answer. A client gives up after 5 s; once a node
 * answers one that has given up, Maelstrom reads nothing from the node any more. So a request is
 * answered, by an error too, only while it is certainly younger than 4.5 s. The margin is for what
 * nobody measures: a stop of the process too short to notice, and the answer's way to the client.
 *
 * <p>A request may have waited for this process, and before that in the node's inbox, whose reader
 * sleeps until the next message of a node or a service is due. When it wakes, it hands over at once
 * that message and all requests that wait behind it. So these may be as old as the reader's sleep,
 * which began when the message before was handed over or when this one was sent, whichever was
 * later. When it was sent is known of a service's reply, and of a node's message if the challenge
 * {@linkplain MessageBus#tookAtMost tells} it; otherwise the latency is taken to be short.
 */
final class WaitingClients {
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final Duration MARGIN = Duration.ofMillis(500);

  /** What comes within this time was handed over at once, for a busy machine is slow. */
  private static final Duration AT_ONCE = Duration.ofMillis(50);

  /** When the last message came. */
  private Duration last = Duration.ZERO;

  /** When the message before the reader's sleep came, when the sleep began, and when it ended. */
  private Duration before = Duration.ZERO;

  private Duration asleep = Duration.ZERO;
  private Duration awake = Duration.ZERO;

  /** Whether the reader slept for the last message, and nobody has told how long it took. */
  private boolean untold;

  /**
   * Takes note of a message of a client or a server, which may have waited for this process since
   * it came; returns since when a client may have waited for its answer.
   */
  Duration since(boolean ofServer, Duration came) {
    untold = ofServer && came.minus(last).compareTo(AT_ONCE) > 0;
    if (untold) {
      before = last;
      asleep = came;
      awake = came;
    }
    last = came;
    boolean behind = came.toNanos() - awake.toNanos() <= AT_ONCE.toNanos();
    return behind && asleep.compareTo(came) < 0 ? asleep : came;
  }

  /** The last message was under way for no longer than that. */
  void tookAtMost(Duration longest) {
    if (untold) {
      Duration sent = awake.minus(longest);
      asleep = sent.compareTo(before) > 0 ? sent : before;
      untold = false;
    }
  }

  /** Whether a client that may have waited since then is certain to wait still. */
  static boolean wait(Duration since, Duration now) {
    return now.toNanos() - since.toNanos() < PATIENCE.toNanos() - MARGIN.toNanos();
  }
}
