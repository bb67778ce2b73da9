package dev.glomers.cli;

import dev.glomers.guest.module.ModuleSource;
import dev.glomers.support.error.UserError;
import dev.glomers.sweep.SavedFailure;
import dev.glomers.sweep.SavedModule;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that make the simulator run the user's own node as a WebAssembly module. */
final class ModuleOptions {
  /** The help for the module's arguments, which each command declares after its own argument. */
  static final String ARGUMENTS_HELP = "With --go or --bin, the arguments after -- go to the node.";

  @Spec(Spec.Target.MIXEE)
  CommandSpec command;

  @Option(
      names = "--go",
      paramLabel = "<directory>",
      description =
          "Simulate your own Go node: build this main package as a WebAssembly module, and run"
              + " it. Needs Go and Node.js.")
  @Nullable Path goPackage;

  @Option(
      names = "--bin",
      paramLabel = "<file>",
      description =
          "Simulate your own node: a WebAssembly module for WASI preview 1. Needs Node.js.")
  @Nullable Path file;

  /** Returns the module that the options name, or empty if the nodes are this project's own. */
  Optional<ModuleSource> source(List<String> arguments) {
    UserError.throwUnless(
        goPackage == null || file == null,
        "--go and --bin both select the node to simulate; give only one of them");
    Path path = goPackage == null ? file : goPackage;
    if (path == null) {
      if (!arguments.isEmpty()) {
        throw new UserError(
            "unexpected argument: %s; see %s --help"
                .formatted(
                    arguments.get(0), command.commandLine().getCommandSpec().qualifiedName()));
      }
      return Optional.empty();
    }
    UserError.throwUnless(
        !command.commandLine().getParseResult().hasMatchedOption(SolutionOption.NAME),
        "--solution and %s both select the node to simulate; give only one of them"
            .formatted(goPackage == null ? "--bin" : "--go"));
    return Optional.of(new ModuleSource(path, goPackage != null, arguments));
  }

  /** Returns the module for the replay of a failure. The options override the saved module. */
  Optional<ModuleSource> sourceForReplayOf(SavedFailure failure, List<String> arguments) {
    SavedModule saved = failure.module();
    if (saved == null) {
      return source(arguments);
    }
    ModuleSource source = source(arguments).orElseGet(() -> ModuleSource.of(saved));
    return Optional.of(arguments.isEmpty() ? source.withArguments(saved.arguments()) : source);
  }
}
