package dev.glomers.protocol.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.Suite;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonFields;
import dev.glomers.protocol.wire.Codec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which texts the reader accepts, and its syntax errors. */
class JsonReaderTest {
  private static final ObjectMapper MAPPER =
      new ObjectMapper().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private static final List<String> TYPOS =
      List.of(
          "", "[", "]", "{", "}", ",", ":", "\"", "\\", "0", "1", "-", "+", ".", "e", "n", "u", " ",
          "\t", "ä");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"a\":[1,-0.5e+3,{}],\"b\":{\"c\":[[],null]}}",
        " [ true , false,{ \"\" : 10E2 } ,\"\\u00e4\\n\\\"ä€\", [0]] "
      })
  void afterAnyOneCharacterTypoTheReaderAgreesWithJacksonsMapperOnValidity(String json) {
    List<String> variants = new ArrayList<>();
    for (int i = 0; i < json.length(); i++) {
      variants.add(json.substring(0, i));
      for (String typo : TYPOS) {
        variants.add(json.substring(0, i) + typo + json.substring(i));
        variants.add(json.substring(0, i) + typo + json.substring(i + 1));
      }
    }
    for (String text : variants) {
      boolean valid = mapperAccepts(text);
      assertThat(readerAccepts(text, JsonReader::readRawValue)).as(text).isEqualTo(valid);
      assertThat(readerAccepts(text, JsonReaderTest::readRecursively)).as(text).isEqualTo(valid);
    }
  }

  @Test
  void escapeSequencesAreDecoded() {
    assertThat(Json.ofTrustedText("\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u20Acä\"").as(String.class))
        .isEqualTo("\"\\/\b\f\n\r\t€ä");
  }

  @ParameterizedTest
  @ValueSource(strings = {"9223372036854775808", "-9223372036854775809", "18446744073709551617"})
  void integerThatOverflowsIsNoLong(String number) {
    assertThatThrownBy(() -> read(number, JsonReader::readLong))
        .isInstanceOf(JsonTypeException.class);
  }

  @Test
  void leadingByteOrderMarkIsIgnored() {
    assertThat(Json.ofTrustedText("\ufeff7").as(Integer.class)).isEqualTo(7);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"src\" 1}      | unexpected '1' in column 8",
        "{\"a\":[1}       | unexpected '}' in column 8",
        "{\"a\":+1}       | unexpected '+' in column 6",
        "{\"a\":01}       | unexpected '0' in column 6",
        "{\"a\":\"b\tc\"} | unexpected byte 9 in column 8",
        "{\"a\":\"b       | unexpected end in column 8",
        "{\"a\":1,        | unexpected end in column 8",
        "{\"a\":nil}      | unquoted text in column 6",
        "{\"\\udc00\":1}  | invalid Unicode in column 2",
      })
  void syntaxErrorGivesTheColumnCountedFromTheStartOfTheLine(String line, String error) {
    byte[] buffer = (".." + line + "..").getBytes(UTF_8);
    assertThat(Codec.decode(buffer, 2, buffer.length - 4).problem())
        .isEqualTo("not JSON: " + error);
  }

  @Test
  void parseInsideAnotherParseDoesNotDisturbTheOuterOne() throws IOException {
    List<Long> numbers =
        read(
            "[1,2,3]",
            reader -> {
              List<Long> result = new ArrayList<>();
              reader.forEachElement(
                  index -> {
                    result.add(Json.of(10 + index).as(Long.class));
                    result.add(reader.readLong());
                  });
              return result;
            });
    assertThat(numbers).containsExactly(10L, 1L, 11L, 2L, 12L, 3L);
  }

  @Test
  void parseAbandonedInsideAStringDoesNotAffectTheNextParse() {
    assertThatThrownBy(() -> read("[\"text\"]", reader -> enter(reader).readLong()))
        .isInstanceOf(JsonTypeException.class);
    assertThat(Json.of(7).as(Long.class)).isEqualTo(7);
  }

  @Test
  @Tag("long")
  void manyDistinctFieldNamesAreNeverConfused() {
    for (int i = 0; i < Suite.choose(20_000, 20_000, 100_000); i++) {
      String name = i % 2 == 0 ? "n" + i : i + " followed by a long suffix that many names share";
      assertThat(JsonFields.of("{\"" + name + "\":1}").orElseThrow()).containsOnlyKeys(name);
    }
  }

  @Test
  @Tag("long")
  void textOfSeveralMegabytesIsReadCorrectly() {
    Map<String, Json> fields = new LinkedHashMap<>();
    for (int i = 0; i < 100_000; i++) {
      fields.put("a fairly long field name, number " + i, Json.of(i % 2 == 0 ? "v" + i : i));
    }
    String object = Json.of(fields).toString();

    assertThat(fields.equals(JsonFields.of(object).orElseThrow())).as("read by field").isTrue();
    Json copied = Json.ofTrustedText(object).as(Json.class);
    assertThat(copied.toString().equals(object)).as("copied whole").isTrue();
    assertThat(JsonFields.of(object + "}")).isEmpty();
  }

  /** Advances to the first element of the current array. */
  private static JsonReader enter(JsonReader reader) throws IOException {
    reader.startArray();
    reader.nextElement();
    return reader;
  }

  private static JsonReader readRecursively(JsonReader reader) throws IOException {
    JsonToken token = reader.token();
    if (token == JsonToken.START_OBJECT) {
      reader.forEachField(name -> readRecursively(reader));
    } else if (token == JsonToken.START_ARRAY) {
      reader.forEachElement(index -> readRecursively(reader));
    } else if (token == JsonToken.VALUE_STRING) {
      reader.readString();
    } else {
      reader.readRawValue();
    }
    return reader;
  }

  private static boolean readerAccepts(String text, JsonReader.ValueReader<?> valueReader) {
    try {
      return read(
          text,
          reader -> {
            valueReader.read(reader);
            return !reader.skipTrailingValue();
          });
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean mapperAccepts(String text) {
    try {
      return !MAPPER.readTree(text).isMissingNode();
    } catch (IOException e) {
      return false;
    }
  }

  private static <T> T read(String text, JsonReader.ValueReader<T> valueReader) throws IOException {
    byte[] utf8 = text.getBytes(UTF_8);
    return JsonReader.read(utf8, 0, utf8.length, valueReader);
  }
}
