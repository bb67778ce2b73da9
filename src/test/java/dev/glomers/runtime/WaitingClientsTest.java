package dev.glomers.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Codec;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which clients a node answers. */
class WaitingClientsTest {
  private final TestScheduler scheduler = new TestScheduler();
  private final TestNode node = new TestNode(scheduler);
  private final CompletableFuture<AskOk> slow = new CompletableFuture<>();

  record Ask() {}

  record AskOk() {}

  record AskSlowly() {}

  /** A peer's message that tells how long it took, in milliseconds. */
  record News(long took) {}

  /** One that does not. */
  record Rumour() {}

  record Fetch() {}

  record FetchOk() {}

  private void start() {
    node.started(
        (cluster, on) -> {
          on.request(Ask.class, ask -> new AskOk());
          on.request(AskSlowly.class, ask -> slow);
          on.message(Rumour.class, (src, rumour) -> {});
          on.message(
              News.class, (src, news) -> node.bus().tookAtMost(Duration.ofMillis(news.took())));
        });
  }

  private boolean isAnswered() {
    return !node.sent().isEmpty();
  }

  private void ask() {
    node.receive("c1", "'type':'ask','msg_id':1");
  }

  private void ask(Duration came) {
    byte[] line =
        "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"ask\",\"msg_id\":1}}"
            .getBytes(StandardCharsets.UTF_8);
    node.node().receive(Codec.decode(line, 0, line.length), came);
  }

  private void pass(long millis) {
    scheduler.advance(Duration.ofMillis(millis));
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void anAnswerThatTakesLongIsSentOnlyWhileItsClientWaits(long millis, boolean sent) {
    start();
    node.receive("c1", "'type':'ask_slowly','msg_id':1");
    pass(millis);
    slow.complete(new AskOk());
    assertThat(isAnswered()).isEqualTo(sent);
    assertThat(node.node().unanswered()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void anErrorIsAnAnswerToo(long millis, boolean sent) {
    start();
    node.receive("c1", "'type':'ask_slowly','msg_id':1");
    pass(millis);
    slow.completeExceptionally(new RpcException(ErrorCode.ABORT, "no"));
    assertThat(isAnswered()).isEqualTo(sent);
  }

  @Test
  void aWithheldReplyIsLogged() {
    start();
    pass(10_000);
    ask(scheduler.now().minusSeconds(6));
    assertThat(node.logged()).singleElement().asString().contains("withheld a reply", "6000 ms");
  }

  @Test
  void aChallengeWhoseClientsStayOpenRepliesLate() {
    node.started(
        new Challenge() {
          @Override
          public void start(Cluster cluster, Handlers on) {
            on.request(Ask.class, ask -> new AskOk());
          }

          @Override
          public boolean mayReplyLate() {
            return true;
          }
        });
    pass(10_000);
    ask(scheduler.now().minusSeconds(6));
    assertThat(isAnswered()).isTrue();
  }

  @Test
  void aPeerIsAnsweredAtAnyTime() {
    start();
    node.receive("n2", "'type':'ask_slowly','msg_id':1");
    pass(60_000);
    slow.complete(new AskOk());
    assertThat(isAnswered()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void theTimeBeforeTheProcessReadARequestCounts(long millis, boolean sent) {
    start();
    pass(10_000);
    ask(scheduler.now().minusMillis(millis));
    assertThat(isAnswered()).isEqualTo(sent);
  }

  @Test
  void aRequestThatIsOldBeforeInitIsNotRefused() {
    ask(scheduler.now().minusSeconds(5));
    assertThat(isAnswered()).isFalse();
    ask(scheduler.now());
    assertThat(isAnswered()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void aRequestDirectlyBehindAPeersMessageMayBeAsOldAsThat(long millis, boolean sent) {
    start();
    pass(20_000);
    node.receive("n2", "'type':'news','took':" + millis);
    ask();
    assertThat(isAnswered()).isEqualTo(sent);
  }

  @Test
  void whereNothingIsKnownLatenciesAreTakenToBeShort() {
    start();
    pass(10_000);
    node.receive("n2", "'type':'rumour'");
    ask();
    assertThat(isAnswered()).isTrue();
  }

  @Test
  void aMessageThatWaitsForItsReceiverMayHaveTakenLong() {
    CompletableFuture<String> receiver = new CompletableFuture<>();
    node.started(
        (cluster, on) -> {
          on.request(Ask.class, ask -> new AskOk());
          on.message(Rumour.class, receiver, (made, src, rumour) -> {});
        });
    pass(10_000);
    node.receive("n2", "'type':'rumour'");
    ask();
    assertThat(isAnswered()).isFalse();
  }

  @Test
  void aMessageThatOvertookInitMayHaveTakenLong() {
    pass(10_000);
    node.receive("n2", "'type':'news','took':1");
    start();
    node.sent();
    ask();
    assertThat(isAnswered()).isFalse();
  }

  @Test
  void butItCameAfterTheMessageBefore() {
    start();
    pass(17_000);
    ask();
    pass(3_000);
    node.receive("n2", "'type':'news','took':9000");
    node.sent();
    ask();
    assertThat(isAnswered()).isTrue();
  }

  @Test
  void allThatWaitedComesAtOnceAndWhatComesLaterIsNew() {
    start();
    pass(10_000);
    node.receive("n2", "'type':'news','took':9000");
    node.receive("n2", "'type':'news','took':1");
    pass(50);
    ask();
    assertThat(isAnswered()).isFalse();
    pass(1);
    ask();
    assertThat(isAnswered()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"4499, true", "4500, false"})
  void aServicesReplyTookNoLongerThanItsRoundTrip(long millis, boolean sent) {
    start();
    pass(10_000);
    node.bus().request("seq-kv", new Fetch(), FetchOk.class);
    node.sent();
    pass(millis);
    node.receive("seq-kv", "'type':'fetch_ok','in_reply_to':1");
    ask();
    assertThat(isAnswered()).isEqualTo(sent);
  }
}
