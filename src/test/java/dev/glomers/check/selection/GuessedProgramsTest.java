package dev.glomers.check.selection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.glomers.check.report.CheckReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.text.ShellWords;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a check shows its guesses, and that its advice corrects a wrong guess. */
class GuessedProgramsTest {
  @TempDir Path root;
  private Path file;
  private FakeMachine machine;

  @BeforeEach
  void createMachine() {
    file = root.resolve("glomers.properties");
    machine = new FakeMachine(root);
  }

  private String outputOf(String argument) throws IOException {
    return outputOf(argument, Duration.ZERO);
  }

  private String outputOf(String argument, Duration searchTime) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new CheckReport(new Console(new PrintStream(bytes, true, UTF_8)), machine.check(argument))
        .print(0, searchTime, List.of());
    return bytes.toString(UTF_8).replace("\\\n", "");
  }

  private static String lineOf(String text, String start) {
    return text.lines().filter(line -> line.strip().startsWith(start)).findFirst().orElseThrow();
  }

  private void assertPasses(String part) throws IOException {
    assertThat(machine.check(part).exitStatus()).isEqualTo(ExitStatus.OK);
  }

  private CheckResult checkGoProgram(String part, Path path) throws IOException {
    return machine.check(part, UserProgram.ofOptions(path, null, null, List.of()));
  }

  @Test
  void commentedLinesWorkOnceUncommented() throws IOException {
    machine.writeGoNode("counter", "");
    machine.writeScript("counter.py", "solves:4");
    machine.write("echo/main.go", "package main\nfunc main() {} // solves:1 ");
    assertThat(outputOf("4")).contains("no verdict");
    String edited = Files.readString(file).replaceAll("(?m)^# (?=1\\.|4\\.bin)", "");

    Files.writeString(file, edited);

    assertPasses("1");
    assertPasses("4");
    assertThat(file).hasContent(edited);
  }

  @Test
  void mainClassesRunOnlyAfterTheirLinesSelectThem() throws IOException {
    machine.write("pom.xml", "");
    machine.write("diagram.svg", "in_reply_to");
    machine.write("src/main/java/Wire.java", "class Wire { int inReplyTo; }");
    for (String name : List.of("EchoLauncher", "UniqueIdsLauncher")) {
      machine
          .write("src/main/java/" + name + ".java", "void main() {} // solves:1 solves:2 ")
          .toFile()
          .setExecutable(true);
    }
    String message = String.valueOf(catchThrowable(() -> machine.check("1")));
    assertThat(message).contains("found no node").doesNotContain("build=");
    assertThat(machine.tests).isEmpty();

    Files.writeString(file, lineOf(machine.notices.get(0), "1.bin="));
    assertPasses("1");
    Files.writeString(file, lineOf(outputOf("2"), "2.bin=src"));
    assertPasses("2");
  }

  @Test
  void laterProgramsAreAssignedAsInAFreshClone() throws IOException {
    machine.writeGoNode("echo-draft", "solves:1");
    machine.writeGoNode("broadcast", "");
    machine.check("1");
    machine.writeGoNode("echo", "solves:1");
    machine.writeGoNode("snowflake", "solves:2 BUG");

    assertThat(outputOf("")).contains("2-unique-ids FAILED:");
    String rewritten = Files.readString(file);
    Files.delete(file);
    machine.check("1");
    assertThat(file).hasContent(rewritten);
  }

  @Test
  void gapInTheUsersFileIsProbedWhenTheCheckReachesIt() throws IOException {
    Files.writeString(file, "1.go=echo\n3.go=echo");
    machine.writeGoNode("echo", "");
    machine.writeGoNode("snowflake", "solves:2 BUG");
    machine.check("");
    assertThat(machine.tests).containsExactly("1 simulated");
    machine.writeGoNode("echo", "solves:1");

    assertThat(outputOf("")).contains("2-unique-ids FAILED:");
  }

  @Test
  void interruptedProbeLeavesNoFile() throws IOException {
    machine.writeGoNode("echo", "solves:1");
    machine.writeGoNode("snowflake", "solves:2");
    machine.beforeStep = Thread.currentThread()::interrupt;

    assertThatThrownBy(() -> machine.check("")).isInstanceOf(CancellationException.class);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(file).doesNotExist();
  }

  @Test
  void programThatCannotBeProbedShowsItsBuildError() throws IOException {
    machine.writeGoNode("echo", "solves:1");
    machine.writeGoNode("snowflake", "SYNTAX");

    assertThat(outputOf("")).contains("syntax error");
  }

  @Test
  void programOfTheCommandLineLeavesNoTrace() throws IOException {
    machine.writeGoNode("echo", "");
    machine.writeGoNode("mine", "solves:1");
    checkGoProgram("", root.resolve("mine"));

    assertThat(file).doesNotExist();
    assertThat(machine.check("").exitStatus()).isEqualTo(ExitStatus.ERROR);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "all"})
  void namedProgramIsTestedOnTheChallengesOnWhichItCrashes(String argument) throws IOException {
    machine.writeGoNode("node", "solves:4 dies:2");

    assertThat(checkGoProgram(argument, root.resolve("node")).answers())
        .map(status -> status.part() + " " + status.result().verdict())
        .containsExactly("4-g-counter PASSED", "2-unique-ids FAILED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"2", "3a", "4"})
  void answersOutweighNames(String part) throws IOException {
    machine.writeGoNode("w1/a", "solves:2");
    machine.writeGoNode("w2/a", "solves:3a");
    machine.writeGoNode("w3/a", "solves:4");

    assertPasses(part);
  }

  @Test
  void unfinishedCopyOfAnotherProgramKeepsThePartThatItNames() throws IOException {
    machine.writeGoNode("echo", "solves:1");
    machine.writeGoNode("3a-broadcast", "solves:1 solves:3a solves:3b");
    machine.writeGoNode("3b-broadcast", "solves:1");

    assertThat(outputOf("3b")).contains("3b-broadcast FAILED:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"solves:1 dies:3", "solves:1"})
  void brokenProgramIsNotReplacedByThatOfAnEarlierPart(String words) throws IOException {
    machine.writeGoNode("3b-broadcast", "solves:3b solves:3c");
    machine.writeGoNode("3c-broadcast", words);

    assertThat(outputOf("3c")).contains("3c-broadcast FAILED:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node", "unique-ids"})
  void programKeepsThePartOnWhichItCrashes(String directory) throws IOException {
    machine.writeGoNode(directory, "solves:1 dies:2");

    assertThat(outputOf("all")).contains("2-unique-ids FAILED:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SYNTAX", "dies:1", "solves:1 BUG", ""})
  void copyDoesNotPassInPlaceOfABrokenProgram(String words) throws IOException {
    machine.writeGoNode("cmd/node", "solves:1");
    assertPasses("1");
    machine.writeGoNode("backup", "solves:1");
    machine.writeGoNode("cmd/node", "echo_ok " + words);

    assertThat(machine.check("1").exitStatus()).isNotEqualTo(ExitStatus.OK);
    assertThat(machine.check("1").exitStatus()).as("the next check").isNotEqualTo(ExitStatus.OK);
  }

  @Test
  void scriptThatBecomesALibraryKeepsNoPart() throws IOException {
    machine.writeScript("node.py", "solves:1");
    assertPasses("1");
    machine.writeScript("node.py", "LIBRARY");
    machine.writeScript("main.py", "solves:1");

    assertPasses("1");
  }

  @Test
  void onlyProgramIsTestedAlthoughItEndsLikeALibrary() throws IOException {
    machine.writeGoNode("node", "LIBRARY");
    assertThat(outputOf("1")).contains("1-echo FAILED:");

    checkGoProgram("all", file.resolveSibling("node"));
    assertThat(machine.tests).contains("2 simulated");
  }

  @Test
  void backupFileIsNoProgramEvenInAFreshClone() throws IOException {
    machine.writeScript("main.py", "dies:1");
    machine.writeScript("main.py.bak", "solves:1");

    assertThat(outputOf("1")).contains("1-echo FAILED:");
  }

  @Test
  void programThatIsRewrittenForAnotherChallengeLeavesItsPartToACopy() throws IOException {
    machine.writeScript("main.py", "solves:1");
    assertPasses("1");
    machine.writeScript("old.py", "solves:1");
    machine.writeScript("main.py", "solves:2");

    assertPasses("1");
  }

  @Test
  void programThatIsRewrittenWithACrashFailsItsNewChallenge() throws IOException {
    machine.writeGoNode("node", "solves:1");
    assertPasses("1");
    machine.writeGoNode("node", "dies:2");

    assertThat(outputOf("")).contains("2-unique-ids FAILED:").doesNotContain("1-echo FAILED");
  }

  @Test
  void programThatNeverAnsweredGivesWayToOneThatDoes() throws IOException {
    machine.writeScript("library.py", "dies:1");
    assertThat(outputOf("1")).contains("1-echo FAILED:");
    machine.writeScript("main.py", "solves:1");

    assertPasses("1");
  }

  @Test
  void namedProgramIsRememberedUntilTheProjectHasAnother() throws IOException {
    Path script = machine.write("run.sh", "solves:4 ");
    machine.check("", UserProgram.ofOptions(null, null, Path.of("sh"), List.of(script.toString())));

    assertThat(outputOf("")).doesNotContain("FAILED");
    assertPasses("4");

    machine.writeScript("main.py", "solves:4 BUG");
    assertThat(outputOf("4")).contains("4-g-counter FAILED:");
  }

  @Test
  void programThatWasNamedLastIsRemembered() throws IOException {
    Path first = machine.write("first.sh", "solves:4 ");
    Path second = machine.write("second.sh", "solves:4 BUG");
    for (Path script : List.of(first, second)) {
      List<String> arguments = List.of(script.toString());
      machine.check("", UserProgram.ofOptions(null, null, Path.of("sh"), arguments));
    }

    assertThat(outputOf("4")).contains("4-g-counter FAILED:");
  }

  @Test
  void offeredLineHasTheNumberOfThePartThatNeedsAProgram() throws IOException {
    machine.writeScript("broadcast.py", "solves:3a");
    machine.write("tally.js", "#!/usr/bin/env node\n// solves:4 ").toFile().setExecutable(true);

    Files.writeString(file, lineOf(outputOf("4"), "4.bin=./tally"));

    assertPasses("4");
  }

  @Test
  void scriptWithTheProtocolInASiblingGetsOnlyTheLineThatSelectsIt() throws IOException {
    machine.write("wire.py", "in_reply_to");
    machine.write("main.py", "#!/usr/bin/env python3\n# solves:4 ").toFile().setExecutable(true);

    assertThatThrownBy(() -> machine.check("4")).message().doesNotContain("build=");
    Files.writeString(file, lineOf(machine.notices.get(0), "4.bin="));
    assertPasses("4");
  }

  @Test
  void fileOfAReleaseKeepsItsMeaningAndStillGainsPrograms() throws IOException {
    String text =
        "# Tells glomers check which program solves which part. You may edit this file.\n3a.go=broadcast\n";
    Files.writeString(file, text);
    machine.writeGoNode("broadcast", "solves:3b");
    machine.writeGoNode("broadcast2", "");
    machine.writeGoNode("snowflake", "solves:2");

    assertPasses("3b");
    assertPasses("2");
    assertThat(file).hasContent(text);
  }

  @Test
  void programThatFailsOneProbeGetsTheCommandThatShowsWhy() throws IOException {
    machine.writeGoNode("node", "solves:1");

    List<String> command = ShellWords.split(lineOf(outputOf("2"), "glomers check"));
    checkGoProgram(command.get(2), Path.of(command.get(4)));

    assertThat(machine.tests).endsWith("2 simulated");
  }

  @Test
  void newProgramDoesNotInheritThePassesOfAnother() throws IOException {
    machine.writeGoNode("broadcast-1", "solves:3a solves:3b solves:3c");
    assertThat(outputOf("")).contains("3d-broadcast FAILED:");

    machine.writeGoNode("broadcast-2", "solves:3b");

    assertThat(outputOf("")).contains("3c-broadcast has no verdict");
  }

  @Test
  void guessDoesNotOutliveTheLastNode() throws IOException {
    machine.writeGoNode("echo", "solves:1");
    machine.check("1");
    Files.delete(root.resolve("echo/main.go"));

    assertThatThrownBy(() -> machine.check("1")).hasMessageContaining("found no node");
    assertThat(file).content().doesNotContain("1.go");
  }

  @Test
  void goPackageWithoutAModuleKeepsAllItsFiles() throws IOException {
    machine.write("echo/main.go", "package main\nfunc main() {} // solves:1 ");
    machine.write("echo/node.go", "package main // in_reply_to");

    assertPasses("1");
  }

  @Test
  void commandThatExplainsAWeaknessKeepsTheSearch() throws IOException {
    machine.writeGoNode("kafka", "solves:5a solves:5b solves:5c RARE");

    assertThat(outputOf("5", Duration.ofSeconds(45))).contains("glomers check 5a --search 45s");
  }

  @Test
  void scriptDoesNotInheritThePassesOfAnotherScriptOfItsInterpreter() throws IOException {
    machine.write("old.py", "solves:3a");
    machine.write("new.py", "");
    Files.writeString(file, "3.bin=sh\n3.args=old.py\n");
    assertPasses("3a");

    Files.writeString(file, "3.bin=sh\n3.args=new.py\n");

    assertThat(outputOf("")).contains("3a-broadcast FAILED:");
  }
}
