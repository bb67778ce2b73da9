package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.JsonTree;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A field in one type of message between a counter's nodes, with all the numbers that it carried.
 *
 * @param isMap whether the field holds a number for each node, rather than a single number
 */
record CounterField(String type, String name, boolean isMap, List<Entry> entries) {
  /** Limits the work for nodes that make up the names of their fields. */
  private static final int MAX_FIELDS = 12;

  /** The fewest messages on a link by which batches of deltas differ from totals. */
  private static final int MIN_BATCHES = 4;

  /**
   * One number in a message.
   *
   * @param owner the node under whose id the number stands, or else the sender
   */
  record Entry(TracedMessage message, String owner, long number) {
    boolean reached(ClientCall read) {
      return message.dest().equals(read.node()) && message.arrivedNanos() <= read.endNanos();
    }
  }

  /** Returns the fields that ever hold a number other than 0. */
  static List<CounterField> allIn(RunRecord record) {
    Collector collector = new Collector(List.copyOf(record.nodes()), new LinkedHashMap<>());
    for (TracedMessage message : record.peerMessages()) {
      collector.visit(message, message.body(), "", message.src(), false);
    }
    return collector.fields.values().stream()
        .filter(field -> field.entries.stream().anyMatch(entry -> entry.number != 0))
        .limit(MAX_FIELDS)
        .toList();
  }

  private record Collector(List<String> nodes, Map<String, CounterField> fields) {
    void visit(TracedMessage message, JsonTree value, String path, String owner, boolean isMap) {
      if (value.integer().isPresent()) {
        fields
            .computeIfAbsent(
                message.type() + " " + path,
                unused -> new CounterField(message.type(), path, isMap, new ArrayList<>()))
            .entries
            .add(new Entry(message, owner, value.integer().get()));
      } else if (value.isArray() && value.elements().size() == nodes.size()) {
        for (int i = 0; i < nodes.size(); i++) {
          if (value.get(i).integer().isPresent()) {
            visit(message, value.get(i), path, nodes.get(i), true);
          }
        }
      }
      for (int i = 0; i < value.fieldNames().size(); i++) {
        String name = value.fieldNames().get(i);
        if (nodes.contains(name)) {
          visit(message, value.get(i), path, name, true);
        } else if (!Numbers.isBookkeeping(name) && name.chars().noneMatch(Character::isDigit)) {
          visit(
              message,
              value.get(i).unquoted(),
              path.isEmpty() ? name : path + "." + name,
              owner,
              isMap);
        }
      }
    }
  }

  /** Returns whether the numbers are running totals of their owners, and not single deltas. */
  boolean holdsShares(CounterHistory history) {
    long fitting =
        entries.stream().filter(entry -> history.isRunningTotal(entry.owner, entry.number)).count();
    return 10 * fitting >= 9L * entries.size() && !holdsSingleDeltas(history);
  }

  /** Returns whether each number is the delta of an add, or the sum of a batch of adds. */
  boolean holdsDeltas(CounterHistory history) {
    if (isMap || holdsShares(history)) {
      return false;
    }
    // Totals repeat what earlier messages said, so on one link they sum to much more than the adds.
    Map<List<String>, Long> sumsByLink = new HashMap<>();
    entries.forEach(
        entry ->
            sumsByLink.merge(
                List.of(entry.owner, entry.message.dest()), Math.abs(entry.number), Long::sum));
    return holdsSingleDeltas(history)
        || (entries.size() >= MIN_BATCHES * sumsByLink.size()
            && sumsByLink.entrySet().stream()
                .allMatch(
                    link ->
                        link.getValue()
                            <= 2
                                * CounterHistory.magnitudeOf(
                                    history.addsAt(link.getKey().get(0)))));
  }

  private boolean holdsSingleDeltas(CounterHistory history) {
    long maxDelta =
        history.adds().stream()
            .mapToLong(add -> Math.abs(CounterHistory.deltaOf(add)))
            .max()
            .orElse(0);
    return !isMap && entries.stream().allMatch(entry -> Math.abs(entry.number) <= maxDelta);
  }

  /** Returns the entries that reached a read's node before it replied, in order of arrival. */
  List<Entry> entriesThatReached(ClientCall read) {
    return entries.stream()
        .filter(entry -> entry.reached(read))
        .sorted(Comparator.comparingLong(entry -> entry.message.arrivedNanos()))
        .toList();
  }

  static long sumOf(List<Entry> entries) {
    return entries.stream().mapToLong(Entry::number).sum();
  }

  @Override
  public String toString() {
    return "the field %s of each %s message".formatted(Json.of(name), type);
  }
}
