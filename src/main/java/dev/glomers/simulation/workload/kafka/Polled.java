package dev.glomers.simulation.workload.kafka;

import dev.glomers.simulation.workload.kafka.Log.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A reply to a poll, whether or not the commit that follows it succeeded.
 *
 * @param number how many replies of the run had shown messages before
 * @param logs the polled messages of each key that has any
 * @param all the same, and keys without messages that the reply has too
 */
record Polled(int number, int process, String node, List<Entries> logs, List<Entries> all) {
  /** By key, those without messages last. */
  Map<String, List<List<Number>>> messages() {
    Map<String, List<List<Number>>> messages = new LinkedHashMap<>();
    for (Entries log : logs) {
      Stream<List<Number>> places =
          log.places.stream().map(place -> List.of(place.offset(), place.message()));
      messages.put(String.valueOf(log.key), places.toList());
    }
    all.forEach(log -> messages.putIfAbsent(String.valueOf(log.key), List.of()));
    return messages;
  }

  /** The polled messages of one key, in words. */
  String brief(Entries entries) {
    return "process %d at %s polled %s".formatted(process, node, entries);
  }

  @Override
  public String toString() {
    return logs.toString();
  }

  /**
   * Messages of one key.
   *
   * @param from the requested offset
   * @param places in the order of the reply
   * @param last their highest offset; -1 if there are none
   */
  record Entries(int key, long from, List<Place> places, long last) {
    Entries(int key, long from, List<Place> places) {
      this(key, from, places, highest(places));
    }

    private static long highest(List<Place> places) {
      long last = -1;
      for (Place place : places) {
        last = Math.max(last, place.offset());
      }
      return last;
    }

    @Override
    public String toString() {
      return "key %d from %d".formatted(key, from)
          + places.stream()
              .map(place -> place.offset() + "=" + place.message())
              .collect(Collectors.joining(", ", places.isEmpty() ? "" : ": ", ""));
    }
  }
}
