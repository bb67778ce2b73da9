package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Batch;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Entry;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The acknowledged entries that polls wrongly left out. A poll may return less than there is, so an
 * omission is wrong in only two cases: the poll <i>skips</i> the entry and returns a later entry,
 * or the last poll of a key at a node is <i>stuck</i> and returns nothing although the log goes on.
 */
final class Omissions {
  /** The number of omissions of each kind after which no further polls are examined. */
  private static final int MAX_OMISSIONS = 1000;

  /**
   * An entry that a poll left out.
   *
   * @param isFirst whether the poll returned all requested entries before this entry
   */
  record Omission(Batch batch, Send send, boolean isFirst) {
    String node() {
      return batch.node();
    }

    String key() {
      return batch.key();
    }

    boolean isSkip() {
      return send.offset() < batch.highestOffset();
    }

    /** Returns a sentence that states the omission. */
    String describe() {
      return isSkip()
          ? "A poll at %s from offset %d of key %s skipped offset %d."
              .formatted(node(), batch.from(), key(), send.offset())
          : "The last poll of key %s at %s returned nothing, but there is an entry at offset %d."
              .formatted(key(), node(), send.offset());
    }

    /** Adds the send and the poll to a finding that says why the entry is missing. */
    Finding explainedBy(Finding reason) {
      return reason.citing(send.call().messages()).citing(batch.toEvent());
    }
  }

  private final RunRecord record;
  private final LogHistory history;
  private final List<Omission> skipped = new ArrayList<>();
  private final List<Omission> stuck = new ArrayList<>();

  /** The first poll that returned an entry, by the node, the key and the entry. */
  private final Map<List<Object>, Batch> firstSightings = new HashMap<>();

  Omissions(RunRecord record, LogHistory history) {
    this.record = record;
    this.history = history;
    Map<List<String>, Batch> lastBatches = new LinkedHashMap<>();
    for (Batch batch : history.batches()) {
      for (Entry entry : batch.entries()) {
        firstSightings.putIfAbsent(List.of(batch.node(), batch.key(), entry), batch);
      }
      lastBatches.put(List.of(batch.node(), batch.key()), batch);
      collect(batch, batch.highestOffset(), skipped);
    }
    for (Batch batch : lastBatches.values()) {
      if (batch.isEmpty() && batch.call().isFinal()) {
        collect(batch, Long.MAX_VALUE, stuck);
      }
    }
  }

  private void collect(Batch batch, long endOffset, List<Omission> omissions) {
    if (omissions.size() >= MAX_OMISSIONS) {
      return;
    }
    Set<Entry> returned = new HashSet<>(batch.entries());
    boolean isFirst = true;
    for (Send send : history.requestedBy(batch)) {
      if (send.offset() >= endOffset) {
        return;
      }
      if (!returned.contains(send.entry()) && !send.call().isFinal()) {
        omissions.add(new Omission(batch, send, isFirst));
        isFirst = false;
      }
    }
  }

  List<Omission> skipped() {
    return skipped;
  }

  List<Omission> stuck() {
    return stuck;
  }

  /** Returns the first poll at a node that returned the entry of a send. */
  Optional<Batch> firstSighting(String node, Send send) {
    return Optional.ofNullable(firstSightings.get(List.<Object>of(node, send.key(), send.entry())));
  }

  /** Returns whether a poll at any node returned the entry of a send. */
  boolean wasEverReturned(Send send) {
    return record.nodes().stream().anyMatch(node -> firstSighting(node, send).isPresent());
  }

  /** Returns whether the polled node had acknowledged or returned the entry before the poll. */
  boolean nodeHadEntry(Omission omission) {
    return !record.transcript().wasKilledOrPaused(omission.node())
        && (firstSighting(omission.node(), omission.send)
                .filter(batch -> batch.call().precedes(omission.batch.call()))
                .isPresent()
            || (wasAcknowledgedBefore(omission.send, omission.batch)
                && !record.consultedPeer(omission.send.call())));
  }

  /** Returns whether the node of a poll had itself acknowledged a send before that poll. */
  static boolean wasAcknowledgedBefore(Send send, Batch batch) {
    return send.node().equals(batch.node()) && send.call().precedes(batch.call());
  }

  /** Returns whether no poll at any node returned an entry. */
  boolean allPollsAreEmpty() {
    return firstSightings.isEmpty();
  }

  /** Returns the number of different keys among some omissions. */
  static long countKeys(List<Omission> omissions) {
    return omissions.stream().map(Omission::key).distinct().count();
  }

  /** Returns the first omission of each poll. */
  static List<Omission> firstOfEachPoll(List<Omission> omissions) {
    return omissions.stream().filter(Omission::isFirst).toList();
  }
}
