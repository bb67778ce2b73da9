package dev.glomers.explanation.focus;

import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import dev.glomers.explanation.recording.RecordedMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Tells the anomaly's value from other numbers with the same digits, such as a round, a term or an
 * offset. A <i>place</i> is a field of one type of message, or a column of a table in that field. A
 * place holds the clients' values only if each of its numbers has come from a client, with the same
 * key.
 */
final class ValuePlaces {
  /** The number of messages of each type that the estimate is based on. */
  private static final int SAMPLE_SIZE = 100;

  private static final Pattern KEY_IN_NAME = Pattern.compile("(?:.*[^\\dnc])?(\\d{1,9})");

  /** A number in a message, with its key if the message names one for it. */
  private record Occurrence(String place, Optional<Long> key, long number) {}

  private final Focus focus;
  private final Subject subject;

  /** The client's call that sent the value, or empty if a node has chosen it. */
  private final Optional<Call> source;

  /**
   * The ID of the first request with each number, with and without its key. Filled on first use.
   */
  private final Map<Occurrence, Long> firstInputIds = new HashMap<>();

  private final Map<String, Set<String>> otherPlacesByType = new HashMap<>();

  ValuePlaces(Focus focus, Optional<Call> source) {
    this.focus = focus;
    subject = focus.subject();
    this.source = source;
  }

  /** Returns whether a message has the value's number under other keys, and not under its own. */
  boolean isAboutOtherKeys(RecordedMessage message) {
    List<Long> keys =
        occurrencesIn(message).stream()
            .filter(each -> each.number() == subject.value().orElseThrow())
            .flatMap(each -> each.key().stream())
            .toList();
    return !keys.isEmpty() && !keys.contains(subject.key().orElseThrow());
  }

  /** Returns the places of the value's number in a message if none of them holds values. */
  Set<String> findLookalikes(RecordedMessage message) {
    Set<String> places = placesOfValue(message);
    // A store's messages have one type, whatever the nodes keep in it.
    Set<String> others =
        message.exchange().get(0).isToService()
            ? Set.of("key")
            : otherPlacesByType.computeIfAbsent(message.type(), this::findOtherPlaces);
    return others.containsAll(places) ? places : Set.of();
  }

  private Set<String> placesOfValue(RecordedMessage message) {
    return occurrencesIn(message).stream()
        .filter(each -> each.number() == subject.value().orElseThrow())
        .filter(each -> each.key().stream().allMatch(key -> key == subject.key().orElseThrow()))
        .map(Occurrence::place)
        .collect(Collectors.toSet());
  }

  /** Returns the places in one type of message that hold something other than clients' values. */
  private Set<String> findOtherPlaces(String type) {
    Set<String> others = new HashSet<>(Set.of("key"));
    Map<String, Set<Long>> numbersByPlace = new HashMap<>();
    List<RecordedMessage> messages =
        focus.serverMessages().stream().filter(message -> message.type().equals(type)).toList();
    for (int index = 0; index < messages.size(); index += messages.size() / SAMPLE_SIZE + 1) {
      RecordedMessage message = messages.get(index);
      for (Occurrence each : occurrencesIn(message)) {
        numbersByPlace.computeIfAbsent(each.place(), unused -> new HashSet<>()).add(each.number());
        if (source.isPresent() && findFirstInputId(each) > message.id()) {
          others.add(each.place());
        }
      }
    }
    // Beside a place with several values, a constant is more likely a term than a value.
    numbersByPlace.keySet().removeAll(others);
    if (subject.key().isEmpty()
        && numbersByPlace.values().stream().anyMatch(numbers -> numbers.size() > 1)) {
      numbersByPlace.values().removeIf(numbers -> numbers.size() > 1);
      others.addAll(numbersByPlace.keySet());
    }
    return others;
  }

  private long findFirstInputId(Occurrence occurrence) {
    if (firstInputIds.isEmpty()) {
      for (Call call : focus.run().calls()) {
        // Requests of another type may write to the same keys, as a cas does beside a write.
        if (call.type().equals(source.orElseThrow().type())
            || !call.request().body().get("key").isMissing()) {
          for (Occurrence input : occurrencesIn(call.request())) {
            firstInputIds.putIfAbsent(
                new Occurrence("", input.key(), input.number()), call.request().id());
            firstInputIds.putIfAbsent(
                new Occurrence("", Optional.empty(), input.number()), call.request().id());
          }
        }
      }
    }
    return firstInputIds.getOrDefault(
        new Occurrence("", occurrence.key(), occurrence.number()), Long.MAX_VALUE);
  }

  private List<Occurrence> occurrencesIn(RecordedMessage message) {
    List<Occurrence> found = new ArrayList<>();
    collect(message.body(), "", keyIn(message.exchange().get(0).body().get("key").text()), found);
    return found;
  }

  private void collect(JsonTree tree, String place, Optional<Long> key, List<Occurrence> found) {
    tree.integer().ifPresent(number -> found.add(new Occurrence(place, key, number)));
    if (tree.isObject()) {
      Optional<Long> ownKey = keyIn(tree.get("key").text()).or(() -> key);
      for (String name : RecordedMessage.payloadFields(tree)) {
        Optional<Long> named = keyIn(name);
        collect(
            tree.get(name),
            named.isPresent() ? place : name,
            keyOfNestedField(ownKey, named),
            found);
      }
    } else {
      for (JsonTree element : tree.elements()) {
        if (!element.isArray()) {
          collect(element, place, key, found);
        } else if (element.elements().size() == 3
            && element.get(0).isString()
            && keyIn(element.get(1).text()).isPresent()) {
          // The row is a named operation on a key, such as ["w",key,value].
          collect(element.get(2), place, keyIn(element.get(1).text()), found);
        } else {
          for (int column = 0; column < element.elements().size(); column++) {
            collect(element.get(column), place + "[" + column + "]", key, found);
          }
        }
      }
    }
  }

  /**
   * Returns the key to which a nested JSON field belongs. A numeric field name counts as a key,
   * except inside the anomaly's own key, where the number is something else, such as an offset.
   */
  private Optional<Long> keyOfNestedField(Optional<Long> outerKey, Optional<Long> innerKey) {
    boolean isBelowSubjectKey =
        outerKey.isPresent() && outerKey.get() == subject.key().orElseThrow();
    return isBelowSubjectKey ? outerKey : innerKey.or(() -> outerKey);
  }

  /**
   * Returns the key from which a name such as {@code 7} or {@code log-7} is built. In a name with
   * several numbers, such as {@code 7/3}, any of them may be the anomaly's key.
   */
  private Optional<Long> keyIn(String name) {
    if (subject.hasKeyInName(name)) {
      return Optional.of(subject.key().orElseThrow());
    }
    Matcher parts = KEY_IN_NAME.matcher(name);
    return subject.key().isPresent() && parts.matches()
        ? Optional.of(Long.parseLong(parts.group(1)))
        : Optional.empty();
  }
}
