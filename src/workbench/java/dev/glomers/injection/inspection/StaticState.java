package dev.glomers.injection.inspection;

import dev.glomers.injection.inspection.ReachableCode.StaticField;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Tells the static fields that can hold a node's state from constants. A field can hold state if
 * the code assigns it, or if its value is mutable. The value decides instead of the declared type,
 * because a {@code List} may be either. An object of a library counts as a constant unless it is a
 * kind of container, so loggers, patterns and JSON mappers are constants.
 */
final class StaticState {
  private static final List<Class<?>> CONTAINERS =
      List.of(
          Collection.class,
          Map.class,
          Appendable.class,
          BitSet.class,
          RandomGenerator.class,
          ThreadLocal.class);

  /** The beginnings of the names of the JDK's unmodifiable collections and maps. */
  private static final List<String> UNMODIFIABLE =
      List.of(
          "java.util.ImmutableCollections$",
          "java.util.Collections$Empty",
          "java.util.Collections$Singleton",
          "java.util.Collections$Unmodifiable");

  /** The user's objects that have been examined. They may refer to each other in a cycle. */
  private final Set<Object> visited = Collections.newSetFromMap(new IdentityHashMap<>());

  private StaticState() {}

  /**
   * Returns whether a field can hold state. Reading the field initializes its class.
   *
   * @param isAssigned whether code outside of static initializers assigns the field
   */
  static boolean canBeHeldBy(StaticField name, boolean isAssigned, ClassLoader loader) {
    try {
      Field field = Class.forName(name.className(), false, loader).getDeclaredField(name.name());
      // The compiler keeps the tables for enums and switches in synthetic fields.
      return !field.isSynthetic()
          && (isAssigned || new StaticState().isMutable(valueOf(field, null)));
    } catch (ReflectiveOperationException | LinkageError e) {
      return true; // The class cannot be initialized, which the node itself will report.
    }
  }

  private boolean isMutable(@Nullable Object value) throws IllegalAccessException {
    if (value == null) {
      return false;
    }
    Class<?> type = value.getClass();
    if (type.isArray()) {
      return Array.getLength(value) > 0;
    } else if (UNMODIFIABLE.stream().anyMatch(type.getName()::startsWith)) {
      return hasMutableElement(value);
    }
    return CONTAINERS.stream().anyMatch(container -> container.isInstance(value))
        || type.getName().startsWith("java.util.concurrent.atomic.")
        || hasMutableField(value);
  }

  private boolean hasMutableElement(Object container) throws IllegalAccessException {
    Object contents = container instanceof Map<?, ?> map ? map.values() : container;
    if (contents instanceof Collection<?> elements) {
      for (Object element : elements) {
        if (isMutable(element)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Examines the instance fields that the user's classes declare. */
  private boolean hasMutableField(Object object) throws IllegalAccessException {
    if (!visited.add(object)) {
      return false;
    }
    for (Class<?> type = object.getClass();
        type != null && UserClasses.contains(type);
        type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        int modifiers = field.getModifiers();
        if (!Modifier.isStatic(modifiers)
            && (!Modifier.isFinal(modifiers) || isMutable(valueOf(field, object)))) {
          return true;
        }
      }
    }
    return false;
  }

  private static @Nullable Object valueOf(Field field, @Nullable Object owner)
      throws IllegalAccessException {
    field.setAccessible(true);
    return field.get(owner);
  }
}
