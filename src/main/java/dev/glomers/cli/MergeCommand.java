package dev.glomers.cli;

import dev.glomers.cli.sweep.MergedSeeds;
import dev.glomers.cli.sweep.Sweep;
import dev.glomers.cli.sweep.SweepLine;
import dev.glomers.cli.sweep.TestCase;
import dev.glomers.cli.sweep.UserError;
import dev.glomers.part.TextFiles;
import java.io.IOException;
import java.io.LineNumberReader;
import java.io.Reader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Joins the results of the shards of a sweep. */
@Command(
    name = "merge",
    description =
        "Join the lines that glomers simulate --json printed, on any number of machines, to one"
            + " table and one exit status. All must be from one version; all of a test must have"
            + " the same options. A seed that was run again counts once. Missing seeds and tests are"
            + " named. If a test has no run at all, and no run has failed, the exit status is 2.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  glomers merge shard-*.jsonl",
      "  kubectl logs -l job-name=sweep --tail=-1 | glomers merge -",
    })
final class MergeCommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  @Parameters(
      arity = "1..*",
      paramLabel = "<file>",
      description = "Files of such lines; - for stdin.")
  List<String> files;

  private final Map<String, Sweep> sweeps = new TreeMap<>();
  private final Map<String, MergedSeeds> seeds = new TreeMap<>();
  private final Set<String> plannedTests = new TreeSet<>();
  private @Nullable String version;

  @Override
  public Integer call() {
    for (String file : files) {
      try (LineNumberReader lines = new LineNumberReader(open(file))) {
        read(file, lines);
      } catch (IOException e) {
        throw new UserError("cannot read " + e.getMessage());
      }
    }
    Sweep.tell(sweeps.values(), spec.commandLine());
    seeds.forEach((test, run) -> run.missing().ifPresent(words -> remark(test + ": " + words)));
    List<String> missingTests =
        plannedTests.stream().filter(test -> !sweeps.containsKey(test)).toList();
    if (!missingTests.isEmpty()) {
      remark(
          "%d of %d tests are missing: %s"
              .formatted(
                  missingTests.size(), plannedTests.size(), String.join("; ", missingTests)));
    }
    if (!sweeps.values().stream().allMatch(Sweep::passed)) {
      return 1;
    }
    return missingTests.isEmpty() ? 0 : Main.FAILURE;
  }

  private void remark(String words) {
    spec.commandLine().getErr().println("glomers: " + words);
  }

  private static Reader open(String file) throws IOException {
    return file.equals("-") ? TextFiles.open(System.in) : TextFiles.open(Path.of(file));
  }

  private void read(String file, LineNumberReader lines) throws IOException {
    int runs = 0;
    int others = 0;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      // Files that were joined have byte-order marks in the middle.
      String text = line.replace("\ufeff", "");
      try {
        // Slurm and Kubernetes put stderr and their own remarks between the runs.
        if (text.startsWith("{") || text.contains("\"replay\"")) {
          add(SweepLine.read(text));
          runs++;
        } else if (!text.isBlank()) {
          others++;
        }
      } catch (UserError e) {
        throw new UserError(file + ":" + lines.getLineNumber() + ": " + e.getMessage());
      }
    }
    UserError.unless(runs > 0, file + ": no runs");
    if (others > 0) {
      remark(file + ": lines that are no runs, and were passed over: " + others);
    }
  }

  private void add(SweepLine line) {
    if (version == null) {
      version = line.version();
    }
    UserError.unless(
        version.equals(line.version()),
        "this run is of version " + line.version() + ", but earlier ones are of " + version);
    String test = line.test();
    plannedTests.addAll(line.tests());
    String drawn = " --seed " + line.seed();
    UserError.unless(line.replay().contains(drawn), "no" + drawn + " in: " + line.replay());
    LongFunction<String> replay = seed -> line.replay().replaceFirst(drawn, " --seed " + seed);
    Sweep sweep =
        sweeps.computeIfAbsent(
            test, name -> new Sweep(TestCase.named(name), replay, line.official()));
    UserError.unless(
        sweep.replay(line.seed()).equals(line.replay()),
        "this run has other options than earlier ones of that name: " + line.replay());
    if (seeds.computeIfAbsent(test, any -> new MergedSeeds()).add(line, sweep.passes(line.run()))) {
      sweep.add(line.run());
    }
  }
}
