package dev.glomers.protocol;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.ContainerSerializer;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.StaticListSerializerBase;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes a collection or a map to Jackson's serializer in its {@link StableOrder}. */
final class StableOrderSerializer extends ContainerSerializer<Object>
    implements ContextualSerializer {
  private static final long serialVersionUID = 1L;

  private final JsonSerializer<Object> delegate;

  private StableOrderSerializer(JsonSerializer<Object> delegate) {
    super(Object.class);
    this.delegate = delegate;
  }

  /** Wraps one of Jackson's own serializers. A custom serializer decides on the order itself. */
  @SuppressWarnings("unchecked") // A sorted copy of a set is a set, and that of a map is a map.
  static JsonSerializer<?> wrap(JsonSerializer<?> serializer) {
    return serializer instanceof ContainerSerializer
            || serializer instanceof StaticListSerializerBase
        ? new StableOrderSerializer((JsonSerializer<Object>) serializer)
        : serializer;
  }

  private static Object ordered(Object container) {
    return container instanceof Map<?, ?> map
        ? StableOrder.of(map)
        : StableOrder.of((Collection<?>) container);
  }

  @Override
  public void serialize(Object container, JsonGenerator out, SerializerProvider provider)
      throws IOException {
    delegate.serialize(ordered(container), out, provider);
  }

  @Override
  public void serializeWithType(
      Object container, JsonGenerator out, SerializerProvider provider, TypeSerializer types)
      throws IOException {
    delegate.serializeWithType(ordered(container), out, provider, types);
  }

  @Override
  public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property)
      throws JsonMappingException {
    return wrap(provider.handleSecondaryContextualization(delegate, property));
  }

  @Override
  public boolean isEmpty(SerializerProvider provider, Object container) {
    return delegate.isEmpty(provider, container);
  }

  @Override
  public boolean hasSingleElement(Object container) {
    return container instanceof Collection<?> elements && elements.size() == 1;
  }

  @Override
  public @Nullable JavaType getContentType() {
    return delegate instanceof ContainerSerializer<?> inner ? inner.getContentType() : null;
  }

  @Override
  public @Nullable JsonSerializer<?> getContentSerializer() {
    return delegate instanceof ContainerSerializer<?> inner ? inner.getContentSerializer() : null;
  }

  @Override
  protected ContainerSerializer<?> _withValueTypeSerializer(TypeSerializer types) {
    return delegate instanceof ContainerSerializer<?> inner
        ? (ContainerSerializer<?>) wrap(inner.withValueTypeSerializer(types))
        : this;
  }
}
