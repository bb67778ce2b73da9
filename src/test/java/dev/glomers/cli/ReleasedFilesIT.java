package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static us.bpsm.edn.Keyword.newKeyword;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.glomers.cli.Shell.Result;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/**
 * Checks that files written by earlier releases can still be read and keep their meaning. The tests
 * compare exit statuses, seeds, kinds of anomalies, field names and JSON values. Sentences and
 * tables are free to change.
 */
class ReleasedFilesIT {
  private static final Path RELEASED = Path.of("src/test/resources/released").toAbsolutePath();
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir Path directory;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void killStartedProcesses() {
    started.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @ParameterizedTest
  @CsvSource({
    "3b, bb1b943/journals/3b-broadcast",
    "4, bb1b943/journals/4-g-counter",
    "5c, bb1b943/journals/5c-kafka",
    "5c, bb1b943/journals/5c-cluster",
    "6c, bb1b943/journals/6c-txn",
    "g-set, bb1b943/journals/g-set",
    "pn-counter, bb1b943/journals/pn-counter",
    "lin-kv, bb1b943/journals/lin-kv",
    "lin-kv, bb1b943/journals/lin-kv-snapshot",
    "txn-list-append, bb1b943/journals/txn-list-append",
    "5c, journal-3",
    "3b, 18dad6b/journals/3b-broadcast",
    "4, 18dad6b/journals/4-g-counter",
    "5c, 18dad6b/journals/5c-kafka",
    "6c, 18dad6b/journals/6c-txn",
    "g-set, 18dad6b/journals/g-set",
    "pn-counter, 18dad6b/journals/pn-counter",
    "lin-kv, 18dad6b/journals/lin-kv",
    "lin-kv, 18dad6b/journals/lin-kv-snapshot",
    "txn-list-append, 18dad6b/journals/txn-list-append",
  })
  void nodeRecoveredFromAReleasedJournalGivesTheRecordedReplies(String part, String name)
      throws IOException {
    Path sample = RELEASED.resolve(name);
    Files.copy(sample.resolve("n0.journal"), directory.resolve("n0.journal"));
    Process node =
        start(
            Map.of("GLOMERS_DURABILITY", "disk", "GLOMERS_DATA_DIR", "" + directory),
            "node " + part);
    Writer in = node.outputWriter(UTF_8);
    BufferedReader out = node.inputReader(UTF_8);
    List<String> replies = new ArrayList<>();
    for (String request : Files.readAllLines(sample.resolve("read.jsonl"))) {
      in.append(request).append('\n').flush();
      out.lines().filter(line -> line.contains("\"dest\":\"c")).findFirst().ifPresent(replies::add);
    }
    assertThat(withoutErrorTexts(replies))
        .isNotEmpty()
        .isEqualTo(withoutErrorTexts(Files.readAllLines(sample.resolve("expected.jsonl"))));
  }

  /** Parses replies and removes the {@code text} of errors, whose wording may change. */
  private static List<JsonNode> withoutErrorTexts(List<String> replies) throws IOException {
    List<JsonNode> messages = parse(replies);
    messages.forEach(message -> ((ObjectNode) message.get("body")).remove("text"));
    return messages;
  }

  @ParameterizedTest
  @CsvSource({
    "bb1b943/failure.json, 3c-broadcast, 17, lost",
    "bb1b943/failure-properties.json, 3c-broadcast, 17, lost",
    "e6fdca0/failure.json, 3c-broadcast, 17, lost",
    "18dad6b/failure.json, 3c-broadcast, 17, lost",
    "18dad6b/failure-properties.json, 5c-kafka, 1, poll-skip",
  })
  void releasedSavedFailureReplaysWithTheSameKindOfAnomaly(
      String file, String part, long seed, String kind) throws Exception {
    Result result = glomers("simulate", "--json", "--replay", RELEASED.resolve(file).toString());
    assertThat(result.status()).as(result.err()).isOne();
    JsonNode run = JSON.readTree(result.out());
    assertThat(run.path("test").asText()).isEqualTo(part);
    assertThat(run.path("seed").asLong()).isEqualTo(seed);
    assertThat(run.path("anomalies").findValuesAsText("kind")).contains(kind);
  }

  @ParameterizedTest
  @ValueSource(strings = {"bb1b943", "e6fdca0", "18dad6b"})
  void releasedValidSweepMergesAsValid(String release) throws Exception {
    Path sample = RELEASED.resolve(release + "/sweep.jsonl");
    Result result = glomers("merge", sample.toString());
    assertThat(result.status()).as(result.err()).isZero();
    assertThat(result.out())
        .contains("3b-broadcast")
        .containsPattern("\\b" + Files.readAllLines(sample).size() + " seeds");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bb1b943", "18dad6b"})
  void releasedFailedSweepMergesWithItsAnomaliesAndReplayCommands(String release) throws Exception {
    Path sample = RELEASED.resolve(release + "/sweep-failed.jsonl");
    Result result = glomers("merge", sample.toString());
    assertThat(result.status()).as(result.err()).isOne();
    assertThat(parse(Files.readAllLines(sample)))
        .filteredOn(run -> !run.path("anomalies").isEmpty())
        .isNotEmpty()
        .allSatisfy(
            run ->
                assertThat(result.out())
                    .contains(run.at("/anomalies/0/kind").asText(), run.path("replay").asText()));
  }

  @Test
  void mergeDetectsTheMissingShardOfAReleasedSweep() throws Exception {
    assertThat(glomers("merge", RELEASED.resolve("e6fdca0/sweep.jsonl").toString()).err())
        .contains("2 of 4", "--shard 0/2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"bb1b943", "e6fdca0", "18dad6b"})
  void watchAcceptsAReleasedUrl(String release) throws IOException {
    String address = Files.readString(RELEASED.resolve(release + "/watch-address.txt")).strip();
    BufferedReader out = start(Map.of(), "watch " + address).inputReader(UTF_8);
    assertThat(out.lines().filter(line -> line.contains("#")).findFirst().orElseThrow())
        .contains(address.substring(address.indexOf('#')));
  }

  /** Users' programs parse traces and histories. The test's options match the released samples. */
  @Test
  void traceAndHistoryStillHaveAllReleasedFields() throws Exception {
    String test = "simulate 3b --seed 1 --time-limit 1 --rate 5 --node-count 3";
    assertThat(start(Map.of(), test + " --trace trace.jsonl --history history.edn").waitFor())
        .isZero();
    for (Path release : List.of(RELEASED.resolve("bb1b943"), RELEASED.resolve("18dad6b"))) {
      assertThat(traceFields(directory)).containsAll(traceFields(release));
      assertThat(historyFields(directory)).containsAll(historyFields(release));
    }
  }

  /**
   * Returns each field of the trace as event, name and JSON type, such as {@code sent due NUMBER}.
   */
  private static Set<String> traceFields(Path runDirectory) throws IOException {
    Set<String> fields = new TreeSet<>();
    for (JsonNode event : parse(Files.readAllLines(runDirectory.resolve("trace.jsonl")))) {
      fields.addAll(fields(event.path("event").asText(), event));
    }
    return fields;
  }

  /**
   * Returns each field of the history as entry type, function, key and value type, such as {@code
   * :ok :read :time Long}.
   */
  private static Set<String> historyFields(Path runDirectory) throws IOException {
    Parser edn = Parsers.newParser(Parsers.defaultConfiguration());
    Set<String> fields = new TreeSet<>();
    for (String line : Files.readAllLines(runDirectory.resolve("history.edn"))) {
      Map<?, ?> entry = (Map<?, ?>) edn.nextValue(Parsers.newParseable(line));
      String operation = entry.get(newKeyword("type")) + " " + entry.get(newKeyword("f"));
      entry.forEach(
          (key, value) -> {
            String type = value == null ? "nil" : value.getClass().getSimpleName();
            fields.add(operation + " " + key + " " + type);
          });
    }
    return fields;
  }

  @Test
  void sweepLineStillHasAllReleasedFields() throws Exception {
    String failure = RELEASED.resolve("18dad6b/failure.json").toString();
    Set<String> current =
        sweepFields(JSON.readTree(glomers("simulate", "--json", "--replay", failure).out()));
    for (String release : List.of("bb1b943", "18dad6b")) {
      Path sample = RELEASED.resolve(release + "/sweep-failed.jsonl");
      for (JsonNode run : parse(Files.readAllLines(sample))) {
        assertThat(current).containsAll(sweepFields(run));
      }
    }
  }

  private static Set<String> sweepFields(JsonNode run) {
    Set<String> fields = fields("run", run);
    fields.addAll(fields("latency", run.path("latency_ns")));
    fields.addAll(fields("anomaly", run.at("/anomalies/0")));
    return fields;
  }

  private static Set<String> fields(String label, JsonNode object) {
    Set<String> fields = new TreeSet<>();
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      if (!field.getValue().isNull()) {
        fields.add(label + " " + field.getKey() + " " + field.getValue().getNodeType());
      }
    }
    return fields;
  }

  private static List<JsonNode> parse(List<String> lines) throws IOException {
    List<JsonNode> values = new ArrayList<>();
    for (String line : lines) {
      values.add(JSON.readTree(line));
    }
    return values;
  }

  private Result glomers(String... arguments) throws IOException, InterruptedException {
    return new Shell(directory, Map.of()).run("", Shell.glomersCommand(arguments));
  }

  private Process start(Map<String, String> variables, String arguments) throws IOException {
    ProcessBuilder command = new ProcessBuilder(arguments.split(" ")).directory(directory.toFile());
    command.command().add(0, Shell.GLOMERS);
    command.environment().putAll(variables);
    Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    started.add(process);
    return process;
  }
}
