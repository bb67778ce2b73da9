package dev.glomers.check.ladder;

import dev.glomers.explanation.Explanation;
import dev.glomers.output.report.FailureReport;
import dev.glomers.output.terminal.CommandLayout;
import dev.glomers.output.terminal.Layout;
import dev.glomers.workload.evidence.StderrExcerpt;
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

  /**
   * Returns the statement that repeats this finding in a JUnit test, if that is possible. A single
   * request with its reply is too simple to need a debugger.
   */
  public List<String> describeUnitTest(Layout layout) {
    if (savedFailure.isEmpty() || report.explanation().rows().size() <= 2) {
      return List.of();
    }
    // A test runs in the project's root, which is the parent of the cache.
    Path file = savedFailure.get();
    Path fromRoot = file.subpath(Math.max(0, file.getNameCount() - 2), file.getNameCount());
    return CommandLayout.labeled(
        "in a JUnit test:", "Replay.assertPasses(\"" + fromRoot + "\");", layout);
  }

  public List<String> describeRunFiles(Layout layout) {
    return runFiles
        .map(
            directory ->
                CommandLayout.labeled("report and node logs:", directory.toString(), layout))
        .orElse(List.of());
  }
}
