package dev.glomers.protocol.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.ClosedSchema;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonWriter;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a line of the simulated network, from n1 to c2, is decoded like any other line. */
class HeaderScannerTest {
  record ReadOk(Json messages) {}

  @ParameterizedTest
  @CsvSource({",", "0,", ",55555555555", "1,5"})
  void encodedLineNeedsNoParser(@Nullable Long msgId, @Nullable Long inReplyTo) {
    byte[] line = encode(msgId, inReplyTo, Json.of(List.of(1, "é")));
    assertThat(HeaderScanner.scan("n1", "c2", line)).isEqualTo(Codec.decode(line, 0, line.length));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'type':'read_ok'}",
        "{'type':''}",
        "{'type':'Read-Ok','in_reply_to':5}",
        "{'type':'r\\u0065ad_ok'}",
        "{'type':'é'}",
        "{'type':7}",
        "{'type':'read_ok','in_reply_to':-5}",
        "{'type':'read_ok','in_reply_to':5.5}",
        "{'type':'read_ok','in_reply_to':5e1}",
        "{'type':'read_ok','in_reply_to':'5'}",
        "{'type':'read_ok','in_reply_to':null}",
        "{'type':'read_ok','in_reply_to': 5}",
        "{'type':'read_ok','msg_id':9223372036854775807}",
        "{'type':'read_ok','msg_id':9223372036854775808}",
        "{'type':'read_ok','in_reply_to':5,'msg_id':1}",
        "{'type':'read_ok','in_reply_to':5,'in_reply_to':6}",
        "{'type':'read','key':1,'msg_id':3}",
        "{'type':'read','key':1,'msg\\u005fid':3}",
        "{'type':'read','key':1,'type':'write'}",
        "{'type':'read','key':{'type':'write','msg_id':3}}",
        "{'in_reply_to':5,'type':'read_ok','msg_id':1}",
        "{'msg_id':1}",
        " {'type':'add','delta':3} ",
        "{'type':'add','delta':3},'id':7",
        "{'type':'add','delta':3",
        "[]",
        ""
      })
  void knowingTheAddressesDoesNotChangeHowABodyIsDecoded(String body) {
    assertEqualsFullDecode("{'src':'n1','dest':'c2','body':" + body + "}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'src':'n2','dest':'c2','body':{'type':'read_ok'}}",
        "{'src':'n1','dest':'c22','body':{'type':'read_ok'}}",
        "{'dest':'c2','src':'n1','body':{'type':'read_ok'}}",
        "{'src':'n1','dest':'c2','id':1,'body':{'type':'read_ok'}}",
        "{'src':'n1'",
        ""
      })
  void lineWithAnotherEnvelopeIsDecodedInFull(String line) {
    assertEqualsFullDecode(line);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[1,", "[1]]", "[1]}, {\"x\": [2]", "[1], \"more\": 2", "x"})
  void closedBodyRejectsAMalformedBodyThatTheScannerHasNotRead(String messages) {
    byte[] line = encode(null, 5L, Json.ofTrustedText(messages));
    assertThatThrownBy(
            () -> ClosedSchema.read(HeaderScanner.decode("n1", "c2", line), ReadOk.class))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static void assertEqualsFullDecode(String text) {
    byte[] line = text.replace('\'', '"').getBytes(UTF_8);
    assertThat(HeaderScanner.decode("n1", "c2", line))
        .isEqualTo(Codec.decode(line, 0, line.length));
  }

  private static byte[] encode(@Nullable Long msgId, @Nullable Long inReplyTo, Json messages) {
    JsonWriter line = new JsonWriter();
    Codec.encode(line, "n1", "c2", msgId, inReplyTo, new ReadOk(messages));
    return Arrays.copyOf(line.bytes(), line.length() - 1);
  }
}
