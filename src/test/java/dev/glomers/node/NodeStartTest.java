package dev.glomers.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.node.NodeStart.Reason;
import dev.glomers.protocol.wire.Codec;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeStartTest {
  private static final String BODY =
      "'body':{'type':'init','msg_id':1,'node_id':'n1','node_ids':['n0','n1','n2']}";

  /** Classifies an init line that lies between two other lines in the same byte array. */
  private static Optional<NodeStart> classify(String line) {
    String neighbor = "{\"id\":0}";
    String batch = neighbor + "\n" + line.replace('\'', '"') + "\n" + neighbor + "\n";
    return NodeStart.of(Codec.decode(batch.getBytes(UTF_8), neighbor.length() + 1, line.length()));
  }

  @ParameterizedTest
  @CsvSource({
    "0, c0, NEW_TEST",
    "5, c3, NEW_TEST",
    "20, c2, NEW_TEST",
    "6, c3, RESTART",
    "900, c15, RESTART",
    "900, c0, NEW_TEST"
  })
  void messageIdAndClientIdDistinguishANewTestFromARestart(long id, String client, Reason reason) {
    assertThat(classify("{'id':%d,'src':'%s','dest':'n1',%s}".formatted(id, client, BODY)))
        .contains(new NodeStart("n1", reason));
  }

  @Test
  void messageIdIsFoundAfterTheBodyAndBeforeAWindowsLineEnding() {
    assertThat(classify("{'src':'c7','dest':'n1'," + BODY + ",'id':900}\r"))
        .contains(new NodeStart("n1", Reason.RESTART));
  }

  @Test
  void initWithoutAMessageIdIsClassifiedAsAManualStart() {
    assertThat(classify("{'src':'c0','dest':'n1'," + BODY + "}"))
        .contains(new NodeStart("n1", Reason.MANUAL));
  }

  @Test
  void malformedInitIsNotClassified() {
    assertThat(classify("{'id':0,'src':'c0','dest':'n1','body':{'type':'init'}}")).isEmpty();
  }
}
