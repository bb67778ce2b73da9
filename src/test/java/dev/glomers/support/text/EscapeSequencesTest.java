package dev.glomers.support.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EscapeSequencesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "\033[0m\033[1;31merror\033[m: a.ts",
        "\033[38:2::255:0:0merror\033(B\033[m: a.ts",
        "\033[?25l\033[2K\033[1Gerror: a.ts\033[K",
        "\23331merror\2330m: a.ts",
        "error: \033]8;;file:///a.ts\033\\a.ts\033]8;;\033\\",
        "\033]0;a title\007error: a.ts",
        "\0337error: a.ts\0338"
      })
  void onlyTheTextRemains(String output) {
    assertThat(EscapeSequences.removeFrom(output)).isEqualTo("error: a.ts");
  }

  @Test
  void controlStringWithoutAnEndHidesNoText() {
    assertThat(EscapeSequences.removeFrom("\033]0;title\nerror\007"))
        .isEqualTo("0;title\nerror\007");
  }

  @Test
  void textThatOnlyResemblesASequenceStays() {
    String text = "\tlist[0m] \\u001b[31m größer\n";

    assertThat(EscapeSequences.removeFrom(text)).isEqualTo(text);
  }
}
