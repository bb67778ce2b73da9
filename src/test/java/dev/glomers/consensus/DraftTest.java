package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.glomers.protocol.Json;
import java.lang.management.ManagementFactory;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares a {@link Draft} with the {@link LinkedHashMap} that it imitates. */
class DraftTest {
  private static final int KEYS = 8;
  private static final int OPERATIONS = 33;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  /** A map, with an iterator and an entry that stay in use while other operations change it. */
  private static final class Subject {
    final Map<Json, Json> map;
    Iterator<Map.Entry<Json, Json>> iterator;
    Map.Entry<Json, Json> entry = Map.entry(Json.NULL, Json.NULL);

    Subject(Map<Json, Json> map) {
      this.map = map;
      iterator = map.entrySet().iterator();
    }

    /** Returns the text of an operation's result, or the class of its exception. */
    Object outcomeOf(int operation, Json key, Json value) {
      try {
        return String.valueOf(run(operation, key, value));
      } catch (RuntimeException e) {
        return e.getClass();
      }
    }

    private Object run(int operation, Json key, Json value) {
      return switch (operation) {
        case 0, 1, 2 -> map.put(key, value);
        case 3 -> map.remove(key);
        case 4 -> map.remove(key, value);
        case 5 -> map.putIfAbsent(key, value);
        case 6 -> map.replace(key, value);
        case 7 -> map.merge(key, value, (old, given) -> old.equals(given) ? null : given);
        case 8 -> map.compute(key, (same, old) -> old == null ? value : null);
        case 9 -> map.computeIfAbsent(key, same -> value);
        case 10 -> List.of(map.containsKey(key), map.containsValue(value), map.isEmpty());
        case 11 -> List.of(map.getOrDefault(key, value), map.size(), map.hashCode());
        case 12 -> List.of(map.keySet().contains(key), map.keySet().remove(key));
        case 13 -> map.keySet().removeAll(List.of(key, value));
        case 14 -> map.keySet().removeIf(other -> other.hashCode() % 4 == key.hashCode() % 4);
        case 15 -> map.values().remove(value);
        case 16 -> map.entrySet().remove(Map.entry(key, value));
        case 17 -> map.entrySet().removeIf(other -> other.getValue().equals(value));
        case 18 -> map.keySet().stream().limit(2).toList();
        case 19, 20 -> {
          iterator = map.entrySet().iterator();
          yield iterator.hasNext();
        }
        case 21, 22, 23 -> {
          entry = iterator.next();
          yield List.of(entry, iterator.hasNext());
        }
        case 24 -> entry.setValue(value);
        case 25 -> entry;
        case 26, 27 -> resultOf(iterator::remove);
        case 28 -> resultOf(() -> map.replaceAll((other, old) -> other.equals(key) ? value : old));
        case 29 -> List.of(entry.hashCode(), entry.equals(Map.entry(key, value)));
        case 30 -> List.of(map.equals(Map.of(key, value)), Map.copyOf(map).equals(map));
        case 31 -> map.values().stream().distinct().toList();
        default -> resultOf(key.equals(value) ? map::clear : () -> map.putAll(Map.of(value, key)));
      };
    }

    private static Object resultOf(Runnable action) {
      action.run();
      return "done";
    }
  }

  @Property(tries = 2000, seed = "1")
  void draftBehavesLikeACopyOfTheStateAndItsChangesReproduceThatCopy(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Map<Json, Json> state = new LinkedHashMap<>();
    for (int i = random.nextInt(2 * KEYS); i > 0; i--) {
      state.put(Json.of(random.nextInt(KEYS)), Json.of(random.nextInt(KEYS)));
    }
    Draft draft = new Draft(Collections.unmodifiableMap(state));
    Subject actual = new Subject(draft);
    Subject expected = new Subject(new LinkedHashMap<>(state));

    for (int step = random.nextInt(60); step > 0; step--) {
      int operation = random.nextInt(OPERATIONS);
      Json key = Json.of(random.nextInt(KEYS));
      Json value = Json.of(random.nextInt(KEYS));
      assertThat(actual.outcomeOf(operation, key, value))
          .as("operation %d", operation)
          .isEqualTo(expected.outcomeOf(operation, key, value));
    }

    assertThat(draft.toString()).isEqualTo(expected.map.toString());
    Json.of(draft.changes()).as(Changes.class).applyTo(state);
    assertThat(state.toString()).isEqualTo(expected.map.toString());
  }

