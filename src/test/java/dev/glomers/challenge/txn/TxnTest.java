package dev.glomers.challenge.txn;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the results of valid and of malformed transactions that run one after another on a single
 * node.
 */
class TxnTest {
  private final TxnCluster cluster = new TxnCluster(1, 1);

  @Test
  void readOfAnUnwrittenKeyReturnsNull() {
    assertThat(cluster.execute(0, "[['r',1,null]]")).isEqualTo("[['r',1,null]]");
  }

  @Test
  void transactionReadsItsOwnWrites() {
    assertThat(cluster.execute(0, "[['w',1,5],['r',1,null],['w',1,6],['r',1,null],['r',1,null]]"))
        .isEqualTo("[['w',1,5],['r',1,5],['w',1,6],['r',1,6],['r',1,6]]");
  }

  @Test
  void repeatedReadInATransactionReturnsTheSameValue() {
    cluster.execute(0, "[['w',1,5]]");
    assertThat(cluster.execute(0, "[['r',1,null],['r',1,null]]"))
        .isEqualTo("[['r',1,5],['r',1,5]]");
  }

  @Test
  void transactionCommitsOnlyItsLastWriteToEachKey() {
    cluster.execute(0, "[['w',1,5],['w',2,7],['w',1,6]]");
    assertThat(cluster.execute(0, "[['r',1,null],['r',2,null]]"))
        .isEqualTo("[['r',1,6],['r',2,7]]");
  }

  @Test
  void emptyTransactionSucceeds() {
    assertThat(cluster.execute(0, "[]")).isEqualTo("[]");
  }

  @Test
  void inspectingANodeShowsWrittenKeysButNotKeysThatWereOnlyRead() {
    assertThat(cluster.node(0).challenge().keys()).isEmpty();
    cluster.execute(0, "[['w',1,5],['w','k',5],['r',2,null]]");
    assertThat(cluster.node(0).challenge().keys())
        .containsExactlyInAnyOrder(Json.of(1), Json.of("k"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "true",
        "'text'",
        "'ünï\\u0000code'",
        "1.50",
        "-1e400",
        "123456789012345678901234567890",
        "[1,[2,{'a':null}]]",
        "{'b':1,'a':2}"
      })
  void anyJsonValueWorksAsAKeyAndAsAValue(String json) {
    assertThat(cluster.execute(0, "[['w',%s,%s]]".formatted(json, json)))
        .isEqualTo("[['w',%s,%s]]", json, json);
    assertThat(cluster.execute(0, "[['r',%s,null]]".formatted(json)))
        .isEqualTo("[['r',%s,%s]]", json, json);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "'r'",
        "''",
        "{}",
        "[['w',1,9],null]",
        "[['w',1,9],5]",
        "[['w',1,9],'']",
        "[['w',1,9],{'kind':'READ','key':1,'value':2}]",
        "[['w',1,9],[]]",
        "[['w',1,9],['r',1]]",
        "[['w',1,9],['r',1,null,null]]",
        "[['w',1,9],['append',1,2]]",
        "[['w',1,9],['W',1,2]]",
        "[['w',1,9],[null,1,2]]",
        "[['w',1,9],[['r'],1,2]]"
      })
  void malformedTransactionIsRejectedWithoutApplyingAnyOfItsWrites(String txn) {
    assertThat(cluster.submit(0, txn).error()).isEqualTo(ErrorCode.MALFORMED_REQUEST.code());
    assertThat(cluster.execute(0, "[['r',1,null]]")).isEqualTo("[['r',1,null]]");
  }
}
