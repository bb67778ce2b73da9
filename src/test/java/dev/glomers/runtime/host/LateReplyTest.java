package dev.glomers.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.TestScheduler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a node withholds a reply if the client may have timed out. {@link RequestAgeEstimator}
 * explains how the node estimates the age of a request.
 */
class LateReplyTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final TestNode node = new TestNode(scheduler);
  private final CompletableFuture<PingOk> slowReply = new CompletableFuture<>();

  record Ping() {}

  record PingOk() {}

  /** A request whose reply is delayed until the test completes {@link #slowReply}. */
  record SlowPing() {}

  /** A peer's message whose handler reports the given latency to the message bus. */
  record TimedGossip(long latencyMillis) {}

  /**
   * A peer's message whose handler does not tell the runtime how long the message was in transit.
   */
  record UntimedGossip() {}

  record Fetch() {}

  record FetchOk() {}

  private void startNode() {
    node.start(
        (cluster, on) -> {
          on.request(Ping.class, ping -> new PingOk());
          on.request(SlowPing.class, ping -> slowReply);
          on.message(UntimedGossip.class, (src, gossip) -> {});
          on.message(
              TimedGossip.class,
              (src, gossip) -> node.bus().tookAtMost(Duration.ofMillis(gossip.latencyMillis())));
        });
  }

  /** Returns whether the node has sent anything since the sent messages were last drained. */
  private boolean drainAndCheckForReply() {
    return !node.drainSent().isEmpty();
  }

  private void receivePing() {
    node.receive("c1", "'type':'ping','msg_id':1");
  }

  /** Delivers a client's ping that reached the process at the given, possibly earlier, time. */
  private void receivePing(Duration arrival) {
    byte[] line =
        "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"ping\",\"msg_id\":1}}"
            .getBytes(StandardCharsets.UTF_8);
    node.node().receive(Codec.decode(line, 0, line.length), arrival);
  }

  private void advanceMillis(long millis) {
    scheduler.advance(Duration.ofMillis(millis));
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void replyIsWithheldOnceTheRequestIs4500MillisOld(long millis, boolean expectReply) {
    startNode();
    node.receive("c1", "'type':'slow_ping','msg_id':1");
    advanceMillis(millis);
    slowReply.complete(new PingOk());
    assertThat(drainAndCheckForReply()).isEqualTo(expectReply);
    assertThat(node.node().pendingRequestCount()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void errorReplyIsWithheldOnceTheRequestIs4500MillisOld(long millis, boolean expectReply) {
    startNode();
    node.receive("c1", "'type':'slow_ping','msg_id':1");
    advanceMillis(millis);
    slowReply.completeExceptionally(new RpcException(ErrorCode.ABORT, "no"));
    assertThat(drainAndCheckForReply()).isEqualTo(expectReply);
  }

  @Test
  void withheldReplyIsLoggedWithTheRequestsAge() {
    startNode();
    advanceMillis(10_000);
    receivePing(scheduler.now().minusSeconds(6));
    assertThat(node.drainLog()).singleElement().asString().contains("withheld a reply", "6000 ms");
  }

  @Test
  void lateReplyIsSentIfTheChallengeAllowsLateReplies() {
    node.start(
        new Challenge() {
          @Override
          public void start(Cluster cluster, Handlers on) {
            on.request(Ping.class, ping -> new PingOk());
          }

          @Override
          public boolean mayReplyLate() {
            return true;
          }
        });
    advanceMillis(10_000);
    receivePing(scheduler.now().minusSeconds(6));
    assertThat(drainAndCheckForReply()).isTrue();
  }

  @Test
  void lateReplyToAPeerIsNeverWithheld() {
    startNode();
    node.receive("n2", "'type':'slow_ping','msg_id':1");
    advanceMillis(60_000);
    slowReply.complete(new PingOk());
    assertThat(drainAndCheckForReply()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void requestAgeIncludesTheTimeBeforeTheProcessReadTheRequest(long millis, boolean expectReply) {
    startNode();
    advanceMillis(10_000);
    receivePing(scheduler.now().minusMillis(millis));
    assertThat(drainAndCheckForReply()).isEqualTo(expectReply);
  }

  @Test
  void errorReplyBeforeInitIsWithheldIfTheRequestIsTooOld() {
    receivePing(scheduler.now().minusSeconds(5));
    assertThat(drainAndCheckForReply()).isFalse();
    receivePing(scheduler.now());
    assertThat(drainAndCheckForReply()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void requestArrivingRightAfterAPeerMessageIsAssumedAsOldAsThatMessage(
      long millis, boolean expectReply) {
    startNode();
    advanceMillis(20_000);
    node.receive("n2", "'type':'timed_gossip','latency_millis':" + millis);
    receivePing();
    assertThat(drainAndCheckForReply()).isEqualTo(expectReply);
  }

  @Test
  void peerMessageWithoutAReportedLatencyDoesNotAgeTheNextRequest() {
    startNode();
    advanceMillis(10_000);
    node.receive("n2", "'type':'untimed_gossip'");
    receivePing();
    assertThat(drainAndCheckForReply()).isTrue();
  }

  @Test
  void replyIsWithheldIfTheRequestFollowsABufferedPeerMessageOfUnknownLatency() {
    CompletableFuture<String> receiver = new CompletableFuture<>();
    node.start(
        (cluster, on) -> {
          on.request(Ping.class, ping -> new PingOk());
          on.message(UntimedGossip.class, receiver, (target, src, gossip) -> {});
        });
    advanceMillis(10_000);
    node.receive("n2", "'type':'untimed_gossip'");
    receivePing();
    assertThat(drainAndCheckForReply()).isFalse();
  }

  @Test
  void replyIsWithheldIfTheRequestFollowsAPeerMessageThatArrivedBeforeInit() {
    advanceMillis(10_000);
    node.receive("n2", "'type':'timed_gossip','latency_millis':1");
    startNode();
    node.drainSent();
    receivePing();
    assertThat(drainAndCheckForReply()).isFalse();
  }

  @Test
  void requestIsNeverAssumedOlderThanTheLastMessageBeforeItsBurst() {
    startNode();
    advanceMillis(17_000);
    receivePing();
    advanceMillis(3_000);
    node.receive("n2", "'type':'timed_gossip','latency_millis':9000");
    node.drainSent();
    receivePing();
    assertThat(drainAndCheckForReply()).isTrue();
  }

  @Test
  void onlyRequestsWithin50MillisOfASlowPeerMessageAreAssumedOld() {
    startNode();
    advanceMillis(10_000);
    node.receive("n2", "'type':'timed_gossip','latency_millis':9000");
    node.receive("n2", "'type':'timed_gossip','latency_millis':1");
    advanceMillis(50);
    receivePing();
    assertThat(drainAndCheckForReply()).isFalse();
    advanceMillis(1);
    receivePing();
    assertThat(drainAndCheckForReply()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void requestArrivingRightAfterAServiceReplyIsAssumedAsOldAsThatRoundTrip(
      long millis, boolean expectReply) {
    startNode();
    advanceMillis(10_000);
    node.bus().request("seq-kv", new Fetch(), FetchOk.class);
    node.drainSent();
    advanceMillis(millis);
    node.receive("seq-kv", "'type':'fetch_ok','in_reply_to':1");
    receivePing();
    assertThat(drainAndCheckForReply()).isEqualTo(expectReply);
  }
}
