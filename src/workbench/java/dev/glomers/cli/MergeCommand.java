package dev.glomers.cli;

import dev.glomers.output.terminal.Console;
import dev.glomers.session.merge.MergeSession;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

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
  @Parameters(
      arity = "1..*",
      paramLabel = "<file>",
      description = "A file with the output of glomers simulate --json, or '-' for stdin.")
  List<String> files;

  @Override
  public Integer call() {
    return MergeSession.run(files, Console.stdout(), Console.stderr()).code();
  }
}
