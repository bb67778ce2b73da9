package dev.glomers.workload.set;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.Message;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReadResultTest {
  private static final String COMPACT_BODY = "{'type':'read_ok','in_reply_to':1,'messages':%s}";

  private static ReadResult parse(String messages) {
    return parse(COMPACT_BODY, messages);
  }

  private static ReadResult parse(String body, String messages) {
    return ReadResult.parse(message(body, messages), "messages");
  }

  private static Message message(String body, String messages) {
    byte[] text = body.formatted(messages).replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return new Message(Message.NO_ID, "n0", "c0", "read_ok", null, 1L, text, 0, text.length, null);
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
  void layoutOfTheBodyDoesNotAffectTheResult(String messages) {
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
  void integersBecomeElements(String messages, String values) {
    ReadResult read = parse(messages);
    assertThat(read.elements()).hasToString(values);
    assertThat(read.firstDuplicate()).isNull();
  }

  @Test
  void resultRecordsTheFirstDuplicatedElement() {
    assertThat(parse("[1,2,3,2,3]").firstDuplicate()).isEqualTo(2);
    assertThat(parse("[1,2,'x',2]").firstDuplicate()).isEqualTo(2);
  }

  @Test
  void jepsenHistoryKeepsDuplicateAndInvalidValues() {
    assertThat(parse("[2,1,2,'x',-1]").toJepsenValue()).containsExactly(1, 2, 2, "x", -1L);
    assertThat(parse("[2,1]").toJepsenValue()).containsExactly(1, 2);
  }

  @Test
  void resultPrintsAShortListInFullAndALongListAsACount() {
    assertThat(parse("[2,1,'x']")).hasToString("[1, 2, \"x\"]");
    assertThat(parse("[0,1,2,3,4,5,6,7,8,9,10]")).hasToString("11 values");
  }

  @Test
  void stringsAndHugeIntegersAreSeparatedAsInvalidValues() {
    ReadResult read = parse("[5,'5',12345678,5]");
    assertThat(read.elements().stream()).containsExactly(5);
    assertThat(read.invalidValues()).hasToString("[\"5\", 12345678]");
    assertThat(read.firstDuplicate()).isEqualTo(5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[1,]", "[,1]", "[01]", "[1 2]", "[1", "1", "[1],'more':[2]"})
  void replyIsRejectedUnlessItHoldsExactlyOneWellFormedList(String messages) {
    assertThatThrownBy(() -> parse(messages)).isInstanceOf(IllegalArgumentException.class);
  }
}
