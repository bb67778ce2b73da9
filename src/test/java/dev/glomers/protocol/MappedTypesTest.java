package dev.glomers.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the types that the fast binding leaves to Jackson's mapper. */
@SuppressWarnings("ArrayRecordComponent") // The tests compare JSON texts and not records.
class MappedTypesTest {
  enum Color {
    RED,
    GREEN,
    BLUE,
    BLACK,
    WHITE
  }

  enum Size {
    LARGE {
      @Override
      public String toString() {
        return "L";
      }
    }
  }

  record Numbers(double d, float f, BigDecimal exact, short s, byte b, char c) {}

  record Containers(Set<Color> colors, SortedSet<Long> sorted, Deque<String> queue) {}

  record Arrays(byte[] bytes, long[] longs, int[] ints, Point[] points) {}

  record Keys(Map<Integer, String> byInt, Map<Size, Long> bySize, Map<UUID, Color> byId) {}

  record Times(Instant at, LocalDate day, Duration length) {}

  record Untyped(JsonNode node, Object any, Map<String, Object> fields) {}

  record Point(long x, String asURL) {
    public boolean isOrigin() {
      return x == 0;
    }
  }

  record Box<T>(T content) {}

  record Generic(Box<Point> box, List<? extends Point> points, Box<Shape> shape) {}

  record Optionals(Optional<Double> ratio, OptionalInt count, Optional<Json> payload) {}

  record Pair(double first, Optional<Json> second) implements Tuple {}

  record Nested(Set<Pair> pairs, Box<Json> raw, Map<Integer, Json> byInt) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes({@JsonSubTypes.Type(Circle.class), @JsonSubTypes.Type(Label.class)})
  sealed interface Shape {}

  @JsonTypeName("circle")
  record Circle(int radiusMm) implements Shape {}

  @JsonTypeName("label")
  record Label(Json text) implements Shape {}

  record Drawing(Shape main, List<Shape> others) {}

  static final class Account {
    public String ownerName = "nobody";
    public long balance;

    public boolean isOverdrawn() {
      return balance < 0;
    }

    public long getDebt() {
      return -balance;
    }
  }

  record Bank(Account account) {}

  static Stream<Arguments> roundTrips() {
    return Stream.of(
        arguments(Numbers.class, "{'d':1.5,'f':0.1,'exact':1.10,'s':2,'b':3,'c':'x'}"),
        arguments(Numbers.class, "{'d':'NaN','f':1.0,'exact':1,'s':2,'b':3,'c':'x'}"),
        arguments(Containers.class, "{'colors':['WHITE','RED'],'sorted':[1,2],'queue':['b','a']}"),
        arguments(
            Arrays.class,
            "{'bytes':'AQI=','longs':[1],'ints':[2],'points':[{'x':1,'as_u_r_l':''}]}"),
        arguments(
            Keys.class,
            "{'by_int':{'2':'b','1':'a'},'by_size':{'L':1},"
                + "'by_id':{'00000000-0000-0000-0000-000000000001':'RED'}}"),
        arguments(
            Times.class, "{'at':'2020-01-02T03:04:05Z','day':'2020-01-02','length':1.500000000}"),
        arguments(Untyped.class, "{'node':null,'any':[1,{'a':2.5}],'fields':{'b':null}}"),
        arguments(
            Generic.class,
            "{'box':{'content':{'x':0,'as_u_r_l':'u'}},'points':[{'x':2,'as_u_r_l':'v'}],"
                + "'shape':{'content':{'kind':'circle','radius_mm':1}}}"),
        arguments(Optionals.class, "{}"),
        arguments(Optionals.class, "{'ratio':0.5,'count':1,'payload':null}"),
        arguments(
            Nested.class,
            "{'pairs':[[1.0],[2.0,null],[3.0,{'a':1.10}]],"
                + "'raw':{'content':[1e400,123456789012345678901234567890]},'by_int':{'1':null}}"),
        arguments(
            Drawing.class,
            "{'main':{'kind':'circle','radius_mm':1},'others':[{'kind':'label','text':[1.50]}]}"),
        arguments(
            Bank.class, "{'account':{'owner_name':'a','balance':1,'debt':-1,'overdrawn':false}}"));
  }

  @ParameterizedTest
  @MethodSource
  void roundTrips(Class<?> type, String text) {
    assertThat(Json.of(json(text).as(type))).hasToString(json(text).toString());
  }

