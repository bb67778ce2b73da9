package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.Send;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.SendOk;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One key's log, assembled from replies to clients. Offsets may have gaps. */
final class Log {
  /** All messages that were sent, by number. */
  final Map<Integer, Sent> messages = new LinkedHashMap<>();

  /** The known places by offset; where replies disagree, one of them. */
  final NavigableMap<Long, Place> places = new TreeMap<>();

  /** Messages at an offset that already has another message. */
  final List<Place> conflicts = new ArrayList<>();

  /** Further places of messages that have one already. */
  final Set<Place> duplicates = new LinkedHashSet<>();

  /** The position of the last send's invocation. */
  int lastSend;

  /** A message at an offset. */
  record Place(int message, long offset) {}

  /** A message that a client sent. */
  static final class Sent {
    final Operation send;

    /** The first place that a client was told. */
    private @Nullable Place place;

    private @Nullable Polled firstPoll;

    private Sent(Operation send) {
      this.send = send;
    }

    Optional<Place> place() {
      return Optional.ofNullable(place);
    }

    boolean isShown() {
      return firstPoll != null;
    }
  }

  /**
   * The logs of the keys from 0.
   *
   * @param polls the polls that are known
   */
  static List<Log> assemble(int keys, List<Operation> sends, List<Polled> polls) {
    List<Log> logs = Stream.generate(Log::new).limit(keys).toList();
    for (Operation operation : sends) {
      Send send = operation.request(Send.class);
      Sent sent = new Sent(operation);
      Log log = logs.get(send.key());
      log.messages.put(send.msg(), sent);
      log.lastSend = operation.invocation();
      if (operation.isOk()) {
        sent.place = new Place(send.msg(), operation.result(SendOk.class).offset());
      }
    }
    for (Polled poll : polls) {
      poll.logs().forEach(entries -> logs.get(entries.key()).show(entries, poll));
    }
    logs.forEach(Log::arrange);
    return logs;
  }

  private void show(Polled.Entries entries, Polled poll) {
    for (Place place : entries.places()) {
      Sent sent = messages.get(place.message);
      if (sent != null) {
        sent.firstPoll = sent.firstPoll == null ? poll : sent.firstPoll;
        if (sent.place == null) {
          sent.place = place;
        } else if (!sent.place.equals(place)) {
          duplicates.add(place);
        }
      }
    }
  }

  private void arrange() {
    messages.values().forEach(sent -> sent.place().ifPresent(this::arrange));
    duplicates.forEach(this::arrange);
  }

  private void arrange(Place place) {
    if (places.putIfAbsent(place.offset, place) != null) {
      conflicts.add(place);
    }
  }

  Optional<Place> placeOf(int message) {
    return Optional.ofNullable(messages.get(message)).flatMap(Sent::place);
  }

  /** The send that was told this place. */
  Optional<Operation> sendOf(Place place) {
    return Optional.ofNullable(messages.get(place.message))
        .map(sent -> sent.send)
        .filter(send -> new SendOk(place.offset).equals(send.result()));
  }

  /** The message at a known offset. */
  Place at(long offset) {
    return places.ceilingEntry(offset).getValue();
  }

  /** The first message up to an offset that none of so many first polls showed; null if none. */
  @Nullable Place firstHidden(long offset, int polls) {
    for (Place place : places.headMap(offset, true).values()) {
      Sent sent = messages.get(place.message);
      if (sent == null || sent.firstPoll == null || sent.firstPoll.number() >= polls) {
        return place;
      }
    }
    return null;
  }

  /** The first message between two offsets; null if there is none. */
  @Nullable Place between(long before, long after) {
    if (after == before + 1) {
      return null;
    }
    Map.Entry<Long, Place> next = places.higherEntry(before);
    return next != null && next.getKey() < after ? next.getValue() : null;
  }
}
