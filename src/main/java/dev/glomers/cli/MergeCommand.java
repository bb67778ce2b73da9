package dev.glomers.cli;

import dev.glomers.output.report.FailureReport;
import dev.glomers.output.report.SweepReport;
import dev.glomers.support.error.ExitStatus;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.TextFiles;
import dev.glomers.sweep.MergedSweeps;
import dev.glomers.sweep.Sweep;
import dev.glomers.sweep.SweepLine;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code glomers merge}, which combines the JSON results of a sweep's shards. */
@Command(
    name = "merge",
    customSynopsis = "glomers merge <file>... [options]",
    description = {
      "Combine the results of several sweeps.",
      "The command reads the output of glomers simulate --json, and produces one table and"
          + " one exit status. All lines must come from the same version of glomers, and all lines"
          + " of one test must have the same options and module. A seed that ran twice counts"
          + " once. Missing seeds and tests are reported. If a test has no results at all and no"
          + " run failed, the exit status is 2."
    },
    footer = {
      "glomers merge shard-*.jsonl",
      "kubectl logs -l job-name=sweep --tail=-1 | glomers merge -",
    })
final class MergeCommand implements Callable<Integer> {
  private static final String BYTE_ORDER_MARK = "\ufeff";

  @Spec CommandSpec spec;

  @Parameters(
      arity = "1..*",
      paramLabel = "<file>",
      description = "A file with the output of glomers simulate --json, or '-' for stdin.")
  List<String> files;

  @Override
  public Integer call() {
    MergedSweeps merged = new MergedSweeps();
    List<String> emptyFiles = new ArrayList<>();
    for (String file : files) {
      try (LineNumberReader lines = new LineNumberReader(open(file))) {
        if (read(file, lines, merged) == 0) {
          emptyFiles.add(file);
        }
      } catch (IOException e) {
        throw new UserError("cannot read " + e.getMessage());
      }
    }
    UserError.throwUnless(!merged.sweeps().isEmpty(), "no results in " + String.join(", ", files));
    emptyFiles.forEach(file -> warn(file + ": contains no results"));
    new SweepReport(merged.sweeps(), merged.usedSwarmTesting(), spec.commandLine()).print();
    for (Sweep sweep : merged.sweeps()) {
      if (!sweep.passed()) {
        FailureReport.of(sweep, sweep.explainWithoutMessages())
            .print(spec.commandLine(), spec.commandLine().getOut());
      }
    }
    merged.missingResultWarnings().forEach(this::warn);
    if (!merged.sweeps().stream().allMatch(Sweep::passed)) {
      return ExitStatus.TEST_FAILED.code();
    }
    return (merged.missingTests().isEmpty() ? ExitStatus.OK : ExitStatus.ERROR).code();
  }

  private static Reader open(String file) throws IOException {
    return file.equals("-") ? TextFiles.open(System.in) : TextFiles.open(Path.of(file));
  }

  /** Adds the results in a file to the merged sweeps, and returns how many there were. */
  private int read(String file, LineNumberReader lines, MergedSweeps merged) throws IOException {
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

  private void warn(String message) {
    spec.commandLine().getErr().println("glomers: " + message);
  }
}
