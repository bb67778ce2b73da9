package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Released;
import dev.glomers.Requires;
import dev.glomers.Suite;
import dev.glomers.Tool;
import dev.glomers.node.ReleasedJournal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens files of earlier releases with the built launchers. Only an exhaustive run starts a process
 * for every sample, because {@code ReleasedFilesTest} and {@code ReleasedJournalsTest} open all
 * samples inside their JVM.
 */
class ReleasedFilesIT {
  @TempDir Path directory;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void killStartedProcesses() {
    started.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @Test
  void processRecoversFromAJournalOfTheFirstRelease() throws IOException {
    assertRecovers(new ReleasedJournal(Released.DIRECTORY.resolve("bb1b943/journals/5c-kafka")));
  }

  static List<ReleasedJournal> journals() {
    return Suite.sample(8, ReleasedJournal.all());
  }

  @ParameterizedTest
  @MethodSource("journals")
  @Tag("long")
  void processRecoversFromAJournal(ReleasedJournal sample) throws IOException {
    assertRecovers(sample);
  }

  private void assertRecovers(ReleasedJournal sample) throws IOException {
    sample.copyTo(directory);
    Process node =
        start(
            Map.of("GLOMERS_DURABILITY", "disk", "GLOMERS_DATA_DIR", "" + directory),
            "node",
            sample.part());
    Writer in = node.outputWriter(UTF_8);
    BufferedReader out = node.inputReader(UTF_8);
    List<String> replies = new ArrayList<>();
    for (String request : sample.requests()) {
      in.append(request).append('\n').flush();
      out.lines().filter(ReleasedJournal::isReply).findFirst().ifPresent(replies::add);
    }
    sample.assertExpected(replies);
  }

  static List<Path> failures() {
    return Suite.sample(2, ReleasedFilesTest.failuresOfJavaNodes());
  }

  @ParameterizedTest
  @MethodSource("failures")
  @Tag("long")
  void savedFailureStillFails(Path file) throws Exception {
    Process replay = start(Map.of(), "simulate", "--json", "--replay", "" + file.toAbsolutePath());
    assertThat(replay.inputReader(UTF_8).lines()).singleElement().asString().contains("\"kind\"");
    assertThat(replay.waitFor()).isOne();
  }

  static List<Path> addresses() {
    return Suite.sample(2, ReleasedFilesTest.addresses());
  }

  @ParameterizedTest
  @MethodSource("addresses")
  @Tag("long")
  void watchAcceptsAnAddress(Path file) throws IOException {
    String address = Files.readString(file).strip();
    BufferedReader out = start(Map.of(), "watch", address).inputReader(UTF_8);
    String url = out.lines().filter(line -> line.contains("#")).findFirst().orElseThrow();
    // The migration adds the former default durability.
    assertThat(url.replace("&glomers.durability=memory", ""))
        .contains(address.substring(address.indexOf('#')));
  }

  @Test
  @Tag("long")
  void savedFailureOfACorrectedSolutionRecursWithTheFormerSettings() throws Exception {
    Path file = Released.DIRECTORY.resolve("1b6999d/failure-corrected.json").toAbsolutePath();
    Map<String, String> former =
        Map.of("GLOMERS_GOSSIP_ACKNOWLEDGE", "received", "GLOMERS_GOSSIP_STORE_DELAY", "1300ms");
    Process replay = start(former, "simulate", "--json", "--replay", "" + file);
    assertThat(replay.inputReader(UTF_8).lines()).singleElement().asString().contains("lost-add");
    assertThat(replay.waitFor()).isOne();
  }

  static List<Path> pythonProjects() {
    return Released.samples("*/projects/python");
  }

  /** Each sample is a starter in which only part 1 is solved. */
  @ParameterizedTest
  @MethodSource("pythonProjects")
  @Requires(Tool.PYTHON)
  @Tag("long")
  void learnersProjectStillRunsItsUnsolvedPart(Path sample) throws Exception {
    assertThat(check(sample, "2", 1)).contains("unique_ids.py", "not implemented yet");
  }

  @ParameterizedTest
  @MethodSource("pythonProjects")
  @Requires(Tool.PYTHON)
  @Tag("long")
  void learnersProjectStillPassesItsSolvedPart(Path sample) throws Exception {
    assertThat(check(sample, "1", 0)).contains("1-echo");
  }

  static List<Path> projectsWithAProgramKey() {
    return Released.samples("*/projects/program-key");
  }

  @ParameterizedTest
  @MethodSource("projectsWithAProgramKey")
  @Requires(Tool.PYTHON)
  @Tag("long")
  void projectWithAProgramKeyStillPassesItsSolvedPart(Path sample) throws Exception {
    assertThat(check(sample, "1", 0)).contains("node.py");
  }

  /** A check has written the file and the cache of each sample, in which part 2 has failed. */
  static List<Path> guessedProjects() {
    return Released.samples("*/projects/guessed");
  }

  @ParameterizedTest
  @MethodSource("guessedProjects")
  @Requires(Tool.PYTHON)
  @Tag("long")
  void progressSurvivesAnUpgrade(Path sample) throws Exception {
    assertThat(checkIn(Released.copy(sample, directory), 1))
        .containsSubsequence("1-echo", "(passed)*", "2-unique-ids FAILED");
  }

  @ParameterizedTest
  @MethodSource("guessedProjects")
  @Requires(Tool.PYTHON)
  @Tag("long")
  void fileOfGuessesIsStillGuessedAnew(Path sample) throws Exception {
    Path project = Released.copy(sample, directory);
    Files.move(project.resolve("1-echo"), project.resolve("echo"));

    checkIn(project, 0, "1");

    assertThat(project.resolve("glomers.properties")).content().contains("=echo/node.py");
  }

  /** Checks a part in a copy of a project, which must keep its file, and returns the output. */
  private String check(Path sample, String part, int expectedStatus) throws Exception {
    Path project = Released.copy(sample, directory);
    String output = checkIn(project, expectedStatus, part);
    assertThat(project.resolve("glomers.properties"))
        .hasSameBinaryContentAs(sample.resolve("glomers.properties"));
    return output;
  }

  private String checkIn(Path project, int expectedStatus, String... parts) throws Exception {
    List<String> command = new ArrayList<>(List.of(Shell.GLOMERS, "check"));
    command.addAll(List.of(parts));
    command.add("-Dglomers.part.time-limit=1");
    Process check =
        new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true).start();
    started.add(check);
    String output = new String(check.getInputStream().readAllBytes(), UTF_8);
    assertThat(check.waitFor()).as(output).isEqualTo(expectedStatus);
    return InProcess.unwrapped(output);
  }

  private Process start(Map<String, String> variables, String... arguments) throws IOException {
    ProcessBuilder command = new ProcessBuilder(arguments).directory(directory.toFile());
    command.command().add(0, Shell.GLOMERS);
    command.environment().putAll(variables);
    Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    started.add(process);
    return process;
  }
}
