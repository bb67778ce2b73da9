package dev.glomers.guest.wasm;

import dev.glomers.guest.StdoutLine;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonFields;
import dev.glomers.simulation.network.Packet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes the messages of a loop for the {@link LoopThrottle}, and counts them in windows of one
 * second. A <i>repetition</i> is a request that has been sent more often within a window than any
 * timer could send it, so heartbeats and periodic gossip are never repetitions.
 */
final class RepetitionCounter {
  private static final long WINDOW_NANOS = 1_000_000_000;

  /** Most windows have fewer messages than this, so their messages are never parsed. */
  private static final int UNEXAMINED_MESSAGES = 500;

  /** The most copies of a message that a timer sends in a window, because a sleep lasts 1 ms. */
  private static final int MAX_COPIES_OF_TIMER = 1000;

  private long windowStartNanos;

  // The counts of the current window.
  private int messageCount;
  private int repetitionCount;
  private final Map<String, Integer> copiesByContent = new HashMap<>();

  /** The contents that have had more copies than a timer sends. */
  private final Set<String> loopContents = new HashSet<>();

  /**
   * Counts a message between servers, and returns whether it is a repetition.
   *
   * @param isThrottled whether the loops are being delayed. A delayed loop is too slow to be
   *     recognized again, so the counter then remembers the known loops and examines every message.
   */
  boolean count(StdoutLine message, long nowNanos, boolean isThrottled) {
    if (nowNanos - windowStartNanos >= WINDOW_NANOS) {
      startWindow(nowNanos);
      if (!isThrottled) {
        loopContents.clear();
      }
    }
    messageCount++;
    if (messageCount <= UNEXAMINED_MESSAGES && !isThrottled) {
      return false;
    }
    return contentOfRequest(message).map(this::countCopy).orElse(false);
  }

  /** Returns the number of repetitions in the current window, less the discounted ones. */
  int repetitionCount() {
    return repetitionCount;
  }

  /**
   * Subtracts some messages from the counts of the current window, because they did useful work.
   */
  void discount(int messages) {
    messageCount = Math.max(0, messageCount - messages);
    repetitionCount = Math.max(0, repetitionCount - messages);
  }

  private void startWindow(long nowNanos) {
    windowStartNanos = nowNanos;
    messageCount = 0;
    repetitionCount = 0;
    copiesByContent.clear();
  }

  /** Counts one copy of a request, and returns whether that copy is a repetition. */
  private boolean countCopy(String content) {
    if (copiesByContent.merge(content, 1, Integer::sum) > MAX_COPIES_OF_TIMER) {
      loopContents.add(content);
    }
    boolean isRepetition = loopContents.contains(content);
    if (isRepetition) {
      repetitionCount++;
    }
    return isRepetition;
  }

  /** Returns the text that all retries of a request share, or empty if the message is a reply. */
  private static Optional<String> contentOfRequest(StdoutLine message) {
    Map<String, Json> fields = new LinkedHashMap<>(JsonFields.of(message.body()).orElse(Map.of()));
    if (fields.containsKey("in_reply_to")) {
      return Optional.empty();
    }
    // Each retry has a new ID, and the retry of a cas usually has new values.
    fields.remove("msg_id");
    if (!Packet.isNode(message.dest())) {
      fields.keySet().retainAll(Set.of("type", "key"));
    }
    return Optional.of(message.src() + " " + message.dest() + " " + fields);
  }
}
