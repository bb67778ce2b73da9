package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests reads, writes and compare-and-set operations that run one after another on a single-node
 * lin-kv store.
 */
class LinKvTest {
  /** Enough time for the node to elect itself, or to commit an operation. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

  private final TestCluster<LinKv> cluster = startCluster();

  private record ReadOk(Json value) {}

  private static TestCluster<LinKv> startCluster() {
    TestCluster<LinKv> cluster =
        new TestCluster<>(1, Configs.consensus(Map.of()).andThen(LinKv::new));
    cluster.run(SETTLE_TIME);
    return cluster;
  }

  private TestReply request(String body) {
    TestReply reply = cluster.request(0, "{%s}".formatted(body));
    cluster.run(SETTLE_TIME);
    return reply;
  }

  private TestReply write(String key, String value) {
    return request("'type':'write','key':%s,'value':%s".formatted(key, value));
  }

  private TestReply cas(String key, String from, String to) {
    return request("'type':'cas','key':%s,'from':%s,'to':%s".formatted(key, from, to));
  }

  private TestReply read(String key) {
    return request("'type':'read','key':%s".formatted(key));
  }

  private String readValue(String key) {
    return read(key).body(ReadOk.class).value().toString().replace('"', '\'');
  }

  @Test
  void readReturnsTheLastValueWrittenToItsKey() {
    assertThat(write("'k'", "1").isOk()).isTrue();
    assertThat(write("'k'", "[2,{'a':null}]").isOk()).isTrue();
    assertThat(write("5", "3").isOk()).isTrue();
    assertThat(readValue("'k'")).isEqualTo("[2,{'a':null}]");
    assertThat(readValue("5")).isEqualTo("3");
  }

  @Test
  void readAndCasOfAnUnwrittenKeyFailWithKeyDoesNotExist() {
    assertThat(read("'k'").error()).isEqualTo(ErrorCode.KEY_DOES_NOT_EXIST.code());
    assertThat(cas("'k'", "null", "1").error()).isEqualTo(ErrorCode.KEY_DOES_NOT_EXIST.code());
    assertThat(read("'k'").error()).isEqualTo(ErrorCode.KEY_DOES_NOT_EXIST.code());
  }

  @Test
  void casReplacesAValueThatEqualsTheExpectedJson() {
    write("'k'", "{'a':1,'b':2}");
    assertThat(cas("'k'", "{'b':2,'a':1}", "7").isOk()).isTrue();
    assertThat(readValue("'k'")).isEqualTo("7");
  }

  @Test
  void casWithAWrongExpectedValueFailsAndLeavesTheValueUnchanged() {
    write("'k'", "1");
    assertThat(cas("'k'", "2", "3").error()).isEqualTo(ErrorCode.PRECONDITION_FAILED.code());
    assertThat(readValue("'k'")).isEqualTo("1");
  }
}
