package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.TestSpec.Runner;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code glomers test} that select the program and its part or workload. */
@InGroup(OptionGroup.NODE)
final class TargetOptions {
  /** Matches an argument that begins with a typographic dash, as pasted from a web page. */
  private static final String TYPOGRAPHIC_DASH = "[\u2010-\u2015\u2212].*";

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "<name>",
      description =
          "Test a workload, such as broadcast, with Maelstrom's default options instead of"
              + " a part's. Requires --bin, --go or --cargo.")
  @Nullable String workload;

  /** The part, unless a workload is given, followed by the arguments for the program. */
  @Parameters(
      arity = "0..*",
      paramLabel = "<part|argument>",
      completionCandidates = PartArgument.class,
      description =
          "Without -w, the first argument selects the tests: a part, such as 3d; a"
              + " challenge, such as 3, whose parts run until one fails; or 'all', which with"
              + " your program means every part whose workload the program implements. Arguments"
              + " after -- go to the program.")
  List<String> positionals = new ArrayList<>();

  @Mixin ProgramOptions programOptions;

  /**
   * Returns the official test of the selected program and part.
   *
   * @throws UserError unless the arguments select both one program and a test
   */
  TestSpec.Builder toTest() {
    for (String argument : positionals) {
      UserError.throwUnless(
          !argument.matches(TYPOGRAPHIC_DASH),
          argument + " begins with a typographic dash: type ASCII hyphens instead");
    }
    UserError.throwUnless(
        workload != null || !positionals.isEmpty(), "specify a part, or a workload with -w");
    List<String> arguments = positionals.subList(workload == null ? 1 : 0, positionals.size());
    UserProgram program = programOptions.toProgram(arguments);
    UserError.throwUnless(
        program != null || workload == null,
        "-w requires --bin, --go or --cargo, the program to test");
    TestSpec.Builder test =
        workload == null ? TestSpec.of(positionals.get(0)) : TestSpec.ofWorkload(workload);
    return test.runner(Runner.PROCESSES).program(program);
  }
}
