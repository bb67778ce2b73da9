package dev.glomers.protocol.mapper;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.glomers.protocol.text.JsonBuffer;
import dev.glomers.protocol.text.JsonReader;
import dev.glomers.protocol.text.JsonTypeException;
import dev.glomers.protocol.text.ReservedFields;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reads and writes the types that the fast binding does not handle, with Jackson's mapper. */
public final class MessageMapper {
  private static final byte[] BEFORE_ROOT_VALUE = "{\"value\":".getBytes(UTF_8);

  private static volatile @Nullable MessageMapper latest;

  private final ObjectMapper applicationMapper;
  private final ObjectMapper mapper;

  // These caches belong to one mapper, so they do not outlive a restart of the application.
  private final Map<Type, ObjectReader> readers = new ConcurrentHashMap<>();
  private final Map<Type, ObjectReader> bodyReaders = new ConcurrentHashMap<>();
  private final Map<Class<?>, Set<String>> hiddenFields = new ConcurrentHashMap<>();
  private final Map<Class<?>, Boolean> declaresType = new ConcurrentHashMap<>();
  private final Set<Type> readableTypes = ConcurrentHashMap.newKeySet();

  /**
   * Every value is read as the component of a record, so that the rules about null are the same for
   * the value itself as for the components of the records inside it.
   */
  interface Root<T> {
    T value();
  }

  record ValueRoot<T>(@JsonProperty(value = "value", required = true) T value) implements Root<T> {}

  /** The root for a message's body, which is an object even if its record is a tuple. */
  record BodyRoot<T>(
      @JsonProperty(value = "value", required = true) @JsonFormat(shape = JsonFormat.Shape.OBJECT)
          T value)
      implements Root<T> {}

  /** A body is written as the component of this record if it would otherwise be an array. */
  record AsObject(@JsonFormat(shape = JsonFormat.Shape.OBJECT) Object body) {}

  MessageMapper(ObjectMapper applicationMapper, ProtocolTypes<?> types) {
    this.applicationMapper = applicationMapper;
    mapper = ProtocolConventions.applyToCopyOf(applicationMapper, types);
  }

  /**
   * Returns the instance for the running application. Dev mode and tests restart Quarkus without
   * reloading this class, and each start has a mapper of its own.
   */
  public static MessageMapper current(ProtocolTypes<?> types) {
    ObjectMapper applicationMapper = ApplicationMapper.get();
    MessageMapper result = latest;
    if (result == null || !result.applicationMapper.equals(applicationMapper)) {
      result = new MessageMapper(applicationMapper, types);
      latest = result;
    }
    return result;
  }

  /** Drops the caches that refer to the classes of messages, so that these can be unloaded. */
  public static void forgetClasses() {
    latest = null;
    ApplicationMapper.discardStandalone();
    TypeFactory.defaultInstance().clearCache();
  }

  /**
   * Converts the text of one well-formed JSON value.
   *
   * @throws JsonTypeException if the value does not fit the type
   * @throws IllegalArgumentException if Jackson cannot create the type
   */
  public Object read(byte[] text, Type type) throws IOException {
    return read(
        text, type, readers.computeIfAbsent(type, key -> createReader(ValueRoot.class, key)));
  }

  private static Object read(byte[] text, Type type, ObjectReader reader) throws IOException {
    JsonBuffer root = new JsonBuffer().raw(BEFORE_ROOT_VALUE).raw(text).put('}');
    try {
      Root<?> result = reader.readValue(root.bytes(), 0, root.length());
      if (result.value() == null) {
        // A custom deserializer may return null.
        throw new JsonTypeException("null");
      }
      return result.value();
    } catch (JsonProcessingException e) {
      throw MappingErrors.translate(e, type);
    }
  }

  private ObjectReader createReader(Class<?> rootClass, Type type) {
    JavaType valueType = mapper.constructType(type);
    return mapper.readerFor(mapper.getTypeFactory().constructParametricType(rootClass, valueType));
  }

