package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static us.bpsm.edn.Keyword.newKeyword;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.glomers.Released;
import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.output.store.ResultStore;
import dev.glomers.output.store.StoreServer;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.Parts;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.SavedFailure;
import io.quarkus.test.junit.main.LaunchResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/**
 * Checks that files written by earlier releases can still be read and keep their meaning. The tests
 * compare exit statuses, seeds, kinds of anomalies, field names and JSON values. Sentences and
 * tables are free to change. {@code ReleasedJournalsTest} opens the journals.
 */
@Isolated("replaces stdout")
class ReleasedFilesTest extends WatchServerFixture {
  private static final JsonMapper JSON = new JsonMapper();

  static List<Path> failuresOfJavaNodes() {
    return Released.samples("*/failure{,-properties,-solution}.json");
  }

  @ParameterizedTest
  @MethodSource("failuresOfJavaNodes")
  void savedFailureReplaysWithTheSameKindOfAnomaly(Path file) throws IOException {
    assertReplays(file);
  }

  static List<Path> failuresOfGoNodes() {
    return Released.samples("*/failure-go.json");
  }

  @ParameterizedTest
  @MethodSource("failuresOfGoNodes")
  @Requires({Tool.GO, Tool.NODE})
  void savedFailureOfAGoNodeReplaysWithTheSameKindOfAnomaly(Path file) throws IOException {
    assertReplays(file, "--go", file.resolveSibling("go-node").toString());
  }

  static List<Path> failuresOfRustNodes() {
    return Released.samples("*/failure-rust.json");
  }

  @ParameterizedTest
  @MethodSource("failuresOfRustNodes")
  void savedFailureOfARustNodeOpensWithoutACompiler(Path file) throws IOException {
    SavedFailure saved = SavedFailure.read(file);
    JsonNode rewritten = JSON.readTree(saved.toJson());
    JsonNode original = JSON.readTree(file.toFile());
    for (String field :
        List.of("/part", "/seed", "/options", "/module/path", "/module/cargo", "/module/sha256")) {
      assertThat(rewritten.at(field)).as(field).isEqualTo(original.at(field));
    }
  }

  @ParameterizedTest
  @MethodSource("failuresOfRustNodes")
  @Requires({Tool.RUST, Tool.NODE_WITH_THREADS})
  void savedFailureOfARustNodeReplaysWithTheSameKindOfAnomaly(Path file, @TempDir Path directory)
      throws IOException {
    Path project = Released.copy(file.resolveSibling("rust-node"), directory);
    assertReplays(file, "--cargo", project.toString());
  }

  /** In the release that saved this failure, part 4 acknowledged an add before it was stored. */
  @Test
  void savedFailureOfACorrectedSolutionReplaysAsValidWithANotice() throws IOException {
    Path file = Released.DIRECTORY.resolve("1b6999d/failure-corrected.json");
    LaunchResult result = replayWithFixedTuning(file, List.of());
    assertThat(result.exitCode()).as(result.getOutput()).isZero();
    assertThat(result.getErrorOutput()).contains("1b6999d", "lost-add");
  }

  /**
   * The release that saved this failure rejected a listed offset of 0 for a key without a commit.
   */
  @Test
  @Requires({Tool.GO, Tool.NODE})
  void savedFailureThatTheChallengeAllowsIsReportedAsGone() {
    Path file = Released.DIRECTORY.resolve("1b6999d/failure-allowed.json");
    String node = file.resolveSibling("lists-zero").toString();
    LaunchResult result = glomers("simulate", "--replay", file.toString(), "--go", node);
    assertThat(result.exitCode()).as(result.getOutput()).isZero();
    assertThat(InProcess.unwrapped(result.getErrorOutput())).contains("is gone", "commit-skip");
  }

  private static void assertReplays(Path file, String... options) throws IOException {
    JsonNode saved = JSON.readTree(file.toFile());
    String kind = saved.path("anomaly").asText().split("[ :]", -1)[0];
    JsonNode run = replay(file, options);
    assertThat(run.path("test")).isEqualTo(saved.path("part"));
    assertThat(run.path("seed")).isEqualTo(saved.path("seed"));
    assertThat(run.path("anomalies").findValuesAsText("kind")).contains(kind);
  }

  /** Replays a saved failure, which must still fail, and returns the run's sweep line. */
  private static JsonNode replay(Path file, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.add("--json");
    LaunchResult result = replayWithFixedTuning(file, arguments);
    assertThat(result.exitCode()).as(result.getErrorOutput()).isOne();
    return JSON.readTree(result.getOutput());
  }

  /** A file of an early release records no tuning, so its replay would use the project's. */
  private static LaunchResult replayWithFixedTuning(Path file, List<String> options)
      throws IOException {
    JsonNode saved = JSON.readTree(file.toFile());
    Map<String, String> tuning =
        FixedTuning.propertiesOf(Parts.find().get(saved.path("part").asText()));
    tuning.keySet().removeIf(saved.path("properties")::has);
    List<String> arguments = new ArrayList<>(List.of("simulate", "--replay", file.toString()));
    arguments.addAll(options);
    tuning.forEach(System::setProperty);
    try {
      return glomers(arguments.toArray(String[]::new));
    } finally {
      tuning.keySet().forEach(System::clearProperty);
    }
  }

