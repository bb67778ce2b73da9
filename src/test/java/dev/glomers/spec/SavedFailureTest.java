package dev.glomers.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.explanation.Shrinker;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Evidence;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.Simulation;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.workload.Runs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SavedFailureTest {
  @TempDir Path directory;

  @Test
  void failureOfAUsersBeanIsNotReplayedWithOurSolution() {
    SavedFailure saved =
        new SavedFailure("4-g-counter", 1, Map.of(), Map.of(), "", "", 6, null, "my-counter");

    assertThatThrownBy(() -> saved.toSpec(null))
        .isInstanceOf(UserError.class)
        .hasMessageContainingAll("my-counter", "project");
  }

  @Test
  void savedFailureRoundTripsEvenWithNotesAppendedToTheFile() throws IOException {
    SavedFailure saved =
        new SavedFailure(
            "4-g-counter",
            7,
            Map.of("--no-wrap-around", ""),
            Map.of("glomers.durability", "disk"),
            "wrong: 3",
            "1.0",
            2,
            null,
            null);
    assertThat(read(saved.toJson() + "\n")).isEqualTo(saved);
    assertThat(read(saved.toJson() + "\nseen on the slow machine only\n")).isEqualTo(saved);
    assertThat(commandOf(saved))
        .isEqualTo(
            "glomers simulate 4-g-counter --no-wrap-around -Dglomers.durability=disk --seed 7");
  }

  @Test
  void formatOneIsMigratedSoThatItKeepsItsLatencyDistribution() throws IOException {
    String text = "{\"part\":\"3c\",\"seed\":7,\"options\":{\"--latency-dist\":\"exponential\"}";
    assertThat(commandOf(read(text + "}"))).contains("--latency-dist jdk-exponential");
    assertThat(commandOf(read(text + ",\"format\":2}"))).contains("--latency-dist exponential");
  }

  @ParameterizedTest
  @CsvSource({"3c, 2, true", "3c, 4, true", "3c, 5, false", "4, 2, false", "lin-kv, 2, false"})
  void failureOfAnEarlierFormatGetsMemoryWhereThatWasTheDefault(
      String part, int format, boolean getsMemory) throws IOException {
    String text = "{\"part\":\"%s\",\"seed\":7,\"options\":{},\"format\":%d}";
    assertThat(read(text.formatted(part, format)).toSpec(null).properties())
        .isEqualTo(getsMemory ? Map.of("glomers.durability", "memory") : Map.of());
  }

  @ParameterizedTest
  @CsvSource({"6c, 4, true", "2, 2, true", "6c, 5, false", "3c, 4, false"})
  void failureOfAnEarlierFormatOpensNewClientsAsItsRunDid(
      String part, int format, boolean opensNewClients) throws IOException {
    String text = "{\"part\":\"%s\",\"seed\":7,\"options\":{},\"format\":%d}";
    TestSpec spec = read(text.formatted(part, format)).toSpec(null);
    assertThat(spec.options().containsKey(TestOption.NEW_CLIENTS)).isEqualTo(opensNewClients);
    assertThat(spec.isOfficial()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "kill, 5, true",
    "'partition,pause', 2, true",
    "failing-sync, 5, true",
    "partition, 5, false",
    "kill, 6, false"
  })
  void failureOfAnEarlierFormatKeepsItsSimpleOutages(String nemesis, int format, boolean isSimple)
      throws IOException {
    String text = "{\"part\":\"4\",\"seed\":7,\"options\":{\"--nemesis\":\"%s\"},\"format\":%d}";
    TestSpec spec = read(text.formatted(nemesis, format)).toSpec(null);
    assertThat(spec.options().containsKey(TestOption.SIMPLE_OUTAGES)).isEqualTo(isSimple);
  }

  @Test
  void errorForAnInvalidFileNamesTheFile() {
    assertThatThrownBy(() -> read("{}"))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("--replay: " + directory.resolve("failure.json"));
  }

  @Test
  void utf16FileWithUnknownAndMissingFieldsIsAccepted() throws IOException {
    String text = "{\"part\": \"1-echo\", \"seed\": 7, \"options\": {}, \"later\": [1]}\r\n\r\n";
    Path file = Files.writeString(directory.resolve("failure.json"), text, StandardCharsets.UTF_16);
    assertThat(commandOf(SavedFailure.read(file)))
        .isEqualTo("glomers simulate 1-echo -Dglomers.durability=memory --seed 7");
    assertThat(SavedFailure.read(file).properties()).isEmpty();
  }

  @Test
  void warnsOnlyIfAnotherVersionSavedTheFailureAndItsAnomalyKindDoesNotRecur() throws IOException {
    String text =
        """
        {"part": "3c", "seed": 7, "options": {}, "anomaly": "lost: 9", "version": "0.9"}
        """;
    assertThat(
            read(text).versionWarning(List.of(new Anomaly("lost", new Evidence.Text("9"), false))))
        .isEmpty();
    assertThat(
            read(text)
                .versionWarning(List.of(new Anomaly("lost", new Evidence.Text("reworded"), true))))
        .isEmpty();
    assertThat(
            read(text)
                .versionWarning(List.of(new Anomaly("lost-write", new Evidence.Text("9"), false)))
                .orElseThrow())
        .contains("version 0.9", BuildVersion.text(), "lost: 9");
    assertThat(read(text.replace("0.9", BuildVersion.text())).versionWarning(List.of())).isEmpty();
  }

  @Test
  void failureIsNotShrunkIntoARunWithAGraverAnomaly() {
    Simulation simulation =
        Simulation.of(
            OfficialTest.of("echo").nodeCount(2).timeLimit(1).build(), node -> new BrokenEcho());
    Shrinker.Failure shrunk = Runs.shrink(simulation, 1);

    SavedFailure saved = SavedFailure.of(TestCases.official("1-echo"), shrunk, Optional.empty());

    assertThat(shrunk.test().nodeCount()).isEqualTo(2);
    assertThat(
            saved.recursIn(List.of(new Anomaly("wrong-echo", new Evidence.Text("again"), false))))
        .isTrue();
    assertThat(
            saved.recursIn(
                List.of(new Anomaly("malformed-reply", new Evidence.Text("another bug"), false))))
        .isFalse();
  }

  /** Always echoes wrongly. Without peers, it also gives its first reply the wrong type. */
  private static final class BrokenEcho implements Challenge {
    record Echo(String echo) {}

    record EchoOk(String echo) {}

    private int requestCount;

    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(
          Echo.class,
          request ->
              cluster.peers().isEmpty() && requestCount++ == 0 ? request : new EchoOk("wrong"));
    }
  }

  private SavedFailure read(String text) throws IOException {
    return SavedFailure.read(Files.writeString(directory.resolve("failure.json"), text));
  }

  private static String commandOf(SavedFailure saved) {
    return ReplayCommand.format(saved.toSpec(null));
  }

  @Test
  void copyOfAProjectReplaysItsOwnSourceAndALoneFileTheOriginals(@TempDir Path home)
      throws IOException {
    for (String project : List.of("original", "copy")) {
      Files.createFile(Files.createDirectory(home.resolve(project)).resolve("Cargo.toml"));
    }
    UserProgram program =
        new UserProgram(home.resolve("original"), UserProgram.Kind.CARGO, null, List.of());
    String json =
        new SavedFailure(
                "1-echo", 1, Map.of(), Map.of(), "", "", 4, SavedModule.of(program, ""), null)
            .locatedIn(home.resolve("original/failure.json"))
            .toJson();

    Path inCopy = Files.writeString(home.resolve("copy/failure.json"), json);
    Path alone = Files.writeString(home.resolve("failure.json"), json);

    assertThat(SavedFailure.read(inCopy).toSpec(null).program().path())
        .isEqualTo(home.resolve("copy"));
    assertThat(SavedFailure.read(alone).toSpec(null).program()).isEqualTo(program);
  }

  @Test
  void limitsOfJacksonAreToldInOurOwnWords() {
    assertThatThrownBy(() -> read("[".repeat(2000)))
        .hasMessageEndingWith(": the JSON is nested more than 1000 levels deep");
    assertThatThrownBy(() -> read("{\"seed\":" + "1".repeat(2000) + "}"))
        .hasMessageEndingWith(": a number has more than 1000 digits");
    assertThatThrownBy(() -> read("{\"" + "x".repeat(60_000) + "\":1}"))
        .hasMessageEndingWith(": the name of a field has more than 50000 characters");
  }

  @Test
  void errorDoesNotAdviseToEnableAFeatureOfJackson() {
    assertThatThrownBy(() -> read("{\"seed\":NaN}")).hasMessageEndingWith("'NaN'");
    assertThatThrownBy(() -> read("// a note")).hasMessageEndingWith("comment?");
  }
}
