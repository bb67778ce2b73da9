package dev.glomers.spec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.explanation.Shrinker;
import dev.glomers.output.page.RunAddress;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.TestSpec.Mode;
import dev.glomers.spec.TestSpec.Runner;
import dev.glomers.support.error.UserError;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import dev.glomers.workload.Runs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that each written form of a {@link TestSpec} is read back as the same value. */
class RoundTripTest {
  /** Words that a shell or a careless search of the command would misread. */
  private static final List<String> AWKWARD_WORDS =
      List.of("it's", "", " --bin ", "--seed", "9", "--", "a\\b \"$1\"", "two\nlines");

  private static final UserProgram CARGO_PROJECT =
      new UserProgram(Path.of("").toAbsolutePath(), UserProgram.Kind.CARGO, "counter", List.of());

  private static TestSpec.Builder shrunk() {
    return TestSpec.of("3c-broadcast")
        .option(TestOption.NEMESIS, "kill,partition")
        .option(TestOption.NO_WRAP_AROUND, "true")
        .option(TestOption.FAULTS, "kill 0,partition 2")
        .option(TestOption.OPERATIONS, "none")
        .properties(Map.of(Solution.PROPERTY, "textbook", "glomers.gossip.interval", "10ms"))
        .seed(-7);
  }

  static List<TestSpec> commands() {
    UserProgram goPackage =
        new UserProgram(Path.of("my node"), UserProgram.Kind.GO, null, AWKWARD_WORDS);
    return List.of(
        TestSpec.of("1-echo").build(),
        shrunk().build(),
        shrunk().modeIf(true, Mode.SWARM).modeIf(true, Mode.CHECK_DETERMINISM).build(),
        shrunk().properties(Map.of("my.text", "a=b --swarm 'c'", "my.empty", "")).build(),
        TestSpec.of("4-g-counter").option(TestOption.NO_WRAP_AROUND, "false").build(),
        TestSpec.of("4-g-counter").program(goPackage).seed(3).build(),
        TestSpec.of("4-g-counter").program(CARGO_PROJECT).build(),
        TestSpec.ofWorkload("echo")
            .runner(Runner.PROCESSES)
            .program(new UserProgram(Path.of("./node"), UserProgram.Kind.FILE, null, List.of()))
            .modeIf(true, Mode.RUN_TO_END)
            .interventions(List.of("1.5 kill n0", "2 ask n0 {\"type\":\"it's\"}"))
            .build());
  }

  @ParameterizedTest
  @MethodSource("commands")
  void commandIsReadBack(TestSpec spec) {
    assertThat(ReplayCommand.parse(ReplayCommand.format(spec))).isEqualTo(spec);
  }

  @Test
  void commandOfAnEarlierReleaseIsRead() {
    String command = "glomers test 3c --faults \"kill 0\" --safety --bin node --seed 2 -- 'a b'";

    assertThat(ReplayCommand.format(ReplayCommand.parse(command)))
        .isEqualTo("glomers test 3c --bin node --faults 'kill 0' --heal none --seed 2 -- 'a b'");
  }

  @ParameterizedTest
  @CsvSource({
    "glomers simulate, not a command",
    "glomers simulate 1 --frob, unknown option: --frob",
    "glomers simulate 1 --rate, the value of --rate is missing",
    "glomers simulate 1 --seed x, not a number"
  })
  void damagedCommandIsRefused(String command, String reason) {
    assertThatThrownBy(() -> ReplayCommand.parse(command))
        .isInstanceOf(UserError.class)
        .hasMessageContaining(reason);
  }

  @Test
  void addressIsReadBack() {
    TestSpec spec = shrunk().interventions(List.of("2.5 kill n1", "3 start n1")).build();

    RunAddress address = RunAddress.parse(RunAddress.of(spec).toString());

    assertThat(address.toSpec(name -> false)).isEqualTo(spec);
  }

  @Test
  void sweepLineIsReadBack() {
    TestSpec spec = shrunk().build();
    TestCase testCase = TestCases.first(spec);
    Run run = Simulation.of(testCase.part(), testCase.test()).until(0).run(-7);

    String line = SweepLine.of(new Sweep(testCase), run).toJson();

    assertThat(SweepLine.parse(line).toSpec()).isEqualTo(spec);
  }

  @Test
  void savedFailureOfACargoProjectIsReadBack(@TempDir Path directory) throws IOException {
    SavedModule module = SavedModule.of(CARGO_PROJECT, "ab");
    String json =
        new SavedFailure("4", 1, Map.of(), Map.of(), "lost", "1", 4, module, null).toJson();

    Path file = Files.writeString(directory.resolve("failure.json"), json);

    assertThat(SavedFailure.read(file).toSpec(null).program()).isEqualTo(CARGO_PROJECT);
  }

  @Test
  void savedFailureIsReadBackWithoutSystemProperties(@TempDir Path directory) throws IOException {
    Map<String, String> properties =
        Map.of(Solution.PROPERTY, "textbook-local-broadcast", "my.undeclared", "7");
    TestCase original =
        TestCases.first(
            TestSpec.of("3b").option(TestOption.TIME_LIMIT, "1").properties(properties).build());
    Simulation simulation = Simulation.of(original.part(), original.test());
    Shrinker.Failure shrunk = Runs.shrink(simulation, 5);
    String json = SavedFailure.of(original, shrunk, Optional.empty()).toJson();

    Path file = Files.writeString(directory.resolve("failure.json"), json);
    TestCase replayed = TestCases.first(SavedFailure.read(file).toSpec(null));

    assertThat(replayed.test()).isEqualTo(shrunk.test());
    assertThat(replayed.spec().seed()).hasValue(5);
    assertThat(replayed.spec().properties()).containsAllEntriesOf(properties);
    assertThat(replayed.part().challenge()).isEqualTo("textbook-local-broadcast");
    assertThat(replayed.part().configuration().getValue("my.undeclared", String.class))
        .isEqualTo("7");
    assertThat(System.getProperty("my.undeclared")).isNull();
  }
}
