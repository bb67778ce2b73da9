package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is usual is read and written by shorter ways, which must end where the long ones do. */
class ShortcutsTest {

  @ParameterizedTest
  @ValueSource(longs = {-1, 0, 9, 10, 16_384, 999_999_999, 1_000_000_000, 4_294_967_297L})
  void aNumberIsTheSameHoweverItIsMade(long number) {
    Json text = Json.ofTrustedText(Long.toString(number));
    assertThat(text.as(Long.class)).isEqualTo(number);
    assertThat(Json.of(number)).hasToString(Long.toString(number));
    assertThat(text.as(Json.class))
        .isEqualTo(text)
        .hasSameHashCodeAs(text)
        .isNotEqualTo(Json.of(1));
  }

  @Test
  void stringsThatDifferOnlyInTheirFirstCharacterStayApart() {
    for (int length = 0; length < 24; length++) {
      for (char first = '#'; first <= 'Z'; first++) {
        String string = first + "x".repeat(length);
        assertThat(Json.of(string).as(String.class)).isEqualTo(string);
      }
    }
  }

  record Two(int a, int ab) {}

  @ParameterizedTest
  @ValueSource(
      strings = {"{'a':1,'ab':2}", "{'ab':2,'a':1}", "{'a': 1 ,'ab' :2}", "{'a':7,'ab':2,'a':1}"})
  void fieldsMayComeInAnyOrder(String text) {
    assertThat(Json.ofTrustedText(text.replace('\'', '"')).as(Two.class)).isEqualTo(new Two(1, 2));
  }

  record TwoOk(int a) {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        "two','msg_id':1,'a':1,'ab':2}}",
        "two' , 'ab':2,'a':1,'in_reply_to':3},'id':4}",
        "two','type':'other','a':1}}",
        "two','a':1,'ab':2},'src':'n9','body':{'type':'two_ok','a':3}}",
        "two','a':'1'}}",
        "two''a':1}}",
        "two'",
        "two_ok','a':1}}",
        "twofold'}}",
      })
  void aLineWithARecentHeadingIsWhatItSays(String rest) {
    Codec.encode(new JsonWriter(), "n1", "n2", null, null, new Two(1, 2));
    Codec.encode(new JsonWriter(), "n1", "n2", null, null, new TwoOk(1));
    byte[] line =
        ("{'src':'n1','dest':'n2','body':{'type':'" + rest).replace('\'', '"').getBytes(UTF_8);
    Codec.Bodies bodies = Map.of("two", Two.class, "two_ok", TwoOk.class)::get;
    assertThat(Codec.decode(line, "n1", "n2", bodies))
        .isEqualTo(Codec.decode(line, 0, line.length, bodies));
  }

  @Test
  void moreHeadingsThanAreKeptStayApart() {
    for (int i = 0; i < 40_000; i++) {
      String src = "n" + i % 199;
      String dest = "n" + i % 101;
      JsonWriter line = new JsonWriter();
      Codec.encode(line, src, dest, null, null, i % 2 == 0 ? new Two(1, 2) : new TwoOk(1));
      assertThat(line.toString().replace('"', '\''))
          .startsWith("{'src':'" + src + "','dest':'" + dest + "','body':{'type':")
          .contains(i % 2 == 0 ? "'two'" : "'two_ok'");
    }
  }

  record Reply(Optional<Long> inReplyTo) {}

  @Test
  void aComponentTakesNoFieldFromTheEnvelope() {
    byte[] line =
        "{'src':'a','dest':'b','body':{'type':'t','in_reply_to':3}}"
            .replace('\'', '"')
            .getBytes(UTF_8);
    assertThat(Codec.decode(line, 0, line.length, type -> Reply.class).inReplyTo()).isEqualTo(3);
  }
}