  /** {@code ReleasedFilesIT} runs the project's programs. */
  @ParameterizedTest
  @MethodSource("dev.glomers.cli.ReleasedFilesIT#pythonProjects")
  void learnersProjectStillNamesTheProgramOfEachChallenge(Path project) throws IOException {
    ProjectFile file = ProjectFile.read(project.toAbsolutePath());
    assertThat(
            List.of("1-echo", "2-unique-ids", "3d-broadcast", "4-g-counter", "5b-kafka", "6c-txn"))
        .map(
            part ->
                file.settingsOf(part)
                    .orElseThrow()
                    .program()
                    .orElseThrow()
                    .path()
                    .getFileName()
                    .toString())
        .containsExactly(
            "echo.py", "unique_ids.py", "broadcast.py", "counter.py", "kafka.py", "txn.py");
  }

  static List<Path> projectsWithOneScript() {
    return Released.samples("*/projects/{program-key,guessed}");
  }

  @ParameterizedTest
  @MethodSource("projectsWithOneScript")
  void projectFileStillNamesItsScript(Path project) throws IOException {
    ProjectFile file = ProjectFile.read(project.toAbsolutePath());
    assertThat(file.settingsOf("2-unique-ids").orElseThrow().program().orElseThrow().path())
        .hasFileName("node.py");
  }

  static List<Path> validSweeps() {
    return Released.samples("*/sweep.jsonl");
  }

  @ParameterizedTest
  @MethodSource("validSweeps")
  void validSweepMergesAsValid(Path sweep) throws IOException {
    LaunchResult result = glomers("merge", sweep.toString());
    assertThat(result.exitCode()).as(result.getErrorOutput()).isZero();
    assertThat(result.getOutput())
        .contains("3b-broadcast")
        .containsPattern("\\b" + Files.readAllLines(sweep).size() + " seeds");
  }

  static List<Path> failedSweeps() {
    return Released.samples("*/sweep-failed.jsonl");
  }

  @ParameterizedTest
  @MethodSource("failedSweeps")
  void failedSweepMergesWithItsAnomaliesAndSeedsAndAReplayCommand(Path sweep) throws IOException {
    LaunchResult result = glomers("merge", sweep.toString());
    assertThat(result.exitCode()).as(result.getErrorOutput()).isOne();
    String output = InProcess.unwrapped(result.getOutput());
    List<JsonNode> failed =
        parse(Files.readAllLines(sweep)).stream()
            .filter(run -> !run.path("anomalies").isEmpty())
            .sorted(Comparator.comparingLong(run -> run.path("seed").asLong()))
            .toList();
    assertThat(output).contains(failed.get(0).path("replay").asText());
    for (JsonNode run : failed) {
      assertThat(output)
          .contains(run.at("/anomalies/0/kind").asText())
          .containsPattern("seeds? (\\d+, )*" + run.path("seed") + "\\b");
    }
  }

  @Test
  void mergeDetectsTheMissingShardOfASweep() {
    Path shard = Released.DIRECTORY.resolve("e6fdca0/sweep.jsonl");
    assertThat(glomers("merge", shard.toString()).getErrorOutput())
        .contains("2 of 4", "--shard 0/2");
  }

  static List<Path> addresses() {
    return Released.samples("*/watch-address.txt");
  }

  @ParameterizedTest
  @MethodSource("addresses")
  void watchKeepsAnAddressAndShowsItsRun(Path file) throws IOException {
    String url = Files.readString(file).strip();
    WatchCommand command = new WatchCommand();
    new CommandLine(command).parseArgs(url);
    String address = command.addressOfArgument().toString();
    assertThat(address).isEqualTo(url.substring(url.indexOf('#') + 1));
    assertThat(eventsOfType(run(address), "end")).hasSize(1);
  }

  static List<Path> storedRuns() {
    return Released.samples("*/stored-runs/*/*");
  }

  /** The directory is not named {@code store}, because Git ignores that name. */
  @ParameterizedTest
  @MethodSource("storedRuns")
  void serveListsAStoredRunAndReturnsItsFilesUnchanged(Path run) throws IOException {
    Path store = run.getParent().getParent();
    InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (StoreServer stored = new StoreServer(anyPort, new ResultStore(store));
        Stream<Path> files = Files.walk(run)) {
      URI root = URI.create(stored.url());
      assertThat(get(root).body()).contains("/files/" + store.relativize(run), ">valid<");
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(get(root.resolve("/files/" + store.relativize(file))).body())
            .isEqualTo(Files.readString(file));
      }
    }
  }

  /** Users' programs parse traces and histories. The test's options match the released samples. */
  @Test
  void traceAndHistoryStillHaveAllReleasedFields(@TempDir Path directory) throws IOException {
    String test = "simulate 3b --seed 1 --time-limit 1 --rate 5 --node-count 3";
    List<String> arguments = new ArrayList<>(List.of(test.split(" ")));
    arguments.addAll(List.of("--trace", "" + directory.resolve("trace.jsonl")));
    arguments.addAll(List.of("--history", "" + directory.resolve("history.edn")));
    assertThat(glomers(arguments.toArray(String[]::new)).exitCode()).isZero();
    for (Path trace : Released.samples("*/trace.jsonl")) {
      assertThat(traceFields(directory)).containsAll(traceFields(trace.getParent()));
      assertThat(historyFields(directory)).containsAll(historyFields(trace.getParent()));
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
  void sweepLineStillHasAllReleasedFields() throws IOException {
    Set<String> current = sweepFields(replay(Released.DIRECTORY.resolve("18dad6b/failure.json")));
    // That failure loses its only value, and so has no latency.
    current.addAll(
        sweepFields(replay(Released.DIRECTORY.resolve("f265e54/failure-solution.json"))));
    for (Path sample : failedSweeps()) {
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

  private static LaunchResult glomers(String... arguments) {
    return new InProcess().launch(arguments);
  }
}
