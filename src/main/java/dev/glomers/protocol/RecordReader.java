package dev.glomers.protocol;

import dev.glomers.protocol.RecordLayout.Component;
import dev.glomers.protocol.text.JsonReader;
import dev.glomers.protocol.text.JsonReader.ValueReader;
import dev.glomers.protocol.text.JsonTypeException;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads instances of one record class from the JSON form that {@link RecordLayout} describes. */
final class RecordReader implements ValueReader<Object> {
  private final RecordLayout layout;
  private final Function<Type, ValueReader<?>> readerForType;
  private final Map<String, Integer> indexByJsonName = new HashMap<>();

  /**
   * The reader of each component, or null before the first use. The constructor cannot create the
   * readers, because a record may contain its own type and would then recurse forever.
   */
  private volatile ValueReader<?> @Nullable [] componentReaders;

  RecordReader(Class<?> recordType, Function<Type, ValueReader<?>> readerForType) {
    this.readerForType = readerForType;
    layout = RecordLayout.of(recordType);
    List<Component> components = layout.components();
    for (int i = 0; i < components.size(); i++) {
      indexByJsonName.put(components.get(i).jsonName(), i);
    }
  }

  /** Reads a whole record. Fields that are not components of the record are ignored. */
  @Override
  public Object read(JsonReader reader) throws IOException {
    return read(reader, layout.isArray());
  }

  private Object read(JsonReader reader, boolean isArray) throws IOException {
    reader.requireNotNull();
    Builder builder = newBuilder();
    if (isArray) {
      builder.readElements(reader);
    } else {
      layout.requireDistinctNames();
      reader.forEachField(name -> builder.readField(name, reader));
    }
    return builder.build();
  }

  /** Returns the reader for a message's body, which is an object even if the record is a tuple. */
  ValueReader<?> forBody() {
    return layout.isArray() ? reader -> read(reader, /* isArray= */ false) : this;
  }

  /** Returns an empty builder, for a caller that iterates over an object's fields itself. */
  Builder newBuilder() {
    ValueReader<?>[] readers = componentReaders;
    if (readers == null) {
      readers =
          layout.components().stream()
              .map(component -> readerForType.apply(component.type()))
              .toArray(ValueReader<?>[]::new);
      componentReaders = readers;
    }
    return new Builder(readers);
  }

  /** Collects the components of one record instance, in any order. */
  final class Builder {
    private final ValueReader<?>[] readers;

    /** The constructor's arguments. An argument is null until its component has been read. */
    private final @Nullable Object[] arguments;

    private Builder(ValueReader<?>[] readers) {
      this.readers = readers;
      arguments = new Object[readers.length];
    }

    /**
     * Reads the current value as the component with the given JSON name.
     *
     * @return false, leaving the value unread, if the record has no such component
     */
    boolean readField(String jsonName, JsonReader reader) throws IOException {
      Integer index = indexByJsonName.get(jsonName);
      if (index == null) {
        return false;
      }
      arguments[index] = readers[index].read(reader);
      return true;
    }

    private void readElements(JsonReader reader) throws IOException {
      reader.forEachElement(
          index -> {
            if (index == readers.length) {
              throw new JsonTypeException("more than " + readers.length + " elements");
            }
            boolean isNull = reader.isNull();
            try {
              arguments[index] = readers[index].read(reader);
            } catch (JsonTypeException unfit) {
              Class<?> record = layout.constructor().getDeclaringClass();
              throw isNull
                  ? JsonTypeException.nullInTuple(record, layout.components().get(index).jsonName())
                  : unfit;
            }
          });
    }

    /**
     * Creates the record.
     *
     * @throws JsonTypeException if a required component is missing or the constructor throws
     */
    Object build() throws JsonTypeException {
      for (int i = 0; i < arguments.length; i++) {
        if (arguments[i] == null) {
          Component missing = layout.components().get(i);
          if (!missing.isOptional()) {
            throw JsonTypeException.missingField(missing.jsonName());
          }
          arguments[i] = Optional.empty();
        }
      }
      try {
        return layout.constructor().newInstance(arguments);
      } catch (ReflectiveOperationException e) {
        throw JsonTypeException.rejected(e);
      }
    }
  }
}
