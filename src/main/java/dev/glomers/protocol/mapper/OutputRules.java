package dev.glomers.protocol.mapper;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Makes the mapper write a record as the fast binding would, and makes its output the same in every
 * run of the JVM.
 */
final class OutputRules extends BeanSerializerModifier {
  private static final long serialVersionUID = 1L;

  private final UnaryOperator<Object> stableOrder;

  OutputRules(UnaryOperator<Object> stableOrder) {
    this.stableOrder = stableOrder;
  }

  @Override
  public List<BeanPropertyWriter> changeProperties(
      SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
    RecordRules.requireDistinctNames(config, bean);
    boolean isRecord = bean.getBeanClass().isRecord();
    Set<String> implicitGetters = implicitGetters(bean);
    boolean hasExplicitOrder = bean.getClassAnnotations().has(JsonPropertyOrder.class);
    List<BeanPropertyWriter> result = new ArrayList<>();
    List<BeanPropertyWriter> unordered = new ArrayList<>();
    for (BeanPropertyWriter property : properties) {
      if (!implicitGetters.contains(property.getName())) {
        result.add(property);
      } else if (!isRecord) {
        // In a record, a method such as isEmpty() is a helper and not a field of the message.
        (hasExplicitOrder ? result : unordered).add(property);
      }
    }
    // Reflection returns methods in no particular order.
    unordered.sort(Comparator.comparing(BeanPropertyWriter::getName));
    result.addAll(unordered);
    return result;
  }

  @Override
  public List<BeanPropertyWriter> orderProperties(
      SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
    if (!bean.getBeanClass().isRecord()) {
      return properties;
    }
    List<BeanPropertyWriter> result = new ArrayList<>(properties);
    for (int i = result.size() - 1;
        i >= 0 && result.get(i).getType().hasRawClass(Optional.class);
        i--) {
      result.set(i, new TrailingOptional(List.copyOf(properties.subList(i, properties.size()))));
    }
    return result;
  }

  /** Returns the names of the properties that consist only of a getter without annotations. */
  private static Set<String> implicitGetters(BeanDescription bean) {
    Set<String> components = new HashSet<>();
    if (bean.getBeanClass().isRecord()) {
      for (RecordComponent component : bean.getBeanClass().getRecordComponents()) {
        components.add(component.getName());
      }
    }
    Set<String> names = new HashSet<>();
    for (BeanPropertyDefinition property : bean.findProperties()) {
      if (!property.hasField()
          && !property.isExplicitlyIncluded()
          && !components.contains(property.getInternalName())) {
        names.add(property.getName());
      }
    }
    return names;
  }

  @Override
  public JsonSerializer<?> modifyCollectionSerializer(
      SerializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonSerializer<?> serializer) {
    return StableOrderSerializer.wrap(serializer, stableOrder);
  }

  @Override
  public JsonSerializer<?> modifyMapSerializer(
      SerializationConfig config,
      MapType type,
      BeanDescription bean,
      JsonSerializer<?> serializer) {
    return StableOrderSerializer.wrap(serializer, stableOrder);
  }

  /** Omits the empty components at the end of a tuple, where Jackson writes null. */
  private static final class TrailingOptional extends BeanPropertyWriter {
    private static final long serialVersionUID = 1L;

    /** This component and all later ones, each of which is an {@code Optional}. */
    private final List<BeanPropertyWriter> tail;

    TrailingOptional(List<BeanPropertyWriter> tail) {
      super(tail.get(0));
      this.tail = tail;
    }

    private TrailingOptional(TrailingOptional original, PropertyName name) {
      super(original, name);
      tail = original.tail;
    }

    @Override
    protected BeanPropertyWriter _new(PropertyName name) {
      return new TrailingOptional(this, name);
    }

    @Override
    public void serializeAsElement(Object bean, JsonGenerator out, SerializerProvider provider)
        throws Exception {
      for (BeanPropertyWriter component : tail) {
        if (component.get(bean) instanceof Optional<?> value && value.isPresent()) {
          super.serializeAsElement(bean, out, provider);
          return;
        }
      }
    }
  }
}
