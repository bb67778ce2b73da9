package dev.glomers.output.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.logging.NodeLog;
import dev.glomers.support.text.ControlCharacters;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalTest {
  @Test
  void controlCharactersAreReplacedWithJsonEscapes() {
    assertThat(ControlCharacters.escape("\033[2J \0 \7 \b \r \177 \233"))
        .isEqualTo("\\u001b[2J \\u0000 \\u0007 \\u0008 \\u000d \\u007f \\u009b");
  }

  /**
   * The UTF-8 encodings of the characters U+00DB and U+201B contain the byte 0x9b, which must not
   * be mistaken for the control character U+009B.
   */
  @Test
  void tabsLineEndingsAndPrintableCharactersAreNotEscaped() {
    String text = "a\tb\nc\r\n$1 \\ \u00a3 \u00db \u201b \u05d0 \ud83d\ude00";
    assertThat(ControlCharacters.escape(text)).isEqualTo(text);
  }

  @Test
  void escapedJsonParsesToTheOriginalValue() {
    String value = "\033 \177 \233 \u202e \udb40\udc41";
    String escaped = ControlCharacters.escape(Json.of(value).toString());
    assertThat(escaped).matches("\\p{Print}+");
    assertThat(Json.ofTrustedText(escaped).as(String.class)).isEqualTo(value);
  }

  @ParameterizedTest
  @ValueSource(
      ints = {
        0xa0, 0xad, 0x61c, 0x200b, 0x200f, 0x2028, 0x202e, 0x2066, 0x3164, 0xd800, 0xfe0f, 0xfeff
      })
  void invisibleAndReorderingCharactersAreEscapedBeforeALineIsWrapped(int codePoint) {
    assertThat(new Layout(80).item("a" + (char) codePoint + "b"))
        .containsExactly("a\\u%04xb".formatted(codePoint));
  }

  @Test
  void streamEscapesACharacterThatArrivesInPiecesAndReplacesMalformedBytes() {
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    PrintStream target = new PrintStream(terminal);
    PrintStream filtered = new Terminal.FilteredStream(target, target, new StatusLine(target));

    for (byte oneByte : "\u00e9\u202e".getBytes(UTF_8)) {
      filtered.write(oneByte);
    }
    filtered.write(0x9b);

    assertThat(terminal.toString(UTF_8)).isEqualTo("\u00e9\\u202e\ufffd");
  }

  @Test
  void onlyANoticeOfASimulatedNodeReachesTheTerminal() {
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    PrintStream target = new PrintStream(terminal);
    PrintStream filtered = new Terminal.FilteredStream(target, target, new StatusLine(target));

    new NodeLog(line -> {}, () -> Instant.EPOCH)
        .run(
            () -> {
              filtered.println("a line of the log");
              filtered.println("glomers: a warning");
            });

    assertThat(terminal.toString(UTF_8).lines()).containsExactly("glomers: a warning");
  }
}
