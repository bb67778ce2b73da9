package dev.glomers.protocol.mapper;

import com.fasterxml.jackson.annotation.JacksonInject;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonBackReference;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import dev.glomers.protocol.text.SnakeCase;
import java.lang.reflect.RecordComponent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the mapper the protocol's rules for records, as if they were annotations: a {@code Tuple}
 * is an array, and a component is required and must not be null. A component is exempt if it is
 * optional, or if its annotations say that JSON may lack it.
 */
final class RecordRules extends NopAnnotationIntrospector {
  private static final long serialVersionUID = 1L;

  /** The application's settings for writing, which decide whether a component may be omitted. */
  private final SerializationConfig writing;

  private final List<Class<?>> optionalTypes;
  private final ProtocolTypes<?> types;

  RecordRules(SerializationConfig writing, List<Class<?>> optionalTypes, ProtocolTypes<?> types) {
    this.types = types;
    this.writing = writing;
    this.optionalTypes = optionalTypes;
  }

  @Override
  public JsonFormat.@Nullable Value findFormat(Annotated annotated) {
    return annotated instanceof AnnotatedClass
            && types.tuple().isAssignableFrom(annotated.getRawType())
        ? JsonFormat.Value.forShape(JsonFormat.Shape.ARRAY)
        : null;
  }

  /**
   * Gives a helper method such as {@code getX()} a name that no component has. Jackson would
   * otherwise prefer the helper to the accessor {@code x()}. {@link OutputRules} omits all helpers.
   */
  @Override
  public @Nullable String findImplicitPropertyName(AnnotatedMember member) {
    String name = member.getName();
    boolean isHelper =
        member instanceof AnnotatedMethod method
            && method.getDeclaringClass().isRecord()
            && method.getParameterCount() == 0
            && (name.startsWith("get") || name.startsWith("is"))
            && writing.getAnnotationIntrospector().findNameForSerialization(method) == null
            && !writing.getAnnotationIntrospector().hasIgnoreMarker(method)
            && Stream.of(method.getDeclaringClass().getRecordComponents())
                .noneMatch(component -> component.getName().equals(name));
    return isHelper ? name + "()" : null;
  }

  /** A sealed type lists its subtypes already, so it needs no {@code @JsonSubTypes}. */
  @Override
  public @Nullable List<NamedType> findSubtypes(Annotated annotated) {
    if (!(annotated instanceof AnnotatedClass) || !annotated.getRawType().isSealed()) {
      return null;
    }
    return Stream.of(annotated.getRawType().getPermittedSubclasses()).map(NamedType::new).toList();
  }

  @Override
  public @Nullable Boolean hasRequiredMarker(AnnotatedMember member) {
    if (member.getDeclaringClass().isRecord() && member.getRawType() == Optional.class) {
      // An empty Optional is never written, so not even an annotation can require it.
      return false;
    }
    // Null leaves the decision to the real annotations.
    return (isComponent(member) && isRequired(member)) ? true : null;
  }

  @Override
  public JsonSetter.Value findSetterInfo(Annotated annotated) {
    if (!(annotated instanceof AnnotatedMember member) || !isComponent(member)) {
      return JsonSetter.Value.empty();
    }
    boolean rejectsNull = isRequired(member) && !representsNull(member.getType());
    return JsonSetter.Value.forValueNulls(rejectsNull ? Nulls.FAIL : Nulls.DEFAULT);
  }

  /** Throws if two components have one JSON name, because Jackson would silently drop one. */
  static void requireDistinctNames(MapperConfig<?> config, BeanDescription bean) {
    AnnotationIntrospector annotations = config.getAnnotationIntrospector();
    if (!bean.getBeanClass().isRecord()
        || bean.findExpectedFormat().getShape() == JsonFormat.Shape.ARRAY
        || annotations.findNamingStrategy(bean.getClassInfo()) != null) {
      return;
    }
    Set<String> names = new HashSet<>();
    for (RecordComponent component : bean.getBeanClass().getRecordComponents()) {
      AnnotatedMethod accessor = bean.findMethod(component.getName(), new Class<?>[0]);
      if (accessor == null
          || annotations.hasIgnoreMarker(accessor)
          || accessor.hasAnnotation(JsonUnwrapped.class)) {
        continue;
      }
      PropertyName explicit = annotations.findNameForSerialization(accessor);
      String name =
          explicit != null && explicit.hasSimpleName()
              ? explicit.getSimpleName()
              : config
                  .getPropertyNamingStrategy()
                  .nameForGetterMethod(config, accessor, component.getName());
      if (!names.add(name)) {
        throw new IllegalArgumentException(
            bean.getBeanClass().getName()
                + " has two components with the JSON name \""
                + name
                + "\"; rename one of them");
      }
    }
  }

  private static boolean isComponent(AnnotatedMember member) {
    return member instanceof AnnotatedParameter && member.getDeclaringClass().isRecord();
  }

  /** Returns whether a type has a value of its own for JSON's {@code null}. */
  boolean representsNull(JavaType type) {
    return type.hasRawClass(types.json())
        || type.hasRawClass(JsonNode.class)
        || optionalTypes.contains(type.getRawClass());
  }

  private boolean isRequired(AnnotatedMember component) {
    JsonSetter setter = component.getAnnotation(JsonSetter.class);
    JsonProperty property = component.getAnnotation(JsonProperty.class);
    if (property != null && property.required()) {
      return setter == null || setter.nulls() == Nulls.DEFAULT;
    }
    boolean isExempt =
        optionalTypes.contains(component.getRawType())
            || (setter != null && setter.nulls() != Nulls.DEFAULT && setter.nulls() != Nulls.FAIL)
            || (property != null && property.access() != JsonProperty.Access.AUTO)
            || component.hasAnnotation(JsonAnySetter.class)
            || component.hasAnnotation(JsonUnwrapped.class)
            || component.hasAnnotation(JsonBackReference.class)
            || component.hasAnnotation(JacksonInject.class);
    return !isExempt && !mayBeOmitted(component);
  }

  /** Returns whether the mapper itself may leave the component out when it writes the record. */
  private boolean mayBeOmitted(AnnotatedMember component) {
    Class<?> recordType = component.getDeclaringClass();
    BeanDescription description = writing.introspectClassAnnotations(recordType);
    if (isIgnored(component, description.getClassInfo())) {
      return true;
    }
    Include inclusion =
        description
            .findPropertyInclusion(writing.getDefaultPropertyInclusion(recordType))
            .withOverrides(JsonInclude.Value.from(component.getAnnotation(JsonInclude.class)))
            .getValueInclusion();
    return switch (inclusion) {
      case ALWAYS, USE_DEFAULTS -> false;
      case NON_NULL, NON_ABSENT -> !component.getRawType().isPrimitive();
      default -> true;
    };
  }

  /** Returns whether {@code @JsonIgnore} or {@code @JsonIgnoreProperties} names the component. */
  private boolean isIgnored(AnnotatedMember component, AnnotatedClass record) {
    AnnotationIntrospector annotations = writing.getAnnotationIntrospector();
    String name = annotations.findImplicitPropertyName(component);
    if (name == null) {
      return false;
    }
    // A parameter cannot have @JsonIgnore, so the compiler copies it only to the accessor.
    AnnotatedMember accessor = record.findMethod(name, new Class<?>[0]);
    Set<String> ignoredNames = annotations.findPropertyIgnoralByName(writing, record).getIgnored();
    return (accessor != null && annotations.hasIgnoreMarker(accessor))
        || ignoredNames.contains(name)
        || ignoredNames.contains(SnakeCase.of(name));
  }
}
