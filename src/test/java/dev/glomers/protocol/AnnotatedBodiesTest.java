package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.glomers.protocol.wire.Codec;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests message bodies that have Jackson's annotations. */
class AnnotatedBodiesTest {
  record Ignoring(int kept, @JsonIgnore int cache) {}

  @JsonIgnoreProperties("cached_sum")
  record IgnoringByName(int kept, int cachedSum) {}

  record Including(
      @JsonInclude(JsonInclude.Include.NON_NULL) String note,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int count) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  record IncludingAll(String note, int count) {}

  record Defaulting(@JsonSetter(nulls = Nulls.AS_EMPTY) List<String> tags) {}

  record Nullable(@JsonSetter(nulls = Nulls.SET) String note) {}

  @JsonNaming(PropertyNamingStrategies.KebabCaseStrategy.class)
  record Kebab(int maxSeen) {}

  record AsText(
      @JsonSerialize(using = ToStringSerializer.class) long id,
      @JsonFormat(shape = JsonFormat.Shape.STRING) int count) {}

  record Aliased(@JsonAlias("old") int maxSeen) {
    Aliased {
      if (maxSeen < 0) {
        throw new IllegalArgumentException("negative");
      }
    }
  }

  record Created(int low, int high) {
    @JsonCreator
    Created(@JsonProperty("both") int both) {
      this(both, both);
    }
  }

  record Open(int known, @JsonAnySetter @JsonAnyGetter Map<String, Object> rest) {}

  record Inner(int maxSeen) {}

  record Flat(int id, @JsonUnwrapped Inner inner) {}

  record Derived(int half) {
    @JsonProperty
    int whole() {
      return 2 * half;
    }
  }

  @Retention(RetentionPolicy.RUNTIME)
  @JacksonAnnotationsInside
  @JsonIgnore
  @interface Secret {}

  record Bundled(int id, @Secret String password) {}

  record Id(@JsonValue String text) {}

  record Keyed(Id id, Map<Id, Integer> counts) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
  interface Command {}

  @JsonTypeName("inc")
  record Increment(int delta) implements Command {}

  record Unnamed(int delta) implements Command {}

  static Stream<Arguments> bodyIsReadAndWritten() {
    return Stream.of(
        arguments(Ignoring.class, ",'kept':1,'unknown':2", ",'kept':1"),
        arguments(IgnoringByName.class, ",'kept':1", ",'kept':1"),
        arguments(Including.class, "", ""),
        arguments(Including.class, ",'note':null,'count':2", ",'count':2"),
        arguments(IncludingAll.class, ",'count':2", ",'count':2"),
        arguments(Defaulting.class, "", ",'tags':[]"),
        arguments(Nullable.class, "", ",'note':null"),
        arguments(Kebab.class, ",'max-seen':1", ",'max-seen':1"),
        arguments(AsText.class, ",'id':'1','count':'2'", ",'id':'1','count':'2'"),
        arguments(Aliased.class, ",'old':1", ",'max_seen':1"),
        arguments(Created.class, ",'both':1", ",'low':1,'high':1"),
        arguments(Open.class, ",'known':1,'other':2", ",'known':1,'other':2"),
        arguments(Flat.class, ",'id':1,'max_seen':2", ",'id':1,'max_seen':2"),
        arguments(Derived.class, ",'half':1", ",'half':1,'whole':2"),
        arguments(Bundled.class, ",'id':1,'password':'x'", ",'id':1"),
        arguments(Keyed.class, ",'id':'a','counts':{'b':1}", ",'id':'a','counts':{'b':1}"),
        arguments(Increment.class, ",'delta':1", ",'delta':1"));
  }

  @ParameterizedTest
  @MethodSource
  void bodyIsReadAndWritten(Class<?> bodyClass, String received, String sent) {
    assertThat(encode(decode(bodyClass, received))).isEqualTo(line(bodyClass, sent) + "\n");
  }

  static Stream<Arguments> badBodyIsAMalformedRequest() {
    return Stream.of(
        arguments(Aliased.class, "", "max_seen: missing"),
        arguments(Aliased.class, ",'max_seen':null", "max_seen: null"),
        arguments(Aliased.class, ",'max_seen':1.5", "max_seen: not a valid int"),
        arguments(Aliased.class, ",'max_seen':-1", "body: negative"),
        arguments(Kebab.class, "", "max-seen: missing"),
        arguments(IncludingAll.class, "", "count: missing"));
  }

  @ParameterizedTest
  @MethodSource
  void badBodyIsAMalformedRequest(Class<?> bodyClass, String fields, String message) {
    assertThatThrownBy(() -> decode(bodyClass, fields))
        .hasMessage(message)
        .matches(failure -> RpcException.from(failure).is(ErrorCode.MALFORMED_REQUEST));
  }

  @JsonTypeName("v2")
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Renamed(@JsonProperty("n") int count, List<Inner> inners) {}

  @ParameterizedTest
  @ValueSource(classes = {Renamed.class, Inner.class})
  void commonAnnotationsNeedNoMapper(Class<?> bodyClass) {
    assertThat(BindingChoice.usesOfMapper(bodyClass)).isEmpty();
  }

  @Test
  void jsonTypeNameIsTheTypeOfTheMessage() {
    assertThat(MessageType.of(Renamed.class)).isEqualTo("v2");
  }

  @Test
  void typeIdMustAgreeWithTheTypeOfTheMessage() {
    assertThatThrownBy(() -> encode(new Unnamed(1)))
        .hasMessageEndingWith("type: differs from the message's type, unnamed");
  }

  private static String line(Class<?> bodyClass, String fields) {
    return "{'src':'c1','dest':'n1','body':{'type':'%s','msg_id':7%s}}"
        .formatted(MessageType.of(bodyClass), fields)
        .replace('\'', '"');
  }

  private static Object decode(Class<?> bodyClass, String fields) {
    byte[] line = line(bodyClass, fields).getBytes(UTF_8);
    return Codec.decode(line, 0, line.length).body(bodyClass);
  }

  private static String encode(Object body) {
    JsonWriter out = new JsonWriter();
    Codec.encode(out, "c1", "n1", 7L, null, body);
    return out.toString();
  }
}
