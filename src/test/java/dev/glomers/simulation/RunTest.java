package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.Latency;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RunTest {
  private final Run run =
      Simulation.of(Tests.of("broadcast", 3, 20, 5, 20), StarBroadcast.nodes(0, 100)).run(1);

  @Test
  @SuppressWarnings("deprecation") // Users' tests still call these released methods.
  void deprecatedAccessorsReturnTheSameValuesAsTheirReplacements() {
    Figures figures = run.measured();
    Latency latency = run.latency().orElseThrow();
    assertThat(figures.msgsPerOp()).hasValue(run.serverMessagesPerOperation());
    assertThat(figures.allMsgsPerOp()).hasValue(run.messagesPerOperation());
    assertThat(figures.availability()).hasValue(1);
    assertThat(figures.latencyMedian()).contains(Duration.ofNanos(latency.p50Nanos()));
    assertThat(figures.latencyMax()).contains(Duration.ofNanos(latency.maxNanos()));
    assertThat(figures.find(Figure.WORST_LAG)).isEmpty();
    assertThat(figures.worstLag()).isEmpty();
    History history = run.history().orElseThrow();
    assertThat(history.operations()).hasSize(history.size());
    assertThat(history.operations())
        .allMatch(operation -> operation.is(operation.request().getClass()));
  }
}
