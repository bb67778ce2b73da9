package dev.glomers.protocol.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldNamesTest {
  private static String decodeBetweenQuotes(String name) {
    byte[] text = ('"' + name + '"').getBytes(UTF_8);
    return FieldNames.decode(text, 1, text.length - 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"src", "dest", "body", "type", "msg_id", "in_reply_to"})
  void frequentNameNeedsNoNewString(String name) {
    assertThat(decodeBetweenQuotes(name)).isEqualTo(name).isSameAs(decodeBetweenQuotes(name));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "id", "msg", "types", "desk", "sé", "été", "Type"})
  void similarNameIsDecodedAsItIs(String name) {
    assertThat(decodeBetweenQuotes(name)).isEqualTo(name);
  }
}
