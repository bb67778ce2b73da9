package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
