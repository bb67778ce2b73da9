package dev.glomers.guest.wasm;

import dev.glomers.guest.StdoutLine;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.network.Packet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Delays the messages of a retry or forwarding loop that keeps a client waiting. Without latency,
 * such a loop sends so many messages that the simulation would take minutes to reach the client's
 * timeout. A real network would slow the loop down too.
 *
 * <p>The throttle engages only if a message is repeated faster than any timer could send it, and
 * the repetitions have brought the waiting clients hardly any reply. It delays only such messages,
 * and disengages as soon as one of the clients that were waiting gets its reply.
 */
final class LoopThrottle {
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** Most requests never see this many messages in a second, so their messages are not parsed. */
  private static final int UNEXAMINED_MESSAGES = 500;

  /** The most copies of a message that a timer sends in a second, because a sleep lasts 1 ms. */
  private static final int MAX_COPIES_OF_TIMER = 1000;

  /** The repetitions within a second, for each waiting client, at which the throttle engages. */
  private static final int REPETITIONS_PER_CLIENT = 200;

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

  /** The counts since {@link #countingSinceNanos}. */
  private final Map<String, Integer> copiesByContent = new HashMap<>();

  /**
   * The contents that have had more copies than a timer sends. Each further copy is a repetition.
   */
  private final Set<String> loopContents = new HashSet<>();

  private long countingSinceNanos;
  private int messageCount;
  private int repetitionCount;

  private boolean isEngaged;
  private long engagedAtNanos;

  /** The IDs of the requests that were unanswered when the throttle engaged. */
  private Set<Long> stuckRequests = Set.of();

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
      stuckRequests = new HashSet<>(unansweredRequests);
    }
    if (!isEngaged) {
      return 0;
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
    int justified = REPETITIONS_PER_REPLY * unansweredRequests.size();
    messageCount = Math.max(0, messageCount - justified);
    repetitionCount = Math.max(0, repetitionCount - justified);
    unansweredRequests.remove(request);
    if (stuckRequests.contains(request)) {
      isEngaged = false;
    }
  }

  private void restartCounting(long nowNanos) {
    countingSinceNanos = nowNanos;
    messageCount = 0;
    repetitionCount = 0;
    copiesByContent.clear();
    if (!isEngaged) {
      loopContents.clear();
    }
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
    if (copiesByContent.merge(content, 1, Integer::sum) > MAX_COPIES_OF_TIMER) {
      loopContents.add(content);
    }
    boolean isRepetition = loopContents.contains(content);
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
