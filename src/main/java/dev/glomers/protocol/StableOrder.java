package dev.glomers.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the sets and maps whose iteration order differs between runs of the JVM, so that a seed
 * always produces the same messages. {@code Set.of} and {@code Map.of} shuffle their elements on
 * purpose, and the order of a hash table of enums depends on identity hash codes. Every other
 * collection keeps its order.
 */
final class StableOrder {
  /** The classes of the results of {@code Set.of} and {@code Map.of} with two or more entries. */
  private static final List<Class<?>> SHUFFLING_CLASSES =
      List.of(Set.of(1, 2).getClass(), Set.of(1, 2, 3).getClass(), Map.of(1, 1, 2, 2).getClass());

  private StableOrder() {}

  /** Returns the collection itself if its order is the same in every run, or else a sorted copy. */
  static Collection<?> of(Collection<?> elements) {
    if (!(elements instanceof Set<?> set) || !orderVaries(set.getClass(), set)) {
      return elements;
    }
    return new LinkedHashSet<>(sorted(set, element -> new JsonWriter().value(element).toString()));
  }

  /** Returns the map itself if its order is the same in every run, or else a sorted copy. */
  static Map<?, ?> of(Map<?, ?> map) {
    if (map instanceof LinkedHashMap || !orderVaries(map.getClass(), map.keySet())) {
      return map;
    }
    Map<Object, Object> copy = new LinkedHashMap<>();
    for (Object key : sorted(map.keySet(), MapperFallback::fieldName)) {
      copy.put(key, map.get(key));
    }
    return copy;
  }

  /** Orders a container that is either a map or a collection. */
  static Object ofContainer(Object container) {
    return container instanceof Map<?, ?> map ? of(map) : of((Collection<?>) container);
  }

  private static boolean orderVaries(Class<?> container, Set<?> keys) {
    if (keys.size() < 2) {
      return false;
    } else if (container == HashMap.class || container == HashSet.class) {
      return anyHashCodeVaries(keys);
    }
    return SHUFFLING_CLASSES.contains(container);
  }

  private static boolean anyHashCodeVaries(Collection<?> values) {
    for (Object value : values) {
      if (hashCodeVaries(value)) {
        return true;
      }
    }
    return false;
  }

  /** Returns false only if the value's hash code is known to depend on nothing but its content. */
  private static boolean hashCodeVaries(@Nullable Object value) {
    if (value == null || value instanceof String || value instanceof Json) {
      return false;
    } else if (value instanceof Optional<?> optional) {
      return hashCodeVaries(optional.orElse(null));
    } else if (value instanceof Collection<?> elements) {
      return anyHashCodeVaries(elements);
    } else if (value instanceof Map<?, ?> map) {
      return anyHashCodeVaries(map.keySet()) || anyHashCodeVaries(map.values());
    } else if (value instanceof Record) {
      return RecordLayout.of(value.getClass()).components().stream()
          .anyMatch(component -> hashCodeVaries(component.valueIn(value)));
    }
    return value instanceof Enum || !value.getClass().getName().startsWith("java.");
  }

  /** Sorts values of one comparable class in their natural order, and others by their texts. */
  @SuppressWarnings("unchecked") // A comparable class is comparable to itself.
  private static List<Object> sorted(Set<?> values, Function<Object, String> toText) {
    List<Object> list = new ArrayList<>(values);
    Object first = list.get(0);
    if (first instanceof Comparable
        && list.stream().allMatch(value -> value != null && value.getClass() == first.getClass())) {
      list.sort((left, right) -> ((Comparable<Object>) left).compareTo(right));
    } else {
      Map<Object, String> texts = new HashMap<>();
      list.forEach(value -> texts.put(value, toText.apply(value)));
      list.sort(Comparator.comparing(texts::get));
    }
    return list;
  }
}
