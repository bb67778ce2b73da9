package dev.glomers.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.wire.Codec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the conversion of a decoded message's body to a record. */
class MessageTest {
  record Add(int delta, List<Json> to) {}

  private static Message decode(String... fields) {
    String line =
        "{\"dest\":\"n1\",\"body\":{%s},\"src\":\"c1\"}".formatted(String.join(",", fields));
    byte[] bytes = line.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    return Codec.decode(bytes, 0, bytes.length);
  }

  @ParameterizedTest
  @MethodSource("fieldOrders")
  void orderOfTheBodyFieldsDoesNotAffectTheResult(List<String> fields) {
    Message message = decode(fields.toArray(String[]::new));
    assertThat(message.problem()).isNull();
    assertThat(message.src()).isEqualTo("c1");
    assertThat(message.type()).isEqualTo("add");
    assertThat(message.msgId()).isEqualTo(7);
    assertThat(message.body(Add.class)).isEqualTo(new Add(1, List.of(Json.of("a"), Json.of(2))));
  }

  private static Stream<List<String>> fieldOrders() {
    return permutations(
        List.of("'type':'add'", "'msg_id':7", "'delta':1", "'to':['a',2]", "'else':{'delta':[3]}"));
  }

  private static Stream<List<String>> permutations(List<String> fields) {
    return fields.isEmpty()
        ? Stream.of(List.of())
        : fields.stream()
            .flatMap(
                first -> permutations(without(fields, first)).map(rest -> prepend(first, rest)));
  }

  private static List<String> without(List<String> fields, String excluded) {
    return fields.stream().filter(field -> !field.equals(excluded)).toList();
  }

  private static List<String> prepend(String first, List<String> others) {
    List<String> all = new ArrayList<>(List.of(first));
    all.addAll(others);
    return all;
  }

  @ParameterizedTest
  @ValueSource(strings = {"'delta':[{'x':1}],'to':[]", "'delta':null,'to':[]", "'to':[]"})
  void mistypedBodyIsRejectedOnlyWhenItsRecordIsRequested(String fields) {
    Message message = decode("'type':'add'", fields, "'msg_id':7");
    assertThat(message.problem()).isNull();
    assertThat(message.msgId()).isEqualTo(7);
    assertThatThrownBy(() -> message.body(Add.class))
        .isInstanceOf(RpcException.class)
        .hasMessageStartingWith("delta: ");
  }

  @Test
  void syntaxErrorIsReportedEvenAfterAMistypedField() {
    assertThat(decode("'type':'add'", "'delta':'x'", "'to':[}").problem()).startsWith("not JSON");
  }

  @Test
  void bodyIsFoundAfterCharactersOfSeveralBytes() {
    String text = "\ufeff{'src':'é漢😀','dest':'n1','body':{'type':'add','delta':1,'to':['é']}}";
    byte[] line = text.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    assertThat(Codec.decode(line, 0, line.length))
        .hasToString("é漢😀 -> n1 {\"type\":\"add\",\"delta\":1,\"to\":[\"é\"]}");
  }

  @Test
  void lastBodyWinsIfALineHasTwo() {
    Message message =
        decode("'type':'add','delta':1,'to':[],'msg_id':7},'body':{'type':'add','to':[],'delta':2");
    assertThat(message.body(Add.class)).isEqualTo(new Add(2, List.of()));
    assertThat(message.msgId()).isNull();
  }

  @Test
  void recordComponentNamedLikeAReservedFieldDoesNotHideThatField() {
    record Reply(Optional<Long> inReplyTo) {}
    byte[] line =
        "{'src':'a','dest':'b','body':{'type':'t','in_reply_to':3}}"
            .replace('\'', '"')
            .getBytes(StandardCharsets.UTF_8);
    assertThat(Codec.decode(line, 0, line.length).inReplyTo()).isEqualTo(3);
    assertThat(Codec.decode(line, 0, line.length).body(Reply.class).inReplyTo()).contains(3L);
  }

  @Test
  void bodyCanBeReadAsAnyRecordThatFits() {
    record Delta(long delta) {}
    assertThat(decode("'type':'add'", "'delta':1", "'to':[]").body(Delta.class))
        .isEqualTo(new Delta(1));
  }
}
