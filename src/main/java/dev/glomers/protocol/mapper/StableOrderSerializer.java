package dev.glomers.protocol.mapper;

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
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Passes a collection or a map to Jackson's serializer in an order that never varies. */
final class StableOrderSerializer extends ContainerSerializer<Object>
    implements ContextualSerializer {
  private static final long serialVersionUID = 1L;

  private final JsonSerializer<Object> delegate;
  private final UnaryOperator<Object> stableOrder;

  private StableOrderSerializer(
      JsonSerializer<Object> delegate, UnaryOperator<Object> stableOrder) {
    super(Object.class);
    this.delegate = delegate;
    this.stableOrder = stableOrder;
  }

  /** Wraps one of Jackson's own serializers. A custom serializer decides on the order itself. */
  @SuppressWarnings("unchecked") // A sorted copy of a set is a set, and that of a map is a map.
  static JsonSerializer<?> wrap(JsonSerializer<?> serializer, UnaryOperator<Object> stableOrder) {
    return serializer instanceof ContainerSerializer
            || serializer instanceof StaticListSerializerBase
        ? new StableOrderSerializer((JsonSerializer<Object>) serializer, stableOrder)
        : serializer;
  }

  @Override
  public void serialize(Object container, JsonGenerator out, SerializerProvider provider)
      throws IOException {
    delegate.serialize(stableOrder.apply(container), out, provider);
  }

  @Override
  public void serializeWithType(
      Object container, JsonGenerator out, SerializerProvider provider, TypeSerializer types)
      throws IOException {
    delegate.serializeWithType(stableOrder.apply(container), out, provider, types);
  }

  @Override
  public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property)
      throws JsonMappingException {
    return wrap(provider.handleSecondaryContextualization(delegate, property), stableOrder);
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
        ? (ContainerSerializer<?>) wrap(inner.withValueTypeSerializer(types), stableOrder)
        : this;
  }
}
