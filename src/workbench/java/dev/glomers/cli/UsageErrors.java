package dev.glomers.cli;

import dev.glomers.support.text.Spelling;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Words the errors that picocli finds in a command line. */
final class UsageErrors {
  private UsageErrors() {}

  /**
   * Describes an invalid command line in one sentence, and suggests a correction for a likely typo.
   */
  static String describe(CommandLine.ParameterException failure) {
    CommandSpec command = failure.getCommandLine().getCommandSpec();
    String seeHelp = "; see " + command.qualifiedName() + " --help";
    if (!(failure instanceof CommandLine.UnmatchedArgumentException unmatched)
        || unmatched.getUnmatched().isEmpty()) {
      return failure.getMessage() + seeHelp;
    }
    String argument = unmatched.getUnmatched().get(0).split("=", 2)[0];
    boolean isOption = argument.startsWith("-");
    Set<String> validNames =
        new TreeSet<>(isOption ? command.optionsMap().keySet() : command.subcommands().keySet());
    // Never suggest a short option such as -h: any two of them differ by only one character.
    validNames.removeIf(name -> name.length() == 2);
    if (validNames.isEmpty()) {
      return "unexpected argument: " + argument + seeHelp;
    }
    String advice =
        Spelling.closestMatch(argument, validNames)
            .or(() -> validNames.stream().filter(name -> name.startsWith(argument)).findFirst())
            .map(name -> "; did you mean " + name + "?")
            .orElse(seeHelp);
    return (isOption ? "unknown option: " : "unknown command: ") + argument + advice;
  }
}
