package dev.glomers.processes;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.network.Packet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delays the messages of a retry or forwarding loop that keeps a client waiting. Without latency,
 * such a loop sends so many messages that the simulation would take minutes to reach the client's
 * timeout. A real network would slow the loop down too.
 *
 * <p>The throttle engages only after a thousand repetitions for each waiting client, lets the first
 * repetitions of each message in each second pass, and disengages when that request is answered.
 */
final class LoopThrottle {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** Most requests never see this many messages in a second, so their messages are not parsed. */
  private static final int UNEXAMINED_MESSAGES = 500;

  /** A message counts as a repetition once it has been sent this often within a second. */
  private static final int FREE_COPIES = 50;

  /** The repetitions within a second, for each waiting client, at which the throttle engages. */
  private static final int REPETITIONS_PER_CLIENT = 1000;

  private static final int MAX_COUNTED_CLIENTS = 10;

  /** The time between two delayed messages. */
  private static final long SPACING_NANOS = 5_000_000;

  /** A loop counts as endless after this time, which is twice the timeout of most clients. */
  private static final long ENDLESS_NANOS = 10 * NANOS_PER_SECOND;

  /** The IDs of the clients' requests without a reply, oldest first. Timeouts do not remove one. */
  private final Set<Long> unansweredRequests = new LinkedHashSet<>();

  private final Map<String, Long> latestRequestByClient = new HashMap<>();

  /** The counts since {@link #countingSinceNanos}, during which the oldest request was the same. */
  private final Map<String, Integer> copiesByContent = new HashMap<>();

  private long countingSinceNanos;
  private int messageCount;
  private int repetitionCount;

  private boolean isEngaged;
  private long engagedAtNanos;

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
      onReply(message.dest(), nowNanos);
      return 0;
    }
    if (nowNanos - countingSinceNanos >= NANOS_PER_SECOND) {
      restartCounting(nowNanos);
    }
    boolean isExamined = ++messageCount > UNEXAMINED_MESSAGES || isEngaged;
    if (!isExamined || !countAsRepetition(message)) {
      return 0;
    }
    int clientCount = Math.min(MAX_COUNTED_CLIENTS, unansweredRequests.size());
    if (!isEngaged && repetitionCount > REPETITIONS_PER_CLIENT * clientCount) {
      isEngaged = true;
      engagedAtNanos = nowNanos;
    }
    if (!isEngaged) {
      return 0;
    }
    latestDelayed = message;
    latestSendNanos = Math.max(latestSendNanos, nowNanos) + SPACING_NANOS;
    return latestSendNanos - nowNanos;
  }

  private void onReply(String client, long nowNanos) {
    Long request = latestRequestByClient.remove(client);
    if (unansweredRequests.iterator().next().equals(request)) {
      isEngaged = false;
      restartCounting(nowNanos);
    }
    unansweredRequests.remove(request);
  }

  private void restartCounting(long nowNanos) {
    countingSinceNanos = nowNanos;
    messageCount = 0;
    repetitionCount = 0;
    copiesByContent.clear();
  }

  /** Counts a message, and returns whether it is a repetition. A reply never is one. */
  private boolean countAsRepetition(StdoutLine message) {
    Map<String, Json> fields = new LinkedHashMap<>(Json.fieldsOf(message.body()).orElse(Map.of()));
    if (fields.containsKey("in_reply_to")) {
      return false;
    }
    // Each retry has a new ID, and the retry of a cas usually has new values.
    fields.remove("msg_id");
    if (!Packet.isNode(message.dest())) {
      fields.keySet().retainAll(Set.of("type", "key"));
    }
    String content = message.src() + " " + message.dest() + " " + fields;
    boolean isRepetition = copiesByContent.merge(content, 1, Integer::sum) > FREE_COPIES;
    repetitionCount += isRepetition ? 1 : 0;
    return isRepetition;
  }

  /** Returns whether a loop has run for so long that it will never answer its client. */
  boolean hasEndlessLoop(long nowNanos) {
    return isEngaged && nowNanos - engagedAtNanos >= ENDLESS_NANOS;
  }

  /**
   * Returns a message of a loop that was delayed and has then ended by itself, if there was one.
   */
  Optional<StdoutLine> messageOfFinishedLoop(long nowNanos) {
    boolean isRunning = isEngaged && nowNanos - latestSendNanos < NANOS_PER_SECOND;
    return isRunning ? Optional.empty() : Optional.ofNullable(latestDelayed);
  }
}
