package dev.glomers.runtime.host;

import static dev.glomers.runtime.host.EchoProtocol.ECHO_CHALLENGE;
import static dev.glomers.runtime.host.EchoProtocol.INIT;
import static dev.glomers.runtime.host.EchoProtocol.echoHandledBy;
import static dev.glomers.runtime.host.EchoProtocol.echoReply;
import static dev.glomers.runtime.host.EchoProtocol.echoRequest;
import static dev.glomers.runtime.host.EchoProtocol.errorReply;
import static dev.glomers.runtime.host.EchoProtocol.reply;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.TestScheduler;
import dev.glomers.runtime.host.EchoProtocol.Echo;
import dev.glomers.runtime.host.EchoProtocol.EchoOk;
import dev.glomers.runtime.host.EchoProtocol.Gossip;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a node turns the results and exceptions of request handlers into replies. */
class NodeRequestTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final TestNode node = new TestNode(scheduler);

  /** Returns whether a request is the one that {@code echoRequest(1)} produces. */
  private static boolean isFirstRequest(Echo echo) {
    return echo.payload().equals(Json.of(List.of(1)));
  }

  @Test
  void messageWithNullInReplyToIsHandledAsARequest() {
    node.start(ECHO_CHALLENGE);
    node.receive("c1", "'type':'echo','msg_id':5,'in_reply_to':null,'payload':[5]");
    assertThat(node.drainSent()).containsExactly(echoReply(5));
  }

  @Test
  void recordReturnedByAHandlerIsSentAsTheReply() {
    node.start(ECHO_CHALLENGE);
    node.receive("c1", echoRequest(5));
    assertThat(node.drainSent()).containsExactly(echoReply(5));
  }

  @Test
  void replyIsSentWhenTheHandlersFutureCompletes() {
    CompletableFuture<EchoOk> pendingReply = new CompletableFuture<>();
    node.start(echoHandledBy(echo -> isFirstRequest(echo) ? pendingReply : reply(echo)));
    node.receive("c1", echoRequest(1));
    node.receive("c1", echoRequest(2));
    assertThat(node.drainSent()).containsExactly(echoReply(2));
    assertThat(node.node().pendingRequestCount()).isEqualTo(1);
    pendingReply.complete(new EchoOk(Json.of(List.of(1))));
    assertThat(node.drainSent()).containsExactly(echoReply(1));
    assertThat(node.node().pendingRequestCount()).isZero();
  }

  @Test
  void handlerFutureThatNeverCompletesDoesNotBlockOtherRequests() {
    node.start(
        echoHandledBy(
            echo -> isFirstRequest(echo) ? new CompletableFuture<EchoOk>() : reply(echo)));
    node.receive("c1", echoRequest(1));
    node.receive("c1", echoRequest(2));
    scheduler.advance(Duration.ofHours(1));
    assertThat(node.drainSent()).containsExactly(echoReply(2));
  }

  @Test
  void rpcExceptionFromAHandlerBecomesAnErrorReplyAndIsNotLogged() {
    node.start(
        echoHandledBy(
            echo -> {
              throw new RpcException(ErrorCode.TXN_CONFLICT, "conflict");
            }));
    node.receive("c1", echoRequest(5));
    assertThat(node.drainSent()).containsExactly(errorReply(5, 30, "conflict"));
    assertThat(node.drainLog()).isEmpty();
  }

  @Test
  void rpcExceptionWrappedByChainedStagesKeepsItsErrorCode() {
    CompletionStage<EchoOk> failed =
        CompletableFuture.failedStage(new RpcException(1001, "custom error"));
    node.start(echoHandledBy(echo -> failed.thenApply(value -> value).thenApply(value -> value)));
    node.receive("c1", echoRequest(5));
    assertThat(node.drainSent()).containsExactly(errorReply(5, 1001, "custom error"));
  }

  @Test
  void unexpectedHandlerExceptionBecomesACrashErrorAndOneLogLine() {
    node.start(
        echoHandledBy(
            echo -> {
              throw new IllegalStateException("bug");
            }));
    node.receive("c1", echoRequest(5));
    node.receive("c1", echoRequest(6));
    assertThat(node.drainSent())
        .containsExactly(
            errorReply(5, 13, "java.lang.IllegalStateException: bug"),
            errorReply(6, 13, "java.lang.IllegalStateException: bug"));
    assertThat(node.drainLog())
        .singleElement()
        .asString()
        .startsWith("n1: handler failed: java.lang.IllegalStateException: bug at ")
        .hasLineCount(1);
  }

  @Test
  void requestSentToAOneWayHandlerGetsACrashError() {
    node.start((cluster, on) -> on.message(Gossip.class, (src, gossip) -> {}));
    node.receive("c1", "'type':'gossip','msg_id':5,'number':1");
    assertThat(node.drainSent()).singleElement().asString().contains("'in_reply_to':5,'code':13");
  }

  record NotConvertibleToJson(Object withoutProperties) {}

  @Test
  void replyThatCannotBeEncodedAsJsonBecomesACrashError() {
    NotConvertibleToJson unencodable = new NotConvertibleToJson(new Object());
    node.start(
        echoHandledBy(
            echo ->
                isFirstRequest(echo)
                    ? unencodable
                    : CompletableFuture.completedStage(unencodable)));
    node.receive("c1", echoRequest(1));
    node.receive("c1", echoRequest(2));
    assertThat(node.drainSent())
        .hasSize(2)
        .allSatisfy(line -> assertThat(line).contains("'type':'error'").contains("'code':13"));
  }

  @Test
  void requestOfAnUnknownTypeGetsANotSupportedError() {
    node.start(ECHO_CHALLENGE);
    node.receive("c1", "'type':'unknown','msg_id':5");
    assertThat(node.drainSent())
        .containsExactly(errorReply(5, 10, "unsupported message type: unknown"));
  }

  @Test
  void requestWithAMissingFieldGetsAnErrorThatNamesTheField() {
    node.start(ECHO_CHALLENGE);
    node.receive("c1", "'type':'echo','msg_id':5");
    assertThat(node.drainSent()).containsExactly(errorReply(5, 12, "payload: missing"));
    assertThat(node.drainLog())
        .singleElement()
        .asString()
        .startsWith("n1: payload: missing: c1 -> n1");
  }

  @Test
  void unknownFieldsInARequestAreIgnored() {
    node.start(ECHO_CHALLENGE);
    node.receive("c1", "'payload':[5],'new':{'deep':[1]},'msg_id':5,'type':'echo'");
    assertThat(node.drainSent()).containsExactly(echoReply(5));
  }

  @Test
  void registeringTwoHandlersForOneMessageTypeFailsInit() {
    node.host(
        (cluster, on) -> {
          on.request(Echo.class, EchoProtocol::reply);
          on.request(Echo.class, EchoProtocol::reply);
        });
    node.receive("c1", INIT);
    assertThat(node.drainSent())
        .singleElement()
        .asString()
        .contains("two handlers for the message type echo");
  }

  @Test
  @Tag("long")
  void replyThatNoNodeCouldReadBecomesAnIndefiniteError() {
    Json huge = Json.of("x".repeat(Codec.MAX_LINE_BYTES));
    node.start(echoHandledBy(echo -> isFirstRequest(echo) ? new EchoOk(huge) : reply(echo)));
    node.receive("c1", echoRequest(1));
    node.receive("c1", echoRequest(2));
    assertThat(node.drainSent())
        .containsExactly(
            errorReply(1, 13, "the reply is longer than the limit of 64 MiB"), echoReply(2));
    assertThat(node.drainLog()).singleElement().asString().contains("64 MiB");
  }
}
