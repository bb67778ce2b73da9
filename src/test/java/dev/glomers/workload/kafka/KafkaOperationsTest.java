package dev.glomers.workload.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.history.JepsenForm;
import dev.glomers.history.Outcome;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.WorkloadContext;
import dev.glomers.workload.kafka.KafkaWorkload.Assign;
import dev.glomers.workload.kafka.KafkaWorkload.Crash;
import dev.glomers.workload.kafka.KafkaWorkload.ListCommitted;
import dev.glomers.workload.kafka.KafkaWorkload.Poll;
import dev.glomers.workload.kafka.KafkaWorkload.Send;
import dev.glomers.workload.kafka.KafkaWorkload.SendOk;
import dev.glomers.workload.kafka.PollReply.Batch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests the operations that the Kafka workload generates, without running any nodes. */
class KafkaOperationsTest {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final KafkaWorkload workload = workload(1);

  private static KafkaWorkload workload(int concurrency) {
    return new KafkaWorkload(
        new WorkloadContext(
            List.of("n0"),
            OfficialTest.of("kafka").nodeCount(1).concurrency("" + concurrency).build(),
            new SplittableRandom(1)));
  }

  /** Reports to the workload a successful poll that returned the given offsets of one key. */
  private void recordPoll(int key, long... offsets) {
    List<LogEntry> entries =
        LongStream.of(offsets).mapToObj(offset -> new LogEntry(offset, 1)).toList();
    workload.recordCommittedPoll(PollReply.of(0, 0, "n0", List.of(new Batch(key, 0, entries))));
  }

