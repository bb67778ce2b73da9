package dev.glomers.session.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.within;

import dev.glomers.output.store.ResultStore;
import dev.glomers.output.store.RunWriter;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaelstromResultsTest {
  @TempDir Path store;

  @Test
  void figuresAreReadFromResultsFileWithTimesInMilliseconds() throws IOException {
    Figures figures =
        readResults(
                """
                {:availability {:valid? true, :ok-fraction 0.9995}
                 :net {:all {:msgs-per-op 3.5} :servers {:send-count 10 :recv-count 7 :msgs-per-op 0.98}}
                 :workload {:stable-latencies {0 0, 0.5 301, 0.95 526, 1 578}
                            :worst-realtime-lag {:time 3 :lag 0.19}
                            :odd #some.record.Of{:a 1}}
                 :valid? true}
                """)
            .figures();
    assertThat(figures.values())
        .isEqualTo(
            Map.of(
                Figure.MSGS_PER_OP, 0.98,
                Figure.ALL_MSGS_PER_OP, 3.5,
                Figure.LATENCY_MEDIAN, 301.0,
                Figure.LATENCY_MAX, 578.0,
                Figure.WORST_LAG, 190.0,
                Figure.AVAILABILITY, 0.9995));
  }

  @Test
  void resultsThatGlomersStoresAreReadLikeMaelstroms() throws IOException {
    OfficialTest test = Tests.of("broadcast", 5, 20, 20, 100, "partition");
    RunWriter writer =
        new RunWriter(
            new ResultStore(store),
            test,
            OffsetDateTime.parse("2026-03-14T09:15:02Z"),
            (path, failure) -> fail(failure));
    Run run;
    try (writer) {
      run = Simulation.of(Parts.find().get("3c-broadcast"), test).run(1, writer.trace());
      writer.writeFiles(run, "");
    }
    MaelstromResults results = MaelstromResults.read(store.resolve("latest"));
    assertThat(results.valid()).isTrue();
    assertThat(results.failedCheckers()).isEmpty();
    assertThat(results.serverMessageCount("recv-count"))
        .isBetween(1L, results.serverMessageCount("send-count") - 1);
    Map<Figure, Double> stored = results.figures().values();
    run.measured()
        .values()
        .forEach((figure, value) -> assertThat(stored.get(figure)).isCloseTo(value, within(1e-5)));
  }

  @Test
  void failedCheckerIsReportedWithItsNameAndReason() throws IOException {
    MaelstromResults results =
        readResults(
            """
            {:stats {:valid? true} :net {:valid? true}
             :workload {:valid? false :anomaly-types (:G1a :internal)}
             :valid? false}
            """);
    assertThat(results.valid()).isFalse();
    assertThat(results.unknown()).isFalse();
    assertThat(results.failedCheckers()).singleElement().asString().contains("workload", "G1a");
  }

  @Test
  void undecidedVerdictIsReportedAsUnknownAndNotAsValid() throws IOException {
    MaelstromResults results = readResults("{:valid? :unknown}");
    assertThat(results.valid()).isFalse();
    assertThat(results.unknown()).isTrue();
  }

  @Test
  void failedStatisticsNameTheOperationsThatNeverSucceeded() throws IOException {
    MaelstromResults results =
        readResults(
            """
            {:stats {:valid? false
                     :by-f {:crash {:valid? false} :poll {:valid? true} :send {:valid? false}}}
             :workload {:valid? :unknown}
             :valid? false}
            """);
    assertThat(results.failedCheckers())
        .singleElement()
        .asString()
        .startsWith("no send succeeded")
        .endsWith("raise --time-limit");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          :perf {:rate-graph {:error "verify gnuplot is installed and reachable"}} | install gnuplot
          :workload {:valid? :unknown :stable-count 0}                             | raise --time-limit
          :workload {:valid? :unknown :anomalies {:empty-transaction-graph true}}  | raise --time-limit
          :workload {:valid? :unknown :anomaly-types (:cycle-search-timeout)}      | lower --rate
          """)
  void unknownVerdictHasTheRemedyForItsCause(String report, String remedy) throws IOException {
    MaelstromResults results = readResults("{%s :valid? :unknown}".formatted(report));
    assertThat(results.explainUnknown()).endsWith(remedy);
    assertThat(results.failedCheckers()).isEmpty();
  }

  private MaelstromResults readResults(String edn) throws IOException {
    Files.writeString(store.resolve("results.edn"), edn);
    return MaelstromResults.read(store);
  }
}
