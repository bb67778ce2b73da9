package dev.glomers.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests that an exception in the runtime's retries reaches the challenge exactly once. */
class UnexpectedExceptionsTest {
  record Ping(Object payload) {}

  record PingOk() {}

  private final List<Collaborators> nodes = new ArrayList<>();
  private final TestCluster<Challenge> cluster =
      new TestCluster<>(
          2,
          node -> {
            nodes.add(node);
            return (members, on) -> {};
          });

  @Test
  void requestThatCannotBeEncodedThrowsOnce() {
    assertThatThrownBy(
            () ->
                nodes.get(0).bus().requestUntilAnswered("n1", new Ping(new Object()), PingOk.class))
        .isInstanceOf(IllegalArgumentException.class);

    cluster.run(Duration.ofSeconds(10));

    assertThat(cluster.logged()).isEmpty();
  }

  @Test
  void operationThatThrowsOnARetryFailsTheResult() {
    AtomicInteger attempts = new AtomicInteger();
    CompletionStage<Void> result =
        nodes
            .get(0)
            .store("lin-kv")
            .insist(
                () -> {
                  if (attempts.incrementAndGet() > 1) {
                    throw new IllegalStateException("second attempt");
                  }
                  return CompletableFuture.failedStage(new RpcException(ErrorCode.TIMEOUT, "lost"));
                });

    cluster.run(Duration.ofSeconds(1));

    assertThat(result.toCompletableFuture())
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("second attempt");
  }

  @Test
  void errorThatACallbackSwallowsEndsASimulatedNodeToo() {
    Error error = new StackOverflowError();
    Runnable fail =
        () -> {
          throw error;
        };
    Challenge swallowing = (cluster, on) -> NonBlockingFuture.done().thenRun(fail);
    assertThatThrownBy(() -> new TestCluster<>(1, unused -> swallowing).run(Duration.ofSeconds(1)))
        .isSameAs(error);
  }
}
