package dev.glomers.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.SkippedCheck;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Tests that a failed operation is reported as an anomaly unless no algorithm could avoid it. */
class LivenessCheckerTest {
  record Read() {}

  record Write() {}

  record Cas() {}

  record Echo() {}

  record Ping() {}

  /**
   * Creates nodes that give the same reply to every request. They also ping each other, so that the
   * network always has messages in flight.
   */
  private static NodeFactory nodesReplyingWith(Supplier<Object> reply) {
    return collaborators ->
        (cluster, on) -> {
          on.request(Read.class, request -> reply.get());
          on.request(Write.class, request -> reply.get());
          on.request(Cas.class, request -> reply.get());
          on.request(Echo.class, request -> reply.get());
          on.message(Ping.class, (src, ping) -> {});
          collaborators
              .scheduler()
              .every(
                  Duration.ofMillis(100),
                  () ->
                      cluster.peers().forEach(peer -> collaborators.bus().send(peer, new Ping())));
        };
  }

  private static final NodeFactory NEVER_REPLYING = nodesReplyingWith(CompletableFuture::new);

  private static OfficialTest test(String workload, int latencyMillis, String distribution) {
    return Tests.of(workload, 3, 5, 2, latencyMillis)
        .but()
        .concurrency("2n")
        .latencyDist(distribution)
        .build();
  }

  @Test
  void timeoutIsAnAnomalyWhenTheNetworkIsFastEnoughForARoundTrip() {
    Run run = Simulation.of(test("lin-kv", 200, "uniform"), NEVER_REPLYING).run(1);
    assertThat(Tests.anomalyKinds(run)).containsExactlyInAnyOrder("unanswered", "never-ok");
    assertNothingIsBlamedOnTheNetwork(run);
  }

  @Test
  void slowMessagesExcuseNoTimeoutInAWorkloadWithoutRoundTrips() {
    Run run = Simulation.of(test("echo", 499, "exponential"), NEVER_REPLYING).run(1);
    assertThat(Tests.anomalyKinds(run)).contains("unanswered");
    assertNothingIsBlamedOnTheNetwork(run);
  }

  @Test
  void nodeThatRejectsEveryCompareAndSetIsReportedAsNeverOk() {
    NodeFactory rejectingNodes =
        nodesReplyingWith(
            () -> {
              throw new RpcException(ErrorCode.PRECONDITION_FAILED, "never");
            });
    Run run =
        Simulation.of(test("lin-kv", 0, "constant").but().rate(50).build(), rejectingNodes).run(1);
    assertThat(run.anomalies())
        .anyMatch(
            anomaly ->
                anomaly.kind().equals("never-ok")
                    && anomaly.evidence().operations().get(0).name().equals("cas"));
  }

  @Test
  void correctNodeHasNoAnomalyEvenIfEveryCompareAndSetExpectsTheWrongValue() {
    Part part = FixedTuning.part("lin-kv");
    OfficialTest shortTest =
        part.tests().get(0).but().nemesis(List.of()).timeLimit(1).rate(3).build();
    Run run = Simulation.of(part, shortTest).run(1);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.inconclusive()).isTrue();
    assertThat(run.passesMaelstrom()).isFalse();
  }

  private static void assertNothingIsBlamedOnTheNetwork(Run run) {
    assertThat(run.skippedChecks()).isSubsetOf(SkippedCheck.Simple.NO_INVARIANTS);
  }
}
