package dev.glomers.cli;

import dev.glomers.cli.OptionGroup.InGroup;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that choose the nodes of a simulation: a Java solution, or the user's module. */
@InGroup(OptionGroup.NODE)
final class ModuleOptions {
  /** The help for the module's arguments, which each command declares after its own argument. */
  static final String ARGUMENTS_HELP =
      "With --go, --cargo or --bin, the arguments after -- go to the node.";

  @Option(
      names = "--go",
      paramLabel = "<directory>",
      description =
          "Simulate your own Go node: build this main package as a WebAssembly module, and run"
              + " it. Needs Go and Node.js.")
  @Nullable Path goPackage;

  @Option(
      names = "--cargo",
      paramLabel = "<directory>",
      description =
          "Simulate your own Rust node: build this Cargo project as a WebAssembly module, and"
              + " run it. Needs the Rust target wasm32-wasip1-threads, and Node.js 24.")
  @Nullable Path cargoProject;

  @Option(
      names = "--bin",
      paramLabel = "<file>",
      description =
          "Simulate your own node: a WebAssembly module for WASI preview 1, with or without"
              + " threads. Needs Node.js. With --cargo, the name of the project's binary.")
  @Nullable Path file;

  @Mixin SolutionOption solution;

  /**
   * Returns the program that the options name, or null if the nodes are this project's own.
   *
   * @param command the name of the command, for an error message
   */
  @Nullable UserProgram toProgram(List<String> arguments, String command) {
    UserProgram program = UserProgram.ofOptions(goPackage, cargoProject, file, arguments);
    requireProgramFor(arguments, program, command);
    solution.rejectIfGivenWith(program);
    return program;
  }

  /** Throws a {@link UserError} if a command has arguments for a program, but no program. */
  static void requireProgramFor(
      List<String> arguments, @Nullable UserProgram program, String command) {
    if (program == null && !arguments.isEmpty()) {
      throw new UserError(
          "unexpected argument: %s; see glomers %s --help".formatted(arguments.get(0), command));
    }
  }
}
