package dev.glomers.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import org.junit.jupiter.api.Test;

class TerminalTest {
  @Test
  void controlCharactersAreReplacedWithJsonEscapes() {
    assertThat(Terminal.escape("\033[2J \0 \7 \b \r \177 \233"))
        .isEqualTo("\\u001b[2J \\u0000 \\u0007 \\u0008 \\u000d \\u007f \\u009b");
  }

  /**
   * The UTF-8 encodings of the last two characters contain the byte 0x9b, which must not be
   * mistaken for the control character U+009B.
   */
  @Test
  void tabsLineEndingsAndPrintableCharactersAreNotEscaped() {
    String text = "a\tb\nc\r\n$1 \\ \u00a3 \u00db \u201b";
    assertThat(Terminal.escape(text)).isEqualTo(text);
  }

  @Test
  void escapedJsonParsesToTheOriginalValue() {
    String value = "\033 \177 \233";
    String escaped = Terminal.escape(Json.of(value).toString());
    assertThat(escaped).matches("\\p{Print}+");
    assertThat(Json.ofTrustedText(escaped).as(String.class)).isEqualTo(value);
  }
}
