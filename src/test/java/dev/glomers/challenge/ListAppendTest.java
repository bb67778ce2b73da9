package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests list-append transactions that run one after another on a single node. */
class ListAppendTest {
  /** Enough time for the node to elect itself, or to commit a transaction. */
  private static final Duration SETTLE_TIME = Duration.ofSeconds(5);

  private final TestCluster<ListAppend> cluster = startCluster();

  private record TxnOk(Json txn) {}

  private static TestCluster<ListAppend> startCluster() {
    TestCluster<ListAppend> cluster =
        new TestCluster<>(1, Configs.consensus(Map.of()).andThen(ListAppend::new));
    cluster.run(SETTLE_TIME);
    return cluster;
  }

  private TestReply submit(String txn) {
    TestReply reply = cluster.request(0, "{'type':'txn','txn':%s}".formatted(txn));
    cluster.run(SETTLE_TIME);
    return reply;
  }

  /** Runs a transaction, and returns the operations in its reply as JSON with single quotes. */
  private String execute(String txn) {
    return submit(txn).body(TxnOk.class).txn().toString().replace('"', '\'');
  }

  @Test
  void readOfAKeyWithoutAppendsReturnsNull() {
    assertThat(execute("[['r',1,null]]")).isEqualTo("[['r',1,null]]");
  }

  @Test
  void readReturnsElementsInTheOrderOfTheirAppends() {
    assertThat(execute("[['append',1,'a'],['append',2,[null]],['append',1,'b']]"))
        .isEqualTo("[['append',1,'a'],['append',2,[null]],['append',1,'b']]");
    assertThat(execute("[['append',1,'a'],['r',1,null],['r',2,null]]"))
        .isEqualTo("[['append',1,'a'],['r',1,['a','b','a']],['r',2,[[null]]]]");
  }

  @Test
  void transactionReadsItsOwnEarlierAppends() {
    assertThat(execute("[['r',1,null],['append',1,5],['r',1,null],['append',1,6]]"))
        .isEqualTo("[['r',1,null],['append',1,5],['r',1,[5]],['append',1,6]]");
  }

  @Test
  void transactionWithARegisterWriteIsRejectedWithoutApplyingItsAppends() {
    assertThat(submit("[['append',1,5],['w',1,6]]").error())
        .isEqualTo(ErrorCode.MALFORMED_REQUEST.code());
    assertThat(execute("[['r',1,null]]")).isEqualTo("[['r',1,null]]");
  }
}
