package dev.glomers.session.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.NonBlockingFuture;
import dev.glomers.runtime.Scheduler;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class PipeDelaysTest {
  record Echo(Json echo) {}

  record EchoOk(Json echo) {}

  /** A correct node that makes so many calls in a row that their delays exceed a timeout. */
  private record TalkativeEcho(KvClient store) implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(
          Echo.class,
          request -> {
            CompletionStage<?> calls = NonBlockingFuture.done();
            for (int i = 0; i < 7000; i++) {
              calls = calls.thenCompose(unused -> store.write("key", 1));
            }
            return calls.thenApply(unused -> new EchoOk(request.echo()));
          });
    }
  }

  /** A node that never replies again once a request has arrived during its periodic flush. */
  private static final class DeadlockingEcho implements Challenge {
    private final KvClient store;
    private final Scheduler scheduler;
    private boolean isFlushing;
    private boolean isDeadlocked;

    DeadlockingEcho(KvClient store, Scheduler scheduler) {
      this.store = store;
      this.scheduler = scheduler;
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      scheduler.every(Duration.ofMillis(11), this::flush);
      on.request(Echo.class, this::echo);
    }

    private void flush() {
      isFlushing = true;
      store.write("key", 1).thenRun(() -> isFlushing = false);
    }

    private CompletionStage<EchoOk> echo(Echo request) {
      isDeadlocked |= isFlushing;
      return isDeadlocked
          ? new NonBlockingFuture<>()
          : NonBlockingFuture.done().thenApply(unused -> new EchoOk(request.echo()));
    }
  }

  @Test
  void deadlockThatOnlyTheDelaysRevealCounts() throws IOException {
    Part part =
        Parts.find()
            .get("1")
            .with(Map.of("glomers.part.time-limit", "1", "glomers.part.rate", "100"));
    FactoryNodes nodes =
        new FactoryNodes(node -> new DeadlockingEcho(node.store("lin-kv"), node.scheduler()));

    try (TrialRunner runner = new TrialRunner(TestSpec.of("1").build(), part, nodes)) {
      Trial delayed = runner.ladder().furtherOfficial().get(0);

      assertThat(runner.run(delayed, Trace.NONE).isIncorrect()).isTrue();
    }
  }

  @Test
  void timeoutsThatOnlyTheDelaysCauseDoNotCount() throws IOException {
    Part part =
        Parts.find()
            .get("1")
            .with(Map.of("glomers.part.time-limit", "1", "glomers.part.rate", "1"));
    FactoryNodes nodes = new FactoryNodes(node -> new TalkativeEcho(node.store("lin-kv")));

    try (TrialRunner runner = new TrialRunner(TestSpec.of("1").build(), part, nodes)) {
      Trial delayed = runner.ladder().furtherOfficial().get(0);

      assertThat(nodes.simulation(part, delayed.test()).run(delayed.seed()).valid()).isFalse();
      assertThat(runner.run(delayed, Trace.NONE).run().anomalies()).isEmpty();
    }
  }
}
