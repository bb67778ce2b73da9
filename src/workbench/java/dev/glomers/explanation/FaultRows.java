package dev.glomers.explanation;

import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.explanation.recording.Transcript.FaultEvent;
import dev.glomers.explanation.recording.Transcript.Transition;
import dev.glomers.simulation.fault.Fault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the faults that began before an anomaly into rows. Each fault has one row for its start,
 * and one for its end if that came before the anomaly too.
 */
final class FaultRows {
  /** A shrunk run seldom keeps more faults than this. */
  private static final int MAX_FAULTS = 6;

  /** A kill or a restart reaches the real processes of all its nodes within this time. */
  private static final long MAX_NANOS_BETWEEN_NODES = 100_000_000;

  /** The rows of each fault, of which the first is its start. */
  private final List<List<Row>> faults = new ArrayList<>();

  private final Map<String, List<Row>> latestByName = new HashMap<>();

  FaultRows(Transcript transcript) {
    for (FaultEvent event : transcript.faultEvents()) {
      // Kills and pauses are taken from the transitions, which a user or a disk can cause too.
      if (!List.of(Fault.KILL.id(), Fault.PAUSE.id()).contains(event.fault())) {
        add(event.fault(), event.isStart(), new Row.FaultEdge(event));
      }
    }
    for (Row.NodeEvent event : joinTransitions(transcript.transitions())) {
      boolean isOfKill = List.of("killed", "started").contains(event.transition());
      add((isOfKill ? Fault.KILL : Fault.PAUSE).id(), !event.isRunning(), event);
    }
  }

  /** Ignores an end without a start, which is the first start of a node. */
  private void add(String name, boolean isStart, Row row) {
    if (isStart) {
      List<Row> fault = new ArrayList<>(List.of(row));
      faults.add(fault);
      latestByName.put(name, fault);
    } else if (latestByName.containsKey(name)) {
      latestByName.get(name).add(row);
    }
  }

  /** Returns one row for all nodes that make the same transition together. */
  private static List<Row.NodeEvent> joinTransitions(List<Transition> transitions) {
    List<Row.NodeEvent> events = new ArrayList<>();
    int from = 0;
    while (from < transitions.size()) {
      Transition first = transitions.get(from);
      List<String> nodes =
          transitions.subList(from, transitions.size()).stream()
              .takeWhile(next -> next.name().equals(first.name()))
              .takeWhile(next -> next.timeNanos() - first.timeNanos() <= MAX_NANOS_BETWEEN_NODES)
              .map(Transition::node)
              .sorted(Comparator.comparingInt(String::length).thenComparing(String::compareTo))
              .toList();
      events.add(new Row.NodeEvent(first.timeNanos(), nodes, first.name()));
      from += nodes.size();
    }
    return events;
  }

  /**
   * Returns the rows. A partition that has dropped nothing has none. Of too many faults, it prefers
   * those during which a shown message was dropped, and then the latest.
   */
  List<Row> select(Focus focus, List<RecordedMessage> shown) {
    Comparator<List<Row>> byStart = Comparator.comparingLong(fault -> fault.get(0).timeNanos());
    return faults.stream()
        .filter(fault -> fault.get(0).timeNanos() <= focus.endNanos())
        .filter(fault -> !isPartition(fault) || spansDrop(fault, focus.serverMessages()))
        .sorted(
            Comparator.comparing((List<Row> fault) -> spansDrop(fault, shown))
                .thenComparing(byStart)
                .reversed())
        .limit(MAX_FAULTS)
        .sorted(byStart)
        .flatMap(List::stream)
        .filter(row -> row.timeNanos() <= focus.endNanos())
        .toList();
  }

  private static boolean isPartition(List<Row> fault) {
    return fault.get(0) instanceof Row.FaultEdge start && !start.event().blockedSenders().isEmpty();
  }

  private static boolean spansDrop(List<Row> fault, List<RecordedMessage> messages) {
    return messages.stream()
        .filter(RecordedMessage::wasDropped)
        .map(RecordedMessage::droppedNanos)
        .filter(nanos -> nanos >= fault.get(0).timeNanos())
        .anyMatch(nanos -> fault.size() == 1 || nanos <= fault.get(1).timeNanos());
  }
}
