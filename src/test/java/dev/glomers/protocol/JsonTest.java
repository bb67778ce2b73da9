package dev.glomers.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the equality of {@link Json} values, and their conversion to and from Java types. */
class JsonTest {
  private static final ObjectMapper INDENTING =
      JsonMapper.builder()
          .enable(SerializationFeature.INDENT_OUTPUT)
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
          .build();

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  private record Pair(int first, Optional<Json> second) {}

  private record Named(Optional<Integer> optional, int required) {}

  @ParameterizedTest
  @ValueSource(strings = {"[1]", "[1,null]", "[1,[2]]"})
  void optionalLastComponentMayBeMissingFromAnArray(String text) {
    assertThat(Json.of(json(text).as(Pair.class))).hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"required\":1}", "{\"optional\":2,\"required\":1}"})
  void optionalComponentMayBeMissingFromAnObject(String text) {
    assertThat(Json.of(json(text).as(Named.class))).hasToString(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      value = {
        "7#7",
        "\"é\"#\"\\u00e9\"",
        "\"é\"#\"\\u00E9\"",
        "\"a\"#\"\\u0061\"",
        "\"/\"#\"\\/\"",
        "\"\\n\"#\"\\u000a\"",
        "\"😀\"#\"\\uD83D\\ude00\"",
        "\"\\ud800\"#\"\\uD800\"",
        "[\"é\",1]#[ \"\\u00e9\" ,\t1 ]",
        "[[],{}]#[[ ],{ }]",
        "{\"a\":1,\"b\":[true,null]}#{ \"b\": [true, null], \"\\u0061\": 1 }",
        "{\"a\":{\"b\":1,\"é\":2}}#{\"a\":{\"\\u00e9\":2,\"b\":1}}",
        "{\"a\":2}#{\"a\":1,\"a\":2}",
        "0#-0",
        "[0]#[-0]",
        "0.0#-0.00",
        "1e2#100.0",
        "1E+2#0.1e3",
        "[1.50]#[1.5]",
        "1e400#10.0E399",
      })
  void differentTextsOfTheSameValueAreEqual(String left, String right) {
    assertThat(json(left)).isEqualTo(json(right)).hasSameHashCodeAs(json(right));
    assertThat(json(right)).isEqualTo(json(left)).hasToString(right);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '`',
      value = {
        "1#1.0",
        "100#1e2",
        "0#0.0",
        "1#\"1\"",
        "null#\"null\"",
        "1e400#1e401",
        "0.1#0.10000000000000000000001",
        "9007199254740993#9007199254740992",
        "\"\\ud800\"#\"?\"",
        "\"\\ud800\"#\"\\udc00\"",
        "\"\\ud800\"#\"\\\\ud800\"",
        "\"e\"#\"é\"",
        "\"é\"#\"e\\u0301\"",
        "[\"a\",\"b\"]#[\"a\\\",\\\"b\"]",
        "[1,2]#[2,1]",
        "[1,2]#[12]",
        "{\"a\":1}#{\"a\":1,\"b\":null}",
        "{\"a\":\"b\"}#[\"a\",\"b\"]",
        "[]#{}",
      })
  void textsOfDifferentValuesAreNotEqual(String left, String right) {
    assertThat(json(left)).isNotEqualTo(json(right));
    assertThat(json(right)).isNotEqualTo(json(left));
  }

  @Property(seed = "1")
  void escapedAndUnescapedFormsOfAnyStringAreEqual(@ForAll String text)
      throws JsonProcessingException {
    Json escaped = json(INDENTING.writeValueAsString(new String[] {text}));
    Json plain = Json.of(List.of(text));
    assertThat(escaped).isEqualTo(plain).hasSameHashCodeAs(plain);
  }

  @ParameterizedTest
  @CsvSource({
    "1e99999999999, 1e99999999998",
    "100E2147483647, 10E2147483648",
    "1.0e-2147483647, 0.1e-2147483646",
  })
  void decimalsWithHugeExponentsAreComparedByText(String left, String right) {
    assertThat(json(left)).isEqualTo(json(left)).isNotEqualTo(json(right));
  }

  record Renamed(@JsonProperty("trial") boolean preVote) {}

  @Test
  void jsonPropertyRenamesAComponentInBothDirections() {
    Json json = Json.of(new Renamed(true));
    assertThat(json).hasToString("{\"trial\":true}");
    assertThat(json.as(Renamed.class)).isEqualTo(new Renamed(true));
  }

  @Test
  void veryDeepValuesAndVeryLongDecimalsAreComparedByText() {
    String deep = "{\"a\":".repeat(9000) + "1" + "}".repeat(9000);
    assertThat(json(deep)).isEqualTo(json(deep)).isNotEqualTo(json(deep.replace("1", "1 ")));
    String shallow = "{\"a\":".repeat(400) + "1" + "}".repeat(400);
    assertThat(json(shallow)).isEqualTo(json(shallow.replace("1", "1 ")));
    String precise = "0." + "123456789".repeat(500_000);
    assertThat(json(precise)).isEqualTo(json(precise)).isNotEqualTo(json(precise + "0"));
  }

  @Test
  void valuesConvertedFromJavaAreEqualIfTheirJsonIsEqual() {
    assertThat(Json.of(1)).isEqualTo(Json.of(1L)).hasSameHashCodeAs(Json.of(1L));
    assertThat(Json.of(Json.of("x"))).isEqualTo(Json.of("x"));
    assertThat(json("null").isNull()).isTrue();
    assertThat(Json.of("\ud800")).hasToString("\"\\ud800\"").isEqualTo(json("\"\\ud800\""));
  }

  @ParameterizedTest
  @ValueSource(
      longs = {Long.MIN_VALUE, -1, 0, 9, 10, 16_384, 999_999_999, 1_000_000_000, 4_294_967_297L})
  void integerSurvivesEveryConversion(long number) {
    Json text = Json.ofTrustedText(Long.toString(number));
    assertThat(text.as(Long.class)).isEqualTo(number);
    assertThat(Json.of(number)).hasToString(Long.toString(number));
    assertThat(text.as(Json.class))
        .isEqualTo(text)
        .hasSameHashCodeAs(text)
        .isNotEqualTo(Json.of(1));
  }

  record SimilarNames(int a, int ab) {}

  @ParameterizedTest
  @ValueSource(
      strings = {"{'a':1,'ab':2}", "{'ab':2,'a':1}", "{'a': 1 ,'ab' :2}", "{'a':7,'ab':2,'a':1}"})
  void recordFieldsMayComeInAnyOrderAndTheLastDuplicateWins(String text) {
    assertThat(json(text.replace('\'', '"')).as(SimilarNames.class))
        .isEqualTo(new SimilarNames(1, 2));
  }

  private static Json json(String text) {
    return Json.ofTrustedText(text.getBytes(StandardCharsets.UTF_8));
  }

  /** A class whose JSON form is a single string. */
  private static final class Word {
    private final String text;

    private Word(String text) {
      this.text = text;
    }

    @JsonCreator
    static Word of(String text) {
      return new Word(text);
    }

    @JsonValue
    String text() {
      return text;
    }
  }

  record Sentence(List<Word> words) {}

  @Test
  void jsonValueAndJsonCreatorMapAClassToASingleValue() {
    Json written = Json.of(new Sentence(List.of(Word.of("one"), Word.of("two"))));
    assertThat(written).hasToString("{\"words\":[\"one\",\"two\"]}");
    assertThat(written.as(Sentence.class).words())
        .extracting(Word::text)
        .containsExactly("one", "two");
  }
}