  @Example
  void iteratorThatRemovesKeysIsNotDisturbedByOtherIterators() {
    Draft draft = new Draft(stateWithKeys(6));
    draft.remove(Json.of(0));
    List<Json> visited = new ArrayList<>();
    for (Iterator<Json> keys = draft.keySet().iterator(); keys.hasNext(); ) {
      visited.add(keys.next());
      keys.remove();
      assertThat(List.copyOf(draft.keySet())).hasSize(5 - visited.size());
    }
    assertThat(visited).hasToString("[1, 2, 3, 4, 5]");
  }

  @Example
  void entriesKeepTheirValuesAfterTheCommand() {
    Map<Json, Json> state = stateWithKeys(2);
    Draft draft = new Draft(state);
    List<Map.Entry<Json, Json>> entries = List.copyOf(draft.entrySet());
    draft.put(Json.of(0), Json.of(7));
    draft.resetTo(state);
    state.replaceAll((key, value) -> Json.of(8));
    assertThat(entries).hasToString("[0=7, 1=null]");
  }

  @Example
  void entriesAreWrittenAsThoseOfAnyOtherMap() {
    Map<Json, Json> state = stateWithKeys(2);
    assertThat(Json.of(List.copyOf(new Draft(state).entrySet())))
        .isEqualTo(Json.of(List.copyOf(state.entrySet())));
  }

  /** Allocated bytes measure the work, because they do not depend on the load of the machine. */
  @Example
  void readingAllocatesAtMostOneSmallViewForEachEntry() {
    Map<Json, Json> state = stateWithKeys(20_000);
    Map<String, Consumer<Map<Json, Json>>> reads =
        Map.of(
            "entrySet", map -> map.entrySet().forEach(entry -> entry.getValue().length()),
            "keySet", map -> map.keySet().forEach(Json::length),
            "values", map -> map.values().forEach(Json::length),
            "get", map -> state.keySet().forEach(map::get),
            "forEach", map -> map.forEach((key, value) -> {}),
            "stream", map -> assertThat(map.values().stream().allMatch(Json::isNull)).isTrue(),
            "containsValue", map -> assertThat(map.containsValue(Json.of(1))).isFalse(),
            "equals", map -> assertThat(map.equals(state)).isTrue(),
            "hashCode", map -> assertThat(map.hashCode()).isEqualTo(state.hashCode()));
    reads.forEach(
        (name, read) -> {
          read.accept(new Draft(state)); // The first run also loads classes.
          long before = THREADS.getCurrentThreadAllocatedBytes();
          read.accept(new Draft(state));
          long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;
          assertThat(bytes / state.size()).as(name).isLessThan(48);
        });
  }

  @Property
  void removingTheOldestKeysVisitsEachOfThemOnlyAFewTimes(@ForAll boolean keepsFirstKey) {
    Map<Json, Json> entries = stateWithKeys(1000);
    List<Json> visits = new ArrayList<>();
    Set<Map.Entry<Json, Json>> watchedEntries = new LinkedHashSet<>();
    for (Map.Entry<Json, Json> entry : entries.entrySet()) {
      watchedEntries.add(
          new SimpleEntry<>(entry) {
            @Override
            public Json getKey() {
              visits.add(entry.getKey());
              return entry.getKey();
            }
          });
    }
    Map<Json, Json> state =
        new LinkedHashMap<>(entries) {
          @Override
          public Set<Map.Entry<Json, Json>> entrySet() {
            return watchedEntries;
          }
        };
    Draft draft = new Draft(state);
    while (draft.size() > 900) {
      Iterator<Json> keys = draft.keySet().iterator();
      Json first = keys.next();
      draft.remove(keepsFirstKey ? keys.next() : first);
    }
    assertThat(visits.size()).isBetween(100, 1000);
  }

  private static Map<Json, Json> stateWithKeys(int count) {
    Map<Json, Json> state = new LinkedHashMap<>();
    IntStream.range(0, count).forEach(key -> state.put(Json.of(key), Json.NULL));
    return state;
  }

  @Example
  void readingEveryEntryChangesNothing() {
    Draft draft = new Draft(Map.of(Json.of(1), Json.of(2)));
    assertThat(new ArrayList<>(draft.entrySet())).hasSize(1);
    assertThat(draft.changes()).isEqualTo(Changes.NONE);
  }
}
