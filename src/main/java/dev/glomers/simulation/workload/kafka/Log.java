package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.kafka.Digest.Append;
import dev.glomers.simulation.workload.kafka.KafkaWorkload.SendOk;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One key's log, assembled from replies to clients. Offsets may have gaps. */
final class Log {
  /** All messages that were sent, in that order. */
  final List<Sent> messages = new ArrayList<>();

  private @Nullable Sent[] byNumber = {};

  /** The known places in the order of their offsets; where replies disagree, one of them. */
  private final List<Place> places = new ArrayList<>();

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
    final Append append;

    /** The first place that a client was told. */
    private @Nullable Place place;

    private @Nullable Polled firstPoll;

    private Sent(Append append) {
      this.append = append;
      place = append.told();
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
  static List<Log> assemble(int keys, List<Append> sends, List<Polled> polls) {
    List<Log> logs = Stream.generate(Log::new).limit(keys).toList();
    sends.forEach(append -> logs.get(append.key()).add(append));
    for (Polled poll : polls) {
      poll.logs().forEach(entries -> logs.get(entries.key()).show(entries, poll));
    }
    logs.forEach(Log::arrange);
    return logs;
  }

  private void add(Append append) {
    Sent sent = new Sent(append);
    messages.add(sent);
    if (byNumber.length <= append.message()) {
      byNumber = Arrays.copyOf(byNumber, 2 * append.message() + 16);
    }
    byNumber[append.message()] = sent;
    lastSend = append.invocation();
  }

  /** Null if nobody sent that message. */
  @Nullable Sent sent(int message) {
    return message >= 0 && message < byNumber.length ? byNumber[message] : null;
  }

  private void show(Polled.Entries entries, Polled poll) {
    for (Place place : entries.places()) {
      Sent sent = sent(place.message);
      if (sent != null) {
        sent.firstPoll = sent.firstPoll == null ? poll : sent.firstPoll;
        if (sent.place == null) {
          sent.place = place;
        } else if (sent.place.offset != place.offset) {
          duplicates.add(place);
        }
      }
    }
  }

  private void arrange() {
    for (Sent sent : messages) {
      if (sent.place != null) {
        arrange(sent.place);
      }
    }
    duplicates.forEach(this::arrange);
  }

  private void arrange(Place place) {
    int index = countUpTo(place.offset);
    if (index > 0 && places.get(index - 1).offset == place.offset) {
      conflicts.add(place);
    } else {
      places.add(index, place);
    }
  }

  private int countUpTo(long offset) {
    return countUpTo(places, Place::offset, offset);
  }

  /** How many of some things, which are in the order of their offsets, are at this one or below. */
  static <T> int countUpTo(List<T> sorted, ToLongFunction<T> offsets, long offset) {
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (offsets.applyAsLong(sorted.get(middle)) <= offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The highest known offset; -1 if there is none. */
  long last() {
    return places.isEmpty() ? -1 : places.get(places.size() - 1).offset;
  }

  Optional<Place> placeOf(int message) {
    Sent sent = sent(message);
    return sent == null ? Optional.empty() : sent.place();
  }

  /** The send that was told this place. */
  Optional<Operation> sendOf(Place place) {
    return Optional.ofNullable(sent(place.message))
        .map(sent -> sent.append.operation())
        .filter(send -> new SendOk(place.offset).equals(send.result()));
  }

  /** The message at a known offset. */
  Place at(long offset) {
    return places.get(countUpTo(offset) - 1);
  }

  /** The first message up to an offset that none of so many first polls showed; null if none. */
  @Nullable Place firstHidden(long offset, int polls) {
    for (int i = 0; i < places.size() && places.get(i).offset <= offset; i++) {
      Place place = places.get(i);
      Sent sent = sent(place.message);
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
    int next = countUpTo(before);
    return next < places.size() && places.get(next).offset < after ? places.get(next) : null;
  }
}
