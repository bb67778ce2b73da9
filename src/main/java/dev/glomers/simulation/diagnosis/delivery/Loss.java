package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A delivery that failed: the first message that carried some element of a set from one node to
 * another was dropped.
 *
 * @param retry the next message that carried the element on the same link, if there was one
 */
record Loss(TracedMessage message, int value, Optional<TracedMessage> retry) {
  /** A copy that follows sooner than this comes from a second handler, not from a timeout. */
  private static final long MIN_RETRY_DELAY_NANOS = 10_000_000;

  /** Returns all losses of a run. */
  static List<Loss> findAll(RunRecord record, ValueSearch search) {
    List<Loss> losses = new ArrayList<>();
    Map<List<String>, BitSet> sentByLink = new HashMap<>();
    Map<List<String>, Map<Integer, TracedMessage>> unrepeatedByLink = new LinkedHashMap<>();
    for (TracedMessage message : record.peerMessages()) {
      List<String> link = List.of(message.src(), message.dest());
      BitSet sent = sentByLink.computeIfAbsent(link, unused -> new BitSet());
      Map<Integer, TracedMessage> unrepeated =
          unrepeatedByLink.computeIfAbsent(link, unused -> new TreeMap<>());
      for (int value : search.elementsOf(message).stream().toArray()) {
        TracedMessage dropped = unrepeated.get(value);
        if (dropped != null && message.timeNanos() - dropped.timeNanos() > MIN_RETRY_DELAY_NANOS) {
          losses.add(new Loss(dropped, value, Optional.of(message)));
          unrepeated.remove(value);
        } else if (!sent.get(value) && message.wasDropped() && !message.isReply()) {
          unrepeated.put(value, message);
        }
        sent.set(value);
      }
    }
    for (Map<Integer, TracedMessage> unrepeated : unrepeatedByLink.values()) {
      unrepeated.forEach(
          (value, dropped) -> losses.add(new Loss(dropped, value, Optional.empty())));
    }
    return losses;
  }

  boolean wasRetried() {
    return retry.isPresent();
  }
}
