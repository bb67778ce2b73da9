package dev.glomers.runtime.host;

import static dev.glomers.runtime.host.EchoProtocol.ECHO_CHALLENGE;
import static dev.glomers.runtime.host.EchoProtocol.INIT;
import static dev.glomers.runtime.host.EchoProtocol.INIT_OK;
import static dev.glomers.runtime.host.EchoProtocol.echoReply;
import static dev.glomers.runtime.host.EchoProtocol.echoRequest;
import static dev.glomers.runtime.host.EchoProtocol.errorReply;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.EchoProtocol.Echo;
import dev.glomers.runtime.host.EchoProtocol.Gossip;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a node handles the {@code init} message, and the messages that arrive before it. */
class NodeInitTest {
  private final TestNode node = new TestNode(new TestScheduler());
  private final List<Integer> receivedGossip = new ArrayList<>();
  private final Challenge challenge =
      (cluster, on) -> {
        on.request(Echo.class, EchoProtocol::reply);
        on.message(Gossip.class, (src, message) -> receivedGossip.add(message.number()));
      };

  @Test
  void clientRequestBeforeInitFailsAsTemporarilyUnavailable() {
    node.host(challenge);
    node.receive("c1", echoRequest(5));
    assertThat(node.drainSent()).containsExactly(errorReply(5, 11, "not initialized yet"));
  }

  @Test
  void peerMessagesBeforeInitAreBufferedAndHandledInOrderAfterInit() {
    node.host(challenge);
    node.receive("n2", "'type':'gossip','number':1");
    node.receive("n3", "'type':'gossip','number':2");
    assertThat(node.drainSent()).isEmpty();
    assertThat(receivedGossip).isEmpty();

    node.receive("c0", INIT);
    assertThat(receivedGossip).containsExactly(1, 2);
    assertThat(node.drainSent()).containsExactly(INIT_OK);
    assertThat(node.drainLog()).isEmpty();
  }

  @Test
  void peerRequestBeforeInitGetsItsReplyAfterInit() {
    node.host(challenge);
    node.receive("n2", "'type':'echo','msg_id':9,'payload':0");
    node.receive("c0", INIT);
    assertThat(node.drainSent())
        .containsExactly(
            INIT_OK,
            "{'src':'n1','dest':'n2','body':{'type':'echo_ok','in_reply_to':9,'payload':0}}");
  }

  @Test
  void errorReplyBeforeInitUsesTheRequestsDestinationAsItsSource() {
    node.receive("{'src':'c1','dest':'n1','body':{'msg_id':5}}");
    assertThat(node.drainSent()).containsExactly(errorReply(5, 12, "body.type: missing"));
  }

  @Test
  void repeatedIdenticalInitIsAcknowledgedAgain() {
    node.start(ECHO_CHALLENGE);
    node.receive("c0", INIT);
    assertThat(node.drainSent()).containsExactly(INIT_OK);
  }

  @Test
  void secondInitWithDifferentMembershipIsRejected() {
    node.start(ECHO_CHALLENGE);
    node.receive("c1", "'type':'init','msg_id':2,'node_id':'n2','node_ids':['n1','n2']");
    assertThat(node.drainSent()).containsExactly(errorReply(2, 22, "already initialized as n1"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'node_id':'n1'",
        "'node_ids':['n1']",
        "'node_id':1,'node_ids':['n1']",
        "'node_id':'n1','node_ids':'n1'",
        "'node_id':'n1','node_ids':[null]",
        "'node_id':'n1','node_ids':['n2']"
      })
  void malformedInitIsRejectedAndALaterValidInitSucceeds(String fields) {
    node.host(ECHO_CHALLENGE);
    node.receive("c1", "'type':'init','msg_id':4," + fields);
    assertThat(node.drainSent())
        .singleElement()
        .asString()
        .contains("'in_reply_to':4,'code':12,'text':'node_id");
    node.receive("c0", INIT);
    assertThat(node.drainSent()).containsExactly(INIT_OK);
  }

  @Test
  void initCanBeRetriedAfterTheChallengeThrewDuringStart() {
    AtomicBoolean isFirstStart = new AtomicBoolean(true);
    node.host(
        (cluster, on) -> {
          on.request(Echo.class, EchoProtocol::reply);
          if (isFirstStart.getAndSet(false)) {
            throw new IllegalStateException("not now");
          }
        });
    node.receive("c1", INIT);
    assertThat(node.drainSent())
        .containsExactly(errorReply(1, 13, "java.lang.IllegalStateException: not now"));
    node.receive("c1", echoRequest(2));
    assertThat(node.drainSent()).containsExactly(errorReply(2, 11, "not initialized yet"));
    node.receive("c0", INIT);
    node.receive("c1", echoRequest(3));
    assertThat(node.drainSent()).containsExactly(INIT_OK, echoReply(3));
  }

  @Test
  void challengeCanSendMessagesFromItsStartMethod() {
    node.host((cluster, on) -> node.bus().send("n2", new Gossip(1)));
    node.receive("c0", INIT);
    assertThat(node.drainSent())
        .containsExactly("{'src':'n1','dest':'n2','body':{'type':'gossip','number':1}}", INIT_OK);
  }

  @Test
  void illegalArgumentFromStartIsABugOfTheChallengeAndNotAMalformedInit() {
    node.host((cluster, on) -> Integer.parseInt("many"));
    node.receive("c0", "'type':'init','msg_id':1,'node_id':'n1','node_ids':['n1']");
    assertThat(node.drainSent()).singleElement().asString().contains("'code':13");
    assertThat(node.drainLog())
        .singleElement()
        .asString()
        .contains("handler failed: java.lang.NumberFormatException", "(NodeInitTest.java:");
  }
}
