package dev.glomers.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.glomers.protocol.wire.Codec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests legal types and values that no built-in challenge uses. */
class UnusualValuesTest {
  record Payload(Json value) {}

  record Tree(List<Tree> children) {
    @JsonCreator
    static Tree of(List<Tree> children) {
      return new Tree(children);
    }
  }

  record Chain(List<Chain> next) implements Tuple {}

  record MappedTuple(@JsonAlias("n") List<Json> next) implements Tuple {}

  record Refusing(int value) {
    Refusing {
      validate(value);
    }
  }

  record MappedRefusing(@JsonAlias("v") int value) {
    MappedRefusing {
      validate(value);
    }
  }

  /** Has equal hash codes, so that a hash set keeps the order of insertion. */
  static class Rank implements Comparable<Rank> {
    private final int value;

    Rank(int value) {
      this.value = value;
    }

    @JsonValue
    int value() {
      return value;
    }

    @Override
    public int compareTo(Rank other) {
      return Integer.compare(value, other.value);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Rank rank && value == rank.value;
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  static class Path extends ArrayList<String> {
    private static final long serialVersionUID = 1L;

    @JsonCreator
    static Path parse(String text) {
      Path path = new Path();
      path.addAll(List.of(text.split("/", -1)));
      return path;
    }

    @JsonValue
    String text() {
      return String.join("/", this);
    }
  }

  /** Has its annotation on a field, which only the mapper implements. */
  static class NamedMap extends HashMap<String, Integer> {
    private static final long serialVersionUID = 1L;

    @JsonValue final String name;

    NamedMap(String name) {
      this.name = name;
    }
  }

  record Located(Path path) {}

  @Test
  void collectionIsWrittenAsItsJsonValue() {
    Located body = new Located(Path.parse("a/b"));

    assertThat(Json.of(body)).hasToString("{\"path\":\"a/b\"}");
    assertThat(transmit(body).body(Located.class)).isEqualTo(body);
    assertThat(Json.of(new NamedMap("empty"))).hasToString("\"empty\"");
  }

  static class Tags extends ArrayList<String> {
    private static final long serialVersionUID = 1L;

    @JsonValue
    List<String> elements() {
      return this;
    }
  }

  /** Inherits its annotation, so the mapper would take over. */
  static class InheritedTags extends Tags {
    private static final long serialVersionUID = 1L;
  }

  static class Counts extends HashMap<String, Integer> {
    private static final long serialVersionUID = 1L;

    @JsonValue
    Counts copy() {
      Counts copy = new Counts();
      copy.putAll(this);
      return copy;
    }
  }

  @Test
  void listThatIsItsOwnJsonValueIsWrittenAsAList() {
    for (Tags tags : List.of(new Tags(), new InheritedTags())) {
      tags.add("a");
      assertThat(Json.of(tags)).hasToString("[\"a\"]");
    }
  }

  @Test
  void mapWhoseJsonValueIsACopyIsWrittenAsAMap() {
    Counts counts = new Counts();
    counts.put("a", 1);
    assertThat(Json.of(counts)).hasToString("{\"a\":1}");
  }

  @Test
  void bracketsInStringsDoNotCountTowardTheDepthOfAPayload() {
    Json text = Json.of("\"" + "[".repeat(30_000));
    Json deep = Json.ofTrustedText("[\"\\\\\"," + "[".repeat(9_990) + "]".repeat(9_991));

    assertThat(Json.ofPayload(text)).isSameAs(text);
    assertThatThrownBy(() -> Json.ofPayload(deep)).hasMessageContaining("9990 levels");
  }

  @Test
  void jsonWithLineBreaksIsSentOnOneLine() {
    Json value = Json.ofTrustedText("[1,\r\n2]");

    assertThat(encode(new Payload(value)).toString().lines()).hasSize(1);
    assertThat(transmit(new Payload(value)).body(Payload.class).value()).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(classes = {Chain.class, MappedTuple.class})
  void tupleSentAsAWholeBodyIsReadBack(Class<? extends Record> type) {
    Record body = Json.ofTrustedText("[[[[]]]]").as(type);
    Message message = transmit(body);

    assertThat(message.toString()).contains("\"next\":[[[]]]");
    assertThat(message.body(type)).isEqualTo(body);
  }

  @ParameterizedTest
  @ValueSource(classes = {Chain.class, Tree.class})
  void nestingTooDeepForTheStackIsAMalformedRequest(Class<?> type) {
    Json json = Json.ofTrustedText("[".repeat(200_000) + "]".repeat(200_000));

    assertThatThrownBy(() -> json.as(type))
        .isInstanceOfSatisfying(
            RpcException.class, e -> assertThat(e.is(ErrorCode.MALFORMED_REQUEST)).isTrue());
  }

  @Test
  void callersStackOverflowIsNotBlamedOnTheRequest() {
    Message message = transmit(new Payload(Json.NULL));

    assertThatThrownBy(
            () ->
                ClosedSchema.readField(
                    message,
                    "value",
                    reader -> {
                      throw new StackOverflowError();
                    }))
        .isInstanceOf(StackOverflowError.class);
  }

  @Test
  void factoryMethodMayTakeItsOwnType() {
    assertThat(Json.ofTrustedText("[[]]").as(Tree.class))
        .isEqualTo(Tree.of(List.of(Tree.of(List.of()))));
  }

  @ParameterizedTest
  @ValueSource(classes = {Refusing.class, MappedRefusing.class})
  void constructorsExceptionWithoutAMessageIsNamed(Class<?> type) {
    assertThatThrownBy(() -> Json.ofTrustedText("{\"value\":-1}").as(type))
        .hasMessage("body: java.lang.IllegalArgumentException");
  }

  @ParameterizedTest
  @ValueSource(classes = {Refusing.class, MappedRefusing.class})
  void fullHeapInAConstructorIsNotBlamedOnTheRequest(Class<?> type) {
    assertThatThrownBy(() -> Json.ofTrustedText("{\"value\":101}").as(type))
        .isInstanceOf(OutOfMemoryError.class);
  }

  /** An enum constant with a body is an instance of a subclass too. */
  @Test
  void setWithAnInstanceOfASubclassHasOneOrder() {
    Rank plain = new Rank(9);
    Rank special = new Rank(10) {};
    Set<Rank> plainFirst = new HashSet<>(List.of(plain, special));
    Set<Rank> specialFirst = new HashSet<>(List.of(special, plain));

    assertThat(Json.of(plainFirst)).isEqualTo(Json.of(specialFirst));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x"})
  void excerptEndsWithAWholeCharacter(String padding) {
    String emoji = Character.toString(0x1f600);
    Message message = transmit(new Payload(Json.of(padding + emoji.repeat(200))));

    assertThat(message.excerpt()).endsWith(emoji + "...");
  }

  private static void validate(int value) {
    if (value < 0) {
      throw new IllegalArgumentException();
    } else if (value > 100) {
      throw new OutOfMemoryError("simulated");
    }
  }

  private static JsonWriter encode(Record body) {
    JsonWriter out = new JsonWriter();
    Codec.encode(out, "n0", "n1", null, null, body);
    return out;
  }

  private static Message transmit(Record body) {
    JsonWriter line = encode(body);
    return Codec.decode(line.bytes(), 0, line.length() - 1);
  }
}
