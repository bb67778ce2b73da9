package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jackson is the judge of what is JSON. */
class JsonReaderTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"a\":[1,-0.5e+3,{}],\"b\":{\"c\":[[],null]}}",
        " [ true , false,{ \"\" : 10E2 } ,\"\\u00e4\\n\\\"ä€\", [0]] "
      })
  void afterAnySlipOfOneCharacterItAcceptsWhatJacksonDoes(String json) {
    List<String> slips = new ArrayList<>();
    for (int i = 0; i < json.length(); i++) {
      slips.add(json.substring(0, i));
      for (String typed : "|[|]|{|}|,|:|\"|\\|0|1|-|+|.|e|n|u| |\t|ä".split("[|]", -1)) {
        slips.add(json.substring(0, i) + typed + json.substring(i));
        slips.add(json.substring(0, i) + typed + json.substring(i + 1));
      }
    }
    for (String text : slips) {
      assertThat(accepts(text, JsonReader::copy)).as(text).isEqualTo(isJson(text));
      assertThat(accepts(text, JsonReaderTest::walk)).as(text).isEqualTo(isJson(text));
    }
  }

  @Test
  void escapesStandForTheirCharacters() {
    assertThat(Json.ofTrustedText("\"\\\"\\\\\\/\\b\\f\\n\\r\\t\\u20Acä\"").as(String.class))
        .isEqualTo("\"\\/\b\f\n\r\t€ä");
  }

  @Test
  void moreNamesThanItRemembersAreNotMixedUp() {
    List<String> names =
        IntStream.range(0, 20_000)
            .mapToObj(i -> i % 2 == 0 ? "n" + i : i + " and the same end")
            .toList();
    assertThat(names.stream().map(name -> Json.of(name).as(String.class)).toList())
        .isEqualTo(names);
  }

  @Test
  void aMistakeHasItsColumn() {
    byte[] line = "..{\"src\" 1}".getBytes(UTF_8);
    assertThat(Codec.decode(line, 2, line.length - 2).problem())
        .isEqualTo("not JSON: unexpected '1' in column 8");
  }

  private static JsonReader walk(JsonReader in) throws IOException {
    switch (in.first()) {
      case '{' -> in.fields(name -> walk(in));
      case '[' -> in.elements(i -> walk(in));
      case '"' -> in.string();
      default -> in.copy();
    }
    return in;
  }

  private static boolean accepts(String text, JsonReader.Value<?> value) {
    byte[] utf8 = text.getBytes(UTF_8);
    JsonReader in = new JsonReader(utf8, 0, utf8.length);
    try {
      value.read(in);
      return in.atEnd();
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean isJson(String text) {
    try {
      return !AnyJson.MAPPER.readTree(text).isMissingNode();
    } catch (IOException e) {
      return false;
    }
  }
}
