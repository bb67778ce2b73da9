package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the replies of the echo node of challenge 1. */
class EchoTest {
  private final TestNode node = new TestNode(new TestScheduler()).start(new Echo());

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Please echo 35'",
        "123456789012345678901234567890",
        "0.10",
        "null",
        "{'b':[1,{}],'a':'\\u00e9'}",
        "'\uD83D\uDE00'"
      })
  void replyContainsAnyJsonPayloadUnchanged(String payload) {
    node.receive("c1", "'type':'echo','msg_id':2,'echo':" + payload);
    assertThat(node.drainSent())
        .containsExactly(
            "{'src':'n1','dest':'c1','body':{'type':'echo_ok','in_reply_to':2,'echo':%s}}"
                .formatted(payload));
  }

  @Test
  void requestWithoutAPayloadIsRejectedAsMalformed() {
    node.receive("c1", "'type':'echo','msg_id':2");
    assertThat(node.drainSent())
        .singleElement()
        .asString()
        .contains("'code':12,'text':'echo: missing'");
  }
}
