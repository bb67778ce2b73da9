package dev.glomers.workload.echo;

import static org.assertj.core.api.Assertions.assertThat;
import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.workload.HandmadeHistory;
import dev.glomers.workload.WorkloadContext;
import dev.glomers.workload.echo.EchoWorkload.Echo;
import dev.glomers.workload.echo.EchoWorkload.EchoOk;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class EchoCheckerTest {
  private static final Echo HELLO = new Echo("hello");

  private final HandmadeHistory history = new HandmadeHistory(3);
  private final EchoWorkload workload =
      new EchoWorkload(
          new WorkloadContext(
              List.of("n0"),
              OfficialTest.of("echo").nodeCount(1).build(),
              new SplittableRandom(1)));

  private List<String> anomalyKinds() {
    return history.anomalyKinds(workload.checker());
  }

  @Test
  void differentEchoIsAnAnomalyButATimeoutIsNot() {
    history.succeed(0, HELLO, new EchoOk(Json.of("hello")));
    history.timeOut(0, HELLO);
    assertThat(anomalyKinds()).isEmpty();
    history.succeed(0, HELLO, new EchoOk(Json.of("hallo")));
    assertThat(anomalyKinds()).containsExactly("wrong-echo");
  }

  @Test
  void refusedEchoIsAnAnomaly() {
    history.refuse(0, HELLO, ErrorCode.NOT_SUPPORTED);
    assertThat(anomalyKinds()).containsExactly("wrong-echo");
  }

  @Test
  void refusedEchoIsExcusedOnlyAtANodeThatWasDown() {
    history.refuse(0, HELLO, ErrorCode.NOT_SUPPORTED);
    history.history().operations().get(0).markNodeDown();
    assertThat(anomalyKinds()).isEmpty();
    history.refuse(1, HELLO, ErrorCode.NOT_SUPPORTED);
    assertThat(anomalyKinds()).containsExactly("wrong-echo");
  }

  @Test
  void clientsSendNumberedPayloadsAndOneExtraEchoAfterTheFaultsEnd() {
    assertThat(((Echo) workload.nextOperation(0, 0)).echo()).matches("Please echo \\d{1,3}");
    assertThat(workload.nextProbe(0, 0)).containsInstanceOf(Echo.class);
    assertThat(workload.nextProbe(0, 1)).isEmpty();
    assertThat(workload.hasFinalOperations()).isFalse();
  }

  @Test
  void jepsenHistoryRecordsThePayloadAndTheWholeReplyBody() {
    assertThat(HELLO.invocationValue()).isEqualTo("hello");
    assertThat(HELLO.completionValue(new EchoOk(Json.of("hello"))))
        .isEqualTo(Map.of(newKeyword("type"), "echo_ok", newKeyword("echo"), "hello"));
  }
}