  /** Draws operations without advancing the clock, so that at most one of them is a crash. */
  private List<Record> drawOperations(int count) {
    List<Record> operations = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      operations.add(workload.nextOperation(0, 1));
    }
    return operations;
  }

  @Test
  void eachClientCrashesAboutEvery30Seconds() {
    for (int clients : new int[] {1, 10}) {
      KafkaWorkload withClients = workload(clients);
      int crashes = 0;
      for (int tenth = 0; tenth < 30_000; tenth++) {
        crashes += withClients.nextOperation(0, tenth * SECOND_NANOS / 10) instanceof Crash ? 1 : 0;
      }
      assertThat(crashes).isBetween(80 * clients, 125 * clients);
    }
  }

  @Test
  void aboutOneOperationIn64IsAnAssignment() {
    workload.nextOperation(0, 0);
    assertThat(drawOperations(6400).stream().filter(Assign.class::isInstance).count())
        .isBetween(70L, 130L);
  }

  @Test
  void aThirdOfAssignmentsIncludeTheKeysWithUnpolledMessages() {
    workload.nextOperation(0, 0);
    workload.recordAcknowledgedSend(new Send(500, 1), new SendOk(7));
    workload.recordAcknowledgedSend(new Send(501, 1), new SendOk(7));
    recordPoll(501, 7);
    workload.recordAcknowledgedSend(new Send(502, 1), new SendOk(7));
    recordPoll(502, 6);
    List<Assign> assigns =
        drawOperations(6400).stream()
            .filter(Assign.class::isInstance)
            .map(Assign.class::cast)
            .toList();
    long withUnpolledKeys =
        assigns.stream().filter(assign -> assign.keys().containsAll(List.of(500, 502))).count();
    assertThat(withUnpolledKeys).isBetween(assigns.size() / 4L, assigns.size() / 2L);
    assertThat(assigns)
        .allSatisfy(
            assign -> {
              assertThat(assign.keys()).doesNotContain(501);
              assertThat(assign.seekToBeginning()).isFalse();
            });
  }

  @Test
  void finalOperationsPollAllKeysFromTheBeginningUntilEachEndIsReached() {
    workload.recordAcknowledgedSend(new Send(1, 1), new SendOk(7));
    recordPoll(2, 3, 5);
    List<Integer> allKeys = List.of(1, 2);
    assertThat(workload.nextFinalOperation(0, 0, 0)).contains(new ListCommitted(allKeys));
    assertThat(workload.nextFinalOperation(0, 1, 0)).contains(new Crash());
    assertThat(workload.nextFinalOperation(0, 2, 0)).contains(new Assign(allKeys, true));
    assertThat(workload.nextFinalOperation(0, 3, 0)).contains(new Poll());
    recordPoll(1, 7);
    recordPoll(2, 4);
    assertThat(workload.nextFinalOperation(0, 4, 0)).contains(new Poll());
    recordPoll(2, 5);
    assertThat(workload.nextFinalOperation(0, 5, 0)).isEmpty();
  }

  @Test
  void finalOperationsStopAfterTenSeconds() {
    workload.recordAcknowledgedSend(new Send(1, 1), new SendOk(7));
    workload.nextFinalOperation(0, 0, SECOND_NANOS);
    assertThat(workload.nextFinalOperation(0, 1, 11 * SECOND_NANOS - 1)).isPresent();
    assertThat(workload.nextFinalOperation(0, 1, 11 * SECOND_NANOS)).isEmpty();
  }

  @Test
  void extraOperationsAtTheEndIncludeAPollASendAndAnOffsetListing() {
    assertThat(workload.nextProbe(0, 0)).contains(new Poll());
    assertThat(workload.nextProbe(0, 1)).containsInstanceOf(Send.class);
    assertThat(workload.nextProbe(0, 2)).isEmpty();
    assertThat(new ListCommitted(List.of())).isNotInstanceOf(JepsenForm.class);
    assertThat(new Poll()).isInstanceOf(JepsenForm.class);
  }

  @Test
  void sentMessagesArePositiveIntegers() {
    assertThat(
            drawOperations(100).stream()
                .filter(Send.class::isInstance)
                .map(Send.class::cast)
                .toList())
        .isNotEmpty()
        .allMatch(send -> send.msg() > 0);
  }

  @Test
  void timedOutOperationIsIndeterminateUnlessItIsReadOnly() {
    RpcException timeout = new RpcException(ErrorCode.TIMEOUT, "no");
    RpcException refusal = new RpcException(ErrorCode.TEMPORARILY_UNAVAILABLE, "no");
    assertThat(workload.outcomeOfFailure(new Send(1, 1), timeout)).isEqualTo(Outcome.INFO);
    assertThat(workload.outcomeOfFailure(new Poll(), timeout)).isEqualTo(Outcome.INFO);
    assertThat(workload.outcomeOfFailure(new Poll(), refusal)).isEqualTo(Outcome.FAIL);
    assertThat(workload.outcomeOfFailure(new Assign(List.of(), false), timeout))
        .isEqualTo(Outcome.FAIL);
    assertThat(workload.outcomeOfFailure(new ListCommitted(List.of()), timeout))
        .isEqualTo(Outcome.FAIL);
  }

  @Test
  void operationsConvertToJepsensHistoryFormat() {
    assertThat(new Poll().attributes(true)).isEqualTo(Map.of("poll-ms", 1000));
    assertThat(new Poll().attributes(false)).isEmpty();
    assertThat(new Assign(List.of(1), true).attributes(false))
        .isEqualTo(Map.of("seek-to-beginning?", true));
    assertThat(new Assign(List.of(1), false).attributes(true)).isEmpty();
    assertThat(new Assign(List.of(1), false).invocationValue()).isEqualTo(List.of("1"));
    assertThat(new Send(1, 2).completionValue(new SendOk(7)))
        .isEqualTo(List.of(List.of(newKeyword("send"), "1", List.of(7L, 2))));
    Map<String, List<List<Number>>> messages = new LinkedHashMap<>();
    messages.put("1", List.of(List.of(3L, 9), List.of(5L, 10)));
    messages.put("2", List.of());
    Batch batch = new Batch(1, 0, List.of(new LogEntry(3, 9), new LogEntry(5, 10)));
    PollReply reply = PollReply.of(0, 0, "n0", List.of(new Batch(2, 0, List.of()), batch));
    assertThat(new Poll().completionValue(reply))
        .isEqualTo(List.of(Arrays.asList(newKeyword("poll"), messages)));
    assertThat(reply).hasToString("{key 1: [[3, 9], [5, 10]]}");
  }
}
