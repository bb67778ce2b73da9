package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.History.Clue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How one value spread through the cluster. The <i>origin</i> is the node to which a client wrote
 * the value, and the <i>reader</i> is the node whose later read did not return the value.
 */
final class Propagation {
  /** The most messages, and also the most kills, that a timeline shows. */
  private static final int MAX_TIMELINE_ENTRIES = 6;

  private record Event(long timeNanos, String line) {
    static Event at(long timeNanos, String description) {
      return new Event(timeNanos, Phrases.timelineEntry(timeNanos, description));
    }
  }

  private final Clue clue;
  private final Transcript transcript;

  /** The messages that carried the value, in the order in which they were sent. */
  private final List<TracedMessage> carriers = new ArrayList<>();

  /** For each server except the origin, the first message that delivered the value to it. */
  private final Map<String, TracedMessage> firstDeliveries = new HashMap<>();

  /** For each server that received the value before the read, when it last received the value. */
  private final Map<String, Long> lastReceivedNanos = new LinkedHashMap<>();

  /** Traces the value that the clue's first operation wrote and its second operation missed. */
  Propagation(Clue clue, Transcript transcript) {
    this.clue = clue;
    this.transcript = transcript;
    lastReceivedNanos.put(origin(), writeNanos());
    ValueSearch.findCarriers(clue, transcript).forEach(this::addCarrier);
  }

  private void addCarrier(TracedMessage message) {
    if (!couldKnowValue(message.src(), message.sentNanos())) {
      // The search matched a number that means something else.
      return;
    }
    carriers.add(message);
    if (message.hasArrived() && !message.dest().equals(origin())) {
      firstDeliveries.merge(
          message.dest(),
          message,
          (known, next) -> next.arrivedNanos() < known.arrivedNanos() ? next : known);
    }
    if (message.arrivedNanos() < readNanos()) {
      lastReceivedNanos.merge(message.dest(), message.arrivedNanos(), Math::max);
    }
  }

  private boolean couldKnowValue(String server, long timeNanos) {
    TracedMessage delivery = firstDeliveries.get(server);
    return server.equals(origin()) || (delivery != null && delivery.arrivedNanos() <= timeNanos);
  }

  Clue clue() {
    return clue;
  }

  String origin() {
    return clue.originOperation().node();
  }

  String reader() {
    return clue.conflictingOperation().node();
  }

  long writeNanos() {
    return clue.originOperation().invokedAtNanos();
  }

  long readNanos() {
    return clue.conflictingOperation().invokedAtNanos();
  }

  List<TracedMessage> carriers() {
    return carriers;
  }

  /** Returns the servers that received the value before the read, beginning with the origin. */
  Set<String> holders() {
    return lastReceivedNanos.keySet();
  }

  /** Returns the message that first delivered the value to the reader, even after the read. */
  Optional<TracedMessage> deliveryToReader() {
    return Optional.ofNullable(firstDeliveries.get(reader()));
  }

  /** Returns whether the reader received the value before the read and was not killed since. */
  boolean readerHeldValue() {
    return holders().contains(reader()) && killNanos(reader()).isEmpty();
  }

  /** Returns when a server was killed after it last received the value and before the read. */
  Optional<Long> killNanos(String server) {
    long receivedNanos = lastReceivedNanos.getOrDefault(server, TracedMessage.NEVER);
    return transcript.firstKillNanos(server, receivedNanos, readNanos());
  }

  /**
   * Returns the hops from the origin to the reader; empty if the value never reached the reader.
   */
  List<TracedMessage> path() {
    List<TracedMessage> path = new ArrayList<>();
    TracedMessage hop = firstDeliveries.get(reader());
    while (hop != null) {
      path.add(0, hop);
      hop = firstDeliveries.get(hop.src());
    }
    return path;
  }

  /**
   * Returns the dropped carriers whose receivers did not get the value in another way. If some of
   * them were addressed to the reader, only those are returned.
   */
  List<TracedMessage> droppedCarriers() {
    List<TracedMessage> dropped =
        carriers.stream()
            .filter(message -> message.wasDropped() && !holders().contains(message.dest()))
            .toList();
    List<TracedMessage> toReader =
        dropped.stream().filter(message -> message.dest().equals(reader())).toList();
    return toReader.isEmpty() ? dropped : toReader;
  }

  /** Counts all messages that the origin sent to other servers since the write. */
  long messagesFromOrigin() {
    return transcript
        .messagesBetweenServers()
        .filter(message -> message.src().equals(origin()) && message.sentNanos() >= writeNanos())
        .count();
  }

  /** Returns the write, the most informative messages, the kills and the read, sorted by time. */
  List<String> timeline() {
    Set<TracedMessage> shown = mostInformativeCarriers();
    List<Event> events = new ArrayList<>();
    events.add(
        Event.at(writeNanos(), "a client sends " + clue.describeValue() + " to " + origin()));
    shown.forEach(message -> events.add(new Event(message.sentNanos(), message.toString())));
    holders().stream()
        .flatMap(node -> killNanos(node).map(time -> Event.at(time, node + " is killed")).stream())
        .limit(MAX_TIMELINE_ENTRIES)
        .forEach(events::add);
    String read =
        reader() + " replies to a " + clue.conflictingOperation().name() + " without the value";
    events.add(Event.at(readNanos(), read));
    events.sort(Comparator.comparingLong(Event::timeNanos));

    List<String> lines = new ArrayList<>(events.stream().map(Event::line).toList());
    if (carriers.size() > shown.size()) {
      lines.add("In all, " + Phrases.count(carriers.size(), "message") + " carried the value.");
    }
    return lines;
  }

  /**
   * Chooses the path to the reader if there is one. Otherwise chooses the first two and the last
   * dropped message, and fills up with the messages that brought the value to a new server.
   */
  private Set<TracedMessage> mostInformativeCarriers() {
    Set<TracedMessage> chosen = new LinkedHashSet<>(path());
    if (chosen.isEmpty()) {
      List<TracedMessage> dropped = droppedCarriers();
      dropped.stream().limit(2).forEach(chosen::add);
      if (!dropped.isEmpty()) {
        chosen.add(dropped.get(dropped.size() - 1));
      }
      carriers.stream()
          .filter(message -> message.equals(firstDeliveries.get(message.dest())))
          .limit(MAX_TIMELINE_ENTRIES - chosen.size())
          .forEach(chosen::add);
    }
    return chosen;
  }
}
