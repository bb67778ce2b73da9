package dev.glomers.protocol.mapper;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;

/**
 * Looks for a part of a type that Jackson cannot create. Jackson itself reports most such parts
 * only when a message contains them, which may happen late in a run or never.
 */
final class ReadabilityCheck {
  private final DeserializationContext context;
  private final Set<JavaType> visited = new HashSet<>();

  ReadabilityCheck(ObjectMapper mapper) {
    context =
        ((DefaultDeserializationContext) mapper.getDeserializationContext())
            .createDummyInstance(mapper.getDeserializationConfig());
  }

  /**
   * Checks a type and the types of its elements and properties.
   *
   * @param place the class or component that has the type, for the error message
   * @throws IllegalStateException if Jackson cannot create one of the types
   */
  void require(String place, JavaType type) {
    if (!visited.add(type)) {
      return;
    }
    try {
      JsonDeserializer<?> deserializer = context.findRootValueDeserializer(type);
      String name = type.getRawClass().getName();
      if (deserializer instanceof AbstractDeserializer) {
        throw unreadable(place, name + " is abstract and has no @JsonTypeInfo");
      } else if (deserializer instanceof BeanDeserializer bean) {
        if (!bean.getValueInstantiator().canInstantiate()) {
          throw unreadable(place, name + " has neither a default constructor nor a @JsonCreator");
        }
        requireProperties(name, bean);
      } else if (type.getContentType() != null && !hasOwnDeserializer(type)) {
        require(place, type.getContentType());
      }
    } catch (JsonMappingException e) {
      throw unreadable(place, MappingErrors.reasonOf(e));
    }
  }

  /** A collection class of the application may create its elements in a way of its own. */
  private static boolean hasOwnDeserializer(JavaType container) {
    return !container.isArrayType() && !container.getRawClass().getName().startsWith("java.");
  }

  private void requireProperties(String className, BeanDeserializer bean) {
    for (Iterator<SettableBeanProperty> all = bean.properties(); all.hasNext(); ) {
      SettableBeanProperty property = all.next();
      // Only the components of a record are sure to occur in a message.
      boolean isComponent = bean.handledType().isRecord() && !property.isIgnorable();
      boolean choosesItsOwnClass =
          property.getAnnotation(JsonDeserialize.class) != null
              || property.getAnnotation(JsonTypeInfo.class) != null
              || property.getInjectableValueId() != null;
      if (isComponent && !choosesItsOwnClass) {
        require(className + "." + property.getName(), property.getType());
      }
    }
  }

  private static IllegalStateException unreadable(String place, String reason) {
    return new IllegalStateException("cannot read " + place + " from JSON: " + reason);
  }
}
