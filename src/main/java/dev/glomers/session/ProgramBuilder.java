package dev.glomers.session;

import dev.glomers.guest.go.GoPackage;
import dev.glomers.guest.rust.CargoProject;
import dev.glomers.guest.source.Project;
import dev.glomers.guest.wasm.WasmModule;
import dev.glomers.output.terminal.Progress;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Builds a user's program that is given as source, and shows the progress on stderr. */
public final class ProgramBuilder {
  private ProgramBuilder() {}

  /** Builds a program for the simulator. */
  public static WasmModule buildModule(UserProgram program, Consumer<String> compilerMessages)
      throws IOException {
    Project project = projectOf(program);
    try (Progress progress = Progress.start(program.shortName())) {
      progress.show(project.buildCommand());
      return project.buildModule(compilerMessages);
    }
  }

  /** Builds a program for this machine. */
  public static Path buildExecutable(UserProgram program) throws IOException {
    Project project = projectOf(program);
    try (Progress progress = Progress.start(program.shortName())) {
      progress.show(project.buildCommand());
      return project.buildExecutable(System.err::println);
    }
  }

  private static Project projectOf(UserProgram program) throws IOException {
    return switch (program.kind()) {
      case GO -> new GoPackage(program.path());
      case CARGO -> new CargoProject(program.path(), program.binary());
      case FILE -> throw new IllegalArgumentException(program.path() + " is not source");
    };
  }
}
