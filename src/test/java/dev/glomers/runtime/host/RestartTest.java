package dev.glomers.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.wire.Codec;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.TestScheduler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which replies a node withholds after Maelstrom has restarted it. */
class RestartTest {
  private static final String FIRST_START = "'id':900,'src':'c0'";
  private static final String RESTART = "'id':900,'src':'c40'";

  private final TestScheduler scheduler = new TestScheduler();
  private final TestNode node = new TestNode(scheduler);

  record Ping() {}

  record PingOk() {}

  private record PingChallenge(boolean mayReplyLate) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(Ping.class, ping -> new PingOk());
    }
  }

  /**
   * Delivers a request that arrived when the node started, and returns whether the node replied.
   */
  private boolean isAnswered(String envelope, String body) {
    String line = "{%s,'dest':'n1','body':{'msg_id':1,%s}}".formatted(envelope, body);
    byte[] bytes = line.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
    node.node().receive(Codec.decode(bytes, 0, bytes.length), Duration.ZERO);
    return !node.drainSent().isEmpty();
  }

  private boolean start(String envelope, boolean mayReplyLate) {
    node.host(new PingChallenge(mayReplyLate));
    return isAnswered(envelope, "'type':'init','node_id':'n1','node_ids':['n1','n2']");
  }

  private boolean isPingAnswered(String envelope) {
    return isAnswered(envelope, "'type':'ping'");
  }

  @Test
  void redeliveredRequestGetsNoReplyAndTheLogSaysWhy() {
    assertThat(start(RESTART, false)).isTrue();
    assertThat(isPingAnswered("'id':899,'src':'c7'")).isFalse();
    assertThat(node.drainLog()).singleElement().asString().contains("while the node was down");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"'id':901,'src':'c7'", "'src':'c7'", "'id':'x','src':'c7'", "'id':5,'src':'n2'"})
  void requestThatIsNewOrUnnumberedOrFromAPeerGetsItsReply(String envelope) {
    start(RESTART, false);
    assertThat(isPingAnswered(envelope)).isTrue();
  }

  @Test
  void firstStartHasNoRedeliveredRequests() {
    start(FIRST_START, false);
    assertThat(isPingAnswered("'id':5,'src':'c7'")).isTrue();
  }

  @Test
  void redeliveredRequestGetsItsReplyIfClientsStayOpen() {
    start(RESTART, true);
    assertThat(isPingAnswered("'id':899,'src':'c7'")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"9499, false, true", "9500, false, false", "9500, true, false"})
  void initOfARestartHasADeadlineInEveryWorkload(
      long millis, boolean mayReplyLate, boolean expectReply) {
    scheduler.advance(Duration.ofMillis(millis));
    assertThat(start(RESTART, mayReplyLate)).isEqualTo(expectReply);
    assertThat(node.node().isInitialized()).isTrue();
  }

  @Test
  void firstInitHasNoDeadline() {
    scheduler.advance(Duration.ofMinutes(1));
    assertThat(start(FIRST_START, false)).isTrue();
  }
}
