package dev.glomers.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import org.junit.jupiter.api.Test;

class OperationTest {
  private final History history = new History();
  private final Operation operation =
      history.invoke(3, 1, "n1", new Greet("all"), Operation.Phase.PROBE, 1_204_000_000);

  private record Greet(String name) {}

  private record Crash() {}

  @Test
  void pendingOperationHasAnUnknownOutcomeAndPrecedesNoOtherOperation() {
    assertThat(operation.process()).isEqualTo(3);
    assertThat(operation.thread()).isEqualTo(1);
    assertThat(operation.isFinal()).isTrue();
    assertThat(operation.isOfMaelstrom()).isFalse();
    assertThat(operation.hasEnded()).isFalse();
    assertThat(operation.outcome()).isEqualTo(Outcome.INFO);
    assertThat(
            operation.endedBefore(history.invoke(4, 1, "n1", new Crash(), Operation.Phase.MAIN, 0)))
        .isFalse();
    assertThat(operation.error()).isNull();
    assertThat(operation.name()).isEqualTo("greet");
  }

  @Test
  void successfulOperationRecordsItsResultTimeAndPositionsInTheHistory() {
    Operation crash = history.invoke(4, 1, "n1", new Crash(), Operation.Phase.MAIN, 0);
    history.complete(operation, Outcome.OK, "hello", null, 1_300_000_000);
    assertThat(operation.hasEnded()).isTrue();
    assertThat(operation.isOk()).isTrue();
    assertThat(operation.result()).isEqualTo("hello");
    assertThat(operation.completedAtNanos()).isEqualTo(1_300_000_000);
    assertThat(operation.invocation()).isZero();
    assertThat(operation.completion()).isEqualTo(2);
    assertThat(operation).hasToString("n1 replied to greet name=all with hello at 1.300 s");
    assertThat(operation.isCrash()).isFalse();
    assertThat(crash.isCrash()).isTrue();
    assertThat(history.operations()).containsExactly(operation, crash);
    assertThat(history.of(Crash.class)).containsExactly(crash);
  }

  @Test
  void operationThatFailedWithADefiniteErrorCountsAsRefused() {
    RpcException refusal = new RpcException(ErrorCode.TEMPORARILY_UNAVAILABLE, "not now");
    history.complete(operation, Outcome.FAIL, null, refusal, 0);
    assertThat(operation.isRefused()).isTrue();
    assertThat(operation.failure()).isSameAs(refusal);
    assertThat(operation.error()).isEqualTo("not now");
    assertThat(operation.end()).isEqualTo("fail, not now");
  }

  @Test
  void operationThatFailedWithAnIndefiniteErrorDoesNotCountAsRefused() {
    RpcException crash = new RpcException(ErrorCode.CRASH, "out of memory");
    history.complete(operation, Outcome.INFO, null, crash, 0);
    assertThat(operation.isRefused()).isFalse();
    assertThat(operation.end()).isEqualTo("info, out of memory");
  }
}
