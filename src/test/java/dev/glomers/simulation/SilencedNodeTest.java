package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.workload.evidence.ProtocolViolation.LateReply;
import dev.glomers.workload.evidence.ProtocolViolation.Silenced;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/**
 * Tests a node that sends a message to a client which has timed out and closed. Maelstrom stops
 * reading such a node's output, and the simulator does the same and reports a late answer.
 */
class SilencedNodeTest {
  private static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);

  record Add() {}

  record AddOk() {}

  record Read() {}

  record ReadOk(List<Integer> value) {}

  record Generate() {}

  record Topology() {}

  record TopologyOk() {}

  record LateMessage() {}

  /**
   * A node that never replies to add or generate, but sends the client another message after a
   * delay.
   */
  private record LateSender(Collaborators collaborators, Duration delay) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(Add.class, (client, add) -> sendLater(client));
      on.request(Generate.class, (client, generate) -> sendLater(client));
      on.request(Read.class, read -> new ReadOk(List.of()));
    }

    private CompletionStage<AddOk> sendLater(String client) {
      collaborators
          .scheduler()
          .after(delay, () -> collaborators.bus().send(client, new LateMessage()));
      return new CompletableFuture<>();
    }
  }

  private static Run run(String workload, Duration delay) {
    OfficialTest test =
        OfficialTest.of(workload).nodeCount(2).rate(5).timeLimit(20).nemesis(List.of()).build();
    return Simulation.of(test, collaborators -> new LateSender(collaborators, delay)).run(1);
  }

  @Test
  void nodeThatSendsToAClosedClientIsReportedOnceAndThenIgnored() {
    Run run = run("g-set", CLIENT_TIMEOUT.plusSeconds(4));
    assertThat(run.anomalies())
        .filteredOn(anomaly -> anomaly.kind().equals("late-answer"))
        .hasSize(2)
        .allMatch(Anomaly::beyondMaelstrom)
        .allSatisfy(
            anomaly -> {
              Silenced silenced = (Silenced) anomaly.evidence();
              assertThat(silenced.violation())
                  .isInstanceOfSatisfying(
                      LateReply.class,
                      reply -> {
                        assertThat(reply.node()).matches("n\\d");
                        assertThat(reply.client()).matches("c\\d+");
                        assertThat(reply.timeoutMillis()).isEqualTo(CLIENT_TIMEOUT.toMillis());
                      });
            });
    assertThat(run.figures()).containsEntry("late-answer", 2);
  }

  @Test
  void messageBeforeTheClientTimesOutIsNotALateAnswer() {
    assertThat(run("g-set", CLIENT_TIMEOUT.minusSeconds(1)).figures())
        .doesNotContainKey("late-answer");
  }

  @Test
  void clientOfTopologyStaysOpen() {
    NodeFactory replyingTwice =
        collaborators ->
            (cluster, on) ->
                on.request(
                    Topology.class,
                    (client, request) -> {
                      Runnable replyAgain =
                          () -> collaborators.bus().send(client, new TopologyOk());
                      collaborators.scheduler().after(Duration.ofSeconds(2), replyAgain);
                      return new TopologyOk();
                    });
    OfficialTest test = OfficialTest.of("broadcast").nodeCount(1).timeLimit(3).build();
    assertThat(Simulation.of(test, replyingTwice).run(1).anomalies())
        .noneMatch(anomaly -> anomaly.evidence() instanceof Silenced);
  }

  @Test
  void lateMessageIsAllowedInAWorkloadThatNeverClosesItsClients() {
    assertThat(run("unique-ids", CLIENT_TIMEOUT.plusSeconds(4)).figures())
        .doesNotContainKey("late-answer");
  }
}
