package dev.glomers.check.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.check.ladder.Finding;
import dev.glomers.check.ladder.FindingFiles;
import dev.glomers.check.ladder.LadderClimb;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.check.selection.BeanCheck;
import dev.glomers.check.selection.CheckResult;
import dev.glomers.check.selection.PartStatus;
import dev.glomers.explanation.Explanation;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Figures;
import dev.glomers.part.Part;
import dev.glomers.session.beans.QuarkusStarter;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.index.StartMode;
import dev.glomers.sweep.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what a learner reads about each part of the unsolved Quarkus starter. */
class CheckReportTest {
  private static CheckResult allParts;

  @BeforeAll
  static void checkAllParts(@TempDir Path root) throws IOException {
    BeanCheck check =
        new BeanCheck(
            QuarkusStarter.writeTo(root).project(),
            TestSpec.of("all").build(),
            /* namesParts= */ true,
            List.of(),
            StartMode.current());
    FindingFiles files = new FindingFiles(Optional.of(CacheDirectory.ofProject(root)));
    Console silent = new Console(new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
    allParts =
        (CheckResult)
            check.run(
                /* rerun= */ false,
                LadderClimb.tester(files, Duration.ZERO),
                new LiveReport(silent));
  }

  static Stream<String> partNumbers() {
    return Course.lessons().stream().map(Lesson::number);
  }

  private static PartStatus statusOf(String number) {
    return allParts.statuses().stream()
        .filter(status -> Course.numberOf(status.part()).equals(number))
        .findFirst()
        .orElseThrow();
  }

  /** Returns the report on a plain check in which only one part has a result. */
  private static List<String> reportOn(String number) {
    return reportOn(statusOf(number));
  }

  private static List<String> reportOn(PartStatus status) {
    return reportOn(status, allParts.askedParts(), /* hintCount= */ 0, List.of());
  }

  private static List<String> reportOn(
      PartStatus status, List<Part> askedParts, int hintCount, List<String> knownTasks) {
    CheckResult result =
        new CheckResult(allParts.spec(), allParts.shownParts(), askedParts, List.of(status));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    new CheckReport(new Console(new PrintStream(bytes, true, UTF_8)), result)
        .print(hintCount, Duration.ZERO, knownTasks);
    return bytes.toString(UTF_8).lines().toList();
  }

  /** Returns the report of {@code check 5b --hints <hintCount>} on nodes that have passed. */
  private static String reportOnPass(boolean isWeak, Optional<Finding> finding, int hintCount) {
    PartStatus kafka = statusOf("5b");
    Passed pass =
        new Passed(
            Verdict.PASSED,
            /* isSimulated= */ true,
            "9 runs",
            Figures.NONE,
            isWeak,
            List.of(),
            finding);
    PartStatus status =
        new PartStatus(
            kafka.part(), kafka.programName(), kafka.isBean(), pass, kafka.origin(), List.of());
    return unwrap(reportOn(status, List.of(kafka.part()), hintCount, List.of()));
  }

  private static String unwrap(List<String> lines) {
    return String.join(" ", lines).replaceAll(" +", " ");
  }

  @ParameterizedTest
  @MethodSource("partNumbers")
  void taskPrecedesTheFailureWhichIsStatedOnce(String number) {
    PartStatus status = statusOf(number);
    String headline = status.result().finding().orElseThrow().headline();

    assertThat(unwrap(reportOn(number)))
        .containsSubsequence(
            StatusText.titleOf(status.part()),
            unwrap(StatusText.taskOf(status.part(), Layout.current())),
            "Node.java",
            headline)
        .containsOnlyOnce("FAILED")
        .containsOnlyOnce(headline);
  }

  @Test
  void knownTaskIsRepeatedOnlyWithTheHints() {
    PartStatus kafka = statusOf("5a");
    List<Part> asked = allParts.askedParts();
    List<String> known = List.of("5a-kafka");

    assertThat(unwrap(reportOn(kafka, asked, /* hintCount= */ 0, known)))
        .doesNotContain("Part 5a", "- Keep a committed offset")
        .contains("Rule: Serve every request");
    assertThat(unwrap(reportOn(kafka, asked, /* hintCount= */ 1, known))).contains("Part 5a");
  }

  @Test
  void tasksOfTheLastReportWithAnyAreKnown(@TempDir Path cache) {
    FindingFiles files = new FindingFiles(Optional.of(new CacheDirectory(cache)));

    assertThat(files.replaceKnownTasks(List.of("1-echo", "4-g-counter"))).isEmpty();
    files.replaceKnownTasks(List.of());
    assertThat(files.replaceKnownTasks(List.of("1-echo"))).containsExactly("1-echo", "4-g-counter");
    assertThat(files.replaceKnownTasks(List.of("4-g-counter"))).containsExactly("1-echo");
  }

  /** The heights give room for all of the finding, for its rows, and for only some of them. */
  @ParameterizedTest
  @ValueSource(ints = {40, 11, 8})
  void lastScreenHasTheAnomalyTheRowsAndTheCommandAndNothingIsLost(int height) {
    Finding finding = statusOf("3a").result().finding().orElseThrow();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    FindingPrinter.print(
        new Console(new PrintStream(bytes, true, UTF_8)), List.of(), finding, height);
    List<String> lines = bytes.toString(UTF_8).lines().toList();

    List<String> screen = lines.subList(Math.max(0, lines.size() - height), lines.size());

    assertThat(unwrap(screen)).contains(finding.headline(), "to reproduce:");
    assertThat(unwrap(height > 8 ? screen : lines)).contains("→ n0 read", "error 10");
    assertThat(unwrap(lines))
        .containsOnlyOnce("to visualize:")
        .containsOnlyOnce("throw new RpcException");
  }

  @Test
  void logLeavesTheLastScreenBeforeTheSourceLines() {
    Finding finding = statusOf("3a").result().finding().orElseThrow();
    Explanation real = finding.report().explanation();
    List<String> log = Collections.nCopies(20, "a line of the log");
    FailureReport report =
        finding
            .report()
            .with(
                new Explanation(
                    real.headline(), real.rows(), List.of(), List.of(), log, real.source(), ""));
    Finding verbose =
        new Finding("", true, report, Optional.empty(), Optional.empty(), Optional.empty());
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    FindingPrinter.print(new Console(new PrintStream(bytes, true, UTF_8)), List.of(), verbose, 24);

    assertThat(bytes.toString(UTF_8))
        .containsSubsequence("a line of the log", "→ n0 read", "throw new RpcException");
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 20, 30})
  void longPathIsNotBrokenWithinTheNameOfTheFile(int depth) {
    String fileName = "AnAppendOnlyLogForEachKeyInTheStyleOfKafka.java";
    PartStatus kafka = statusOf("5a");
    PartStatus status =
        new PartStatus(
            kafka.part(),
            "../".repeat(depth) + fileName,
            kafka.isBean(),
            kafka.result(),
            kafka.origin(),
            kafka.otherPrograms());

    assertThat(unwrap(reportOn(status))).containsSubsequence("FAILED:", fileName);
  }

