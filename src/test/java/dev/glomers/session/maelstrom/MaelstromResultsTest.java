package dev.glomers.session.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.glomers.output.store.ResultStore;
import dev.glomers.output.store.RunWriter;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.support.text.TextResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
    MaelstromResults results = MaelstromResults.read(store.resolve("latest"), 0);
    assertThat(results.valid()).isTrue();
    assertThat(results.explain()).isEmpty();
    assertThat(results.serverMessageCount("recv-count"))
        .isBetween(1L, results.serverMessageCount("send-count") - 1);
    Map<Figure, Double> stored = results.figures().values();
    run.measured()
        .values()
        .forEach((figure, value) -> assertThat(stored.get(figure)).isCloseTo(value, within(1e-5)));
  }

  /** Each file is Maelstrom's result for a node with a planted bug, or for a faulty setup. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          echo            | true  | "Please echo 29", "But received", {echo="PLEASE ECHO 29"
          unique-ids      | true  | duplicated-count 9; duplicated {1=2,
          broadcast       | true  | lost-count 4; lost [0, 1, 2, 3]
          g-set           | true  | ; lost [0, 1,
          g-counter       | true  | final-reads [3, 7]; acceptable [[10, 10]]
          pn-counter      | true  | acceptable [[
          kafka           | true  | bad-error-types [inconsistent-offsets]
          txn-rw-register | true  | anomaly-types [G1b]
          txn-list-append | true  | anomaly-types [G-single-item, G0, G1b
          lin-kv          | true  | linearizable failed: can't read 3 from register 1
          mistyped-model  | false | model (:serialisable); known models are: #{
          missing-tools   | false | workload could not decide: java.io.IOException: Cannot run program "dot"
          missing-tools   | false | verify gnuplot is installed
          """)
  void realResultIsExplainedByItsCheckersOwnFinding(String name, boolean isInvalid, String finding)
      throws IOException {
    MaelstromResults results = readResults(TextResources.read("/maelstrom/" + name + ".edn"));

    assertThat(results.valid()).isFalse();
    assertThat(results.invalid()).isEqualTo(isInvalid);
    assertThat(results.explain())
        .anySatisfy(sentence -> assertThat(sentence).contains(finding))
        .allSatisfy(sentence -> assertThat(sentence).hasSizeLessThan(200))
        .noneMatch(sentence -> sentence.contains("--time-limit"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ":valid? false :anomaly-types (:empty-transaction-graph)",
        ":valid? :unknown :anomaly-types (:empty-transaction-graph)",
        ":valid? :unknown :stable-count 0"
      })
  void longerTestIsAdvisedOnlyIfNoOperationFailed(String report) throws IOException {
    String edn = "{:workload {%s} :availability {:ok-fraction %s} :valid? false}";

    assertThat(readResults(edn.formatted(report, "1.0")).explain())
        .last(STRING)
        .endsWith("raise --time-limit");
    assertThat(readResults(edn.formatted(report, "0.5")).explain())
        .singleElement(STRING)
        .startsWith("Maelstrom's checker workload");
  }

  @Test
  void failedStatisticsNameAnOperationThatNeverSucceeded() throws IOException {
    MaelstromResults results =
        readResults(
            """
            {:stats {:valid? false
                     :by-f {:crash {:valid? false} :poll {:valid? true} :send {:valid? false :count 9}}}
             :valid? false}
            """);
    assertThat(results.explain()).singleElement(STRING).startsWith("no send succeeded (0 of 9)");
  }

  @Test
  void rejectedKeyIsQuotedInsteadOfAnUndecidedKey() throws IOException {
    MaelstromResults results =
        readResults(
            """
            {:workload {:results {0 {:valid? :unknown :cause :timeout} 1 {:valid? false :novel 7}}
                        :valid? false}
             :valid? false}
            """);
    assertThat(results.explain()).singleElement(STRING).contains("results/1 failed", "novel=7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{:value 1 :value' 2}",
        "#object[java.lang.Object 0x5c1bd44c \"an {object\"]",
        "#:clojure.error{:phase :execution}",
        "#inst \"2026-03-14\"",
        "[1/3 ##NaN #{} #'a/b a$b__1 :1]",
        "\"$1 \\\\ \\\" ;\""
      })
  void valueThatIsNoPlainEdnIsRead(String value) throws IOException {
    String edn = "{:workload {:odd %s :lost (3) :valid? false} :valid? false}".formatted(value);

    assertThat(readResults(edn).explain()).singleElement(STRING).endsWith("lost [3]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "}", "[1]", "{:valid?}", "{:stats {:valid? true}", "{:a \"b"})
  void exitStatusGivesTheVerdictOfAnUnreadableFile(String text) throws IOException {
    assertThat(readResults(text).explain()).singleElement(STRING).contains("exit status");
    for (int status : List.of(0, 1, 2, 255)) {
      assertThat(MaelstromResults.read(store, status).valid()).isEqualTo(status == 0);
      assertThat(MaelstromResults.read(store, status).invalid()).isEqualTo(status == 1);
    }
  }

  @ParameterizedTest
  @CsvSource({"n0 → n1, true", "a → b, true", "n0 → seq-kv, false", "c1 → n0, false"})
  void onlyAMessageBetweenNodesCanMeetAPartition(String link, boolean expected) throws IOException {
    Files.writeString(store.resolve("messages.svg"), "<title >" + link + " {}</title></svg>");

    assertThat(readResults("{:valid? true}").nodesCommunicate()).isEqualTo(expected);
  }

  @Test
  void unfinishedDiagramProvesNoSilence() throws IOException {
    Files.writeString(store.resolve("messages.svg"), "<svg>");

    assertThat(readResults("{:valid? true}").nodesCommunicate()).isTrue();
  }

  private MaelstromResults readResults(String edn) throws IOException {
    Files.writeString(store.resolve("results.edn"), edn);
    return MaelstromResults.read(store, 0);
  }
}
