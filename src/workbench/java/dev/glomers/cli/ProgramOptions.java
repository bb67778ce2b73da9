package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose the nodes of a command: a Java solution, or the user's program. */
@InGroup(OptionGroup.NODE)
final class ProgramOptions {
  /** The help for the program's arguments, which each command declares after its own argument. */
  static final String ARGUMENTS_HELP =
      "With --go, --cargo or --bin, the arguments after -- go to the node.";

  @Option(
      names = "--go",
      paramLabel = "<directory>",
      description = "Build and run this Go main package. The simulator needs Node.js for it.")
  @Nullable Path goPackage;

  @Option(
      names = "--cargo",
      paramLabel = "<directory>",
      description =
          "Build and run this Cargo project. The simulator needs the Rust target"
              + " wasm32-wasip1-threads and Node.js for it.")
  @Nullable Path cargoProject;

  @Option(
      names = "--bin",
      paramLabel = "<file>",
      description =
          "Run this program: an executable, a command on the PATH, a jar, or the main file of a Maven or Gradle project."
              + " The simulator takes only a WebAssembly module for WASI preview 1. With --cargo, the name of the binary.")
  @Nullable Path bin;

  @Mixin SolutionOption solution;

  /**
   * Returns the program that the options name, or null if they name none.
   *
   * @throws UserError if the options contradict each other, or if only arguments are given
   */
  @Nullable UserProgram toProgram(List<String> arguments) {
    UserProgram program = UserProgram.ofOptions(goPackage, cargoProject, bin, arguments);
    solution.rejectIfGivenWith(program);
    if (program == null && !arguments.isEmpty()) {
      UserProgram meant =
          new UserProgram(
              Path.of(arguments.get(0)),
              UserProgram.Kind.FILE,
              null,
              arguments.subList(1, arguments.size()));
      throw new UserError(
          "unexpected argument: %s; did you mean %s?"
              .formatted(arguments.get(0), ReplayCommand.formatProgram(meant)));
    }
    return program;
  }
}