  @Test
  void generalRuleAppearsOnlyIfItIsBroken() {
    assertThat(unwrap(reportOn("5a")))
        .containsOnlyOnce("Serve every request")
        .contains("- Keep a committed offset")
        .doesNotContain("Do not crash");
  }

  @Test
  void brokenRuleOfTheWorkloadAppearsOnce() {
    assertThat(unwrap(reportOn("1"))).containsOnlyOnce("Return the value of each `echo` request");
  }

  @Test
  void weakPartOffersTheHintOfItsExplanation() {
    Optional<Finding> weakness = statusOf("5b").result().finding();
    String hint = weakness.flatMap(Finding::spoiler).orElseThrow();

    assertThat(reportOnPass(/* isWeak= */ true, weakness, /* hintCount= */ 0))
        .contains("for a hint:", "check 5b --hints 1", "The part passes despite this weakness.")
        .doesNotContain(hint, "Hint 1 of", "walkthrough");
    assertThat(reportOnPass(/* isWeak= */ true, weakness, /* hintCount= */ 1))
        .contains("Hint 1 of", hint, "check 5b --hints 2")
        .doesNotContain("Hint 2 of");
  }

  @Test
  void weakPartWithoutAHintOfItsOwnGetsHintsOnlyOnRequest() {
    Optional<Finding> weakness =
        statusOf("5b").result().finding().map(CheckReportTest::withoutHint);

    assertThat(reportOnPass(/* isWeak= */ true, weakness, /* hintCount= */ 1))
        .contains("Hint 1 of", "check 5b --hints 2")
        .doesNotContain("Hint 2 of");
    assertThat(reportOnPass(/* isWeak= */ true, weakness, /* hintCount= */ 0))
        .doesNotContain("Hint 1 of", "--hints", "walkthrough");
  }

  private static Finding withoutHint(Finding finding) {
    return new Finding(
        finding.summary(),
        finding.isSimulated(),
        finding.reportWithoutSpoiler(),
        finding.crash(),
        finding.runFiles(),
        finding.savedFailure());
  }

  /** A handler's failure makes a part weak, but leaves no run to explain. */
  @Test
  void weakPartWithoutAnExplanationGetsHintsToo() {
    assertThat(reportOnPass(/* isWeak= */ true, Optional.empty(), /* hintCount= */ 1))
        .contains("Hint 1 of");
  }

  @Test
  void partWithoutAWeaknessGetsNoHints() {
    assertThat(reportOnPass(/* isWeak= */ false, Optional.empty(), /* hintCount= */ 1))
        .doesNotContain("Hint 1 of", "--hints", "walkthrough");
  }

  @Test
  void reportWithoutAFigureOfTheUserHasNoTable() {
    assertThat(unwrap(reportOn("3d"))).doesNotContain("part result", "msgs/op", "book");
  }
}
