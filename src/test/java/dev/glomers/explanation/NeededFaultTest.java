package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Figures;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Scheduler;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests nodes that pass without faults, and whose anomaly names no message that a fault touched.
 */
class NeededFaultTest {
  private static final Duration TIMEOUT = Duration.ofMillis(600);

  record Add(long delta) {}

  record AddOk() {}

  record Read() {}

  record ReadOk(long value) {}

  record Generate() {}

  record GenerateOk(long id) {}

  private static List<String> rowsOfFirstFailure(Simulation simulation) {
    return LongStream.rangeClosed(1, 30)
        .mapToObj(seed -> Explainer.explain(simulation, seed, Figures.NONE))
        .flatMap(Optional::stream)
        .findFirst()
        .orElseThrow()
        .rows()
        .stream()
        .map(Row::text)
        .toList();
  }

  private static OfficialTest withFault(OfficialTest test, String fault) {
    return test.but().nemesis(List.of(fault)).nemesisInterval(1).timeLimit(5).build();
  }

  @Test
  void jumpOfAClockIsShown() {
    // Each ID is unique while the clock only advances.
    Simulation simulation =
        Simulation.of(
            withFault(Tests.of("unique-ids", 1, 5, 100, 0), "clock"),
            node ->
                (cluster, on) -> {
                  long[] lastMillis = {0};
                  long[] lastId = {0};
                  on.request(
                      Generate.class,
                      request -> {
                        long millis = node.scheduler().wallClock().toEpochMilli();
                        lastId[0] += millis < lastMillis[0] ? 0 : 1;
                        lastMillis[0] = millis;
                        return new GenerateOk(lastId[0]);
                      });
                });

    assertThat(rowsOfFirstFailure(simulation)).anyMatch(row -> row.startsWith("clock"));
  }

  /** A background task counts an amount twice if the store does not confirm its write in time. */
  @ParameterizedTest
  @CsvSource({"service-loss, DROPPED", "slow-services, only now"})
  void lostOrLateReplyOfAStoreIsShown(String fault, String mark) {
    Simulation simulation =
        Simulation.of(
            withFault(Tests.of("g-counter", 1, 5, 10, 0), fault),
            node ->
                (cluster, on) -> {
                  KvClient store = new KvClient("seq-kv", node.bus(), node.scheduler());
                  long[] sum = {0};
                  on.request(Read.class, read -> new ReadOk(sum[0]));
                  on.request(
                      Add.class,
                      add -> {
                        sum[0] += add.delta();
                        return new AddOk();
                      });
                  Runnable flush =
                      () -> {
                        Scheduler.Timer timeout = node.scheduler().after(TIMEOUT, () -> sum[0]++);
                        store.write("sum", sum[0]).thenRun(timeout::cancel);
                      };
                  node.scheduler().every(TIMEOUT.dividedBy(3), flush);
                });

    assertThat(rowsOfFirstFailure(simulation)).anyMatch(row -> row.contains(mark));
  }
}
