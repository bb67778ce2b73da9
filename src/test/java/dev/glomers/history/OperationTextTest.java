package dev.glomers.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.workload.counter.CounterWorkload.Add;
import dev.glomers.workload.counter.CounterWorkload.AddOk;
import dev.glomers.workload.counter.CounterWorkload.Read;
import dev.glomers.workload.counter.CounterWorkload.ReadOk;
import dev.glomers.workload.echo.EchoWorkload.Echo;
import dev.glomers.workload.echo.EchoWorkload.EchoOk;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the clauses by which anomalies describe operations to the author of a failing node. */
class OperationTextTest {
  private static final long INVOKED_AT_NANOS = 1_204_000_000;
  private static final long COMPLETED_AT_NANOS = 1_300_000_000;

  private final History history = new History();

  private record Send(int key, int msg) {}

  private record Crash() {}

  /** A request that has a {@code toString()} of its own. */
  private record Txn(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  @Test
  void replyWithoutDataIsDescribedAsAnAcknowledgment() {
    String expected = "n1 acknowledged add delta=3 at 1.300 s";
    assertThat(succeed(new Add(3), new AddOk())).hasToString(expected);
    assertThat(succeed(new Add(3), null)).hasToString(expected);
  }

  @Test
  void resultIsShownWithoutRecordSyntax() {
    assertThat(succeed(new Read(), new ReadOk(7)))
        .hasToString("n1 replied to read with value=7 at 1.300 s");
    assertThat(succeed(new Echo("hi"), new EchoOk(Json.of("ho"))))
        .hasToString("n1 replied to echo \"hi\" with echo=\"ho\" at 1.300 s");
  }

  @Test
  void requestWithSeveralFieldsShowsTheFieldNames() {
    assertThat(invoke(new Send(1, 2)).toString()).endsWith(" send key=1 msg=2");
  }

  @Test
  void requestWithItsOwnToStringIsPrefixedWithItsTypeExactlyOnce() {
    assertThat(invoke(new Txn("[r 1]")).toString()).endsWith(" to txn [r 1]");
    assertThat(invoke(new Txn("txn [r 1]")).toString()).endsWith(" to txn [r 1]");
  }

  @Test
  void pendingOperationIsDescribedAsAwaitingAReply() {
    assertThat(invoke(new Add(3))).hasToString("n1 has not replied to add delta=3");
  }

  @Test
  void definiteErrorIsDescribedAsARefusalWithItsCodeAndText() {
    assertThat(fail(new Add(3), new RpcException(ErrorCode.ABORT, "busy")))
        .hasToString("n1 refused add delta=3 with error 14 (busy)");
  }

  @Test
  void failureOfAnOperationsSecondRequestNamesThatRequest() {
    Operation operation = fail(new Read(), new RpcException(ErrorCode.ABORT, "busy"));
    operation.markFailedRequest("commit_offsets", /* gotReply= */ true);
    assertThat(operation).hasToString("n1 refused commit_offsets with error 14 (busy)");
  }

  @Test
  void indefiniteErrorIsNotDescribedAsARefusal() {
    assertThat(fail(new Add(3), new RpcException(ErrorCode.CRASH, "bug")))
        .hasToString("n1 replied to add delta=3 with error 13 (bug)");
  }

  @Test
  void timeoutIsDescribedWithItsDuration() {
    assertThat(fail(new Add(3), new RpcException(ErrorCode.TIMEOUT, "no reply")))
        .hasToString("n1 timed out on add delta=3 after 96 ms");
  }

  @Test
  void replyWithTheCodeOfATimeoutIsDescribedAsAReply() {
    Operation operation = fail(new Add(3), new RpcException(ErrorCode.TIMEOUT, "no reply"));
    operation.markFailedRequest("add", /* gotReply= */ true);

    assertThat(operation).hasToString("n1 replied to add delta=3 with error 0 (no reply)");
  }

  @Test
  void malformedReplyIsDescribedOnASingleLine() {
    assertThat(fail(new Read(), new IllegalArgumentException("value: missing\n    {}")))
        .hasToString("n1 sent an invalid reply to read (value: missing {})");
  }

  @Test
  void deliberateClientCrashIsNotBlamedOnTheNode() {
    assertThat(fail(new Crash(), new RpcException(ErrorCode.CRASH, "on purpose")))
        .hasToString("a client of n1 crashed on purpose");
  }

  @Test
  void longResultIsTruncated() {
    String longestResult = "x".repeat(200);
    assertThat(succeed(new Read(), longestResult).end()).isEqualTo("ok, " + longestResult);
    Operation truncated = succeed(new Read(), longestResult + "x");
    assertThat(truncated.end()).isEqualTo("ok, " + longestResult + "...");
    assertThat(truncated.toString()).contains(" with " + "x".repeat(60) + "... at ");
  }

  private Operation invoke(Record request) {
    return history.invoke(3, 1, "n1", request, Operation.Phase.MAIN, INVOKED_AT_NANOS);
  }

  private Operation succeed(Record request, @Nullable Object result) {
    Operation operation = invoke(request);
    history.complete(operation, Outcome.OK, result, null, COMPLETED_AT_NANOS);
    return operation;
  }

  private Operation fail(Record request, Throwable failure) {
    Operation operation = invoke(request);
    history.complete(operation, Outcome.INFO, null, failure, COMPLETED_AT_NANOS);
    return operation;
  }
}
