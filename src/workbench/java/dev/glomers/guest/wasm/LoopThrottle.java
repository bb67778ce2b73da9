package dev.glomers.guest.wasm;

import dev.glomers.guest.StdoutLine;
import dev.glomers.simulation.network.Packet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delays the messages of a retry or forwarding loop that keeps a client waiting. Without latency,
 * such a loop sends so many messages that the simulation would take minutes to reach the client's
 * timeout. A real network would slow the loop down too.
 *
 * <p>A {@link RepetitionCounter} decides which messages are repetitions. The throttle delays only
 * those, and only while it is engaged:
 *
 * <pre>{@code
 *                more than 200 repetitions in a
 *                second for each waiting client                   after 10 s
 * +------------+ -------------------------------> +---------+ ----------------> +-------------+
 * | disengaged |                                  | engaged |                   | engaged and |
 * +------------+ <------------------------------- +---------+                   |   endless   |
 *       ^         a stuck request gets its reply                                +-------------+
 *       |                                                                              |
 *       +------------------------ a stuck request gets its reply ----------------------+
 * }</pre>
 *
 * <p>A <i>stuck</i> request is a client's request that was unanswered when the throttle engaged. A
 * reply to any client also discounts some repetitions, so contention between clients that are being
 * served does not engage the throttle.
 *
 * <p>For example, one client waits while its node retries a cas every 0.1 ms:
 *
 * <pre>
 * time     attempts       effect
 * 0 s         1 to  500   none: the counter does not parse these messages
 * 0.05 s    501 to 1500   none: a timer could send 1000 copies in a second
 * 0.15 s   1501 to 1700   counted as 200 repetitions
 * 0.17 s   1701           the throttle engages: this attempt and each later one waits 5 ms
 * 10.17 s                 the loop is endless, and the node reports that to the simulation
 * </pre>
 *
 * <p>If the cas instead succeeds at 6 s, the reply disengages the throttle. The client has timed
 * out by then, perhaps only because of the delays, so {@link WasmLimits#checkThrottledLoop} gives
 * no verdict on a run whose only anomalies are failed operations.
 */
final class LoopThrottle {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** The repetitions within a second, for each waiting client, at which the throttle engages. */
  private static final int REPETITIONS_PER_CLIENT = 200;

  /** Further waiting clients do not raise the threshold. */
  private static final int MAX_COUNTED_CLIENTS = 10;

  /**
   * The repetitions, for each waiting client, that one reply to a client justifies. When clients
   * compete for a key, each success makes all others read the key and try again.
   */
  private static final int REPETITIONS_PER_REPLY = 20;

  /** The time between two delayed messages. */
  private static final long SPACING_NANOS = 5_000_000;

  /** A loop counts as endless after this time, which is twice the timeout of most clients. */
  private static final long ENDLESS_NANOS = 10 * NANOS_PER_SECOND;

  /** The IDs of the clients' requests without a reply, including those that timed out. */
  private final Set<Long> unansweredRequests = new HashSet<>();

  private final Map<String, Long> latestRequestByClient = new HashMap<>();

  private final RepetitionCounter counter = new RepetitionCounter();

  /**
   * The engaged state.
   *
   * @param stuckRequests the IDs of the requests that were unanswered when the throttle engaged
   */
  private record Engagement(long sinceNanos, Set<Long> stuckRequests) {}

  /** Null while the throttle is disengaged. */
  private @Nullable Engagement engagement;

  private @Nullable StdoutLine latestDelayed;

  /** The time at which {@link #latestDelayed} is sent. */
  private long latestSendNanos;

  /** Notes a message that a node receives. */
  void onReceived(Packet packet) {
    if (Packet.isClient(packet.src())) {
      unansweredRequests.add(packet.id());
      latestRequestByClient.put(packet.src(), packet.id());
    }
  }

  /** Notes a message that a node has written, and returns how long that message has to wait. */
  long delayNanos(StdoutLine message, long nowNanos) {
    if (message.dest().isEmpty() || unansweredRequests.isEmpty()) {
      return 0;
    }
    if (Packet.isClient(message.dest())) {
      onReply(message.dest());
      return 0;
    }
    if (!counter.count(message, nowNanos, /* isThrottled= */ engagement != null)) {
      return 0;
    }
    if (engagement == null) {
      int clientCount = Math.min(MAX_COUNTED_CLIENTS, unansweredRequests.size());
      if (counter.repetitionCount() <= REPETITIONS_PER_CLIENT * clientCount) {
        return 0;
      }
      engagement = new Engagement(nowNanos, Set.copyOf(unansweredRequests));
    }
    latestDelayed = message;
    latestSendNanos = Math.max(latestSendNanos, nowNanos) + SPACING_NANOS;
    return latestSendNanos - nowNanos;
  }

  private void onReply(String client) {
    Long request = latestRequestByClient.remove(client);
    if (request == null) {
      return;
    }
    counter.discount(REPETITIONS_PER_REPLY * unansweredRequests.size());
    unansweredRequests.remove(request);
    if (engagement != null && engagement.stuckRequests().contains(request)) {
      engagement = null;
    }
  }

  /** Returns whether a loop has run for so long that it will never answer its client. */
  boolean hasEndlessLoop(long nowNanos) {
    return engagement != null && nowNanos - engagement.sinceNanos() >= ENDLESS_NANOS;
  }

  /**
   * Returns a message of a loop that was delayed and has then ended by itself, if there was one.
   */
  Optional<StdoutLine> messageOfFinishedLoop(long nowNanos) {
    boolean isRunning = engagement != null && nowNanos - latestSendNanos < NANOS_PER_SECOND;
    return isRunning ? Optional.empty() : Optional.ofNullable(latestDelayed);
  }
}
