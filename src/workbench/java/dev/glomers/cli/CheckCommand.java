package dev.glomers.cli;

import dev.glomers.check.CheckSession;
import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.config.CommandLineProperties;
import dev.glomers.spec.PartSelector;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import dev.glomers.support.index.StartMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The command {@code glomers check}, which leads a learner through the parts. */
@Command(
    name = "check",
    customSynopsis = "glomers check [<part>] [options] [-- <argument>...]",
    description = {
      "Test your project's first unsolved part, and show your progress.",
      "The command builds your node, and runs small tests, the official test and then harder tests,"
          + " until one fails. It simulates Quarkus beans and Go and Rust nodes, and runs other"
          + " nodes as real processes. Outside a Quarkus project, the file glomers.properties says"
          + " which program solves which part; the first check writes it."
    },
    footer = {
      "glomers check --watch",
      "glomers check 3c --hints 1",
      "glomers check 5b --search 2m",
      "glomers check all",
      "glomers check 4 --bin ./counter.py"
    })
final class CheckCommand implements Callable<Integer> {
  @Spec CommandSpec command;

  /** The part, if there is one, followed by the arguments for the program. */
  @Parameters(
      arity = "0..*",
      paramLabel = "<part|argument>",
      completionCandidates = PartArgument.class,
      description =
          "A part, such as 3d; a challenge, such as 3; or 'all', which goes on after a"
              + " part has failed. Default: the parts that have not passed yet or have changed,"
              + " up to the first that fails. With --go, --cargo or --bin, the arguments after"
              + " -- go to the node.")
  List<String> positionals = new ArrayList<>();

  @Mixin ProgramOptions programOptions;

  @InGroup(OptionGroup.RUN)
  @Option(
      names = "--watch",
      description = "Stay open, check again after each save, and give hints on request.")
  boolean watch;

  @InGroup(OptionGroup.RUN)
  @Option(names = "--rerun", description = "Run all tests, and use no result of an earlier check.")
  boolean rerun;

  @InGroup(OptionGroup.RUN)
  @Option(
      names = "--search",
      paramLabel = "<time>",
      converter = TimeConverter.class,
      description =
          "Search each part for rare bugs for this long, such as 90s or 10m, under further"
              + " conditions that Maelstrom can draw. Implies --rerun.")
  Duration searchTime = Duration.ZERO;

  @InGroup(OptionGroup.RUN)
  @Option(
      names = "--hints",
      paramLabel = "<n>",
      description =
          "Print the first n hints for the part that fails, or for a weak part that you name.")
  int hintCount;

  @Override
  public Integer call() throws IOException {
    String part = namesPart() ? positionals.get(0) : null;
    List<String> arguments = positionals.subList(part == null ? 0 : 1, positionals.size());
    UserProgram program = programOptions.toProgram(arguments);
    UserError.throwUnless(!searchTime.isNegative(), "--search must not be negative");
    UserError.throwUnless(hintCount >= 0, "--hints must not be negative");
    UserError.throwUnless(hintCount == 0 || !watch, "--hints: with --watch, press h for a hint");
    TestSpec spec =
        TestSpec.of(Objects.requireNonNullElse(part, PartSelector.ALL))
            .program(program == null ? null : program.withFileArgumentsIn(Path.of("")))
            .properties(CommandLineProperties.get())
            .build();
    boolean namesParts = part != null;
    ParseResult options = command.commandLine().getParseResult();
    List<String> line = command.root().commandLine().getParseResult().originalArgs();
    StartMode mode = StartMode.current();
    CheckSession session =
        ProjectDispatch.projectOf(options)
            .map(project -> CheckSession.ofBeans(project, spec, namesParts, searchTime, line, mode))
            .orElseGet(() -> CheckSession.ofPrograms(spec, namesParts, searchTime, mode));
    boolean runsAllTests = rerun || !searchTime.isZero();
    return (watch ? session.watch(runsAllTests) : session.run(runsAllTests, hintCount)).code();
  }

  /** Returns whether a positional argument stands before {@code --}. */
  private boolean namesPart() {
    List<String> words = command.commandLine().getParseResult().expandedArgs();
    int end = words.indexOf("--");
    return positionals.size() > (end < 0 ? 0 : words.size() - end - 1);
  }
}
