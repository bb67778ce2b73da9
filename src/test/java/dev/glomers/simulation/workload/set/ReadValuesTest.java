package dev.glomers.simulation.workload.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.Message;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReadValuesTest {
  private static final String AS_NODES_DO = "{'type':'read_ok','in_reply_to':1,'messages':%s}";

  /** As nodes write it. */
  private static ReadValues parse(String messages) {
    return parse(AS_NODES_DO, messages);
  }

  private static ReadValues parse(String body, String messages) {
    return new ReadParser("messages").parse(message(body, messages));
  }

  private static Message message(String body, String messages) {
    byte[] text = body.formatted(messages).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return new Message("n0", "c0", "read_ok", null, 1L, text, 0, text.length, null, null);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "[0]",
        "[7,0,63,64]",
        "[1023,1024,999999]",
        "[1048575,1048576]",
        "[3,3]",
        "[-1]",
        "[1.5,2]"
      })
  void areTheSameHoweverTheyAreWritten(String messages) {
    assertThat(parse(messages))
        .isEqualTo(parse(" {'in_reply_to':1, 'messages': %s, 'type':'read_ok'}", messages));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          []             | {}
          [0]            | {0}
          [7,0,63,64]    | {0, 7, 63, 64}
          [1023,1024]    | {1023, 1024}
          [999999]       | {999999}
          [10,100]       | {10, 100}
          """)
  void areTakenApartByHandAsNodesWriteThem(String messages, String values) {
    ReadValues read = new ReadParser("messages").parsePlain(message(AS_NODES_DO, messages));
    assertThat(read)
        .isNotNull()
        .satisfies(
            each -> {
              assertThat(each.values()).hasToString(values);
              assertThat(each.repeated()).isEmpty();
            });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[]", "[1]", "[1,2]", "[1,23]", "[1,2,3]", "[1,2,1]", "[1,3,4]", "[1,2,'x']"})
  void doNotDependOnTheReadBeforeAndLeaveItAsItWas(String messages) {
    ReadParser parser = new ReadParser("messages");
    ReadValues before = parser.parse(message(AS_NODES_DO, "[1,2]"));
    assertThat(parser.parse(message(AS_NODES_DO, messages))).isEqualTo(parse(messages));
    assertThat(before).isEqualTo(parse("[1,2]"));
  }

  @Test
  void tellTheFirstThatCameTwice() {
    assertThat(parse("[1,2,3,2,3]").repeated()).containsExactly(2);
    assertThat(parse("[1,2,'x',2]").repeated()).containsExactly(2);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[1048576]", "[01]", "[1, 2]", "[-1]", "['1']", "[1,]", "[1,x]", "[1.5]", "1"})
  void areNotTakenApartByHandOtherwise(String messages) {
    assertThat(new ReadParser("messages").parsePlain(message(AS_NODES_DO, messages))).isNull();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type':'read_ok','messages':%s,'in_reply_to':1}",
        "{'type':'read_ok','in_reply_to':1,'value':%s}",
        "{'type':'read_ok','in_reply_to':1, 'messages':%s}",
        "{'messages':%s}"
      })
  void norAnywhereElse(String body) {
    assertThat(new ReadParser("messages").parsePlain(message(body, "[1]"))).isNull();
  }

  @Test
  void standInAHistoryAsTheyWere() {
    assertThat(parse("[2,1,2,'x',-1]").plain()).containsExactly(1, 2, 2, "x", -1);
    assertThat(parse("[2,1]").plain()).containsExactly(1, 2);
    assertThat(parse("[2,1,'x']")).hasToString("2 values and [\"x\"]");
  }

  @Test
  void areIntegersFromZeroAndWhatIsStrange() {
    ReadValues read = parse("[5,'5',12345678,5]");
    assertThat(read.values().stream()).containsExactly(5);
    assertThat(read.strange()).hasToString("[\"5\", 12345678]");
    assertThat(read.repeated()).containsExactly(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[1,]", "[,1]", "[01]", "[1 2]", "[1", "1", "[1],'more':[2]"})
  void areRefusedIfTheyAreNoArray(String messages) {
    assertThatThrownBy(() -> parse(messages)).isInstanceOf(IllegalArgumentException.class);
  }
}
