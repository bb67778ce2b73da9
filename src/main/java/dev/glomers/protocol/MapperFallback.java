package dev.glomers.protocol;

import dev.glomers.protocol.mapper.MapperCustomizations;
import dev.glomers.protocol.mapper.MessageMapper;
import dev.glomers.protocol.mapper.ProtocolTypes;
import dev.glomers.protocol.text.JsonReader.ValueReader;
import java.lang.reflect.Type;
import java.util.Date;
import java.util.Map;

/**
 * The only way from the fast binding to Jackson's mapper. No code here names a class of Jackson's
 * data binding, so a node loads those classes only when one of its types needs them. The browser
 * build has no mapper, and replaces these methods.
 */
public final class MapperFallback {
  private MapperFallback() {}

  /**
   * Checks that messages can be converted to a class. The check creates the mapper only if the
   * conversion would create it too.
   *
   * @throws IllegalStateException if Jackson cannot create the class or one of its components
   */
  public static void requireReadable(Class<?> bodyClass) {
    if (!MapperCustomizations.isInfrastructure(bodyClass)) {
      for (Map.Entry<String, Type> use : BindingChoice.usesOfMapper(bodyClass).entrySet()) {
        mapper().requireReadable(use.getKey(), use.getValue());
      }
    }
  }

  /** Returns a function that reads a type with the mapper. */
  static ValueReader<?> reader(Type type) {
    return reader -> mapper().read(reader.readRawValue(), type);
  }

  /** Returns a function that reads a message's body, without its reserved fields. */
  static ValueReader<?> bodyReader(Class<?> bodyClass) {
    return reader -> mapper().readBody(reader, bodyClass);
  }

  /** Returns a value's JSON text in UTF-8, as the mapper writes it. */
  static byte[] write(Object value) {
    return mapper().write(value);
  }

  /** Appends a body's fields to a message whose reserved fields have been written. */
  static void writeBodyFields(JsonWriter out, Object body) {
    mapper().writeBodyFields(out, MessageType.of(body.getClass()), body);
  }

  /** Returns the name of the JSON field that represents a key of a map. */
  static String fieldName(Object key) {
    Class<?> type = key.getClass();
    boolean isPlain =
        key instanceof Number
            || key instanceof Json
            || !(key instanceof Date
                || BindingChoice.mapperTakesOver(type)
                || Reflection.jsonValueMethod(type).isPresent());
    return isPlain ? key.toString() : mapper().fieldName(key);
  }

  private static MessageMapper mapper() {
    return MessageMapper.current(
        new ProtocolTypes<>(
            Json.class, Json::ofTrustedText, Tuple.class, StableOrder::ofContainer));
  }
}
