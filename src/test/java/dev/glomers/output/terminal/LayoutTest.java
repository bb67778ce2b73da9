package dev.glomers.output.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LayoutTest {
  private static final String WIDE_CHARACTER = "\u65e5";

  private final Layout layout = new Layout(40);

  @Test
  void paragraphAlignsUnderItsLabelAndKeepsATimeBesideItsUnit() {
    assertThat(layout.paragraph("Cause: ", "n0 acknowledged a value at 5.759 s and lost it."))
        .containsExactly("Cause: n0 acknowledged a value at", "       5.759 s and lost it.");
  }

  @Test
  void proseDoesNotFillAVeryWideTerminal() {
    assertThat(new Layout(300).paragraph("", "word ".repeat(50))).hasSize(3);
  }

  @Test
  void evidenceAlignsAfterItsTimeAndJsonBreaksAfterCommasOutsideOfStrings() {
    assertThat(layout.item("  5.759 s  n0 to n1: {\"id\":1,\"say\":\"a, \\\" b\",\"to\":[1,2]}"))
        .containsExactly(
            "  5.759 s  n0 to n1: {\"id\":1,", "           \"say\":\"a, \\\" b\",\"to\":[1,2]}");
  }

  @Test
  void stackFrameKeepsItsIndentation() {
    assertThat(layout.item("    File \"node.py\", line 12, in handle_request"))
        .containsExactly("    File \"node.py\", line 12, in", "      handle_request");
  }

  @Test
  void lineOfAFileStaysWithItsNumber() {
    assertThat(layout.wrap("", 0, "config/application-ids.properties: line 26: a"))
        .containsExactly("config/application-ids.properties:", "line 26: a");
  }

  @Test
  void wideCharacterFillsTwoColumns() {
    assertThat(layout.wrap("", 0, WIDE_CHARACTER.repeat(21)))
        .containsExactly(WIDE_CHARACTER.repeat(20), WIDE_CHARACTER);
  }

  @Test
  void controlCharactersAreEscapedBeforeTheyAreMeasured() {
    assertThat(layout.wrap("", 0, "\033".repeat(7) + "\n"))
        .containsExactly("\\u001b".repeat(6) + "\\u00", "1b\\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "{\"a b", "[1,", "/usr", " ", "\ud83d\ude00"})
  void longTextFitsAndLosesNothing(String unit) {
    String text = unit.repeat(200) + "end";
    List<String> lines = layout.item(text);
    assertThat(lines).allMatch(line -> Layout.columns(line) <= 40);
    assertThat(String.join("", lines).replace(" ", "")).isEqualTo(text.replace(" ", ""));
  }

  @ParameterizedTest
  @CsvSource({"120, 120", "5, 60", "0,", "-1,", "wide,", "'',", "99999999999,", ","})
  void widthIsAPositiveNumberWithAMinimum(String columns, Integer expected) {
    assertThat(TerminalWidth.parse(columns).orElse(null)).isEqualTo(expected);
  }
}
