package dev.glomers.simulation.world;

import dev.glomers.protocol.Json;
import dev.glomers.support.text.Secrets;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a user's beans as short texts, such as {@code logs["k1"]} with the value
 * {@code [(0, 7)]}.
 *
 * <p>Reading must never change a run. It therefore calls no method of the user's classes, not even
 * {@code toString} or {@code hashCode}, and it creates no bean. An object that it cannot read in
 * this way, such as a collaborator or a lambda, is left out.
 */
public final class BeanFields {
  /** A map with more entries shows only its size. */
  private static final int MAX_MAP_ENTRIES = 100;

  /** A collection that is no list, and has more elements, shows only its size. */
  private static final int MAX_SCANNED_ELEMENTS = 1000;

  private static final int MAX_ENTRIES = 300;
  private static final int MAX_TEXT_LENGTH = 60;
  private static final int MAX_DEPTH = 4;

  private static final List<Class<?>> SCALARS =
      List.of(
          String.class,
          Number.class,
          Boolean.class,
          Character.class,
          AtomicBoolean.class,
          Duration.class,
          Instant.class);

  private final List<Object> beans;
  private final Map<String, String> entries = new LinkedHashMap<>();

  private BeanFields(List<Object> beans) {
    this.beans = beans;
  }

  /**
   * Returns the texts by the names of their fields.
   *
   * @param beans the challenge, and then its helpers, whose fields get the name of their class
   */
  static Map<String, String> read(List<Object> beans) {
    BeanFields fields = new BeanFields(beans);
    for (int i = 0; i < beans.size(); i++) {
      Object bean = beans.get(i);
      fields.addFields(i == 0 ? "" : bean.getClass().getSimpleName() + ".", bean, 0);
    }
    return fields.entries;
  }

  /** Returns whether a class is neither the JDK's, nor ours, nor generated as a lambda or proxy. */
  static boolean isUserClass(Class<?> type) {
    String name = type.getName();
    return !type.isArray()
        && !type.isSynthetic()
        && !isJdkClass(type)
        && !name.contains("$$")
        && List.of(
                "dev.glomers.",
                "io.quarkus.",
                "io.smallrye.",
                "org.jboss.",
                "org.slf4j.",
                "com.fasterxml.")
            .stream()
            .noneMatch(name::startsWith);
  }

  /** Returns the fields of a user's object, or the elements of one of the JDK's collections. */
  static List<Object> partsOf(Object value) {
    Collection<?> parts = readFields(value, /* withStatic= */ false).values();
    if (isJdkClass(value.getClass()) && value instanceof Map<?, ?> map) {
      parts = map.values();
    } else if (isJdkClass(value.getClass()) && value instanceof Collection<?> elements) {
      parts = elements;
    }
    return parts.stream()
        .limit(MAX_MAP_ENTRIES)
        .filter(Objects::nonNull)
        .map(Object.class::cast)
        .toList();
  }

  private static boolean isJdkClass(Class<?> type) {
    return type.getName().startsWith("java.") || type.getName().startsWith("jdk.");
  }

  private void addFields(String prefix, Object object, int depth) {
    // A static field holds a node's state too, unless it is a constant.
    readFields(object, /* withStatic= */ depth == 0)
        .forEach((name, value) -> add(prefix + name, value, depth + 1));
  }

