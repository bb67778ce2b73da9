package dev.glomers.workload.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.workload.Padding;
import dev.glomers.workload.Schema;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import dev.glomers.workload.listappend.ListAppendWorkload;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how {@code txn} requests are generated and formatted, and how replies are parsed. */
class TxnTest {
  /** A request that reads key 7, writes 1 and then 2 to key 8, and reads key 8. */
  private static final Txn TXN = TxnNotation.request(Datatype.REGISTER, "r7 w8=1 w8=2 r8");

  /** Parses a reply whose {@code txn} field is the given JSON, written with single quotes. */
  private static TxnOk parseReply(Txn request, String txnField) {
    byte[] text =
        "{'type':'txn_ok','in_reply_to':1,'txn':%s}"
            .formatted(txnField)
            .replace('\'', '"')
            .getBytes(StandardCharsets.UTF_8);
    Message reply =
        new Message(Message.NO_ID, "n0", "c0", "txn_ok", null, 1L, text, 0, text.length, null);
    return TxnOk.parse(request, reply, Padding.NONE);
  }

  @Test
  void registerReplyFillsInTheResultsOfTheReads() {
    assertThat(parseReply(TXN, "[['r',7,5],['w',8,1],['w',8,2],['r',8,2]]"))
        .hasToString("[r 7=5, w 8=1, w 8=2, r 8=2]");
    TxnOk withNull = parseReply(TXN, "[['r',7,null],['w',8,1],['w',8,2],['r',8,2]]");
    assertThat(withNull.completed().accesses().get(0).value()).isEqualTo(KeyAccess.NO_VALUE);
  }

  @Test
  void listReadMayReturnAnArrayOrNullButNotANumber() {
    Txn request = TxnNotation.request(Datatype.LIST, "r7 a7=5 r8");
    assertThat(parseReply(request, "[['r',7,[3,4]],['append',7,5],['r',8,null]]"))
        .hasToString("[r 7=[3, 4], append 7=5, r 8=null]");
    assertThatThrownBy(() -> parseReply(request, "[['r',7,3],['append',7,5],['r',8,null]]"))
        .hasMessage("txn: not an array");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          7                                                   | txn: not an array
          [['r',7,5],['w',8,1],['w',8,2]]                     | the reply has fewer micro-operations than the request
          [['r',7,5],['w',8,1],['w',8,2],7]                   | txn: not an array
          [['r',7,5],['w',8,1],['w',8,2],['r',8,2],['r',8,2]] | the reply has more micro-operations than the request
          [['w',7,5],['w',8,1],['w',8,2],['r',8,2]]           | a micro-operation has a different name than in the request
          [['r',7,5],['r',8,1],['w',8,2],['r',8,2]]           | a micro-operation has a different name than in the request
          [[7,7,5],['w',8,1],['w',8,2],['r',8,2]]             | txn: not a string
          [['r','7',5],['w',8,1],['w',8,2],['r',8,2]]         | txn: not a 32-bit integer
          [['r',9,5],['w',8,1],['w',8,2],['r',8,2]]           | a micro-operation has a different key than in the request
          [['r',7,'5'],['w',8,1],['w',8,2],['r',8,2]]         | txn: not a 32-bit integer
          [['r',7],['w',8,1],['w',8,2],['r',8,2]]             | a micro-operation has no value
          [['r',7,5],['w',8,9],['w',8,2],['r',8,2]]           | a write has a different value than in the request
          [['r',7,5,5],['w',8,1],['w',8,2],['r',8,2]]         | a micro-operation has more than three elements
          """)
  void replyThatDoesNotMatchTheRequestIsRejectedWithTheReason(String txnField, String reason) {
    assertThatThrownBy(() -> parseReply(TXN, txnField))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          [['r',7,5],['r',8,2],['w',8,1],['w',8,2]]      | true
          [['r',7,'null'],['w',8,1],['w',8,2],['r',8,{}]] | true
          null                                           | true
          7                                              | false
          [['append',7,5]]                               | false
          [['r',7]]                                      | false
          [['r',7,5,5]]                                  | false
          """)
  void rejectionSaysWhetherMaelstromAcceptsTheReply(String txnField, boolean isAccepted) {
    assertThatThrownBy(() -> parseReply(TXN, txnField))
        .matches(rejection -> (rejection instanceof Schema.StricterRuleException) == isAccepted);
  }

  @Test
  void requestShowsValuesOnlyForItsWrites() {
    assertThat(Json.of(TXN.toJsonArrays(Padding.NONE)))
        .hasToString("[[\"r\",7,null],[\"w\",8,1],[\"w\",8,2],[\"r\",8,null]]");
    assertThat(TXN).hasToString("[r 7, w 8=1, w 8=2, r 8]");
  }

  @Test
  void traceShowsARequestAsListsOfKeysAndWrittenValues() {
    assertThat(Json.of(TXN))
        .hasToString("{\"write\":\"w\",\"keys\":[7,8,8,8],\"values\":[0,1,2,0]}");
  }

  @Test
  void onlyTheLastWriteToAKeyIsAFinalWrite() {
    assertThat(IntStream.range(0, 4).filter(TXN::isFinalWrite)).containsExactly(2);
  }

  @Test
  void onlyAReadThatIsTheFirstAccessToItsKeyIsAnExternalRead() {
    assertThat(IntStream.range(0, 4).filter(TXN::isExternalRead)).containsExactly(0);
  }

  @Test
  void jepsenHistoryShowsMicroOperationsAsTriplesOfKeywordKeyAndValue() {
    assertThat(TXN.invocationValue())
        .isEqualTo(
            List.of(
                Arrays.asList(newKeyword("r"), 7, null),
                List.of(newKeyword("w"), 8, 1),
                List.of(newKeyword("w"), 8, 2),
                Arrays.asList(newKeyword("r"), 8, null)));
    TxnOk result = TxnNotation.result(Datatype.REGISTER, "r7=10 w8=1 w8=2 r8=2");
    assertThat(TXN.completionValue(result))
        .isEqualTo(
            List.of(
                List.of(newKeyword("r"), 7, 10),
                List.of(newKeyword("w"), 8, 1),
                List.of(newKeyword("w"), 8, 2),
                List.of(newKeyword("r"), 8, 2)));
  }

  @Test
  void workloadGeneratesOneToFourMicroOperationsWithAboutAsManyWritesAsReads() {
    WorkloadContext context =
        new WorkloadContext(
            List.of("n0"), OfficialTest.of("txn-list-append").build(), new SplittableRandom(1));
    Workload workload = new ListAppendWorkload(context);
    Set<Integer> sizes = new TreeSet<>();
    Set<Integer> keys = new TreeSet<>();
    int writeCount = 0;
    for (int i = 0; i < 100; i++) {
      Txn txn = (Txn) workload.nextOperation(0, 0);
      KeyAccess first = txn.accesses().get(0);
      sizes.add(txn.accesses().size());
      keys.add(first.key());
      writeCount += first.isWrite() ? 1 : 0;
      assertThatCode(() -> txn.toJsonArrays(Padding.NONE)).doesNotThrowAnyException();
    }
    assertThat(sizes).containsExactly(1, 2, 3, 4);
    assertThat(keys).hasSizeGreaterThan(5);
    assertThat(writeCount).isBetween(30, 70);
  }
}
