package dev.glomers.protocol.mapper;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import dev.glomers.protocol.text.SnakeCase;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** Configures a mapper to follow the same conventions as the fast binding. */
final class ProtocolConventions {
  /** The types of the components that JSON may omit. */
  private static final List<Class<?>> OPTIONAL_TYPES =
      List.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

  private ProtocolConventions() {}

  /** Returns a configured copy of the mapper. The application's own use of it is not affected. */
  static ObjectMapper applyToCopyOf(ObjectMapper applicationMapper, ProtocolTypes<?> types) {
    RecordRules rules =
        new RecordRules(applicationMapper.getSerializationConfig(), OPTIONAL_TYPES, types);
    ObjectMapper mapper =
        applicationMapper
            .copy()
            .disable(SerializationFeature.INDENT_OUTPUT, SerializationFeature.WRAP_ROOT_VALUE)
            .disable(
                DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                DeserializationFeature.UNWRAP_ROOT_VALUE,
                DeserializationFeature.ACCEPT_FLOAT_AS_INT)
            // A mapper that the application produces itself may lack the module for Optional.
            .registerModules(
                new Jdk8Module(), RawJsonModule.create(types), createModule(types, rules))
            .addHandler(new EnumKeyHandler());
    // The fast binding does not limit the length of a token.
    JsonFactory factory = mapper.getFactory();
    factory.setStreamReadConstraints(
        factory
            .streamReadConstraints()
            .rebuild()
            .maxNumberLength(Integer.MAX_VALUE)
            .maxStringLength(Integer.MAX_VALUE)
            .maxNameLength(Integer.MAX_VALUE)
            .build());
    if (mapper.getPropertyNamingStrategy() == null) {
      mapper.setPropertyNamingStrategy(new SnakeCaseNaming());
    }
    for (Class<?> type : OPTIONAL_TYPES) {
      mapper
          .configOverride(type)
          .setIncludeAsProperty(JsonInclude.Value.construct(Include.NON_ABSENT, null));
    }
    return mapper.setAnnotationIntrospectors(
        AnnotationIntrospectorPair.create(
            rules, mapper.getSerializationConfig().getAnnotationIntrospector()),
        AnnotationIntrospectorPair.create(
            rules, mapper.getDeserializationConfig().getAnnotationIntrospector()));
  }

  private static SimpleModule createModule(ProtocolTypes<?> types, RecordRules rules) {
    return new SimpleModule("glomers-protocol")
        // Iterating over a HashSet of enums would make a simulation nondeterministic.
        .addAbstractTypeMapping(Set.class, LinkedHashSet.class)
        .setSerializerModifier(new OutputRules(types.stableOrder()))
        .setDeserializerModifier(new InputRules(rules));
  }

  /** Jackson's own snake case differs from ours for names with consecutive capital letters. */
  private static final class SnakeCaseNaming extends PropertyNamingStrategies.NamingBase {
    private static final long serialVersionUID = 1L;

    @Override
    public String translate(String javaName) {
      return SnakeCase.of(javaName);
    }
  }

  /** Accepts an enum's {@code toString()} as a map key, because the fast binding writes that. */
  private static final class EnumKeyHandler extends DeserializationProblemHandler {
    @Override
    public Object handleWeirdKey(
        DeserializationContext context, Class<?> keyType, String key, String failure) {
      if (keyType.isEnum()) {
        for (Object constant : keyType.getEnumConstants()) {
          if (constant.toString().equals(key)) {
            return constant;
          }
        }
      }
      return NOT_HANDLED;
    }
  }
}
