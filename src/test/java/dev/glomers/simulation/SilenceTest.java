package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.workload.Anomaly;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What Maelstrom does to a node that writes to a client which is gone. */
class SilenceTest {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  record Add() {}

  record AddOk() {}

  record Read() {}

  record ReadOk(List<Integer> value) {}

  record Generate() {}

  record Afterthought() {}

  /** Leaves each request unanswered, and writes to its client after some time all the same. */
  private record Straggler(Collaborators with, Duration delay) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(Add.class, (client, add) -> later(client));
      on.request(Generate.class, (client, generate) -> later(client));
      on.request(Read.class, read -> new ReadOk(List.of()));
    }

    private CompletableFuture<AddOk> later(String client) {
      with.scheduler().after(delay, () -> with.bus().send(client, new Afterthought()));
      return new CompletableFuture<>();
    }
  }

  private static Run run(String workload, Duration delay) {
    OfficialTest test =
        OfficialTest.of(workload).nodeCount(2).rate(5).timeLimit(20).nemesis(List.of()).build();
    return Simulation.of(test, with -> new Straggler(with, delay)).run(1);
  }

  @Test
  void whoAnswersAClosedClientIsNotHeardAnyMore() {
    Run run = run("g-set", PATIENCE.plusSeconds(4));
    assertThat(run.anomalies())
        .filteredOn(anomaly -> anomaly.kind().equals("late-answer"))
        .hasSize(2)
        .allMatch(Anomaly::beyondMaelstrom)
        .allSatisfy(
            anomaly ->
                assertThat(anomaly.words())
                    .containsPattern(
                        "s: n\\d replied to c\\d+, which had timed out after 5000 ms"));
    assertThat(run.figures()).containsEntry("late-answer", 2);
  }

  @Test
  void whoIsInTimeIsHeard() {
    assertThat(run("g-set", PATIENCE.minusSeconds(1)).figures()).doesNotContainKey("late-answer");
  }

  @Test
  void aWorkloadThatKeepsItsClientsDoesNotMind() {
    assertThat(run("unique-ids", PATIENCE.plusSeconds(4)).figures())
        .doesNotContainKey("late-answer");
  }
}
