package dev.glomers.cli;

import dev.glomers.guest.module.ModuleSource;
import dev.glomers.guest.trial.Program;
import dev.glomers.output.report.TestText;
import dev.glomers.part.Part;
import dev.glomers.startup.NodeLauncher;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code glomers test} that select the program and its part or workload. */
final class TargetOptions {
  /** Matches an argument that begins with a typographic dash, as pasted from a web page. */
  private static final String TYPOGRAPHIC_DASH = "[\u2010-\u2015\u2212].*";

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "<name>",
      description =
          "Test a workload, such as broadcast, with Maelstrom's default options instead of"
              + " a part's. Requires --bin or --go.")
  @Nullable String workload;

  /** The part, unless a workload is given, followed by the arguments for the program. */
  @Parameters(
      arity = "0..*",
      paramLabel = "<part|argument>",
      completionCandidates = PartArgument.Completions.class,
      description =
          "Without -w, the first argument selects the tests: a part, such as 3d; a"
              + " challenge, such as 3, whose parts run until one fails; or 'all', which with"
              + " --bin or --go means every part whose workload the program implements. Arguments"
              + " after -- go to the program.")
  List<String> positionals = new ArrayList<>();

  @Option(
      names = "--bin",
      paramLabel = "<file>",
      description =
          "The program to test: a file, or a command on the PATH. Default: this project's"
              + " solution to the part.")
  @Nullable Path bin;

  @Option(
      names = "--go",
      paramLabel = "<directory>",
      description =
          "Build this Go main package, and test it. If it fails, the simulator looks for the"
              + " same anomaly, and explains it with source lines. That step needs Node.js.")
  @Nullable Path goPackage;

  /** The executable of {@link #goPackage}; null until it has been built. */
  private @Nullable Path goExecutable;

  /** Throws a {@link UserError} unless the arguments select both one program and a test. */
  void validate(SolutionOption solution) {
    for (String argument : positionals) {
      UserError.throwUnless(
          !argument.matches(TYPOGRAPHIC_DASH),
          argument + " begins with a typographic dash: type ASCII hyphens instead");
    }
    UserError.throwUnless(
        workload != null || !positionals.isEmpty(), "specify a part, or a workload with -w");
    UserError.throwUnless(
        bin == null || goPackage == null,
        "--go and --bin both select the program to test; give only one of them");
    UserError.throwUnless(
        usersProgram().isEmpty() || solution.name == null,
        "--solution and %s both select the program to test; give only one of them"
            .formatted(programOption()));
    if (usersProgram().isEmpty() && !programArguments().isEmpty()) {
      String argument = programArguments().get(0);
      throw new UserError(
          "unexpected argument: %1$s; did you mean --bin %1$s?".formatted(argument));
    }
    UserError.throwUnless(
        usersProgram().isPresent() || workload == null,
        "-w requires --bin or --go, the program to test");
  }

  /** Returns the user's executable or Go package, or empty if our own solutions are tested. */
  Optional<Path> usersProgram() {
    return Optional.ofNullable(goPackage == null ? bin : goPackage);
  }

  private String programOption() {
    return goPackage == null ? "--bin" : "--go";
  }

  /** Returns the package that {@code --go} names, with the program's arguments. */
  Optional<ModuleSource> goSource() {
    return Optional.ofNullable(goPackage)
        .map(path -> new ModuleSource(path, /* isGoPackage= */ true, programArguments()));
  }

  /** Returns the argument that names a part, a challenge or all parts; empty with {@code -w}. */
  Optional<String> partArgument() {
    return workload == null ? Optional.of(positionals.get(0)) : Optional.empty();
  }

  boolean selectsAllParts() {
    return partArgument().filter(PartArgument.ALL::equals).isPresent();
  }

  /** Finds or builds the user's program. Without one, finds our own node for the part. */
  Program findOrBuildProgram(Part part) throws IOException {
    if (goPackage != null) {
      if (goExecutable == null) {
        goExecutable = goSource().orElseThrow().buildExecutable();
      }
      return Program.find(goExecutable, programArguments());
    }
    return Program.find(bin == null ? NodeLauncher.findOrCreate(part) : bin, programArguments());
  }

  /**
   * Returns the shell command that tests the same program with one seed.
   *
   * @param testOptions the options that change the part's test, each preceded by a space
   */
  String replayCommand(Part part, String testOptions, long seed) {
    StringBuilder command = new StringBuilder("glomers test ");
    command.append(workload == null ? part.name() : "-w " + workload);
    usersProgram()
        .ifPresent(
            path ->
                command.append(" " + programOption() + " " + TestText.shellQuote(path.toString())));
    command.append(testOptions).append(ConfigOptions.propertiesAsCommandLine());
    return command
        .append(" --seed ")
        .append(seed)
        .append(TestText.nodeArguments(programArguments()))
        .toString();
  }

  private List<String> programArguments() {
    return workload == null ? positionals.subList(1, positionals.size()) : positionals;
  }
}
