package dev.glomers.runtime.host;

import dev.glomers.protocol.Message;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Decides whether the reply to a client's request is too late. No other class withholds a message.
 *
 * <p>Maelstrom closes a client that has timed out. If a node replies to that client, even with an
 * error, Maelstrom stops reading the node's output. The node therefore replies only to clients that
 * are certainly still waiting.
 */
public final class ReplyDeadline {
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);

  /** How long Maelstrom waits for the reply to {@code init}. */
  public static final Duration INIT_TIMEOUT = Duration.ofSeconds(10);

  /**
   * An allowance for delays that the node cannot measure: a stall of its process that is too short
   * to detect, and the time that the reply takes to reach the client.
   */
  private static final Duration SAFETY_MARGIN = Duration.ofMillis(500);

  /** The age of a request at which the node starts to withhold the reply. */
  public static final Duration MAX_AGE = CLIENT_TIMEOUT.minus(SAFETY_MARGIN);

  /** The same for the {@code init} request of a restart. */
  static final Duration MAX_AGE_OF_INIT = INIT_TIMEOUT.minus(SAFETY_MARGIN);

  private final Message request;
  private final long earliestSendNanos;
  private final long maxAgeNanos;
  private final Consumer<String> log;

  /**
   * Creates the deadline of one request.
   *
   * @param earliestSendTime the earliest time at which the client may have sent the request
   * @param maxAge zero for a request that was sent before the node's restart, at an unknown time
   */
  ReplyDeadline(Message request, Duration earliestSendTime, Duration maxAge, Consumer<String> log) {
    this.request = request;
    this.earliestSendNanos = earliestSendTime.toNanos();
    this.maxAgeNanos = maxAge.toNanos();
    this.log = log;
  }

  /**
   * Returns true if the client may have timed out, and logs that the reply is withheld. The caller
   * must then discard the reply.
   *
   * @param now the current reading of {@link Scheduler#now}
   */
  public boolean withholdIfLate(Duration now) {
    long ageNanos = now.toNanos() - earliestSendNanos;
    if (ageNanos < maxAgeNanos) {
      return false;
    }
    String cause =
        maxAgeNanos == 0
            ? "while the node was down"
            : "after waiting up to " + Duration.ofNanos(ageNanos).toMillis() + " ms";
    log.accept(
        "withheld a reply, because the client may have timed out "
            + cause
            + ": "
            + request.excerpt());
    return true;
  }
}
