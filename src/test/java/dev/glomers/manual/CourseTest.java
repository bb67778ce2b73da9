package dev.glomers.manual;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.page.RunAddress;
import dev.glomers.output.page.SimulatedRun;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Wiring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the walkthroughs in {@code src/docs/course}. Every step but the first of a walkthrough has
 * two shell blocks: a command that fails with the previous step's solution, and a link to the same
 * run. {@code ManualIT} runs the command, and compares its exit status and its output with the
 * page. The step then names its own solution, which passes that run.
 */
class CourseTest {
  private static final Path COURSE = Path.of("src/docs/course");

  /** Matches {@code --name value} and {@code -Dname=value}. */
  private static final Pattern OPTION = Pattern.compile(" (?:--|-D)([\\w.-]+)[ =](\\S+)");

  /** One section of a walkthrough whose heading begins with "Step". */
  record Step(String title, ManualPage section) {
    List<CodeBlock> shellBlocks() {
      return section.codeBlocks().stream().filter(CodeBlock::isShell).toList();
    }

    @Override
    public String toString() {
      return title;
    }
  }

  static List<Step> steps() throws IOException {
    List<Step> steps = new ArrayList<>();
    for (ManualPage page : ManualPage.all()) {
      if (page.file().startsWith(COURSE)) {
        for (String section : Files.readString(page.file()).split("(?m)^## ", -1)) {
          if (section.startsWith("Step ")) {
            String title = section.lines().findFirst().orElseThrow();
            steps.add(new Step(title, new ManualPage(page.file(), section)));
          }
        }
      }
    }
    return steps;
  }

  static List<Step> laterSteps() throws IOException {
    return steps().stream().filter(step -> !step.title().startsWith("Step 1:")).toList();
  }

  @ParameterizedTest
  @MethodSource("laterSteps")
  void stepBeginsWithAFailingCommandAndItsLink(Step step) {
    assertThat(step.shellBlocks())
        .extracting(block -> String.join(" ", block.tags()))
        .containsExactly("sh status=1", "sh not-run");
  }

  @ParameterizedTest
  @MethodSource("laterSteps")
  void linkNamesTheSameRunAsTheFailingCommand(Step step) {
    Map<String, String> inLink = new TreeMap<>();
    for (String parameter : link(step).split("&", -1)) {
      String[] nameAndValue = parameter.split("=", 2);
      inLink.put(nameAndValue[0], nameAndValue[1]);
    }
    inLink.keySet().removeAll(List.of("v", "at"));

    assertThat(inLink).isEqualTo(parametersOf(step.shellBlocks().get(0)));
  }

  /** Without a time, the page opens the shrunk run, which differs from these steps' runs. */
  @ParameterizedTest
  @ValueSource(strings = {"textbook-read-write-counter", "textbook-local-log"})
  void linkNamesATimeIfShrinkingChangesTheFailure(String solution) throws IOException {
    assertThat(laterSteps())
        .map(CourseTest::link)
        .filteredOn(link -> link.contains("solution=" + solution))
        .singleElement()
        .asString()
        .containsPattern("&at=\\d");
  }

  @ParameterizedTest
  @MethodSource("laterSteps")
  void linkShowsAFailure(Step step) {
    assertThat(passes(link(step))).isFalse();
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("laterSteps")
  void ownSolutionPassesTheSameRun(Step step) {
    String option =
        step.section().inlineCode().stream()
            .filter(code -> code.startsWith("--solution "))
            .findFirst()
            .orElseThrow();
    String address =
        link(step)
            .replaceFirst("solution=[^&]+", option.replace("--solution ", "solution="))
            .replaceAll("&glomers\\.textbook\\.[^&]+", "");

    assertThat(passes(address)).isTrue();
  }

  private static boolean passes(String address) {
    SimulatedRun linked = SimulatedRun.of(RunAddress.parse(address), Parts.find()::get);
    Run run = linked.simulation().run(linked.seed());
    boolean exceedsLimit =
        linked.official() && !run.measured().overLimit(linked.part().limit()).isEmpty();
    return run.valid() && !exceedsLimit;
  }

  @ParameterizedTest
  @MethodSource("steps")
  void stepQuotesATextbookSolution(Step step) throws IOException {
    assertQuotesTextbookSolutions(step.section());
  }

  @Test
  void readmeQuotesATextbookSolution() throws IOException {
    assertQuotesTextbookSolutions(new ManualPage(Path.of("README.md")));
  }

  private static void assertQuotesTextbookSolutions(ManualPage page) throws IOException {
    StringBuilder sources = new StringBuilder();
    try (var files = Files.list(Path.of("src/main/java/dev/glomers/challenge/textbook"))) {
      for (Path file : files.toList()) {
        sources.append(withoutIndentation(Files.readString(file)));
      }
    }

    // An excerpt may leave out code wherever it has a blank line.
    assertThat(page.codeBlocks())
        .filteredOn(block -> block.tags().contains("java"))
        .flatMap(block -> List.of(withoutIndentation(block.text()).split("\n\n", -1)))
        .isNotEmpty()
        .allMatch(excerpt -> sources.indexOf(excerpt) >= 0);
  }

  @Test
  void overviewListsEveryStepByItsName() {
    assertThat(new ManualPage(Path.of("src/docs/course.md")).inlineCode())
        .filteredOn(code -> code.startsWith("textbook-"))
        .containsExactlyInAnyOrderElementsOf(
            Wiring.challengeNames().stream().filter(name -> name.startsWith("textbook-")).toList());
  }

  /** Returns the address in the step's command {@code glomers watch '#<address>'}. */
  static String link(Step step) {
    String command = step.shellBlocks().get(1).text();
    return command.substring(command.indexOf('#') + 1, command.lastIndexOf('\''));
  }

  /** Returns the part and the options of {@code glomers simulate} that determine its run. */
  private static Map<String, String> parametersOf(CodeBlock command) {
    Map<String, String> parameters = new TreeMap<>();
    parameters.put("part", command.text().split("\\s+", -1)[2]);
    OPTION
        .matcher(command.text())
        .results()
        .forEach(option -> parameters.put(option.group(1), option.group(2)));
    parameters.remove("shrink");
    return parameters;
  }

  private static String withoutIndentation(String code) {
    return code.lines().map(String::strip).collect(joining("\n"));
  }
}
