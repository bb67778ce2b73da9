package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.glomers.Suite;
import dev.glomers.history.Latency;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the simulator reproduces the message counts and latencies measured on Maelstrom. */
class FidelityTest {
  private static final int SEEDS = Suite.seeds(5);

  @ParameterizedTest(name = "leaves every {0} ms, hub every {1} ms")
  @CsvSource({
    "0, 350, 1.19, 218, 417, 438, 450",
    "0, 480, 0.98, 301, 526, 563, 578",
    "600, 1200, 0.54, 970, 1708, 1804, 1841",
  })
  void starBroadcastMatchesTheMessageCountsAndLatenciesMeasuredOnMaelstrom(
      int leafIntervalMillis,
      int hubIntervalMillis,
      double msgsPerOp,
      double p50Millis,
      double p95Millis,
      double p99Millis,
      double maxMillis) {
    Simulation simulation =
        Simulation.of(
            Tests.of("broadcast", 25, 100, 100),
            StarBroadcast.nodes(leafIntervalMillis, hubIntervalMillis));
    List<Run> runs = LongStream.range(0, SEEDS).mapToObj(simulation::run).toList();
    assertThat(runs).allMatch(Run::valid);
    assertThat(mean(runs, Run::serverMessagesPerOperation))
        .isCloseTo(msgsPerOp, within(0.1 * msgsPerOp));
    assertMeanLatencyIsNear(runs, Latency::p50Nanos, p50Millis);
    assertMeanLatencyIsNear(runs, Latency::p95Nanos, p95Millis);
    assertMeanLatencyIsNear(runs, Latency::p99Nanos, p99Millis);
    assertMeanLatencyIsNear(runs, Latency::maxNanos, maxMillis);
  }

  private static void assertMeanLatencyIsNear(
      List<Run> runs, ToDoubleFunction<Latency> quantile, double expectedMillis) {
    double millis =
        mean(runs, run -> quantile.applyAsDouble(run.latency().orElseThrow()) / 1_000_000);
    assertThat(millis).isCloseTo(expectedMillis, within(Math.max(15, 0.1 * expectedMillis)));
  }

  private static double mean(List<Run> runs, ToDoubleFunction<Run> figure) {
    return runs.stream().mapToDouble(figure).average().orElseThrow();
  }
}
