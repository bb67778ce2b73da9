package dev.glomers.session.merge;

import dev.glomers.output.report.FailureReport;
import dev.glomers.output.report.SweepReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.TextFiles;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads files of {@link SweepLine}s, and reports on them as if one command had run all seeds. */
public final class MergeSession {
  private static final String BYTE_ORDER_MARK = "\ufeff";

  private final MergedSweeps merged = new MergedSweeps();
  private final Console warnings;

  private MergeSession(Console warnings) {
    this.warnings = warnings;
  }

  /**
   * Merges files and prints the results.
   *
   * @param files the names of the files; {@code -} stands for stdin
   * @throws UserError if a file cannot be read, or has a malformed or inconsistent line
   */
  public static ExitStatus run(List<String> files, Console out, Console warnings) {
    MergeSession session = new MergeSession(warnings);
    session.readAll(files);
    return session.report(out);
  }

  private void readAll(List<String> files) {
    List<String> emptyFiles = new ArrayList<>();
    for (String file : files) {
      try (LineNumberReader lines = new LineNumberReader(open(file))) {
        if (read(file, lines) == 0) {
          emptyFiles.add(file);
        }
      } catch (IOException e) {
        throw new UserError("cannot read " + e.getMessage());
      }
    }
    UserError.throwUnless(!merged.sweeps().isEmpty(), "no results in " + String.join(", ", files));
    emptyFiles.forEach(file -> warn(file + ": contains no results"));
  }

  private static Reader open(String file) throws IOException {
    return file.equals("-")
        ? TextFiles.open(System.in, "the input")
        : TextFiles.open(Path.of(file));
  }

  /** Adds the results in a file to the merged sweeps, and returns how many there were. */
  private int read(String file, LineNumberReader lines) throws IOException {
    int resultCount = 0;
    int ignoredCount = 0;
    for (String rawLine = lines.readLine(); rawLine != null; rawLine = lines.readLine()) {
      // Concatenated files can have byte order marks in the middle.
      String line = rawLine.replace(BYTE_ORDER_MARK, "");
      try {
        if (looksLikeResult(line)) {
          merged.add(SweepLine.parse(line));
          resultCount++;
        } else if (!line.isBlank()) {
          ignoredCount++;
        }
      } catch (UserError e) {
        throw new UserError(file + ":" + lines.getLineNumber() + ": " + e.getMessage());
      }
    }
    if (ignoredCount > 0) {
      warn(file + ": lines ignored because they are not results: " + ignoredCount);
    }
    return resultCount;
  }

  /**
   * Distinguishes results from the stderr and scheduler messages that Slurm and Kubernetes mix into
   * a log. A line with the JSON field {@code replay} counts even if it does not begin with a brace,
   * so that a damaged result causes an error instead of being ignored.
   */
  private static boolean looksLikeResult(String line) {
    return line.startsWith("{") || line.contains("\"replay\"");
  }

  private ExitStatus report(Console out) {
    SweepReport report = new SweepReport(out);
    merged.sweeps().forEach(report::add);
    report.printSummary(/* soughtCoverage= */ false);
    for (Sweep sweep : report.sweepsToExplain()) {
      FailureReport.of(sweep, sweep.explainWithoutMessages()).print(out);
    }
    merged.missingResultWarnings().forEach(this::warn);
    return report.exitStatus(/* isComplete= */ merged.missingTests().isEmpty());
  }

  private void warn(String message) {
    warnings.println(Notice.PREFIX + message);
  }
}
