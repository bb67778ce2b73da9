package dev.glomers.workload.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.Message;
import dev.glomers.workload.kafka.PollReply.Batch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KafkaRepliesTest {
  private static Message reply(String type, String field) {
    byte[] text =
        "{'type':'%s','in_reply_to':1,%s}"
            .formatted(type, field)
            .replace('\'', '"')
            .getBytes(StandardCharsets.UTF_8);
    return new Message(Message.NO_ID, "n0", "c0", type, null, 1L, text, 0, text.length, null);
  }

  /** Parses the reply to a poll of key 1 from offset 3 and of key 2 from offset 0. */
  private static List<Batch> parsePoll(String msgs) {
    return KafkaReplies.parsePollOk(
        reply("poll_ok", "'msgs':" + msgs), Map.of(1, 3L, 2, 0L), () -> {});
  }

  private static Map<Integer, Long> parseCommittedOffsets(String offsets) {
    return KafkaReplies.parseListCommittedOffsetsOk(
        reply("list_committed_offsets_ok", "'offsets':" + offsets));
  }

  @Test
  void sendReplyHasA64BitOffset() {
    assertThat(KafkaReplies.parseSendOk(reply("send_ok", "'offset':0")).offset()).isZero();
    assertThat(KafkaReplies.parseSendOk(reply("send_ok", "'offset':12345678901")).offset())
        .isEqualTo(12_345_678_901L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "'1'", "null", "1.5", "[1]"})
  void sendReplyIsRejectedUnlessItsOffsetIsANonNegativeInteger(String offset) {
    assertThatThrownBy(() -> KafkaReplies.parseSendOk(reply("send_ok", "'offset':" + offset)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void pollReplyYieldsOneBatchForEachKey() {
    assertThat(parsePoll("{'1':[[3,9],[5,10]],'2':[]}"))
        .containsExactly(
            new Batch(1, 3, List.of(new LogEntry(3, 9), new LogEntry(5, 10))),
            new Batch(2, 0, List.of()));
    assertThat(parsePoll("{}")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 17, 40})
  void pollReplyMayHaveManyMessagesForOneKey(int count) {
    String pairs =
        IntStream.range(0, count)
            .mapToObj(i -> "[%d,%d]".formatted(i, i + 1))
            .collect(Collectors.joining(","));
    Batch batch = parsePoll("{'1':[%s]}".formatted(pairs)).get(0);
    assertThat(batch.highestOffset()).isEqualTo(count - 1);
    assertThat(batch.entries())
        .extracting(LogEntry::message)
        .containsExactlyElementsOf(IntStream.rangeClosed(1, count).boxed().toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[]",
        "{'1':7}",
        "{'1':[7]}",
        "{'1':[[3]]}",
        "{'1':[['3',9]]}",
        "{'1':[[3,'9']]}",
        "{'1':[[3,9,9]]}",
        "{'1':[[-3,9]]}",
        "{'1':{'3':9}}"
      })
  void pollReplyIsRejectedUnlessItMapsKeysToOffsetMessagePairs(String msgs) {
    assertThatThrownBy(() -> parsePoll(msgs)).isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void nullMessageListInAPollReplyCountsAsEmpty() {
    assertThat(parsePoll("{'1':null}")).containsExactly(new Batch(1, 3, List.of()));
  }

  @Test
  void unrequestedKeyInAPollReplyIsKeptOnlyIfAHigherKeyWasRequested() {
    assertThat(parsePoll("{'0':[[4,1]],'5':[[4,1]],'one':[]}"))
        .containsExactly(new Batch(0, 4, List.of(new LogEntry(4, 1))));
  }

  @Test
  void keyThatOverflowsAnIntIsIgnored() {
    assertThat(parsePoll("{'4294967295':[[4,1]]}")).isEmpty();
    assertThat(parseCommittedOffsets("{'4294967295':1}")).isEmpty();
  }

  @Test
  void committedOffsetsReplyMapsKeysToOffsets() {
    assertThat(parseCommittedOffsets("{'1':3,'2':0}")).isEqualTo(Map.of(1, 3L, 2, 0L));
    assertThat(parseCommittedOffsets("{}")).isEmpty();
  }

  @Test
  void committedOffsetsReplyIgnoresNegativeOffsetsAndNonNumericKeys() {
    assertThat(parseCommittedOffsets("{'1':-1,'5':1,'one':7}")).isEqualTo(Map.of(5, 1L));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "{'1':null}", "{'1':'3'}"})
  void committedOffsetsReplyIsRejectedUnlessItMapsKeysToIntegers(String offsets) {
    assertThatThrownBy(() -> parseCommittedOffsets(offsets))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
