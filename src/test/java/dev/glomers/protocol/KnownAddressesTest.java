package dev.glomers.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Codec.BodyTypes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the decoding of a line whose source and destination the caller already knows. */
class KnownAddressesTest {
  record Add(int delta) {}

  private static final BodyTypes BODY_TYPES = type -> type.equals("add") ? Add.class : null;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'src':'c1','dest':'n2','body':{'type':'add','msg_id':1,'delta':3}}",
        "{'src':'c1','dest':'n2','body':{'delta':3,'type':'add','in_reply_to':1}}",
        "{'src':'c1','dest':'n2','body':{'type':'add','delta':'wrong type'}}",
        "{'src':'c1','dest':'n2','body':{'type':'add','msg_id':'wrong type','delta':3}}",
        "{'src':'c1','dest':'n2','body':{'type':'add','delta':3},'id':7}",
        "{'src':'c1','dest':'n2','body': {'type':'add','delta':3} }",
        "{'dest':'n2','body':{'type':'add','delta':3},'src':'c1'}",
        "{'src':'c1','dest':'n2','body':{'msg_id':1}}",
        "{'src':'c1','dest':'n2','body':[]}",
        "{'src':'c1','dest':'n2','body':{'type':'add','delta':3}",
        "{'src':'c1','dest':'n2','body':}",
        ""
      })
  void knowingTheAddressesDoesNotChangeTheDecodedMessage(String text) {
    byte[] line = text.replace('\'', '"').getBytes(UTF_8);
    assertThat(Codec.decode("c1", "n2", line, BODY_TYPES))
        .isEqualTo(Codec.decode(line, 0, line.length, BODY_TYPES));
  }
}
