package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.guest.wasm.binary.TinyModules;
import dev.glomers.session.project.Starter;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@code glomers init} and {@code glomers check} in a project, as a learner runs them. */
class CheckIT extends LauncherFixture {
  /** Shortens the official tests, which real processes take in real time. */
  private static final String SHORT = "-Dglomers.part.time-limit=1";

  private Path project;

  @BeforeEach
  void createProject() throws IOException {
    project = Files.createDirectory(workDirectory.resolve("my nodes"));
  }

  /** The shell's own files must stay outside the project, where they would count as a change. */
  private String[] inProject(String... arguments) {
    return Stream.concat(
            Stream.of("sh", "-c", "cd \"$0\" && exec \"$@\"", project.toString()),
            Stream.of(glomers(arguments)))
        .toArray(String[]::new);
  }

  private String outputWithStatus(int status, String... arguments) throws Exception {
    // Go needs the user's real cache directory, which the fixture would replace.
    Shell.Result result = new Shell(workDirectory, Map.of()).run("", inProject(arguments));
    String output = InProcess.unwrapped(result.out() + result.err());
    assertThat(result.status()).as(output).isEqualTo(status);
    return output;
  }

  private void solveEchoInPython() throws IOException {
    Path echo = project.resolve("echo.py");
    String reply = "node.reply(request, {'type': 'echo_ok', 'echo': request.body['echo']})";
    Files.writeString(echo, Files.readString(echo).replaceFirst("raise RpcError.*", reply));
  }

  private void useGoNodes(String properties) throws IOException {
    Files.copy(GoNodes.moduleFile(), project.resolve("nodes.wasm"));
    Files.writeString(project.resolve("glomers.properties"), properties);
  }

  @Test
  @Requires(Tool.PYTHON)
  void newProjectGetsItsTaskTheFailureAndAHint() throws Exception {
    Starter.PYTHON.writeTo(project);

    assertThat(outputWithStatus(1, "check", "--hints", "1"))
        .containsSubsequence(
            "Part 1: Echo",
            "Rule: Return the value of each `echo` request unchanged",
            "1-echo FAILED: ./echo.py ran as real processes",
            "echo is not implemented yet",
            "Hint 1 of")
        .contains("report and node logs: .glomers-cache/1-echo")
        .doesNotContain("Hint 2");
    assertThat(project.resolve(".glomers-cache/1-echo/node-logs/n0.log"))
        .content()
        .contains("echo is not implemented yet");
    assertThat(project.resolve(".glomers-cache/1-echo/report.html")).isNotEmptyFile();
  }

  @Test
  @Tag("long")
  @Requires(Tool.PYTHON)
  void passIsMarkedOnceItsInputsHaveChanged() throws Exception {
    outputWithStatus(0, "init", "python");
    solveEchoInPython();
    assertThat(outputWithStatus(1, "check", SHORT)).contains("1-echo passed:", "Part 2:");

    assertThat(outputWithStatus(1, "check", SHORT)).contains("1-echo (passed) ");

    Files.writeString(project.resolve("echo.py"), "#!/bin/sh\n");
    assertThat(outputWithStatus(1, "check", SHORT))
        .contains("1-echo (passed)*", "2-unique-ids FAILED:")
        .doesNotContain("Part 2:");
  }

  @Test
  @Tag("long")
  @Requires(Tool.PYTHON)
  @Timeout(120)
  void watchGivesAHintAndMovesOnAfterASave() throws Exception {
    Starter.PYTHON.writeTo(project);
    Process watch =
        new ProcessBuilder(inProject("check", "--watch", SHORT)).redirectErrorStream(true).start();
    try (BufferedReader output = watch.inputReader(UTF_8);
        PrintStream input = new PrintStream(watch.getOutputStream(), true, UTF_8)) {
      assertThat(readUntil(output, "Waiting for a save")).contains("Part 1: Echo");
      input.println("h");
      readUntil(output, "Hint 1 of");
      solveEchoInPython();
      assertThat(readUntil(output, "Part 2: Unique IDs"))
          .contains("echo.py has changed", "1-echo passed:");
      input.println("q");
      assertThat(watch.waitFor()).isEqualTo(1);
    } finally {
      watch.destroy();
    }
  }

  private static String readUntil(BufferedReader output, String text) throws IOException {
    StringBuilder read = new StringBuilder();
    while (read.indexOf(text) < 0) {
      String line = output.readLine();
      assertThat(line).as("a line with %s after: %s", text, read).isNotNull();
      read.append(line).append('\n');
    }
    return read.toString();
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void raceThatTheOfficialClientsCanProvokeFailsThePart() throws Exception {
    useGoNodes("3.bin=nodes.wasm\n3.args=unguarded-map");

    assertThat(outputWithStatus(1, "check", "3b"))
        .contains("3b-broadcast FAILED", "at the same time", "concurrent map");
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void timerThatFiresBeforeALateTopologyFailsThePart() throws Exception {
    useGoNodes("3.bin=nodes.wasm\n3.args=early-timer");

    assertThat(outputWithStatus(1, "check", "3b")).contains("slow start", "no neighbors yet");
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void failureOfALargeRunIsNamedBeforeItsExplanation() throws Exception {
    useGoNodes("2.bin=nodes.wasm\n2.args=wrapping-ids");

    // The whole test would have 30,000 operations.
    assertThat(outputWithStatus(1, "check", "2"))
        .contains("the official test has the anomaly duplicate")
        .doesNotContainPattern("[23]\\d,?\\d{3} operations");
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void partStaysPassedWhileItsProgramChangesForTheNextPart() throws Exception {
    useGoNodes("3.bin=nodes.wasm\n3.args=broadcast");
    outputWithStatus(0, "check", "3a");
    Files.write(project.resolve("nodes.wasm"), TinyModules.program());

    assertThat(outputWithStatus(1, "check"))
        .contains("3a-broadcast (passed)*", "3b-broadcast FAILED");
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void namedProgramIsProbedAndRecordedInAnEmptyProject() throws Exception {
    String output =
        outputWithStatus(1, "check", "--go", GoNodes.SOURCE.toString(), "--", "lossy-counter");

    assertThat(output).contains("4-g-counter FAILED", "lost-add");
    assertThat(project.resolve("glomers.properties")).content().contains("args=lossy-counter");
  }

  @Test
  void simulateSaysThatItIgnoresTheProjectAndHowToTestThat() throws Exception {
    Starter.GO.writeTo(project);

    assertThat(outputWithStatus(0, "simulate", "3a"))
        .contains("The nodes ran Glomers' own tuned solution", "to test yours: glomers check 3a");
  }

  @Test
  @Tag("long")
  @Requires(Tool.PYTHON)
  void commandThatACheckPrintsInASubdirectoryRepeatsTheFailure() throws Exception {
    Starter.PYTHON.writeTo(project);
    project = Files.createDirectory(project.resolve("notes"));

    assertThat(outputWithStatus(1, "check")).contains("glomers test 1-echo --bin ../echo.py");
  }

  @Test
  @Tag("long")
  void emptyDirectoryPointsToInit() throws Exception {
    assertThat(outputWithStatus(2, "check")).contains("glomers init quarkus");
    assertThat(project).isEmptyDirectory();
  }

  @Test
  void bareCommandListsTheCommands() throws Exception {
    assertThat(outputWithStatus(0))
        .containsSubsequence(
            "own project:",
            "init",
            "check",
            "virtual clock:",
            "simulate",
            "watch",
            "real clock:",
            "test",
            "maelstrom",
            "Other commands:");
  }
}
