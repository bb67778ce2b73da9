package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.part.Part;
import dev.glomers.session.maelstrom.Maelstrom;
import dev.glomers.session.maelstrom.MaelstromSession;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code glomers maelstrom}, which runs official tests on the real Maelstrom. */
@Command(
    name = "maelstrom",
    customSynopsis = "glomers maelstrom <part|all> [options] [-- <flag>...]",
    description = {
      "Run a part's official test on the real Maelstrom.",
      "The command also checks the challenge's performance limits. Maelstrom saves its"
          + " results under store/ in the working directory."
    },
    footer = {
      "glomers maelstrom 3d",
      "glomers maelstrom all --goals",
      "glomers maelstrom 3d -- --nemesis partition --nemesis-interval 2",
    })
@InGroup(OptionGroup.MAELSTROM)
final class MaelstromCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "<part|all>",
      completionCandidates = PartArgument.class,
      description = PartArgument.PART_OR_ALL)
  @Nullable String part;

  @Mixin SolutionOption solution;

  @Parameters(
      index = "1..*",
      paramLabel = "<flag>",
      description = "Flags after -- go to maelstrom test, and override those of the official test.")
  List<String> extraFlags = new ArrayList<>();

  @Option(
      names = "--maelstrom",
      paramLabel = "<file>",
      description =
          "The maelstrom script, or its directory. Default: the environment variable"
              + " MAELSTROM, or else the script on the PATH.")
  Optional<Path> location = Optional.empty();

  @Option(
      names = "--goals",
      description =
          "Also fail a run that misses this project's own performance goals, which are"
              + " stricter than the official limits.")
  boolean enforceGoals;

  @Option(
      names = "--attempts",
      paramLabel = "<n>",
      defaultValue = "3",
      description =
          "Rerun a valid test whose faults happened to have no effect, up to this many"
              + " runs in total. Default: ${DEFAULT-VALUE}.")
  int maxAttempts;

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Part> parts = PartSelector.select(TestSpec.of(PartArgument.require(part)).build());
    Maelstrom installed = Maelstrom.require(location);
    return new MaelstromSession(installed, extraFlags, enforceGoals, maxAttempts).run(parts).code();
  }
}