  /** Reads a body. The reserved fields are left out, or a {@code @JsonAnySetter} would get them. */
  public Object readBody(JsonReader reader, Class<?> bodyClass) throws IOException {
    Set<String> hidden = hiddenFields.computeIfAbsent(bodyClass, this::undeclaredReservedFields);
    JsonBuffer fields = new JsonBuffer().put('{');
    reader.forEachField(
        name -> {
          if (!hidden.contains(name)) {
            copyField(name, reader, fields);
          }
        });
    fields.put('}');
    ObjectReader bodyReader =
        bodyReaders.computeIfAbsent(bodyClass, key -> createReader(BodyRoot.class, key));
    return read(fields.toByteArray(), bodyClass, bodyReader);
  }

  private Set<String> undeclaredReservedFields(Class<?> bodyClass) {
    DeserializationConfig config = mapper.getDeserializationConfig();
    JavaType type = mapper.constructType(bodyClass);
    Set<String> names = new HashSet<>(ReservedFields.NAMES);
    config.introspect(type).findProperties().forEach(property -> names.remove(property.getName()));
    try {
      TypeDeserializer subtypes = config.findTypeDeserializer(type);
      if (subtypes != null) {
        names.remove(subtypes.getPropertyName());
      }
    } catch (JsonMappingException e) {
      throw MappingErrors.unreadable(bodyClass, e);
    }
    return names;
  }

  /** Returns the JSON text of a value, on one line. */
  public byte[] write(Object value) {
    byte[] text;
    try {
      text = mapper.writeValueAsBytes(value);
    } catch (JsonProcessingException e) {
      throw MappingErrors.unwritable(value, e);
    }
    JsonBuffer.replaceLineBreaks(text, 0, text.length);
    return text;
  }

  /** Appends the fields of a body to an object that already has the reserved fields. */
  public void writeBodyFields(JsonBuffer out, String messageType, Object body) {
    try {
      byte[] text = writeAsObject(body);
      JsonReader.read(
          text,
          0,
          text.length,
          reader -> copyBodyFields(reader, body.getClass(), messageType, out));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "cannot send " + body.getClass().getName() + " as a message: " + e.getMessage(), e);
    }
  }

  /** The body of a message is an object, even if its record is a tuple. */
  private byte[] writeAsObject(Object body) throws IOException {
    byte[] text = write(body);
    if (text[0] != '[') {
      return text;
    }
    byte[] wrapped = write(new AsObject(body));
    return JsonReader.read(
        wrapped,
        0,
        wrapped.length,
        reader -> {
          JsonBuffer object = new JsonBuffer();
          reader.forEachField(name -> object.raw(reader.readRawValue()));
          return object.toByteArray();
        });
  }

  private boolean hasTypeProperty(Class<?> bodyClass) {
    return mapper
        .getSerializationConfig()
        .introspect(mapper.constructType(bodyClass))
        .findProperties()
        .stream()
        .anyMatch(property -> property.getName().equals("type"));
  }

  private JsonBuffer copyBodyFields(
      JsonReader body, Class<?> bodyClass, String messageType, JsonBuffer out) throws IOException {
    body.forEachField(
        name -> {
          if (!name.equals("type")) {
            copyField(name, body, out);
          } else if (declaresType.computeIfAbsent(bodyClass, this::hasTypeProperty)) {
            byte[] type = body.readRawValue();
            ReservedFields.requireValidType(bodyClass, type);
            out.commaUnlessFirst().string(name).put(':').raw(type);
          } else if (!body.readString().equals(messageType)) {
            // A @JsonTypeInfo may write this field too, but it must agree with the message's type.
            throw new JsonTypeException("differs from the message's type, " + messageType);
          }
        });
    return out;
  }

  private static void copyField(String name, JsonReader reader, JsonBuffer out) throws IOException {
    out.commaUnlessFirst().string(name).put(':').raw(reader.readRawValue());
  }

  /** Returns the field name that the mapper gives a key of a map. */
  public String fieldName(Object key) {
    return mapper.valueToTree(Map.of(key, 0)).fieldNames().next();
  }

  /**
   * Checks that Jackson can create a type and everything in it.
   *
   * @param place the class or component that has the type, for the error message
   * @throws IllegalStateException if it cannot
   */
  public void requireReadable(String place, Type type) {
    if (!readableTypes.contains(type)) {
      new ReadabilityCheck(mapper).require(place, mapper.constructType(type));
      readableTypes.add(type);
    }
  }
}
