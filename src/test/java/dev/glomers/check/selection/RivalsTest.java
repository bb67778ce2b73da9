package dev.glomers.check.selection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.check.report.CheckReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.support.error.ExitStatus;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no guess decides a verdict, and that no guessed program harms a file. */
class RivalsTest {
  @TempDir Path root;
  private FakeMachine machine;

  @BeforeEach
  void createMachine() {
    machine = new FakeMachine(root);
  }

  private ExitStatus statusOf(String argument) throws IOException {
    return machine.check(argument).exitStatus();
  }

  private String outputOf(String argument) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new CheckReport(new Console(new PrintStream(bytes, true, UTF_8)), machine.check(argument))
        .print(0, Duration.ZERO, List.of());
    return bytes.toString(UTF_8);
  }

  private void append(String line) throws IOException {
    Files.writeString(
        root.resolve("glomers.properties"),
        line + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  @ParameterizedTest
  @CsvSource({
    "solves:1, solves:1, OK",
    "solves:1, solves:1 BUG, ERROR",
    "solves:1 BUG, solves:1, ERROR",
    "solves:1, SYNTAX, ERROR",
    "solves:1 BUG, solves:1 BUG, TEST_FAILED"
  })
  void verdictStandsOnlyIfTheRivalHasItToo(String guess, String rival, ExitStatus expected)
      throws IOException {
    machine.writeGoNode("echo", guess);
    machine.writeGoNode("echo-old", rival);

    assertThat(statusOf("1")).isEqualTo(expected);
  }

  @Test
  void questionExplainsTheFailureAndItsLinesChooseAProgram() throws IOException {
    machine.writeGoNode("broadcast-3a", "solves:3a");
    machine.writeGoNode("broadcast", "solves:3a solves:3b solves:3c");

    assertThat(outputOf("3b"))
        .contains("no verdict", "a value is lost")
        .containsSubsequence("fails:\n  3b.go=broadcast-3a\n", "passes:\n  3b.go=broadcast\n")
        .doesNotContain("FAILED");
    append("3b.go=broadcast");
    assertThat(statusOf("3b")).isEqualTo(ExitStatus.OK);
    assertThat(statusOf("3c")).isEqualTo(ExitStatus.OK);
  }

  @Test
  void sharedFailureNamesBothPrograms() throws IOException {
    machine.writeScript("echo.py", "solves:1 BUG");
    machine.writeScript("main.py", "solves:1 BUG");

    assertThat(outputOf("1")).contains("1-echo FAILED:", "1.bin=./echo.py", "1.bin=./main.py");
  }

  @Test
  void choiceForOnePartDoesNotChooseForAnother() throws IOException {
    machine.writeScript("echo.py", "solves:1");
    machine.writeScript("unique_ids.py", "solves:2 BUG");
    machine.writeScript("unique_ids_random.py", "solves:2");
    machine.check("1");
    assertThat(machine.notices).anyMatch(text -> text.startsWith("found programs for 1, 2"));

    append("1.bin=./echo.py");

    assertThat(statusOf("2")).isEqualTo(ExitStatus.ERROR);
  }

  @Test
  void keyOfASnapshotDoesNotChooseItForTheNextPart() throws IOException {
    machine.writeGoNode("broadcast-3a", "solves:3a");
    machine.writeGoNode("broadcast", "solves:3b");
    append("3a.go=broadcast-3a");

    assertThat(statusOf("3b")).isEqualTo(ExitStatus.ERROR);
  }

  @Test
  void programOfAnEarlierPartIsARivalOnlyOfAFailedSnapshot() throws IOException {
    machine.writeGoNode("broadcast", "solves:3a solves:3c");
    machine.writeGoNode("broadcast-3b", "solves:3b solves:3d");

    assertThat(statusOf("3c")).isEqualTo(ExitStatus.ERROR);
    assertThat(statusOf("3d")).isEqualTo(ExitStatus.OK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"pn-counter", "unique-ids/way-4", "snowflake"})
  void programOfAnotherChallengeOrWorkloadIsNoRival(String other) throws IOException {
    machine.writeGoNode("g-counter", "solves:4");
    machine.writeGoNode(other, other.equals("pn-counter") ? "solves:4 BUG" : "solves:2 add_ok");

    assertThat(statusOf("4")).isEqualTo(ExitStatus.OK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"solves:1 dies:2", "SYNTAX", "solves:1 solves:2 BUG"})
  void brokenProgramIsARivalAlthoughItServesAnotherChallenge(String words) throws IOException {
    machine.writeGoNode("node", "echo_ok generate_ok " + words);
    machine.writeGoNode("unique-ids-old", "solves:2");

    assertThat(statusOf("2")).isEqualTo(ExitStatus.ERROR);
    assertThat(root.resolve("glomers.properties")).content().doesNotContain("\n2.go=");
  }

  @Test
  void programThatOnlyPrintsMessagesIsNoRival() throws IOException {
    machine.writeGoNode("echo", "solves:1");
    machine.write("echo/samples/main.go", "package main\nfunc main() { println(\"echo_ok\") }");

    assertThat(statusOf("1")).isEqualTo(ExitStatus.OK);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      // Day 1 with Maelstrom, before it reads stdin     | OK
      /* ReadLine comes next */                          | OK
      var title = "What Maelstrom sends to stdin"        | OK
      import "github.com/jepsen-io/maelstrom/demo/go"    | ERROR
      var input = open("http://a b", '"', os.Stdin)      | ERROR
      """)
  void programThatAnswersNothingIsARivalOnlyIfItsCodeReadsStdin(String line, ExitStatus expected)
      throws IOException {
    machine.writeGoNode("echo", "solves:1");
    machine.write(
        "day/main.go", "package main\n" + line + "\nfunc main() { println(\"echo_ok\") }");

    assertThat(statusOf("1")).isEqualTo(expected);
  }

  @Test
  void partBeyondTheCourseFailsOnlyIfEveryProgramFails() throws IOException {
    machine.writeScript("one.py", "solves:g-set");
    machine.writeScript("two.py", "solves:lin-kv");

    assertThat(outputOf("lin-kv"))
        .contains("no verdict", "passes:\n  lin-kv.bin=./two.py")
        .doesNotContain("FAILED");
    assertThat(statusOf("g-set")).isEqualTo(ExitStatus.OK);
  }

  @ParameterizedTest
  @CsvSource({
    "lin-kv, lin_kv.py, base.py, import base",
    "lin-kv, linkv/main.py, linkv/lib/base.py, from lib.base import serve",
    "g-set, g_set.rb, node.rb, require_relative 'node'",
    "lin-kv, raft.py, base.py, import base",
    "5a, kafka.js, lib/node.js, require('./lib/node') // 'poll'",
    "3a, broadcast/main.py, broadcast/base.py, import base",
    "3a, 3a.py, base.py, import base"
  })
  void scriptWinsOverTheLibraryThatItImports(
      String part, String script, String library, String statement) throws IOException {
    machine.writeScript(library, Map.of("5a", "'poll'", "3a", "'topology'").getOrDefault(part, ""));
    machine.writeScript(script, "solves:" + part + " \n" + statement);

    assertThat(statusOf(part)).isEqualTo(ExitStatus.OK);
  }

  @Test
  void nodeWinsOverALibraryThatIsNamedForItsWorkload() throws IOException {
    machine.writeScript("lin_kv.py", "LIBRARY");
    machine.writeScript("raft.py", "solves:lin-kv \nimport lin_kv");

    assertThat(statusOf("lin-kv")).isEqualTo(ExitStatus.OK);
  }

  @ParameterizedTest
  @CsvSource({"3a, broadcast, broadcast2", "lin-kv, lin_kv, list_append"})
  void scriptKeepsItsPartIfTheScriptOfAnotherPartImportsIt(
      String part, String script, String importer) throws IOException {
    machine.writeScript(script + ".py", "solves:" + part + " ");
    machine.writeScript(importer + ".py", "import " + script);

    assertThat(statusOf(part)).isEqualTo(ExitStatus.OK);
  }

  @ParameterizedTest
  @CsvSource({
    "start-echo.sh, exec npm start, true",
    "run.sh, exec node build/echo.js, true",
    "run.sh, exec node dist/kafka.js; echo done, false",
    "start-kafka.sh, exec npm start, false",
    "echo.sh, maelstrom test -w echo --bin src/echo.ts, false",
    "make.sh, tsc src/echo.ts, false"
  })
  void failingScriptNamesItsPossibleWrapper(String wrapper, String command, boolean isNamed)
      throws IOException {
    machine.writeScript("src/echo.ts", "");
    machine.write(wrapper, "#!/bin/sh\n" + command);

    assertThat(outputOf("1").contains("1.bin=./" + wrapper)).isEqualTo(isNamed);
  }

  @ParameterizedTest
  @CsvSource({"1", "40"})
  void sharedLibraryOffersNoProgramForAPart(int lineCount) throws IOException {
    String start = "#!/usr/bin/env python3\nimport wire";
    machine.write("wire.py", "serve(sys.stdin) # in_reply_to 'topology'");
    machine.write("broadcast.py", start).toFile().setExecutable(true);
    machine.write("raft.py", start + "\n".repeat(lineCount)).toFile().setExecutable(true);

    assertThat(outputOf("3a")).contains("FAILED").doesNotContain("raft.py");
  }

  @Test
  void libraryStandsInForNoProgram() throws IOException {
    machine.writeScript("base.py", "LIBRARY");
    machine.writeScript("store.py", "solves:lin-kv \nimport base");

    assertThat(statusOf("lin-kv")).isEqualTo(ExitStatus.OK);
  }

  @ParameterizedTest
  @CsvSource({
    "spread/b.py, '', 3b.bin=spread/b.py",
    "gossip, #!/usr/bin/env ruby, 3b.bin=./gossip",
    "spread/b/main.go, package main; func main() {}, 3b.go=spread/b/main.go"
  })
  void failureOfAGuessNamesTheSkippedProgramsThatMayBeMeant(String path, String start, String line)
      throws IOException {
    machine.writeScript("broadcast.py", "solves:3a");
    machine.write("pom.xml", "");
    machine.write(path, start + "\n\"broadcast_ok\"");

    assertThat(outputOf("3a")).doesNotContain("skipped");
    assertThat(outputOf("3b")).containsSubsequence("FAILED:", "skipped", "\n  " + line + "\n");
    append("3b.bin=./broadcast.py");
    assertThat(outputOf("3b")).contains("FAILED:").doesNotContain("skipped");
  }

  @Test
  void failureNamesNoLibraryTestToolOrProgramOfAnotherPart() throws IOException {
    machine.writeScript("broadcast.py", "solves:3a \nimport handlers");
    for (String path : List.of("handlers.py", "test_broadcast.py", "drafts/e.js", "kafka.js")) {
      machine.write(path, "'broadcast_ok'");
    }
    machine
        .write("broadcast/plot.py", "#!/usr/bin/env python3\n'broadcast'")
        .toFile()
        .setExecutable(true);

    assertThat(outputOf("3b")).contains("FAILED:").doesNotContain("skipped");
  }

  @ParameterizedTest
  @CsvSource({
    "template, SYNTAX, echo, OK",
    "cmd/skeleton, dies:1, node, OK",
    "tools/load, LIBRARY, echo, OK",
    "template/node, solves:1 BUG, echo, ERROR",
    "templates/echo, SYNTAX, echo-old, ERROR",
    "template/node, SYNTAX, template/echo-old, ERROR",
    "playground, SYNTAX, old, ERROR",
    "node, SYNTAX, echo, ERROR"
  })
  void programThatAnswersNothingIsNoRivalIfItsPathCallsItALeftover(
      String path, String words, String pathOfCorrectNode, ExitStatus expected) throws IOException {
    machine.writeGoNode(path, "echo_ok " + words);
    machine.writeGoNode(pathOfCorrectNode, "solves:1");

    assertThat(statusOf("1")).isEqualTo(expected);
  }

  @Test
  void projectWithOneProgramForEachChallengeTestsNoOther() throws IOException {
    machine.writeGoNode("echo", "solves:1 BUG");
    machine.writeGoNode("unique-ids", "solves:1 solves:2");
    machine.writeGoNode("template", "copy this to solve echo");

    assertThat(statusOf("1")).isEqualTo(ExitStatus.TEST_FAILED);
    assertThat(machine.tests).containsOnlyOnce("1 simulated");
  }

  @Test
  void passesOfRivalsAreRememberedUntilOneChanges() throws IOException {
    machine.writeGoNode("echo", "solves:1");
    machine.writeGoNode("echo-new", "solves:1");
    machine.check("");
    machine.check("");
    assertThat(machine.tests).doesNotContain("1 simulated");

    machine.writeGoNode("echo-new", "solves:1 BUG");

    assertThat(statusOf("")).isEqualTo(ExitStatus.ERROR);
    assertThat(statusOf("")).as("the next check").isEqualTo(ExitStatus.ERROR);
  }

  @Test
  void passOfTheGuessIsNotKeptForAPartWithoutAVerdict() throws IOException {
    machine.writeGoNode("broadcast", "solves:3a");
    machine.check("3a");
    machine.writeGoNode("broadcast-new", "");
    machine.check("3a");

    assertThat(outputOf("")).contains("3a-broadcast has no verdict");
  }

  @ParameterizedTest
  @CsvSource({"import json, ERROR", "from main import serve, OK"})
  void quietScriptIsARivalUnlessAnotherImportsIt(String statement, ExitStatus expected)
      throws IOException {
    machine.writeScript("main.py", "LIBRARY echo_ok");
    machine.writeScript("first_try.py", "solves:1 \n" + statement);

    assertThat(statusOf("1")).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "gen.py, TOOL, OK",
    "echo_gen.py, TOOL, OK",
    "gen.py, UNSAFE, ERROR",
    "echo_gen.py, UNSAFE, ERROR"
  })
  void scriptThatChangesFilesRunsOnlyOnceItIsNamed(String name, String dryRun, ExitStatus expected)
      throws IOException {
    machine.writeScript(name, "echo_ok dry-run:" + dryRun);
    machine.writeScript("main.py", "solves:1");

    assertThat(statusOf("1")).isEqualTo(expected);
    assertThat(machine.started).noneMatch(text -> text.contains("dry-run:"));

    append("1.bin=./" + name);
    machine.check("1");
    assertThat(machine.started).anyMatch(text -> text.contains("dry-run:"));
  }

  @Test
  void passOfAScriptEndsWhenALibraryOutsideTheProjectBreaks() throws IOException {
    machine = new FakeMachine(Files.createDirectory(root.resolve("project")));
    machine.writeScript("echo.py", "solves:1 reads:../library.py");
    machine.writeScript("unique_ids.py", "solves:2");
    machine.check("");
    assertThat(outputOf("")).containsPattern("1-echo +\\(passed\\)\n");
    assertThat(machine.smokeTests).hasToString("[[1, 2]]");

    machine.write("../library.py", "BUG");

    assertThat(outputOf("")).contains("1-echo FAILED:");
  }

  @Test
  void deferredPassIsMarkedWhenALibraryOutsideTheProjectBreaks() throws IOException {
    machine = new FakeMachine(Files.createDirectory(root.resolve("project")));
    machine.writeScript("echo.py", "solves:1 reads:../library.py");
    machine.writeScript("unique_ids.py", "solves:2 BUG");
    machine.check("");

    machine.write("../library.py", "BUG");

    assertThat(outputOf("")).containsPattern("1-echo +\\(passed\\)\\*");
  }
}
