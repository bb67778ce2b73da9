package dev.glomers.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReactionTest {
  private static final Pattern TYPES = Pattern.compile("send|zzzz");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          12:00:01 No handler for {"type":"send"}  | 12:00:03 No handler for {"type":"zzzz"}
          Exception in thread Thread-2 (handle)    | Exception in thread Thread-13 (handle)
          No enum constant Type.SEND               | No enum constant Type.ZZZZ
          unknown: Message@1b6d3586                | unknown: Message@cafebabe
          unknown: {"key": "1", "type": "send"}    | unknown: {"type": "zzzz", "key": "1"}
          no 'on_send'. Did you mean: 'on_read'?   | no 'on_zzzz'
          """)
  void refusalsAreAlikeDespiteTheirDetails(String error, String errorOfControl) {
    assertThat(wordsOf(error)).isEqualTo(wordsOf(errorOfControl));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          KeyError: 'offset'                       | KeyError: 'zzzz'
          panicked at src/main.rs:40:9: None value | panicked at src/main.rs:12:9: None value
          """)
  void errorOfAHandlerDiffersFromARefusal(String error, String errorOfControl) {
    assertThat(wordsOf(error)).isNotEqualTo(wordsOf(errorOfControl));
  }

  @Test
  void onlyLogLinesAboutErrorsCount() {
    Reaction reaction = new Reaction();
    reaction.keptStderr(0, "n0", "starting a round of gossip");
    reaction.keptStderr(0, "n0", "handler failed");

    assertThat(reaction.wordsWithout(TYPES)).containsOnly("handler", "failed");
  }

  private static Set<String> wordsOf(String error) {
    Reaction reaction = new Reaction();
    reaction.raised(0, "n0", error, List.of());
    return reaction.wordsWithout(TYPES);
  }
}