  static Stream<Arguments> badValues() {
    return Stream.of(
        arguments(Numbers.class, "{}", "d: missing"),
        arguments(Numbers.class, "{'d':null}", "d: null"),
        arguments(Numbers.class, "{'d':[]}", "d: not a valid double"),
        arguments(Numbers.class, "{'s':1.5}", "s: not a valid short"),
        arguments(Containers.class, "{'colors':['RED',null]}", "colors[1]: null"),
        arguments(
            Containers.class,
            "{'colors':['PINK']}",
            "colors[0]: not one of [RED, GREEN, BLUE, BLACK, WHITE]"),
        arguments(Arrays.class, "{'points':[{'x':1}]}", "points[0].as_u_r_l: missing"),
        arguments(Arrays.class, "{'points':[{'x':null}]}", "points[0].x: null"),
        arguments(Times.class, "{'at':'noon'}", "at: not a valid Instant"),
        arguments(Untyped.class, "{'any':null}", "any: null"),
        arguments(Nested.class, "{'raw':{}}", "raw.content: missing"),
        arguments(Nested.class, "{'pairs':[[]]}", "pairs[0].first: missing"),
        arguments(
            Drawing.class,
            "{'main':{'kind':'egg'}}",
            "main: egg is not a known subtype of Shape; list each subtype in @JsonSubTypes"),
        arguments(Drawing.class, "{'main':{}}", "main: does not name its subtype of Shape"),
        arguments(Drawing.class, "{'main':{'kind':'circle'}}", "main.radius_mm: missing"),
        arguments(Double.class, "null", "body: null"));
  }

  @ParameterizedTest
  @MethodSource
  void badValues(Class<?> type, String text, String message) {
    assertThatThrownBy(() -> json(text).as(type))
        .hasMessage(message)
        .matches(failure -> RpcException.from(failure).is(ErrorCode.MALFORMED_REQUEST));
  }

  @Test
  void rawJsonKeepsItsNumbersWhenTheMapperBuffersIt() {
    assertThat(json("{'text':[1.50,1e400],'kind':'label'}").as(Shape.class))
        .hasToString("Label[text=[1.50,1e400]]");
  }

  @Test
  void classKeepsTheDefaultsOfMissingFields() {
    assertThat(json("{'balance':3,'unknown':1}").as(Account.class).ownerName).isEqualTo("nobody");
  }

  @Test
  void typeReferenceUsesTheFastBindingIfItCan() {
    assertThatThrownBy(
            () -> json("{'a':['1']}").as(new TypeReference<Map<String, List<Long>>>() {}))
        .hasMessage("a[0]: not a 64-bit integer");
    assertThat(json("[2,1]").as(new TypeReference<Set<Long>>() {})).containsExactly(2L, 1L);
  }

  /** The mapper writes this record, because of the type of its first component. */
  record Mapped(OptionalInt unused, Object value) {}

  static Stream<Arguments> orderIsTheSameInEveryRun() {
    Map<Color, Integer> byColor = new HashMap<>();
    List<Box<Color>> boxes = new ArrayList<>();
    for (Color color : List.of(Color.BLUE, Color.RED, Color.GREEN)) {
      byColor.put(color, 0);
      boxes.add(new Box<>(color));
    }
    return Stream.of(
        arguments(Set.of(10, 9, 8, 7, 100, 1), "[1,7,8,9,10,100]"),
        arguments(Set.of("e", "d", "c", "b", "a"), "['a','b','c','d','e']"),
        arguments(Map.of("d", 1, "c", 2, "b", 3, "a", 4), "{'a':4,'b':3,'c':2,'d':1}"),
        arguments(new HashSet<>(List.of(Color.values())), "['RED','GREEN','BLUE','BLACK','WHITE']"),
        arguments(byColor, "{'RED':0,'GREEN':0,'BLUE':0}"),
        arguments(
            new HashSet<>(boxes), "[{'content':'BLUE'},{'content':'GREEN'},{'content':'RED'}]"),
        // These orders never vary, so they stay.
        arguments(new LinkedHashSet<>(List.of(3, 1, 2)), "[3,1,2]"),
        arguments(new HashSet<>(List.of(16, 1)), "[16,1]"));
  }

  @ParameterizedTest
  @MethodSource
  void orderIsTheSameInEveryRun(Object value, String text) {
    assertThat(Json.of(value)).hasToString(json(text).toString());
    assertThat(Json.of(new Mapped(OptionalInt.empty(), value)))
        .hasToString(json("{'value':" + text + "}").toString());
  }

  record Names(OptionalInt unused, Set<String> names) {}

  @Test
  void declaredSetOfStringsIsSorted() {
    assertThat(Json.of(new Names(OptionalInt.empty(), Set.of("d", "c", "b", "a"))))
        .hasToString(json("{'names':['a','b','c','d']}").toString());
  }

  @Test
  void rawJsonWithALineBreakIsWrittenOnOneLine() {
    assertThat(Json.of(new Label(json("[1,\n2]"))).toString()).contains("[1, 2]");
  }

  @Test
  void valueWithoutPropertiesCannotBeWritten() {
    assertThatThrownBy(() -> Json.of(List.of(new Object())))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("cannot write java.lang.Object as JSON: No serializer found");
  }

  private static Json json(String singleQuoted) {
    return Json.ofTrustedText(singleQuoted.replace('\'', '"'));
  }
}
