package dev.glomers.output.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.glomers.history.Anomaly;
import dev.glomers.history.PlainJson;
import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import us.bpsm.edn.parser.Parsers;

/** Tests that a reply that is legal JSON, however extreme, gets a verdict and readable files. */
class ExtremeRepliesTest {
  private static final OfficialTest TEST =
      OfficialTest.of("echo").nodeCount(1).timeLimit(1).rate(3).build();

  @TempDir Path root;

  record Echo(Json echo) {}

  record EchoOk(Json echo) {}

  record Generate() {}

  record GenerateOk(String id) {}

  static Stream<Named<String>> extremeValues() {
    return Stream.of(
        Named.of("deep array", "[".repeat(990) + "]".repeat(990)),
        Named.of("deep object", "{\"a\":".repeat(5000) + "1" + "}".repeat(5000)),
        Named.of("long name", "{\"" + "a".repeat(60_000) + "\":1}"),
        Named.of("long integer", "9".repeat(5000)),
        Named.of("unpaired surrogate in a name", "{\"\\ud800\":1}"));
  }

  @ParameterizedTest
  @MethodSource("extremeValues")
  void runHasAVerdictAndHistoriesThatAnEdnReaderAccepts(String value) throws IOException {
    EchoOk reply = new EchoOk(Json.ofTrustedText(value));
    Simulation simulation =
        Simulation.of(TEST, node -> (cluster, on) -> on.request(Echo.class, request -> reply));
    Run run;
    try (RunWriter writer =
        new RunWriter(
            new ResultStore(root),
            TEST,
            OffsetDateTime.parse("2026-03-14T09:15:02Z"),
            (path, failure) -> fail(failure))) {
      run = simulation.run(1, writer.trace());
      writer.writeFiles(run, "the report");
    }
    StringBuilder exported = new StringBuilder();
    JepsenHistory.write(run.history().orElseThrow(), exported);

    assertThat(run.anomalies()).map(Anomaly::kind).containsOnly("wrong-echo");
    for (String history :
        List.of(Files.readString(root.resolve("latest/history.edn")), exported.toString())) {
      assertThat(parseEdn("[" + history + "]").toString()).contains("echo_ok");
    }
  }

  @Test
  void anomalyQuotesOnlyTheBeginningOfALongDuplicateId() {
    GenerateOk reply = new GenerateOk("x".repeat(100_000));
    OfficialTest test = OfficialTest.of("unique-ids").nodeCount(1).timeLimit(1).build();

    Run run =
        Simulation.of(test, node -> (cluster, on) -> on.request(Generate.class, request -> reply))
            .run(1);

    assertThat(run.anomalies()).isNotEmpty().allMatch(anomaly -> anomaly.words().length() < 2000);
  }

  @Test
  void stringBeyondJacksonsDefaultLimitIsKeptWhole() {
    int length = 20_000_001;

    Object converted = PlainJson.of(Json.of("x".repeat(length)));

    assertThat(String.valueOf(converted).length()).isEqualTo(length);
  }

  @Test
  void onlyTheExtremePartsOfAValueBecomeStrings() {
    Json value = Json.ofTrustedText("{\"a\": [1, -2.5, 1e999, 99999999999999999999, true, null]}");
    Json deep = Json.ofTrustedText("[".repeat(102) + "]".repeat(102));

    assertThat(Edn.oneLine(PlainJson.of(value)))
        .isEqualTo("{\"a\" [1 -2.5 \"1e999\" 99999999999999999999 true nil]}");
    assertThat(Edn.oneLine(PlainJson.of(deep)))
        .isEqualTo("[".repeat(100) + "\"[[]]\"" + "]".repeat(100));
  }

  private static Object parseEdn(String text) {
    return Parsers.newParser(Parsers.defaultConfiguration()).nextValue(Parsers.newParseable(text));
  }
}
