package dev.glomers.cli.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import org.junit.jupiter.api.Test;

class TerminalTest {
  @Test
  void controlCharactersBecomeText() {
    assertThat(Terminal.escape("\033[2J \0 \7 \b \r \177 \233"))
        .isEqualTo("\\u001b[2J \\u0000 \\u0007 \\u0008 \\u000d \\u007f \\u009b");
  }

  /** In UTF-8, the last two characters contain the byte of the control character 0x9b. */
  @Test
  void tabsLineEndsAndOtherCharactersPass() {
    String text = "a\tb\nc\r\n$1 \\ \u00a3 \u00db \u201b";
    assertThat(Terminal.escape(text)).isEqualTo(text);
  }

  @Test
  void jsonKeepsItsMeaning() {
    String value = "\033 \177 \233";
    String escaped = Terminal.escape(Json.of(value).toString());
    assertThat(escaped).matches("\\p{Print}+");
    assertThat(Json.ofTrustedText(escaped).as(String.class)).isEqualTo(value);
  }
}
