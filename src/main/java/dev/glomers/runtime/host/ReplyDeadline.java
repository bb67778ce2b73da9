package dev.glomers.runtime.host;

import dev.glomers.protocol.Message;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Decides whether the reply to a client's request is too late. No other class withholds a message.
 *
 * <p>A Maelstrom client times out after 5 s. If a node replies to it later, even with an error,
 * Maelstrom stops reading that node's output. The node therefore replies only to requests that are
 * certainly younger than 4.5 s.
 */
public final class ReplyDeadline {
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * An allowance for delays that the node cannot measure: a stall of its process that is too short
   * to detect, and the time that the reply takes to reach the client.
   */
  private static final Duration SAFETY_MARGIN = Duration.ofMillis(500);

  /** The age of a request at which the node starts to withhold the reply. */
  public static final Duration MAX_AGE = CLIENT_TIMEOUT.minus(SAFETY_MARGIN);

  private static final long MAX_AGE_NANOS = MAX_AGE.toNanos();

  private final Message request;
  private final long earliestSendNanos;
  private final Consumer<String> log;

  /**
   * Creates the deadline of one request.
   *
   * @param earliestSendTime the earliest time at which the client may have sent the request
   */
  ReplyDeadline(Message request, Duration earliestSendTime, Consumer<String> log) {
    this.request = request;
    this.earliestSendNanos = earliestSendTime.toNanos();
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
    if (ageNanos < MAX_AGE_NANOS) {
      return false;
    }
    log.accept(
        "withheld a reply, because the client may have timed out after waiting up to "
            + Duration.ofNanos(ageNanos).toMillis()
            + " ms: "
            + request.excerpt());
    return true;
  }
}
