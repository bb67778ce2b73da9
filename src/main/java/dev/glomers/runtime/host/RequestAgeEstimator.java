package dev.glomers.runtime.host;

import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import java.time.Duration;

/**
 * Estimates when a client sent its request, which is the time from which a {@link ReplyDeadline}
 * counts. All times are readings of {@link Scheduler#now}.
 *
 * <p>A request can already be old when it arrives, because of head-of-line blocking in Maelstrom:
 *
 * <ol>
 *   <li>One Maelstrom thread delivers all messages to a node. To simulate the latency of a message
 *       from a server (a peer or a service), that thread sleeps until the message is due.
 *   <li>Client requests queue up during the sleep. When the thread wakes, it delivers the server's
 *       message and the queued requests in one burst.
 *   <li>Any request in that burst may therefore have been sent as early as the start of the sleep.
 *   <li>The sleep started when the server sent its message or when the previous message was
 *       delivered, whichever was later.
 * </ol>
 *
 * <pre>{@code
 * previous message     server sends                 server's message and
 * arrives              its message                  queued requests arrive
 * ---+--------------------+------------------------------+------------> time
 * arrivalBeforeSleep   sleepStart  (requests queue)   sleepEnd
 * }</pre>
 *
 * <p>The node knows a bound on the latency of a reply to one of its own requests. For other
 * messages the challenge may report a bound through {@link MessageBus#tookAtMost}. Without a bound,
 * this class assumes that the sleep was negligibly short.
 */
final class RequestAgeEstimator {
  /**
   * Messages that arrive within this time count as one burst. The window is generous because a busy
   * machine delivers a burst slowly.
   */
  private static final long BURST_WINDOW_NANOS = Duration.ofMillis(50).toNanos();

  /** The arrival time of the most recent message from any sender. */
  private Duration lastArrival = Duration.ZERO;

  /** The arrival time of the last message before the delivery thread's most recent sleep. */
  private Duration arrivalBeforeSleep = Duration.ZERO;

  /** The estimated time at which the most recent sleep of Maelstrom's delivery thread started. */
  private Duration sleepStart = Duration.ZERO;

  /**
   * The arrival time of the server's message that ended the delivery thread's most recent sleep.
   */
  private Duration sleepEnd = Duration.ZERO;

  /**
   * Whether the most recent message ended a sleep, and no latency bound was reported for it yet.
   */
  private boolean awaitingLatencyBound;

  /** Records the arrival of a message from a client. */
  void recordClientMessage(Duration arrival) {
    awaitingLatencyBound = false;
    lastArrival = arrival;
  }

  /** Records the arrival of a message from a peer or a service. */
  void recordServerMessage(Duration arrival) {
    boolean startsBurst = arrival.toNanos() - lastArrival.toNanos() > BURST_WINDOW_NANOS;
    if (startsBurst) {
      arrivalBeforeSleep = lastArrival;
      sleepStart = arrival;
      sleepEnd = arrival;
    }
    awaitingLatencyBound = startsBurst;
    lastArrival = arrival;
  }

  /**
   * Records that the most recent message spent at most the given time in the network. Only the
   * first bound for a message that started a burst has an effect.
   */
  void recordLatencyBound(Duration maxLatency) {
    if (awaitingLatencyBound) {
      Duration earliestSend = sleepEnd.minus(maxLatency);
      sleepStart =
          earliestSend.compareTo(arrivalBeforeSleep) > 0 ? earliestSend : arrivalBeforeSleep;
      awaitingLatencyBound = false;
    }
  }

  /** Returns the earliest time at which a client may have sent the request that just arrived. */
  Duration earliestSendTime(Duration arrival) {
    boolean inBurst = arrival.toNanos() - sleepEnd.toNanos() <= BURST_WINDOW_NANOS;
    return inBurst && sleepStart.compareTo(arrival) < 0 ? sleepStart : arrival;
  }
}
