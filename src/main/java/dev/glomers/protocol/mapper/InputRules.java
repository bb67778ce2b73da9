package dev.glomers.protocol.mapper;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import com.fasterxml.jackson.databind.type.ReferenceType;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes the mapper read optionals, containers and tuples as the fast binding would. */
final class InputRules extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1L;

  private final RecordRules rules;

  InputRules(RecordRules rules) {
    this.rules = rules;
  }

  @Override
  public JsonDeserializer<?> modifyReferenceDeserializer(
      DeserializationConfig config,
      ReferenceType type,
      BeanDescription bean,
      JsonDeserializer<?> deserializer) {
    return type.hasRawClass(Optional.class) ? new EmptyIfMissing(deserializer) : deserializer;
  }

  @Override
  public JsonDeserializer<?> modifyCollectionDeserializer(
      DeserializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonDeserializer<?> deserializer) {
    return new NullElementRule(deserializer, type);
  }

  @Override
  public JsonDeserializer<?> modifyMapDeserializer(
      DeserializationConfig config,
      MapType type,
      BeanDescription bean,
      JsonDeserializer<?> deserializer) {
    return new NullElementRule(deserializer, type);
  }

  @Override
  public JsonDeserializer<?> modifyArrayDeserializer(
      DeserializationConfig config,
      ArrayType type,
      BeanDescription bean,
      JsonDeserializer<?> deserializer) {
    return new NullElementRule(deserializer, type);
  }

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> deserializer) {
    RecordRules.requireDistinctNames(config, bean);
    boolean isTuple =
        bean.getBeanClass().isRecord()
            && bean.findExpectedFormat().getShape() == JsonFormat.Shape.ARRAY
            && deserializer instanceof BeanDeserializer standard
            && !standard.getValueInstantiator().canCreateUsingDelegate()
            && !standard.getValueInstantiator().canCreateUsingArrayDelegate();
    if (!isTuple) {
      return deserializer;
    }
    // Each annotated getter adds an element to those of the components.
    long getters =
        bean.findProperties().stream()
            .filter(
                property -> property.isExplicitlyIncluded() && !property.hasConstructorParameter())
            .count();
    int maxLength = bean.getBeanClass().getRecordComponents().length + (int) getters;
    return new LengthLimit(deserializer, maxLength);
  }

  /** Jackson would read a missing {@code Optional<Json>} as JSON's {@code null}. */
  private static final class EmptyIfMissing extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    EmptyIfMissing(JsonDeserializer<?> delegate) {
      super(delegate);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
      return new EmptyIfMissing(delegate);
    }

    @Override
    public Object getAbsentValue(DeserializationContext context) {
      return Optional.empty();
    }

    /** Jackson would read null as a present {@code Optional} if that contains another one. */
    @Override
    public Object getNullValue(DeserializationContext context) throws JsonMappingException {
      Object value = super.getNullValue(context);
      boolean isNested =
          value instanceof Optional<?> outer && outer.orElse(null) instanceof Optional;
      return isNested ? Optional.empty() : value;
    }
  }

  /**
   * Decides for each container within a record whether its elements may be null. Jackson has one
   * setting for a whole component, but the two levels of a {@code List<List<Json>>} differ.
   */
  private final class NullElementRule extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    private final JavaType container;

    NullElementRule(JsonDeserializer<?> delegate, JavaType container) {
      super(delegate);
      this.container = container;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
      return new NullElementRule(delegate, container);
    }

    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, @Nullable BeanProperty property)
        throws JsonMappingException {
      BeanProperty declared =
          property instanceof WithoutNullElements outer ? outer.declared : property;
      BeanProperty effective =
          declared != null && rejectsNull(declared) ? new WithoutNullElements(declared) : declared;
      return context.handleSecondaryContextualization(getDelegatee(), effective, container);
    }

    private boolean rejectsNull(BeanProperty property) {
      JsonSetter explicit = property.getAnnotation(JsonSetter.class);
      return property.getMember() != null
          && property.getMember().getDeclaringClass().isRecord()
          && !rules.representsNull(container.getContentType())
          && !container.getContentType().isJavaLangObject()
          && (explicit == null || explicit.contentNulls() == Nulls.DEFAULT);
    }
  }

  /** A view of a component as if it had {@code @JsonSetter(contentNulls = FAIL)}. */
  private static final class WithoutNullElements extends BeanProperty.Std {
    private static final long serialVersionUID = 1L;

    private final BeanProperty declared;

    WithoutNullElements(BeanProperty declared) {
      super(
          declared.getFullName(),
          declared.getType(),
          declared.getWrapperName(),
          declared.getMember(),
          declared.getMetadata().withNulls(declared.getMetadata().getValueNulls(), Nulls.FAIL));
      this.declared = declared;
    }

    @Override
    public <A extends Annotation> A getContextAnnotation(Class<A> type) {
      return declared.getContextAnnotation(type);
    }
  }

  /** Refuses the surplus elements of a tuple, which Jackson would skip like unknown fields. */
  private static final class LengthLimit extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    private final int maxLength;

    LengthLimit(JsonDeserializer<?> delegate, int maxLength) {
      super(delegate);
      this.maxLength = maxLength;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> delegate) {
      return new LengthLimit(delegate, maxLength);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      boolean isArray = parser.isExpectedStartArrayToken();
      JsonStreamContext array = parser.getParsingContext();
      Object tuple = super.deserialize(parser, context);
      if (isArray && array.getEntryCount() > maxLength) {
        throw JsonMappingException.from(parser, "more than " + maxLength + " elements");
      }
      return tuple;
    }
  }
}
