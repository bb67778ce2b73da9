package dev.glomers.cli;

import dev.glomers.cli.sweep.SavedFailure;
import dev.glomers.cli.sweep.Sweep;
import dev.glomers.cli.sweep.TestText;
import dev.glomers.part.Part;
import dev.glomers.report.Story;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.cause.Transcript;
import dev.glomers.simulation.search.Shrinker;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** What to do with a failed run. */
final class FailureOptions {
  private static final int MOST_LINES = 40;

  @Option(
      names = "--shrink",
      paramLabel = "<time>",
      converter = SweepOptions.Time.class,
      defaultValue = "60s",
      description =
          "How long to shrink the first failed run: to fewer faults, operations and nodes that"
              + " still fail in the same way (default: ${DEFAULT-VALUE}).")
  Duration shrink;

  @Option(
      names = "--save",
      paramLabel = "<file>",
      description =
          "Where to write the shrunken run, for --replay (default: a new temporary file).")
  @Nullable Path save;

  @Option(
      names = "--replay",
      paramLabel = "<file>",
      description = "Run a saved failure again, with the part and the options in the file.")
  @Nullable Path replay;

  /** Runs a saved failure, with its options added to the command's own. */
  int again(CommandSpec command, SavedFailure saved) {
    List<String> arguments = new ArrayList<>(command.commandLine().getParseResult().originalArgs());
    arguments.removeIf(each -> each.startsWith("--replay="));
    int name = arguments.indexOf("--replay");
    if (name >= 0) {
      arguments.subList(name, name + 2).clear();
    }
    arguments.addAll(1, saved.arguments());
    saved.properties().forEach(System::setProperty);
    try {
      return command.root().commandLine().execute(arguments.toArray(String[]::new));
    } finally {
      saved.properties().keySet().forEach(System::clearProperty);
    }
  }

  /**
   * Runs the first failed seed again, to find the causes: no seed is slowed by keeping messages.
   */
  static void findCauses(Sweep sweep, LongFunction<Simulation> settings) {
    if (!sweep.passed()) {
      long seed = sweep.shownSeed();
      Transcript transcript = new Transcript();
      sweep.findCauses(settings.apply(seed).run(seed, transcript), transcript);
    }
  }

  /** Shrinks the first failed run, saves it, and prints the result. */
  void shrink(Sweep sweep, LongFunction<Simulation> settings, PrintWriter out) throws IOException {
    long seed = sweep.shownSeed();
    Simulation simulation = settings.apply(seed);
    Run failed = simulation.run(seed);
    if (shrink.isZero() || failed.valid()) {
      return;
    }
    long end = System.nanoTime() + shrink.toNanos();
    Shrinker.Failure small = Shrinker.shrink(simulation, failed, () -> System.nanoTime() - end < 0);
    out.printf("%n%s, seed %d, shrunk%n", sweep.testCase().name(), seed);
    out.printf(
        "  from %s, to %s%n",
        TestText.size(simulation.test(), failed), TestText.size(small.test(), small.run()));
    out.println("  " + small.run().anomalies().get(0));
    Story told = new Story();
    simulation.testing(small.test()).run(seed, told);
    List<String> story = told.lines();
    if (story.size() <= MOST_LINES) {
      story.forEach(line -> out.println("  " + line));
    }
    Part part = sweep.testCase().part();
    Path file = save == null ? Files.createTempFile("glomers-" + part + "-", ".json") : save;
    Files.writeString(file, SavedFailure.of(part, small) + "\n");
    String quoted = TestText.quoted(file.toString());
    out.println("  again: glomers simulate --replay " + quoted);
    out.println("  to see it: glomers watch --replay " + quoted);
    out.flush();
  }
}
