package dev.glomers.runtime.host;

import static dev.glomers.runtime.host.EchoProtocol.INIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.EchoProtocol.Echo;
import dev.glomers.runtime.host.EchoProtocol.EchoOk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a node's outgoing RPCs: how replies are matched to requests, and how timeouts adapt. */
class MessengerTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final TestNode node = new TestNode(scheduler).start((cluster, on) -> {});

  /** The result of each finished request: the reply's payload, or an error code and its text. */
  private final List<String> outcomes = new ArrayList<>();

  /** Sends an echo request to n2, whose result will be added to {@link #outcomes}. */
  private void sendRequest() {
    node.bus()
        .request("n2", new Echo(Json.of(0)), EchoOk.class)
        .whenComplete(
            (reply, failure) ->
                outcomes.add(
                    failure == null
                        ? reply.payload().toString()
                        : RpcException.from(failure).code() + " " + failure.getMessage()));
  }

  private void receiveReply(String body) {
    node.receive("n2", body);
  }

  @Test
  void restartedNodeDoesNotReuseTheMsgIdOfItsPreviousIncarnation() {
    List<Long> msgIds = new ArrayList<>();
    for (long incarnation = 0; incarnation < 2; incarnation++) {
      Transport transport =
          (dest, line, length) -> msgIds.add(Codec.decode(line, 0, length).msgId());
      Messenger bus = new Messenger(new TestScheduler(incarnation), transport);
      Node restarted = new Node((cluster, on) -> {}, bus, text -> {});
      byte[] init =
          ("{'src':'c0','dest':'n1','body':{" + INIT + "}}").replace('\'', '"').getBytes(UTF_8);
      restarted.receive(Codec.decode(init, 0, init.length), Duration.ZERO);
      bus.request("n2", new Echo(Json.of(0)), EchoOk.class);
    }
    msgIds.removeIf(Objects::isNull);
    assertThat(msgIds).hasSize(2).doesNotHaveDuplicates();
  }

  @Test
  void outOfOrderRepliesAreMatchedToRequestsByMsgId() {
    sendRequest();
    sendRequest();
    assertThat(node.drainSent())
        .containsExactly(
            "{'src':'n1','dest':'n2','body':{'type':'echo','msg_id':1,'payload':0}}",
            "{'src':'n1','dest':'n2','body':{'type':'echo','msg_id':2,'payload':0}}");
    receiveReply("'type':'echo_ok','in_reply_to':2,'payload':22");
    receiveReply("'type':'echo_ok','in_reply_to':1,'payload':11");
    assertThat(outcomes).containsExactly("22", "11");
  }

  @Test
  void replyCancelsTheRequestsTimeoutTimer() {
    sendRequest();
    receiveReply("'type':'echo_ok','in_reply_to':1,'payload':0");
    assertThat(scheduler.pendingTaskCount()).isZero();
  }

  @Test
  void errorReplyFailsTheRequestWithItsCodeAndText() {
    sendRequest();
    receiveReply("'type':'error','in_reply_to':1,'code':20,'text':'no such key'");
    assertThat(outcomes).singleElement().asString().startsWith("20 ").contains("no such key");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",'text':null", ",'text':7"})
  void errorReplyWithoutUsableTextStillFailsTheRequestWithItsCode(String text) {
    sendRequest();
    receiveReply("'type':'error','in_reply_to':1,'code':20" + text);
    assertThat(outcomes).singleElement().asString().startsWith("20 ");
  }

  @Test
  void replyOfAnUnexpectedTypeFailsTheRequestWithACrashError() {
    sendRequest();
    receiveReply("'type':'other_ok','in_reply_to':1");
    assertThat(outcomes).singleElement().asString().startsWith("13 expected echo_ok, not ");
  }

  @Test
  void replyWithAMissingFieldFailsTheRequestWithACrashError() {
    sendRequest();
    receiveReply("'type':'echo_ok','in_reply_to':1");
    assertThat(outcomes).singleElement().asString().startsWith("13 ");
  }

  @Test
  void firstRequestTimesOutAfterOneSecondAndItsLateReplyIsIgnored() {
    sendRequest();
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(outcomes).containsExactly("0 no reply from n2 within 1000 ms");
    receiveReply("'type':'echo_ok','in_reply_to':1,'payload':0");
    assertThat(outcomes).hasSize(1);
  }

  private void receiveReplyTo(int msgId) {
    receiveReply("'type':'echo_ok','payload':0,'in_reply_to':" + msgId);
  }

  /** Sends a request that gets no reply, and asserts how long the node waited for one. */
  private void assertNextRequestTimesOutAfter(int millis) {
    outcomes.clear();
    sendRequest();
    scheduler.advance(Duration.ofSeconds(10));
    assertThat(outcomes).containsExactly("0 no reply from n2 within " + millis + " ms");
  }

  @Test
  void timeoutConvergesToTheRoundTripTimePlusOneSecond() {
    for (int msgId = 1; msgId <= 50; msgId++) {
      sendRequest();
      scheduler.advance(Duration.ofMillis(500));
      receiveReplyTo(msgId);
    }
    assertThat(outcomes).hasSize(50).containsOnly("0");
    assertNextRequestTimesOutAfter(1500);
  }

  @Test
  void replyThatArrivesAfterItsTimeoutStillRaisesTheNextTimeout() {
    sendRequest();
    scheduler.advance(Duration.ofMillis(1500));
    receiveReplyTo(1);
    assertNextRequestTimesOutAfter(4500);
  }

  @Test
  void concurrentRequestsThatAllTimeOutDoubleTheTimeoutOnlyOnce() {
    for (int i = 0; i < 5; i++) {
      sendRequest();
      scheduler.advance(Duration.ofMillis(10));
    }
    scheduler.advance(Duration.ofSeconds(1));
    assertThat(outcomes).hasSize(5).containsOnly("0 no reply from n2 within 1000 ms");
    assertNextRequestTimesOutAfter(2000);
    assertNextRequestTimesOutAfter(4000);
  }

  @Test
  void timeoutDoublesForEachImmediateRetry() {
    List<Duration> failureTimes = new ArrayList<>();
    requestAgainAfterEachFailure(failureTimes);
    scheduler.advance(Duration.ofSeconds(8));
    assertThat(failureTimes)
        .containsExactly(Duration.ofSeconds(1), Duration.ofSeconds(3), Duration.ofSeconds(7));
  }

  private void requestAgainAfterEachFailure(List<Duration> failureTimes) {
    node.bus()
        .request("n2", new Echo(Json.of(0)), EchoOk.class)
        .whenComplete(
            (reply, failure) -> {
              failureTimes.add(scheduler.now());
              requestAgainAfterEachFailure(failureTimes);
            });
  }

  @Test
  void timeoutAtOneDestinationDoesNotRaiseTheTimeoutOfAnother() {
    node.bus().request("n3", new Echo(Json.of(0)), EchoOk.class);
    scheduler.advance(Duration.ofSeconds(1));
    assertNextRequestTimesOutAfter(1000);
  }

  @Test
  void replyThatArrivesAMinuteAfterTheTimeoutDoesNotUpdateTheEstimate() {
    sendRequest();
    scheduler.advance(Duration.ofSeconds(61));
    assertThat(scheduler.pendingTaskCount()).isZero();
    receiveReplyTo(1);
    assertNextRequestTimesOutAfter(2000);
  }

  @Test
  void duplicateRepliesAndRepliesToUnknownRequestsAreSilentlyIgnored() {
    sendRequest();
    receiveReply("'type':'echo_ok','in_reply_to':1,'payload':1");
    receiveReply("'type':'echo_ok','in_reply_to':1,'payload':2");
    receiveReply("'type':'echo_ok','in_reply_to':77,'payload':3");
    assertThat(outcomes).containsExactly("1");
    node.drainSent();
    assertThat(node.drainLog()).isEmpty();
  }

  record Values(List<Integer> values) {}

  @Test
  void retryHasTheContentOfTheOriginalCall() {
    TestScheduler clock = new TestScheduler();
    TestNode sender = new TestNode(clock).start((cluster, on) -> {});
    List<Integer> values = new ArrayList<>(List.of(7));
    sender.bus().requestUntilAnswered("n2", new Values(values), Values.class);
    values.clear();
    clock.advance(Duration.ofSeconds(10));
    assertThat(sender.drainSent()).hasSizeGreaterThan(1).allMatch(line -> line.contains("[7]"));
  }
}
