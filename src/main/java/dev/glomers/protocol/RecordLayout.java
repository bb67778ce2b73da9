package dev.glomers.protocol;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.glomers.protocol.text.JsonBuffer;
import dev.glomers.protocol.text.ReservedFields;
import dev.glomers.protocol.text.SnakeCase;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a record class, found once by reflection and used for reading and writing.
 *
 * <p>A record is normally an object with one field for each component. A {@link Tuple}, or a record
 * with {@code @JsonFormat(shape = ARRAY)}, is an array of its components. Every component is
 * required unless it is an {@code Optional}.
 *
 * @param isArray whether the JSON form is an array and not an object
 * @param components the record's components, in the order of their declaration
 * @param constructor the record's canonical constructor
 * @param hasReservedField whether a component has the name of one of the {@link ReservedFields}
 * @param duplicateName a JSON name that several components have, or null if all names differ
 */
record RecordLayout(
    boolean isArray,
    List<Component> components,
    Constructor<?> constructor,
    boolean hasReservedField,
    @Nullable String duplicateName) {
  private static final ClassValue<RecordLayout> CACHE =
      Reflection.cachePerClass(RecordLayout::inspect);

  /**
   * One component of a record.
   *
   * @param jsonName the name of the component's field in a JSON object
   * @param encodedName the quoted name and a colon in UTF-8, ready to be copied into a message
   * @param isOptional whether the component is an {@code Optional}, which JSON may omit
   */
  @SuppressWarnings("ArrayRecordComponent") // Components are never compared or modified.
  record Component(
      String jsonName, byte[] encodedName, Type type, boolean isOptional, Method accessor) {
    Object valueIn(Object record) {
      return Reflection.callGetter(accessor, record);
    }
  }

  static RecordLayout of(Class<?> recordType) {
    return CACHE.get(recordType);
  }

  /** Throws unless each component can have a field of its own in a JSON object. */
  void requireDistinctNames() {
    if (duplicateName != null) {
      throw new IllegalArgumentException(
          constructor.getDeclaringClass().getName()
              + " has two components with the JSON name \""
              + duplicateName
              + "\"; rename one of them");
    }
  }

  private static RecordLayout inspect(Class<?> type) {
    if (!type.isRecord()) {
      throw new IllegalArgumentException(
          "the body of a message must be a record, not a " + type.getName());
    }
    List<Component> components = new ArrayList<>();
    List<Class<?>> parameterTypes = new ArrayList<>();
    List<String> names = new ArrayList<>();
    boolean hasReservedField = false;
    String duplicateName = null;
    for (RecordComponent component : type.getRecordComponents()) {
      Method accessor = component.getAccessor();
      accessor.setAccessible(true);
      String name = jsonName(component);
      if (names.contains(name)) {
        duplicateName = name;
      }
      names.add(name);
      hasReservedField |= ReservedFields.NAMES.contains(name);
      JsonBuffer label = new JsonBuffer().string(name).put(':');
      byte[] encodedName = label.toByteArray();
      boolean isOptional = component.getType() == Optional.class;
      components.add(
          new Component(name, encodedName, component.getGenericType(), isOptional, accessor));
      parameterTypes.add(component.getType());
    }
    try {
      Constructor<?> constructor =
          type.getDeclaredConstructor(parameterTypes.toArray(new Class<?>[0]));
      constructor.setAccessible(true);
      return new RecordLayout(
          isWrittenAsArray(type), components, constructor, hasReservedField, duplicateName);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " has no canonical constructor", e);
    }
  }

  private static boolean isWrittenAsArray(Class<?> type) {
    JsonFormat format = type.getAnnotation(JsonFormat.class);
    return Tuple.class.isAssignableFrom(type)
        || (format != null && format.shape() == JsonFormat.Shape.ARRAY);
  }

  /** Returns the name that {@code @JsonProperty} gives, or else the Java name in snake case. */
  private static String jsonName(RecordComponent component) {
    JsonProperty property = component.getAccessor().getAnnotation(JsonProperty.class);
    return property == null || property.value().isEmpty()
        ? SnakeCase.of(component.getName())
        : property.value();
  }
}
