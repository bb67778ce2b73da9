package dev.glomers.check.selection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.glomers.check.report.CheckReport;
import dev.glomers.check.report.LiveReport;
import dev.glomers.check.selection.PartStatus.Origin;
import dev.glomers.output.terminal.Console;
import dev.glomers.session.course.Course;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.text.Sha256;
import dev.glomers.sweep.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which parts a check builds, runs and remembers, on a {@link FakeMachine}. */
class CheckTest {
  private static final String FILE = "glomers.properties";
  private static final String SOLVES_ALL =
      Course.lessons().stream()
          .map(lesson -> "solves:" + lesson.number())
          .collect(Collectors.joining(" "));

  @TempDir Path root;
  private FakeMachine machine;

  @BeforeEach
  void createMachine() {
    machine = new FakeMachine(root);
  }

  private static PartStatus statusOf(CheckResult result, String number) {
    return result.statuses().stream()
        .filter(status -> Course.numberOf(status.part()).equals(number))
        .findFirst()
        .orElseThrow();
  }

  private static String printed(CheckResult result) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    Console out = new Console(new PrintStream(bytes, true, UTF_8));
    result.answers().stream()
        .filter(PartStatus::isCurrent)
        .forEach(status -> new LiveReport(out).finished(status, result.askedParts().size() == 1));
    new CheckReport(out, result).print(0, Duration.ZERO, List.of());
    return bytes.toString(UTF_8).replaceAll("\\s+", " ");
  }

  private void passEverythingInGo() throws IOException {
    machine.write(FILE, "go=node");
    machine.writeGoNode("node", SOLVES_ALL);
    assertThat(printed(machine.check(""))).contains("All 14 parts pass");
  }

  private void passEverythingInPython() throws IOException {
    machine.write(FILE, "bin=node.py");
    machine.writeScript("node.py", SOLVES_ALL);
    assertThat(machine.check("").exitStatus()).isEqualTo(ExitStatus.OK);
  }

  @Test
  void failureThatOnlyTheSimulatorHasDoesNotCount() throws IOException {
    machine.write(FILE, "go=node");
    machine.writeGoNode("node", "solves:1 USIZE");

    assertThat(printed(machine.check("1"))).contains("1-echo passed");
    assertThat(machine.tests).containsExactly("1 simulated", "1 real");
    assertThat(machine.notices).anyMatch(notice -> notice.contains("usize has 32 bits"));
  }

  @Test
  void rareFailureThatNativeRunsMissRemainsAWeakness() throws IOException {
    machine.write(FILE, "go=node");
    machine.writeGoNode("node", "solves:1 RARE");

    CheckResult result = machine.check("1");

    assertThat(result.exitStatus()).isEqualTo(ExitStatus.OK);
    assertThat(printed(result))
        .contains("1-echo weak", "32 bits")
        .containsOnlyOnce("a value is lost");
  }

  @Test
  void nativeFailureOfAnotherKindReplacesTheSimulatedFailure() throws IOException {
    machine.write(FILE, "go=node");
    machine.writeGoNode("node", "solves:1 RARE CRASH");

    assertThat(printed(machine.check("1")))
        .contains("FAILED", "a node exited")
        .doesNotContain("a value is lost");
  }

  @Test
  void confirmedFailureKeepsTheSimulatorsExplanation() throws IOException {
    machine.write(FILE, "go=node");
    machine.writeGoNode("node", "solves:1 USIZE BUG");

    assertThat(printed(machine.check("1"))).contains("FAILED", "ran in the simulator");
    assertThat(machine.tests).containsExactly("1 simulated", "1 real");
  }

  @Test
  void plainCheckStopsAtTheFirstFailureAndRunsItAgainEveryTime() throws IOException {
    machine.write(FILE, "bin=node.py");
    machine.writeScript("node.py", "solves:1 solves:3a");

    assertThat(machine.check("").exitStatus()).isEqualTo(ExitStatus.TEST_FAILED);
    assertThat(machine.tests).containsExactly("1 real", "2 real");
    machine.check("");
    assertThat(machine.tests).containsExactly("2 real");
  }

  @Test
  void partInProgressFailsBeforeTheEarlierPartsAreSimulatedAgain() throws IOException {
    // A build command keeps the parts from being simulated at the same time.
    machine.write(FILE, "go=node\nbuild=cp go.mod copy");
    machine.writeGoNode("node", "solves:1");
    machine.check("");
    machine.writeGoNode("node", "broken");

    assertThat(printed(machine.check("")))
        .contains("1-echo FAILED")
        .doesNotContain("2-unique-ids FAILED:");
    assertThat(machine.tests).containsExactly("2 simulated", "1 simulated");
    assertThat(machine.notices)
        .containsExactly("testing 1-echo again, because its compiled program has changed");
    assertThat(machine.earlyFailures)
        .map(CheckTest::printed)
        .singleElement(STRING)
        .contains("2-unique-ids FAILED:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1"})
  void realProcessesOfEarlierPartsWaitUntilThePartInProgressPasses(String firstCheck)
      throws IOException {
    machine.write(FILE, "bin=node.py");
    machine.writeScript("node.py", "solves:1");
    machine.check(firstCheck);

    machine.writeScript("node.py", "broken");
    assertThat(printed(machine.check(""))).contains("1-echo (passed)*", "2-unique-ids FAILED");
    assertThat(machine.tests).containsExactly("2 real");
    assertThat(machine.earlyFailures).isEmpty();
    assertThat(machine.notices).isEmpty();

    machine.writeScript("node.py", "solves:1");
    assertThat(printed(machine.check(""))).contains("1-echo (passed) ");

    machine.writeScript("node.py", "solves:2");
    assertThat(printed(machine.check(""))).contains("1-echo FAILED");
    assertThat(machine.tests).containsExactly("2 real", "1 real");
    assertThat(machine.notices)
        .containsExactly("testing 1-echo again, because ./node.py has changed");
  }

  @ParameterizedTest
  @CsvSource({"BUG, TEST_FAILED", "SYNTAX, ERROR"})
  void earlierProgramsAreNotEvenBuiltWhileThePartInProgressIsUnsolved(
      String mistake, ExitStatus status) throws IOException {
    machine.write(FILE, "1.build=cp echo.txt echo\n1.bin=echo\n2.go=ids\n3.go=broadcast");
    machine.write("echo.txt", "solves:1");
    machine.writeGoNode("ids", "solves:2 STORM");
    machine.writeGoNode("broadcast", "");
    machine.check("");
    machine.writeGoNode("broadcast", mistake);

    CheckResult result = machine.check("");

    assertThat(result.exitStatus()).isEqualTo(status);
    assertThat(printed(result)).contains("1-echo (passed)*", "2-unique-ids (passed)*");
    assertThat(machine.builds).containsOnly("broadcast");
  }

  @Test
  void abandonedPartIsNotThePartInProgress() throws IOException {
    machine.write(FILE, "bin=node.py");
    machine.writeScript("node.py", "solves:1");
    machine.check("");
    machine.write(FILE, "1.bin=node.py\n4.bin=node.py");
    machine.writeScript("node.py", "solves:1 edited");
    machine.check("");

    assertThat(machine.tests).contains("4 real").doesNotContain("1 real");
  }

  @Test
  void retestNamesALogThatTheNodeWrites() throws IOException {
    machine.write(FILE, "1.bin=node.py");
    machine.writeScript("node.py", "solves:1");
    machine.beforeStep = () -> assertThat(machine).satisfies(it -> it.write("debug.log", ""));
    machine.check("");
    machine.check("");

    assertThat(machine.notices).contains("testing 1-echo again, because ./debug.log has changed");
  }

  @Test
  void retestNamesAFewOfTheAddedAndRemovedFiles() throws IOException {
    machine.write(FILE, "1.bin=node.py");
    machine.writeScript("node.py", "solves:1");
    Path removed = machine.write("z", "");
    machine.check("");
    Files.delete(removed);
    for (int i = 1; i <= 4; i++) {
      machine.write("a/" + i, "");
    }
    machine.check("");

    assertThat(machine.notices)
        .contains(
            "testing 1-echo again, because ./z, ./a/1, ./a/2 and 2 other inputs have changed");
  }

  @Test
  void upgradeFromRelease188f64cKeepsTheProgressAndRemovesAllPlainHashes() throws IOException {
    machine.write(FILE, "bin=node.py");
    machine.writeScript("node.py", "solves:1");
    String plain = Sha256.of("a password");
    String entry =
        """
        {"program": "{bin=node.py}", "hash": "%s", "verdict": "PASSED",
         "isSimulated": false, "figures": {}, "isWeak": false, "caveats": []}
        """;
    machine.write(".glomers-cache/1-echo.result.json", entry.formatted(plain));
    for (String file : List.of("1-echo.inputs", "6c-txn.inputs", "file-hashes")) {
      machine.write(".glomers-cache/" + file, "{\"./.env\": \"%s\"}".formatted(plain));
    }

    assertThat(printed(machine.check(""))).contains("1-echo (passed)*");
    assertThat(textOfCache()).doesNotContain(plain);
  }

  private String textOfCache() throws IOException {
    try (Stream<Path> files = Files.walk(root.resolve(".glomers-cache"))) {
      return files.map(FileSnapshot::readStart).collect(Collectors.joining());
    }
  }

  @Test
  void progressSurvivesTheUpgradeFromRelease891e879() throws IOException {
    machine.write(FILE, "bin=node.py");
    machine.writeScript("node.py", "solves:1");
    machine.write(
        ".glomers-cache/1-echo.result.json",
        """
        {"program": "{bin=node.py}", "hash": "a", "verdict": "PASSED",
         "isSimulated": false, "figures": {}, "isWeak": false, "caveats": []}
        """);
    assertThat(printed(machine.check(""))).contains("1-echo (passed)*");

    machine.writeScript("node.py", "solves:1 solves:2");
    machine.check("");
    assertThat(machine.notices)
        .containsExactly("testing 1-echo again, because the version of Glomers has changed");
  }

  @Test
  void plainCheckMarksRememberedPassesAndClaimsNothingAboutToday() throws IOException {
    passEverythingInPython();

    assertThat(printed(machine.check("")))
        .contains("1-echo (passed) ", "glomers check all")
        .doesNotContain("All 14");
    assertThat(machine.tests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "dist/main.py",
        "store/a.py",
        ".env",
        "a.md",
        "src/node-logs/a.py",
        "node_modules/a/index.js"
      })
  void everyFileOfTheProjectCountsForAScript(String library) throws IOException {
    machine.write(FILE, "1.bin=node.py");
    machine.writeScript("node.py", "solves:1 reads:" + library);
    machine.write(library, "");
    machine.check("");
    machine.write(library, "BUG");

    assertThat(printed(machine.check(""))).contains("1-echo FAILED");
  }

  @Test
  void directoryThatAnArgumentNamesCountsOutsideTheProject(@TempDir Path classes)
      throws IOException {
    Path program = Files.writeString(classes.resolve("Main"), "solves:1");
    machine.write(FILE, "1.bin=node.py\n1.args=-cp " + classes);
    machine.writeScript("node.py", "reads:" + program);
    machine.check("");
    Files.writeString(program, "BUG");

    assertThat(printed(machine.check(""))).contains("1-echo FAILED");
  }

  @Test
  void buildThatWritesTheSameLargeProgramKeepsItsPass() throws IOException {
    machine.write(FILE, "1.build=cp node.txt node\n1.bin=node");
    machine.write("node.txt", "solves:1" + " ".repeat(2 << 20));
    machine.check("");

    assertThat(printed(machine.check(""))).contains("1-echo (passed) ");
  }

  @Test
  void storedRunsAndCommitsKeepAPass() throws IOException {
    passEverythingInPython();
    machine.write("store/echo/20260101T120000.000Z/node-logs/n0.log", "");
    machine.write(".git/index", "");
    machine.check("");

    assertThat(machine.tests).isEmpty();
  }

  @Test
  void passOfAFileThatWasSavedDuringTheTestIsNotRemembered() throws IOException {
    machine.write(FILE, "1.bin=node.py");
    machine.writeScript("node.py", "reads:lib.py");
    machine.write("lib.py", "");
    machine.beforeStep = () -> assertThat(machine).satisfies(it -> it.write("lib.py", "solves:1"));
    machine.check("");
    machine.beforeStep = () -> {};
    machine.write("lib.py", "");

    assertThat(printed(machine.check(""))).contains("1-echo FAILED");
  }

  @Test
  void saveAfterTheBuildOfAProbeIsNotTakenForTheTestedVersion() throws IOException {
    machine.writeGoNode("node", "solves:1");
    machine.writeGoNode("other", "");
    machine.beforeStep =
        () -> {
          if (machine.builds.contains("node")) {
            assertThat(machine).satisfies(it -> it.writeGoNode("node", "solves:1 BUG"));
          }
        };
    machine.check("");
    machine.beforeStep = () -> {};

    assertThat(printed(machine.check(""))).contains("1-echo FAILED");
  }

  @Test
  void plainCheckKeepsAPassWhileItsProgramChangesForTheNextPart() throws IOException {
    passEverythingInGo();
    machine.writeGoNode("node", SOLVES_ALL.replace("solves:3c", ""));

    assertThat(statusOf(machine.check(""), "3c").origin()).isEqualTo(Origin.EARLIER_VERSION);
    assertThat(statusOf(machine.check("all"), "3c").result().verdict()).isEqualTo(Verdict.FAILED);
  }

  @Test
  void editOfOneGoProgramKeepsThePassOfAnother() throws IOException {
    machine.write(FILE, "1.go=echo\n2.go=ids");
    machine.writeGoNode("echo", "solves:1");
    machine.writeGoNode("ids", "");
    machine.check("");
    machine.writeGoNode("ids", "edited");

    assertThat(printed(machine.check(""))).contains("1-echo (passed) ");
    assertThat(machine.tests).containsExactly("2 simulated");
    assertThat(machine.earlyFailures).isEmpty();
    assertThat(machine.openBuilds).hasValue(0);
  }

  @Test
  void unchangedModuleIsTestedAgainIfItsShortTestFails() throws IOException {
    machine = new FakeMachine(Files.createDirectory(root.resolve("project")));
    machine.write(FILE, "1.go=echo");
    machine.writeGoNode("echo", "solves:1 reads:../settings");
    machine.check("");
    assertThat(printed(machine.check(""))).contains("1-echo (passed) ");

    machine.write("../settings", "BUG");

    assertThat(printed(machine.check(""))).contains("1-echo FAILED");
  }

  @Test
  void moveToRealProcessesIsNotBlamedOnTheEnvironment() throws IOException {
    machine.write(FILE, "1.go=echo");
    machine.writeGoNode("echo", "solves:1");
    machine.check("");
    machine.writeGoNode("echo", "solves:1 STORM");
    machine.check("");

    assertThat(machine.tests).contains("1 real");
    assertThat(machine.notices).noneMatch(notice -> notice.contains("other inputs"));
  }

  @ParameterizedTest
  @CsvSource({"--rerun, 14", "all, 14", "3c, 1"})
  void rerunAndNamedPartsUseNoEarlierResult(String argument, int testCount) throws IOException {
    passEverythingInGo();
    machine.check(argument);

    assertThat(machine.tests).hasSize(testCount);
  }

  @Test
  void plainCheckNoticesAPackageThatIsNamedBuild() throws IOException {
    passEverythingInGo();
    machine.write(FakeMachine.GO_LIBRARY, "BUG");

    assertThat(machine.check("").exitStatus()).isEqualTo(ExitStatus.TEST_FAILED);
  }

  @Test
  void programThatCannotStartHasNoVerdictAndKeepsItsProgress() throws IOException {
    passEverythingInPython();
    root.resolve("node.py").toFile().setExecutable(false, false);

    assertThat(machine.check("").exitStatus()).isEqualTo(ExitStatus.ERROR);
    assertThat(machine.check("all").exitStatus()).isEqualTo(ExitStatus.ERROR);
    machine.writeScript("node.py", SOLVES_ALL.replace("solves:3a", ""));
    assertThat(statusOf(machine.check(""), "3a").isSolved()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"SYNTAX, syntax error, ERROR", "BUG, to reproduce, TEST_FAILED"})
  void oneMistakeIsExplainedOnceAndNamesAllItsParts(String mistake, String text, ExitStatus status)
      throws IOException {
    machine.write(FILE, "go=node");
    machine.writeGoNode("node", mistake);

    CheckResult result = machine.check("all");

    assertThat(printed(result)).containsOnlyOnce(text).contains("6b, 6c");
    assertThat(result.exitStatus()).isEqualTo(status);
    assertThat(machine.builds).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void realProcessesDecideIfTheSimulatorHasNoVerdict() throws IOException {
    machine.write(FILE, "go=node");
    machine.writeGoNode("node", "solves:1 STORM");

    assertThat(machine.check("1").exitStatus()).isEqualTo(ExitStatus.OK);
    assertThat(machine.tests).containsExactly("1 simulated", "1 real");
    assertThat(machine.notices).singleElement().asString().contains("a message storm");
  }

  @Test
  void samePassOfRealProcessesProvesNothing() throws IOException {
    machine.hasSimulator = false;
    passEverythingInGo();
    machine.check("all");

    assertThat(machine.tests).hasSize(14).allMatch(test -> test.endsWith("real"));
    assertThat(machine.notices).singleElement().asString().contains("Node.js is missing");
  }

  @Test
  void buildCommandRunsOnceAndMayCreateTheProgram() throws IOException {
    machine.write(FILE, "build=cp node.txt sh\nbin=sh");
    machine.write("node.txt", SOLVES_ALL + " ");

    assertThat(machine.check("all").exitStatus()).isEqualTo(ExitStatus.OK);
    assertThat(machine.builds).containsExactly("cp node.txt sh");
  }

  @Test
  void canceledCheckRecordsNothingAndClosesItsBuilds() throws IOException {
    machine.write(FILE, "go=node");
    machine.writeGoNode("node", SOLVES_ALL);
    machine.beforeStep = Thread.currentThread()::interrupt;

    assertThatThrownBy(() -> machine.check("all")).isInstanceOf(CancellationException.class);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(root.resolve(".glomers-cache")).doesNotExist();
    assertThat(machine.openBuilds).hasValue(0);
  }

  @Test
  void twoChecksAtOnceKeepBothResults() throws IOException {
    machine.write(FILE, "bin=node.py");
    machine.writeScript("node.py", "solves:1 solves:2");
    machine.beforeStep =
        () -> assertThat(new FakeMachine(root)).satisfies(other -> other.check("2"));
    machine.check("1");
    machine.beforeStep = () -> {};

    machine.check("");

    assertThat(machine.tests).containsExactly("3a real");
  }

  @Test
  void passOfASourceThatWasSavedDuringTheCheckIsNotTrusted() throws IOException {
    machine.write(FILE, "1.bin=echo.py\n2.bin=ids.py");
    machine.writeScript("echo.py", "solves:1");
    machine.writeScript("ids.py", "");
    machine.beforeStep =
        () -> assertThat(machine).satisfies(it -> it.writeScript("ids.py", "solves:2"));
    machine.check("");
    machine.beforeStep = () -> {};
    machine.writeScript("ids.py", "");

    assertThat(statusOf(machine.check(""), "2").isSolved()).isFalse();
  }

  @Test
  void discoveryKeepsAnEditThatWasMadeDuringTheCheck() throws IOException {
    machine.writeGoNode("node", "solves:1");
    machine.check("");
    String edited = Files.readString(root.resolve(FILE)) + "# mine\n";
    machine.writeGoNode("node", "solves:1 solves:2");
    machine.beforeStep =
        () -> {
          machine.beforeStep = () -> {};
          assertThat(machine).satisfies(it -> it.write(FILE, edited));
        };
    machine.check("");

    assertThat(root.resolve(FILE)).hasContent(edited);
  }

  @Test
  void laterPartGetsItsNewDirectory() throws IOException {
    machine.writeGoNode("3a-broadcast", "solves:3a");
    assertThat(statusOf(machine.check("3"), "3b").programName()).endsWith("3a-broadcast");
    machine.writeGoNode("3b-broadcast", "solves:3b");

    assertThat(statusOf(machine.check("3"), "3c").programName()).endsWith("3b-broadcast");
    assertThat(root.resolve(FILE)).content().endsWith("3a.go=3a-broadcast\n3b.go=3b-broadcast\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"5", "challenge5"})
  void firstPartGetsTheProgramWithoutALetter(String directory) throws IOException {
    machine.writeGoNode(directory, "solves:5a");
    machine.writeGoNode("5b", "");

    assertThat(machine.check("5a").exitStatus()).isEqualTo(ExitStatus.OK);
    assertThat(root.resolve(FILE)).content().contains("5a.go=" + directory + "\n", "5b.go=5b\n");
  }

  @Test
  void onlyProgramIsRecordedForEachChallengeThatItLearns() throws IOException {
    machine.writeGoNode("node", "solves:1");
    assertThat(printed(machine.check(""))).contains("No program answers 2-unique-ids");
    machine.writeGoNode("node", "solves:1 solves:2");

    assertThat(printed(machine.check(""))).contains("No program answers 3a-broadcast");
    assertThat(root.resolve(FILE)).content().endsWith("1.go=node\n2.go=node\n");
  }

  @Test
  void programThatDoesNotBuildShowsItsErrorAndIsNotRecorded() throws IOException {
    machine.writeGoNode("node", "SYNTAX");

    assertThat(printed(machine.check(""))).contains("syntax error");
    assertThat(root.resolve(FILE)).doesNotExist();
  }

  @Test
  void toolsAreNeitherBuiltNorRun() throws IOException {
    machine.hasSimulator = false;
    machine.write("cmd/migrate/main.go", "package main\nfunc main() {}");
    machine.write("cmd/logs/main.go", "package main\nfunc main() {}");

    assertThatThrownBy(() -> machine.check("")).hasMessageContaining("--go");
    assertThat(machine.notices).singleElement().asString().contains("cmd/migrate", "cmd/logs");
    assertThat(machine.builds).isEmpty();
    assertThat(root.resolve(FILE)).doesNotExist();
  }

  @Test
  void handWrittenFileIsCompletedByGuessesAndStaysUnchanged() throws IOException {
    machine.write(FILE, "1.go=one\n3.go=one");
    machine.writeGoNode("one", "solves:1");
    machine.writeGoNode("other", "solves:2");
    machine.writeGoNode("3e-batches", "");

    assertThat(printed(machine.check("all"))).contains("2-unique-ids passed");
    assertThat(String.join(" ", machine.notices)).contains("2.go=other");
    assertThat(Files.readString(root.resolve(FILE))).isEqualTo("1.go=one\n3.go=one");
  }

  @Test
  void progressSurvivesTheUpgradeFromRelease4eceeaf() throws IOException {
    machine.write(FILE, "3.bin=node.py\n3.args=--fast");
    machine.writeScript("node.py", "solves:3b");
    String entry =
        """
        {"program": "{bin=%s}", "sourcesHash": "a", "buildHash": "", "verdict": "PASSED",
         "isSimulated": false, "figures": {}, "isWeak": false, "caveats": []}
        """;
    machine.write(".glomers-cache/3a-broadcast.result.json", entry.formatted("node.py"));
    machine.write(".glomers-cache/3b-broadcast.result.json", entry.formatted("other.py"));

    assertThat(printed(machine.check("")))
        .contains("3a-broadcast (passed)*", "3b-broadcast passed");
  }

  @Test
  void progressSurvivesTheUpgradeFromRelease1b6999d() throws IOException {
    machine.write(FILE, "3.go=node");
    machine.writeGoNode("node", "solves:3c");
    String entry =
        """
        {"sourcesHash": "a", "buildHash": "b", "result": {"verdict": "%s", "isSimulated": true,
         "figures": {"MSGS_PER_OP": 9.8}, "summary": "",
         "report": {"title": [], "headline": [], "body": []}}}
        """;
    machine.write(
        ".glomers-cache/results.json",
        "{\"3a-broadcast\": %s, \"3b-broadcast\": %s, \"3c-broadcast\": %s}"
            .formatted(
                entry.formatted("PASSED"), entry.formatted("WEAK"), entry.formatted("FAILED")));

    assertThat(printed(machine.check("")))
        .contains("3a-broadcast (passed)*", "3b-broadcast (weak)* 9.8", "3c-broadcast passed");
  }
}
