package dev.glomers.runtime.host;

import static dev.glomers.runtime.host.EchoProtocol.ECHO_CHALLENGE;
import static dev.glomers.runtime.host.EchoProtocol.echoReply;
import static dev.glomers.runtime.host.EchoProtocol.echoRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.TestScheduler;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node reports malformed input and keeps running. */
class NodeBadInputTest {
  private final TestNode node = new TestNode(new TestScheduler());

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "hello",
        "[]",
        "{'src':'c1'}",
        "{'src':null,'dest':'n1','body':{'type':'echo','msg_id':1}}",
        "{'dest':'n1','body':{'type':'echo','msg_id':1}}",
        "{'src':'c1','dest':'n1','body':7}",
        "{'src':'c1','dest':'n1','body':{'type':'echo','msg_id':'1'}}",
        "{'src':'c1','dest':'n1','body':{'type':'unknown'}}",
        "{'src':'c1','dest':'n1','body':{'type':'echo'}}",
        "{'src':'c1','dest':'n1','body':{'in_reply_to':1}}"
      })
  void badLineThatCannotBeRepliedToIsLoggedAndTheNodeKeepsServing(String line) {
    node.start(ECHO_CHALLENGE);
    node.receive(line);
    assertThat(node.drainSent()).isEmpty();
    assertThat(node.drainLog()).singleElement().asString().startsWith("n1: ").hasLineCount(1);
    node.receive("c1", echoRequest(2));
    assertThat(node.drainSent()).containsExactly(echoReply(2));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'src':'c1','dest':'n1','body':{'msg_id':3}}",
        "{'src':'c1','dest':'n1','body':{'type':7,'msg_id':3}}",
        "{'src':'c1','dest':7,'body':{'type':'echo','msg_id':3}}",
        "{'src':'c1','body':{'type':'echo','msg_id':3}}",
        "{'src':'c1','dest':'n1','body':{'type':'echo','msg_id':3}} trailing"
      })
  void badLineWithASenderAndAMsgIdGetsAMalformedRequestError(String line) {
    node.start(ECHO_CHALLENGE);
    node.receive(line);
    assertThat(node.drainSent()).singleElement().asString().contains("'in_reply_to':3,'code':12");
    assertThat(node.drainLog()).hasSize(1);
  }

  @Test
  void hugeBadMessageIsAbbreviatedInTheLog() {
    node.start(ECHO_CHALLENGE);
    node.receive("c1", "'type':'unknown','payload':'" + "x".repeat(1 << 20) + "'");
    assertThat(node.drainLog()).singleElement().asString().hasSizeLessThan(300);
  }

  @Test
  void badMessageThatContainsLineBreaksIsLoggedAsOneLine() {
    node.start(ECHO_CHALLENGE);
    node.receive("c1", "'type':'unknown\\nn2: a forged log line'");
    assertThat(node.drainLog()).singleElement().asString().hasLineCount(1);
  }

  @Test
  void lineWithInvalidUtf8IsLoggedAsNotJson() {
    node.start(ECHO_CHALLENGE);
    byte[] line =
        "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"?\"}}"
            .getBytes(StandardCharsets.US_ASCII);
    // Replaces the question mark with a byte that never occurs in UTF-8.
    line[line.length - 4] = (byte) 0xc0;
    node.receive(line);
    assertThat(node.drainSent()).isEmpty();
    assertThat(node.drainLog()).singleElement().asString().contains("not JSON");
  }
}
