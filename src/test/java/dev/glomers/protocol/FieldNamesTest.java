package dev.glomers.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.glomers.protocol.wire.Codec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests components whose JSON names collide with a reserved field or with each other. */
class FieldNamesTest {
  @Test
  void typeComponentIsTheTypeOfTheMessage() {
    record Event(String type, long value) {}
    assertThat(encode(new Event("click", 3), 7L, null))
        .contains("{'type':'click','msg_id':7,'value':3}");
  }

  @Test
  void typeComponentMustBeAString() {
    record Event(int type) {}
    assertThatIllegalArgumentException()
        .isThrownBy(() -> encode(new Event(1), null, null))
        .withMessageContaining("must be a string");
  }

  @Test
  void idComponentIsSentUnlessTheSenderAssignsThatId() {
    record Ack(long msgId, long inReplyTo) {}
    assertThat(encode(new Ack(1, 2), 7L, null))
        .contains("{'type':'ack','msg_id':7,'in_reply_to':2}");
    assertThat(encode(new Ack(1, 2), null, 8L))
        .contains("{'type':'ack','in_reply_to':8,'msg_id':1}");
  }

  @Test
  void onlyTheLastValueOfARepeatedFieldCounts() {
    record Add(int delta) {}
    assertThat(Json.ofTrustedText("{\"delta\":null,\"delta\":2}").as(Add.class))
        .isEqualTo(new Add(2));
  }

  @Test
  void encodedBodyFollowsTheSameRules() {
    record Event(String type, long msgId) {}
    assertThat(encode(new Codec.EncodedBody(new Event("click", 1)), 7L, null))
        .contains("{'type':'click','msg_id':7}");
  }

  static List<Record> twoComponentsWithOneNameAreRefused() {
    record Renamed(int nodeId, @JsonProperty("node_id") int other) {}
    @JsonClassDescription
    record MappedRenamed(int nodeId, @JsonProperty("node_id") int other) {}
    @JsonClassDescription
    record MappedBothRenamed(
        @JsonProperty("node_id") int one, @JsonProperty("node_id") int other) {}
    @JsonClassDescription
    record MappedSameWord(int id, @JsonProperty("id") int other) {}
    return List.of(
        new Renamed(1, 2),
        new MappedRenamed(1, 2),
        new MappedBothRenamed(1, 2),
        new MappedSameWord(1, 2));
  }

  @ParameterizedTest
  @MethodSource
  void twoComponentsWithOneNameAreRefused(Record value) {
    assertThatIllegalArgumentException().as("writing %s", value).isThrownBy(() -> Json.of(value));
    assertThatIllegalArgumentException()
        .as("reading %s", value)
        .isThrownBy(() -> Json.ofTrustedText("{\"node_id\":1,\"id\":1}").as(value.getClass()));
  }

  private static String encode(Object body, @Nullable Long msgId, @Nullable Long inReplyTo) {
    JsonWriter out = new JsonWriter();
    Codec.encode(out, "n0", "n1", msgId, inReplyTo, body);
    return out.toString().replace('"', '\'');
  }
}
