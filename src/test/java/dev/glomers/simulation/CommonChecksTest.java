package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Which failed operations are anomalies, and which ones no algorithm could have avoided. */
class CommonChecksTest {
  record Read() {}

  record Write() {}

  record Cas() {}

  record Echo() {}

  record Ping() {}

  /** Nodes that answer every request alike, and meanwhile keep messages in flight. */
  private static NodeFactory answering(Supplier<Object> reply) {
    return given ->
        (cluster, on) -> {
          on.request(Read.class, request -> reply.get());
          on.request(Write.class, request -> reply.get());
          on.request(Cas.class, request -> reply.get());
          on.request(Echo.class, request -> reply.get());
          on.message(Ping.class, (src, ping) -> {});
          given
              .scheduler()
              .every(
                  Duration.ofMillis(100),
                  () -> cluster.peers().forEach(peer -> given.bus().send(peer, new Ping())));
        };
  }

  private static final NodeFactory SILENT = answering(CompletableFuture::new);

  private static OfficialTest test(String workload, int latency, String distribution) {
    return Tests.of(workload, 3, 5, 2, latency)
        .but()
        .concurrency("2n")
        .latencyDist(distribution)
        .build();
  }

  @Test
  void aTimeoutIsAnAnomalyWhileEveryRoundTripFitsIntoIt() {
    Run run = Simulation.of(test("lin-kv", 200, "uniform"), SILENT).run(1);
    assertThat(Tests.kinds(run)).containsExactlyInAnyOrder("unanswered", "never-ok");
    assertThat(run.unchecked()).noneMatch(note -> note.contains("any algorithm"));
  }

  @Test
  void onlyTheTimeoutsDuringASlowMessageAreExcusedAndTheBoundIsGiven() {
    Run run = Simulation.of(test("lin-kv", 85, "exponential"), SILENT).run(1);
    assertThat(Tests.kinds(run)).contains("unanswered");
    assertThat(run.unchecked())
        .anyMatch(
            note -> note.matches("unanswered: .* any algorithm could need \\d+ ms.* 1000 ms"));
  }

  @Test
  void aSlowMessageExcusesNothingInAWorkloadWithoutRoundTrips() {
    Run run = Simulation.of(test("echo", 499, "exponential"), SILENT).run(1);
    assertThat(Tests.kinds(run)).contains("unanswered");
    assertThat(run.unchecked()).noneMatch(note -> note.contains("any algorithm"));
  }

  @Test
  void aNodeThatRefusesEveryCompareAndSetIsInvalid() {
    NodeFactory refusing =
        answering(
            () -> {
              throw new RpcException(ErrorCode.PRECONDITION_FAILED, "never");
            });
    Run run = Simulation.of(test("lin-kv", 0, "constant").but().rate(50).build(), refusing).run(1);
    assertThat(run.anomalies())
        .anyMatch(anomaly -> anomaly.kind().equals("never-ok") && anomaly.words().contains("cas"));
  }

  @Test
  void aCorrectNodeIsValidThoughNoCompareAndSetFindsItsValue() {
    Part part = Parts.find().matching("lin-kv").get(0);
    OfficialTest brief = part.tests().get(0).but().nemesis(List.of()).timeLimit(1).rate(3).build();
    Run run = Simulation.of(part, brief).run(1);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.unchecked()).anyMatch(note -> note.startsWith("never-ok: no cas"));
  }
}
