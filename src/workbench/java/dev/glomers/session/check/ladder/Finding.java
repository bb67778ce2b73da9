package dev.glomers.session.check.ladder;

import dev.glomers.explanation.Explanation;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.simulation.evidence.StderrExcerpt;
import dev.glomers.support.text.ShellWords;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * An explained failure or weakness.
 *
 * @param summary says which test has found it, such as {@code a small test fails}
 * @param crash the error with which a node has exited, if that is the finding
 * @param runFiles the directory with the report and the logs of a run of real processes
 * @param savedFailure the file that a JUnit test can replay, if the nodes are a project's beans
 */
public record Finding(
    String summary,
    boolean isSimulated,
    FailureReport report,
    Optional<StderrExcerpt> crash,
    Optional<Path> runFiles,
    Optional<Path> savedFailure) {
  /**
   * Returns the explanation's hint if it may give away the algorithm, which the learner wants to
   * find. A hint about a crash or about the protocol gives nothing away.
   */
  public Optional<String> spoiler() {
    Explanation explanation = report.explanation();
    return explanation.headline().isCause() || explanation.hint().isEmpty()
        ? Optional.empty()
        : Optional.of(explanation.hint());
  }

  public String kind() {
    return report.explanation().headline().kind();
  }

  public String headline() {
    return kind() + ": " + report.explanation().headline().sentence();
  }

  public Finding withSummary(String newSummary) {
    return new Finding(newSummary, isSimulated, report, crash, runFiles, savedFailure);
  }

  public FailureReport reportWithoutSpoiler() {
    return spoiler().isPresent() ? report.with(report.explanation().withoutHint()) : report;
  }

  /** Returns the command and the code that turn this finding into a JUnit test, if possible. */
  public List<String> describeUnitTest(Part part) {
    if (savedFailure.isEmpty()) {
      return List.of();
    }
    Path directory = savedFailure.get().resolveSibling("../src/test/resources").normalize();
    String name = part + "-" + kind() + ".json";
    return List.of(
        "To keep this run as a JUnit test, copy its file and add a test method:",
        "  " + ShellWords.join(List.of("mkdir", "-p", directory.toString())),
        "  "
            + ShellWords.join(
                List.of("cp", savedFailure.get().toString(), directory.resolve(name).toString())),
        "  @Test void replay() {",
        "    dev.glomers.testing.Replay.assertPasses(",
        "        \"src/test/resources/" + name + "\");",
        "  }");
  }

  public List<String> describeRunFiles(Layout layout) {
    return runFiles
        .map(
            directory ->
                CommandLayout.labeled("report and node logs:", directory.toString(), layout))
        .orElse(List.of());
  }
}