  /** Gives each entry of a map and each field of an object its own name, to show small changes. */
  @SuppressWarnings("ReferenceEquality") // A user's equals method must not run.
  private void add(String name, @Nullable Object value, int depth) {
    if (entries.size() >= MAX_ENTRIES || beans.stream().anyMatch(bean -> bean == value)) {
      return;
    }
    if (value instanceof Map<?, ?> map && isSmallJdkMap(map) && depth < MAX_DEPTH) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        add(name + "[" + textOf(entry.getKey(), depth) + "]", entry.getValue(), depth + 1);
      }
    } else if (value != null && isMutableUserObject(value) && depth < MAX_DEPTH) {
      addFields(name + ".", value, depth);
    } else {
      describe(value, depth).ifPresent(text -> entries.put(name, cut(text)));
    }
  }

  private static boolean isSmallJdkMap(Map<?, ?> map) {
    return isJdkClass(map.getClass()) && map.size() <= MAX_MAP_ENTRIES;
  }

  private static boolean isMutableUserObject(Object value) {
    return isUserClass(value.getClass()) && !(value instanceof Record || value instanceof Enum);
  }

  private static String textOf(@Nullable Object value, int depth) {
    return cut(describe(value, depth).orElse("…"));
  }

  /** Returns a value as one line, or empty if the value cannot be read safely. */
  private static Optional<String> describe(@Nullable Object value, int depth) {
    if (value == null || value instanceof Json) {
      return Optional.of(String.valueOf(value));
    } else if (value instanceof Enum<?> constant) {
      return Optional.of(constant.name());
    } else if (depth > MAX_DEPTH + 1) {
      return Optional.empty();
    } else if (value.getClass().isArray()) {
      return Optional.of(describeEnd(Array.getLength(value), i -> Array.get(value, i), depth));
    } else if (isUserClass(value.getClass())) {
      List<String> parts = new ArrayList<>();
      readFields(value, /* withStatic= */ false)
          .forEach((name, field) -> parts.add(name + "=" + textOf(field, depth + 1)));
      return Optional.of("(" + String.join(", ", parts) + ")");
    } else if (value instanceof CompletableFuture<?> future) {
      return Optional.of(future.isDone() ? "completed" : "pending");
    }
    return isJdkClass(value.getClass()) ? describeJdkValue(value, depth) : Optional.empty();
  }

  private static Optional<String> describeJdkValue(Object value, int depth) {
    if (SCALARS.stream().anyMatch(type -> type.isInstance(value))) {
      return Optional.of(value instanceof String ? "\"" + value + "\"" : value.toString());
    } else if (value instanceof Optional<?> optional) {
      return optional.isEmpty() ? Optional.of("empty") : describe(optional.get(), depth + 1);
    } else if (value instanceof AtomicReference<?> reference) {
      return describe(reference.get(), depth + 1);
    } else if (value instanceof Map.Entry<?, ?> entry) {
      return Optional.of(
          textOf(entry.getKey(), depth + 1) + ": " + textOf(entry.getValue(), depth + 1));
    } else if (value instanceof Map<?, ?> map) {
      return Optional.of(
          isSmallJdkMap(map)
              ? describeElements(map.entrySet(), depth)
              : "[" + map.size() + " entries]");
    } else if (value instanceof Collection<?> elements) {
      return Optional.of(describeElements(elements, depth));
    }
    return Optional.empty();
  }

  private static String describeElements(Collection<?> elements, int depth) {
    if (elements instanceof List<?> list) {
      return describeEnd(list.size(), list::get, depth);
    } else if (elements.size() > MAX_SCANNED_ELEMENTS) {
      return "[" + elements.size() + " elements]";
    }
    Object[] copy = elements.toArray();
    return describeEnd(copy.length, i -> copy[i], depth);
  }

  /** Shows as many of the last elements as fit, because those are usually the newest. */
  private static String describeEnd(int size, IntFunction<@Nullable Object> element, int depth) {
    int room = MAX_TEXT_LENGTH - ("[" + size + " more, ]").length();
    String shown = "";
    int hidden = size;
    while (hidden > 0) {
      String next = textOf(element.apply(hidden - 1), depth + 1);
      if (!shown.isEmpty() && next.length() + ", ".length() + shown.length() > room) {
        break;
      }
      shown = shown.isEmpty() ? next : next + ", " + shown;
      hidden--;
    }
    return "[" + (hidden == 0 ? "" : hidden + " more, ") + shown + "]";
  }

  /** Conceals the secrets in a text before it is shortened, while they can still be recognized. */
  private static String cut(String whole) {
    String text = Secrets.concealIn(whole);
    return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH - 1) + "…";
  }

  private static Map<String, @Nullable Object> readFields(Object object, boolean withStatic) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    for (Class<?> type = object.getClass(); isUserClass(type); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        boolean isStatic = Modifier.isStatic(field.getModifiers());
        if (!field.isSynthetic() && (!isStatic || (withStatic && !isConstant(field)))) {
          try {
            field.setAccessible(true);
            values.put(field.getName(), field.get(object));
          } catch (IllegalAccessException | RuntimeException closedModule) {
            // The field is left out.
          }
        }
      }
    }
    return values;
  }

  private static boolean isConstant(Field field) {
    Class<?> type = field.getType();
    return Modifier.isFinal(field.getModifiers())
        && (type.isPrimitive() || type == String.class || type == Duration.class);
  }
}
