package dev.glomers.explanation.focus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.recording.Transcript;
import dev.glomers.simulation.network.Packet;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Shortens bodies for an anomaly about the value 5 of key 7. A # stands for the numbers 1 to 15.
 */
class BodyTextTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          [#]                     | [#,99]
          [#,20,#]                | [#,99,#]
          {'7':[#],'8':[#]}       | {'7':[#],'8':[#,99]}
          {'a':[#],'b':1,'7':[#]} | {'7':[#],'a':[#],'b':99}
          [{'m':98,'by':'node'}]  | [{'m':98,'by':'node'},{'m':99,'by':'node'}]
          '[#]'                   | '[#,99]'
          {'log':'[#]','term':1}  | {'log':'[#,99]','term':1}
          'log:#'                 | 'log:#,99'
          """)
  void casShowsWhatItChanges(String from, String to) {
    assertThat(describe("n0", "lin-kv", "'type':'cas','from':" + from + ",'to':" + to))
        .containsPattern("to=.*99");
  }

  @Test
  void casThatAddsSeveralValuesShowsThatOfTheAnomaly() {
    assertThat(describe("n0", "lin-kv", "'type':'cas','key':7,'from':[0],'to':[0,#]"))
        .contains(",5,");
  }

  @Test
  void casThatAppendsDoesNotLookLikeAReplacement() {
    assertThat(describe("n0", "lin-kv", "'type':'cas','from':[#],'to':[#,15]"))
        .isEqualTo("cas from=[…,15] to=[…,15,15]");
  }

  @Test
  void textThatOnlyBeginsWithJsonIsShortenedAsText() {
    assertThat(describe("n0", "n1", "'type':'copy','text':'[1,2] and #'")).contains("[1,2] and");
  }

  @Test
  void logOfTheKeyRanksAboveALogWhoseFirstOffsetEqualsTheKey() {
    assertThat(
            describe(
                "n0",
                "c1",
                "'type':'poll_ok','msgs':{'3':[[7,5],[8,6],[9,7]],'7':[[0,4],[1,5],[2,6]]}"))
        .contains("7:");
  }

  @Test
  void topologyShowsTheNeighborsOfItsReceiver() {
    assertThat(
            describe(
                "c1", "n1", "'type':'topology','topology':{'n0':['n1'],'n1':['n0'],'n2':['n0']}"))
        .isEqualTo("topology topology={…,n1:[\"n0\"],…}");
  }

  @Test
  void valueIsKeptInTheListOfItsKeyAndInJsonWithinAString() {
    assertThat(describe("n0", "c1", "'type':'txn_ok','txn':[['r',7,[#]],['r',8,[#]]]"))
        .containsPattern("\"r\",7,.*,5,");
    assertThat(describe("n0", "n1", "'type':'copy','key':7,'log':'[100000,200000,300000,#]'"))
        .contains(",5,");
  }

  private static String describe(String src, String dest, String fields) {
    String line =
        "{'src':'%s','dest':'%s','body':{%s}}"
            .formatted(src, dest, fields)
            .replace("#", "1,2,3,4,5,6,7,8,9,10,11,12,13,14,15")
            .replace('\'', '"');
    Transcript transcript = new Transcript();
    transcript.sent(0, new Packet(0, src, dest, line.getBytes(StandardCharsets.UTF_8), 0));
    return new BodyText(new Subject(OptionalLong.of(7), OptionalLong.of(5)))
        .describe(transcript.messages().get(0), Set.of(), 40);
  }
}
