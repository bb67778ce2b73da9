package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Event;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.workload.History.Clue;
import java.util.ArrayList;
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
public final class Propagation {
  /** The most messages that the evidence shows. */
  private static final int MAX_SHOWN_MESSAGES = 5;

  /** A value that is younger than this at a final read may simply be on its way. */
  private static final long MIN_WITHHOLDING_NANOS = 1_500_000_000;

  private final RunRecord record;
  private final ClientValue value;
  private final ClientCall write;
  private final ClientCall read;

  /** The messages that carried the value, in the order in which they were sent. */
  private final List<TracedMessage> carriers = new ArrayList<>();

  /** For each server except the origin, the first message that delivered the value to it. */
  private final Map<String, TracedMessage> firstDeliveries = new HashMap<>();

  /** For each server that received the value before the read, when it last received the value. */
  private final Map<String, Long> lastReceivedNanos = new LinkedHashMap<>();

  /** Traces the value that the clue's first operation wrote and its second operation missed. */
  public static Optional<Propagation> of(Clue clue, RunRecord record, ValueSearch search) {
    return record
        .firstCallOf(clue.conflictingOperation())
        .flatMap(read -> of(ClientValue.of(clue), read, record, search));
  }

  /** Traces a value that a read missed. The result is empty if no client wrote the value. */
  public static Optional<Propagation> of(
      ClientValue value, ClientCall read, RunRecord record, ValueSearch search) {
    return search.writerOf(value).map(write -> new Propagation(value, write, read, record, search));
  }

  private Propagation(
      ClientValue value, ClientCall write, ClientCall read, RunRecord record, ValueSearch search) {
    this.record = record;
    this.value = value;
    this.write = write;
    this.read = read;
    lastReceivedNanos.put(origin(), write.startNanos());
    List<TracedMessage> all = search.carriersOf(value).toList();
    // The probes that follow the final reads may make a node send what it had withheld until then.
    boolean wasWithheld =
        read.isFinal()
            && !value.hasKey()
            && all.stream()
                .filter(message -> message.dest().equals(reader()) && !message.wasDropped())
                .allMatch(message -> message.id() > read.request().id())
            && read.startNanos() - write.startNanos() > MIN_WITHHOLDING_NANOS;
    all.stream()
        .filter(message -> !wasWithheld || message.id() < read.request().id())
        .forEachOrdered(this::addCarrier);
  }

  private void addCarrier(TracedMessage message) {
    if (!couldKnowValue(message.src(), message.timeNanos())) {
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
    if (message.arrivedNanos() <= read.endNanos()) {
      lastReceivedNanos.merge(message.dest(), message.arrivedNanos(), Math::max);
    }
  }

  private boolean couldKnowValue(String server, long timeNanos) {
    TracedMessage delivery = firstDeliveries.get(server);
    return server.equals(origin()) || (delivery != null && delivery.arrivedNanos() <= timeNanos);
  }

  public ClientValue value() {
    return value;
  }

  public ClientCall write() {
    return write;
  }

  public ClientCall read() {
    return read;
  }

  String origin() {
    return write.node();
  }

  public String reader() {
    return read.node();
  }

  List<TracedMessage> carriers() {
    return carriers;
  }

  /** Returns the servers that received the value before the read, beginning with the origin. */
  public Set<String> holders() {
    return lastReceivedNanos.keySet();
  }

  /** Returns the message that first delivered the value to the reader, even after the read. */
  public Optional<TracedMessage> deliveryToReader() {
    return deliveryTo(reader());
  }

  /** Returns the message that first delivered the value to a server other than the origin. */
  Optional<TracedMessage> deliveryTo(String server) {
    return Optional.ofNullable(firstDeliveries.get(server));
  }

  /** Returns when a holder first received the value. */
  long receivedNanos(String holder) {
    TracedMessage delivery = firstDeliveries.get(holder);
    return delivery == null ? write.request().arrivedNanos() : delivery.arrivedNanos();
  }

  /** Returns whether a message with the value reached the reader or was on its way there. */
  boolean wasSentToReader() {
    return carriers.stream()
        .anyMatch(message -> message.dest().equals(reader()) && !message.wasDropped());
  }

  /** Returns a clause such as "n0 acknowledged value 9". */
  String describeWrite() {
    return origin() + (write.isOk() ? " acknowledged " : " was given ") + value;
  }

  /** Returns whether the reader received the value before the read and was not killed since. */
  public boolean readerHeldValue() {
    return holders().contains(reader()) && killOf(reader()).isEmpty();
  }

  /** Returns a server's kill after it last received the value and before the read. */
  Optional<Event.Kill> killOf(String server) {
    long receivedNanos = lastReceivedNanos.getOrDefault(server, TracedMessage.NEVER);
    return record.firstKill(server, receivedNanos, read.startNanos());
  }

  /**
   * Returns the hops from the origin to the reader; empty if the value never reached the reader.
   */
  List<TracedMessage> path() {
    List<TracedMessage> path = new ArrayList<>();
    TracedMessage hop = firstDeliveries.get(reader());
    while (hop != null && !path.contains(hop)) {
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

  /** Returns the write, the most informative messages, the holders' kills and the read. */
  public List<Event> evidence() {
    List<Event> events = new ArrayList<>(List.of(write.request()));
    events.addAll(mostInformativeCarriers());
    holders().stream()
        .flatMap(node -> killOf(node).stream())
        .limit(MAX_SHOWN_MESSAGES)
        .forEach(events::add);
    events.add(
        new Event.Note(
            read.deadlineNanos(),
            "%s replies to a %s without the value".formatted(reader(), read.type())));
    return events;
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
          .limit(MAX_SHOWN_MESSAGES - chosen.size())
          .forEach(chosen::add);
    }
    return chosen;
  }
}
