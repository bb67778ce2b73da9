package dev.glomers.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link Codec#decodeExpectedReply}, for a client that expects read_ok 5 from n1 to c2. */
class ExpectedReplyTest {
  record ReadOk(List<Integer> messages) {}

  record EmptyBody() {}

  private static byte[] encodeReply(
      String src, String dest, String type, long inReplyTo, Object body) {
    JsonWriter line = new JsonWriter();
    Codec.encode(line, src, dest, type, null, inReplyTo, body);
    return Arrays.copyOf(line.bytes(), line.length() - 1);
  }

  private static Message decodeExpectedReply(byte[] line) {
    return Codec.decodeExpectedReply(line, "n1", "c2", "read_ok", 5, new JsonWriter());
  }

  private static void assertEqualsFullDecode(byte[] line) {
    Message message = decodeExpectedReply(line);
    assertThat(message).isEqualTo(Codec.decode(line, 0, line.length));
  }

  @Test
  void expectedReplyEqualsTheFullyDecodedMessage() {
    assertEqualsFullDecode(encodeReply("n1", "c2", "read_ok", 5, new ReadOk(List.of(1, 22))));
    assertEqualsFullDecode(encodeReply("n1", "c2", "read_ok", 5, new EmptyBody()));
  }

  @ParameterizedTest
  @CsvSource({
    "n2, c2, read_ok, 5",
    "n1, c22, read_ok, 5",
    "n1, c2, read, 5",
    "n1, c2, read_ok, 55",
    "n1, c2, read_ok, -5",
    "n1, c2, read_ok, 55555555555",
  })
  void replyWithAnotherAddressTypeOrRequestIdIsNotMistakenForTheExpectedOne(
      String src, String dest, String type, long inReplyTo) {
    assertEqualsFullDecode(encodeReply(src, dest, type, inReplyTo, new ReadOk(List.of(1))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'dest':'c2','src':'n1','body':{'type':'read_ok','in_reply_to':5}}",
        "{'src':'n1','dest':'c2','id':1,'body':{'type':'read_ok','in_reply_to':5}}",
        "{'src':'n1','dest':'c2','body':{'in_reply_to':5,'type':'read_ok','msg_id':1}}",
        "{'src':'n1','dest':'c2','body':{'type':'read_ok','msg_id':1,'in_reply_to':5}}",
        "{'src':'n1','dest':'c2','body':{'type':'read_ok','in_reply_to':'5'}}",
        "{'src':'n1','dest':'c2','body':{'type':'read_ok'}}",
        "{'src':'n1'",
        ""
      })
  void lineThatDoesNotStartLikeAReplyIsDecodedInFull(String line) {
    assertEqualsFullDecode(line.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"[1,", "[1]]", "[1]}, {\"x\": [2]", "[1], \"more\": 2", "x"})
  void closedBodyRejectsAMalformedBodyInAnExpectedReply(String messages) {
    record Broken(Json messages) {}
    byte[] line =
        encodeReply(
            "n1",
            "c2",
            "read_ok",
            5,
            new Broken(Json.ofTrustedText(messages.getBytes(StandardCharsets.UTF_8))));
    assertThatThrownBy(() -> decodeExpectedReply(line).closedBody(ReadOk.class))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
