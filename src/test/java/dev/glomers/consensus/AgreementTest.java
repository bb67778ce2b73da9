package dev.glomers.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.Configs;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** Tests challenges that submit a command from the callback of an earlier command. */
class AgreementTest {
  private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

  private final TestCluster<Identity> cluster =
      new TestCluster<>(3, Configs.consensus(Map.of()).andThen(Identity::new));

  /** Runs a state machine that returns each command as its result. */
  private static final class Identity implements Challenge {
    private final Consensus consensus;
    private final CompletableFuture<Agreement<Json>> started = new CompletableFuture<>();

    Identity(Consensus consensus) {
      this.consensus = consensus;
    }

    @Override
    public void start(Cluster members, Handlers on) {
      started.complete(consensus.start(members, on, (state, command) -> command));
    }
  }

  /** Submits a command at the first node, which wins the first election unless it is isolated. */
  private CompletionStage<Json> submit(Object command) {
    return cluster.node(0).challenge().started.join().submit(command);
  }

  @Test
  void everyCommandOfALargeBatchCanSubmitAnotherCommand() {
    cluster.run(SETTLE_TIME);
    int batchSize = 3000;
    List<Integer> results = new ArrayList<>();
    for (int i = 0; i < batchSize; i++) {
      submit(i).thenCompose(this::submit).thenAccept(json -> results.add(json.as(Integer.class)));
    }
    cluster.run(SETTLE_TIME);
    assertThat(results.size()).isEqualTo(batchSize);
    assertThat(results).isSorted();
  }

  @Test
  void retryOfARejectedCommandWaitsForTheNextRejection() {
    cluster.cut(0, 1);
    cluster.cut(0, 2);
    cluster.run(SETTLE_TIME);
    CompletionStage<Json> result = submitWithRetries(100);
    cluster.run(Duration.ofSeconds(1));
    assertThat(result).isNotDone();
    cluster.heal();
    cluster.run(SETTLE_TIME);
    assertThat(result).isCompletedWithValue(Json.of(7));
  }

  private CompletionStage<Json> submitWithRetries(int retries) {
    CompletionStage<Json> attempt = submit(7);
    return retries == 0
        ? attempt
        : attempt.exceptionallyCompose(failure -> submitWithRetries(retries - 1));
  }
}
